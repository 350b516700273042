/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.StateInfo;
import io.processhub.annotation.Durability;
import io.processhub.engine.database.StoreAccess;
import io.processhub.engine.writer.StateInfoLookup;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StateInfoLookup} and {@link StoreAccess}.
 */
class SavedStatesTests {

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void anyNodeTellsWhenAStateWasSaved(Durability durability) {
		this.cluster.durability = durability;
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		this.cluster.await(first.hub.call(id, "add"));
		this.cluster.advance(Duration.ofSeconds(3));
		StateInfo there = this.cluster.await(second.hub.stateInfo(id)).orElseThrow();
		assertThat(there.saves()).isPositive();
		assertThat(there.size()).isPositive();
		assertThat(there.age()).isBetween(Duration.ofMillis(1), Duration.ofSeconds(4));
		assertThat(this.cluster.await(first.hub.stateInfo(id)).orElseThrow()).returns(there.saves(), StateInfo::saves)
			.returns(there.size(), StateInfo::size);
		assertThat(this.cluster.await(first.hub.stateInfo("nobody"))).isEmpty();
	}

	@Test
	void stateThatIsNotSavedHasNoInfo() {
		Member first = this.cluster.join("m1");
		String id = this.cluster.startOn(first);
		this.cluster.await(first.hub.call(id, "add"));
		assertThat(this.cluster.await(first.hub.stateInfo(id))).isEmpty();
	}

	@Test
	void onlyChangesAreSaved() {
		Member member = joinWithStore();
		String id = this.cluster.startOn(member);
		this.cluster.await(member.hub.call(id, "add"));
		assertThat(saves(member, id)).isOne();
		this.cluster.await(member.hub.call(id, "get"));
		assertThat(saves(member, id)).isOne();
		// The calls could be repeated one by one if they were forgotten
		this.cluster.storeAway = true;
		member.hub.call(id, "add");
		this.cluster.run();
		member.hub.call(id, "add");
		CompletableFuture<Object> last = member.hub.call(id, "undo");
		this.cluster.run();
		this.cluster.storeAway = false;
		assertThat(this.cluster.await(last)).isEqualTo(2L);
		assertThat(saves(member, id)).isEqualTo(3);
	}

	private long saves(Member member, String id) {
		return this.cluster.await(member.hub.stateInfo(id)).orElseThrow().saves();
	}

	private Member joinWithStore() {
		this.cluster.durability = Durability.STORE;
		return this.cluster.join("m1");
	}

	@Test
	void lagGrowsWhileTheStoreDoesNotAnswer() {
		Member member = joinWithStore();
		String id = this.cluster.startOn(member);
		this.cluster.await(member.hub.call(id, "add"));
		assertThat(member.hub.storeLag()).isZero();
		this.cluster.storeAway = true;
		CompletableFuture<Object> answer = member.hub.call(id, "add");
		this.cluster.advance(Duration.ofSeconds(4));
		assertThat(answer).isNotDone();
		assertThat(member.hub.storeLag()).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(5));
		this.cluster.storeAway = false;
		assertThat(this.cluster.await(answer)).isEqualTo(2L);
		assertThat(member.hub.storeLag()).isZero();
	}

}
