/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.state.PersistenceSettings;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.atMost;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.spy;

/**
 * Counts the requests to the store when processes start concurrently.
 */
class ConcurrentActivationTests {

	private static final List<String> IDS = IntStream.range(0, 64).mapToObj((i) -> "p" + i).toList();

	private final TestCluster cluster = new TestCluster();

	private Member member;

	@BeforeEach
	void join() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("p*", Duration.ofSeconds(5));
		this.cluster.store = spy(this.cluster.store);
		this.member = this.cluster.join("m1");
	}

	@Test
	void firstCallsShareLookupsAndTakes() {
		assertThatCallsShareStatements();
	}

	@Test
	void separateStartsShareOneTake() {
		startAll();
		then(this.cluster.store).should().take(any(), any());
	}

	@Test
	void passivatedProcessesShareLookupsAndKeepTheirOwnArguments() {
		startAll();
		this.cluster.advance(Duration.ofSeconds(15));
		assertThat(this.cluster.directory()).isEmpty();
		clearInvocations(this.cluster.store);
		assertThatCallsShareStatements();
		assertThat(IDS)
			.allSatisfy((id) -> assertThat(this.member.hub.lookup(id).orElseThrow().spec().argument()).isEqualTo(id));
	}

	@Test
	void processInMemoryStartsWhileStoredOnesWaitForTheStore() {
		TestCluster mixed = new TestCluster();
		mixed.durability = Durability.STORE;
		mixed.onDemand = this.cluster.onDemand;
		mixed.store = spy(mixed.store);
		mixed.types = (name) -> List.of(TestCluster.TYPE, "memory");
		mixed.typeChange = (type) -> type.name().equals(TestCluster.TYPE) ? type
				: type.withPersistence(PersistenceSettings.NONE).withOnDemand(new OnDemand("m*", null));
		Member node = mixed.join("m1");
		willThrow(new IllegalStateException("The database is down")).given(mixed.store).asleep(any(), any());
		IDS.forEach((id) -> node.hub.call(id, "add"));
		assertThat(mixed.await(node.hub.<Long>call("m", "add"))).isOne();
	}

	private void startAll() {
		IDS.forEach((id) -> this.member.hub.start(ProcessSpec.of(id, TestCluster.TYPE, id)));
		this.cluster.run();
		assertThat(this.cluster.made).isEqualTo(IDS.size());
	}

	private void assertThatCallsShareStatements() {
		IDS.stream()
			.map((id) -> this.member.hub.<Long>call(id, "add"))
			.toList()
			.forEach((reply) -> assertThat(this.cluster.await(reply)).isOne());
		then(this.cluster.store).should(atMost(2)).asleep(any(), any());
		then(this.cluster.store).should(atMost(2)).take(any(), any());
	}

}
