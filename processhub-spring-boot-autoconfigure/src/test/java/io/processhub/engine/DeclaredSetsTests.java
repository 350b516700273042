/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import io.processhub.EnsureFuture;
import io.processhub.EnsureResult;
import io.processhub.InvalidProcessException;
import io.processhub.ProcessError;
import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for sets of processes as declared.
 */
class DeclaredSetsTests {

	private static final String TAG = "feeds";

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	@BeforeEach
	void join() {
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
	}

	@Test
	void whatIsMissingStartsAndWhatIsNotDeclaredStops() {
		EnsureResult created = ensure(this.first, feeds(0, 6));
		assertThat(created.started()).containsExactly("feed-0", "feed-1", "feed-2", "feed-3", "feed-4", "feed-5");
		EnsureResult changed = ensure(this.second, feeds(2, 8));
		assertThat(changed.started()).containsExactly("feed-6", "feed-7");
		assertThat(changed.stopped()).containsExactly("feed-0", "feed-1");
		assertThat(changed.unchanged()).containsExactly("feed-2", "feed-3", "feed-4", "feed-5");
		assertThat(changed.errors()).isEmpty();
		assertThat(this.first.hub.findByTag(TAG)).hasSize(6);
		EnsureResult same = ensure(this.first, feeds(2, 8));
		assertThat(same.hasChanged()).isFalse();
		assertThat(this.cluster.made).isEqualTo(8);
	}

	@ParameterizedTest
	@DurabilitySource
	void changedProcessRestartsWithItsState(Durability durability) {
		TestCluster cluster = new TestCluster();
		cluster.durability = durability;
		Member here = cluster.join("m1");
		Member there = cluster.join("m2");
		List<ProcessSpec> feeds = feeds(0, 4);
		cluster.await(here.hub.ensure(TAG, feeds));
		feeds.forEach((feed) -> cluster.<Object>await(here.hub.call(feed.id(), "add")));
		List<ProcessSpec> changed = feeds.stream().map((feed) -> feed.withArgument("other")).toList();
		assertThat(cluster.await(there.hub.ensure(TAG, changed)).restarted()).hasSize(4);
		for (ProcessSpec feed : feeds) {
			assertThat(cluster.<Object>await(here.hub.call(feed.id(), "why"))).isEqualTo("RESTARTED with state");
			assertThat(cluster.<Object>await(here.hub.call(feed.id(), "get"))).isEqualTo(1L);
			assertThat(here.hub.lookup(feed.id()).orElseThrow().spec().argument()).isEqualTo("other");
		}
		assertThat(cluster.await(here.hub.ensure(TAG, changed)).hasChanged()).isFalse();
	}

	@Test
	void messagesWaitWhileAProcessRestarts() {
		ensure(this.first, feeds(0, 1));
		EnsureFuture restart = this.first.hub.ensure(TAG, List.of(feeds(0, 1).get(0).withArgument("other")));
		this.first.hub.send("feed-0", "add");
		this.second.hub.send("feed-0", "add");
		assertThat(this.cluster.await(restart).restarted()).containsExactly("feed-0");
		assertThat(this.cluster.<Object>await(this.first.hub.call("feed-0", "get"))).isEqualTo(2L);
	}

	@Test
	void otherMetadataNeedNoRestart() {
		ensure(this.first, feeds(0, 1));
		EnsureResult result = ensure(this.second, List.of(feeds(0, 1).get(0).withMetadata(Map.of("region", "north"))));
		assertThat(result.hasChanged()).isFalse();
		this.cluster.advance(java.time.Duration.ofSeconds(1));
		assertThat(this.first.hub.findByMetadata("region", "north")).extracting(ProcessInfo::id)
			.containsExactly("feed-0");
		assertThat(this.cluster.made).isOne();
	}

	@Test
	void allNodesMayDeclareTheSameAtTheSameTime() {
		EnsureFuture here = this.first.hub.ensure(TAG, feeds(0, 20));
		EnsureFuture there = this.second.hub.ensure(TAG, feeds(0, 20));
		assertThat(this.cluster.await(here).errors()).isEmpty();
		assertThat(this.cluster.await(there).errors()).isEmpty();
		assertThat(this.cluster.made).isEqualTo(20);
		assertThat(this.first.hub.findByTag(TAG)).hasSize(20);
	}

	@Test
	void processWithAnotherTagIsLeftAlone() {
		this.cluster.await(this.first.hub.start(ProcessSpec.of("feed-0", TestCluster.TYPE)));
		EnsureResult result = ensure(this.first, feeds(0, 2));
		assertThat(result.errors()).extracting(ProcessError::id, ProcessError::reason)
			.containsExactly(org.assertj.core.groups.Tuple.tuple("feed-0", ProcessError.Reason.ALREADY_STARTED));
		assertThat(result.started()).containsExactly("feed-1");
		assertThatExceptionOfType(InvalidProcessException.class)
			.isThrownBy(() -> this.first.hub.ensure(TAG, List.of(feeds(0, 1).get(0).withTag("other"))))
			.withMessageContaining("'other'");
	}

	@Test
	void emptySetStopsAll() {
		ensure(this.first, feeds(0, 3));
		assertThat(ensure(this.second, List.of()).stopped()).hasSize(3);
		assertThat(this.first.hub.size()).isZero();
	}

	@ParameterizedTest
	@DurabilitySource
	void processOfAnotherTypeStartsAnew(Durability durability) {
		TestCluster cluster = new TestCluster();
		cluster.durability = durability;
		cluster.types = (name) -> List.of(TestCluster.TYPE, "other");
		Member here = cluster.join("m1");
		cluster.join("m2");
		List<ProcessSpec> feeds = feeds(0, 4);
		cluster.await(here.hub.ensure(TAG, feeds));
		feeds.forEach((feed) -> cluster.<Object>await(here.hub.call(feed.id(), "add")));
		List<ProcessSpec> others = feeds.stream().map((feed) -> ProcessSpec.of(feed.id(), "other")).toList();
		assertThat(cluster.await(here.hub.ensure(TAG, others)).restarted()).hasSize(4);
		feeds.forEach((feed) -> assertThat(cluster.<Object>await(here.hub.call(feed.id(), "get"))).isEqualTo(0L));
		assertThat(cluster.await(here.hub.ensure(TAG, others)).hasChanged()).isFalse();
	}

	@Test
	void processThatWouldFallAsleepIsRefused() {
		TestCluster cluster = new TestCluster();
		cluster.durability = Durability.STORE;
		cluster.onDemand = new OnDemand("feed-*", Duration.ofMinutes(1));
		Member here = cluster.join("m1");
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> cluster.await(here.hub.ensure(TAG, feeds(0, 1))))
			.withMessageContaining("is passivated");
		assertThat(here.hub.size()).isZero();
	}

	private EnsureResult ensure(Member member, List<ProcessSpec> specs) {
		return this.cluster.await(member.hub.ensure(TAG, specs));
	}

	private static List<ProcessSpec> feeds(int from, int to) {
		return IntStream.range(from, to)
			.mapToObj((number) -> ProcessSpec.of("feed-" + number, TestCluster.TYPE, "argument"))
			.toList();
	}

}
