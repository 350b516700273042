/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.EnsureResult;
import io.processhub.ProcessSpec;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.annotation.Durability;
import io.processhub.process.When;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for stored processes that are missing from the list of {@code ensure}.
 */
class UnlistedProcessTests {

	private static final Duration KEEP_REMOVED = Duration.ofMinutes(10);

	private static final ProcessSpec POLLER = ProcessSpec.of("p1", TestCluster.TYPE);

	private final TestCluster cluster = new TestCluster();

	@BeforeEach
	void storeTheTypes() {
		this.cluster.durability = Durability.STORE;
		this.cluster.types = (node) -> node.equals("client") ? List.of() : List.of(TestCluster.TYPE, "other");
		this.cluster.settingsChange = (settings) -> new HubEngineSettings(settings.hubId(), settings.nodeName(),
				settings.discoveryInterval(), settings.purgeInterval(), settings.callTimeout(),
				settings.migrationBaseTimeout(), settings.deadlockRecoveryTimeout(), settings.maxConcurrentMigrations(),
				settings.supervisor(), settings.processes(), settings.childMapping(),
				new HubEngineDurability(Duration.ofSeconds(1), 1, Duration.ofSeconds(30), false, 512, 2, KEEP_REMOVED),
				settings.placement());
	}

	@Test
	void processThatIsListedAgainResumesWithItsState() {
		Member member = joinAndCount();
		assertThat(ensure(member).stopped()).containsExactly("p1");
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(ensure(member, POLLER).started()).containsExactly("p1");
		assertThat(call(member, "get")).isEqualTo(1L);
		assertThat(call(member, "why")).isEqualTo("WOKEN with state");
		this.cluster.advance(KEEP_REMOVED.multipliedBy(2));
		assertThat(call(member, "add")).isEqualTo(2L);
	}

	@Test
	void stateIsKeptAcrossAFullRestart() {
		Member member = joinAndCount();
		ensure(member);
		this.cluster.kill(member);
		this.cluster.slots.clear();
		Member next = this.cluster.join("m2");
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.cluster.directory()).isEmpty();
		ensure(next, POLLER);
		assertThat(call(next, "get")).isEqualTo(1L);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void remindersDoNotWakeTheProcessAndItsStateIsDeletedAfterTheRetention(boolean onDemand) {
		this.cluster.onDemand = onDemand ? OnDemand.withDefaultIdle("p*", null) : null;
		Member member = joinAndCount();
		call(member, Map.of("poll", When.every(Duration.ofMinutes(1))));
		ensure(member);
		this.cluster.advance(KEEP_REMOVED.minusSeconds(5));
		assertThat(this.cluster.await(member.hub.stored(StoredQuery.all())).items()).singleElement()
			.extracting(StoredProcessInfo::nextReminder)
			.isNull();
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.cluster.made).isOne();
		assertThat(this.cluster.store.contains("test", "p1")).isFalse();
		ensure(member, POLLER);
		assertThat(call(member, "get")).isEqualTo(0L);
	}

	@Test
	void stopDeletesTheStateOfAnUnlistedProcess() {
		Member member = joinAndCount();
		ensure(member);
		assertThat(this.cluster.await(member.hub.stop("p1")).stopped()).containsExactly("p1");
		ensure(member, POLLER);
		assertThat(call(member, "get")).isEqualTo(0L);
	}

	@Test
	void processThatIsListedWithAnotherTypeStartsWithoutState() {
		Member member = joinAndCount();
		ensure(member);
		ensure(member, ProcessSpec.of("p1", "other"));
		assertThat(call(member, "get")).isEqualTo(0L);
	}

	@Test
	void stateIsKeptIfTheCallingNodeLacksTheType() {
		Member member = joinAndCount();
		assertThat(ensure(this.cluster.join("client")).stopped()).containsExactly("p1");
		this.cluster.advance(Duration.ofMinutes(1));
		ensure(member, POLLER);
		assertThat(call(member, "get")).isEqualTo(1L);
	}

	@Test
	void stateIsKeptIfAllNodesReconcileAtOnce() {
		List<Member> members = List.of(joinAndCount(), this.cluster.join("m2"), this.cluster.join("m3"));
		for (List<ProcessSpec> list : List.of(List.<ProcessSpec>of(), List.of(POLLER))) {
			members.stream()
				.map((member) -> member.hub.ensure("pollers", list))
				.toList()
				.forEach((result) -> this.cluster.await(result).orThrow());
		}
		assertThat(call(members.getFirst(), "add")).isEqualTo(2L);
	}

	@Test
	void stateIsKeptIfTheCallingNodeDiesBeforeItHasUpdatedTheRow() {
		Member member = joinAndCount();
		Member caller = this.cluster.join("m2");
		this.cluster.withoutStore.add(caller);
		caller.hub.ensure("pollers", List.of());
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(this.cluster.directory()).isEmpty();
		this.cluster.kill(caller);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.cluster.directory()).isEmpty();
		ensure(member, POLLER);
		assertThat(call(member, "get")).isEqualTo(1L);
	}

	private Member joinAndCount() {
		Member member = this.cluster.join("m1");
		ensure(member, POLLER);
		call(member, "add");
		return member;
	}

	private EnsureResult ensure(Member member, ProcessSpec... specs) {
		return this.cluster.await(member.hub.ensure("pollers", List.of(specs))).orThrow();
	}

	private Object call(Member member, Object message) {
		return this.cluster.<Object>await(member.hub.call("p1", message));
	}

}
