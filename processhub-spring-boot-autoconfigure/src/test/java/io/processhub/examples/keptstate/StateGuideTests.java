/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.keptstate;

import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.ProcessHubOperations;
import io.processhub.StateInfo;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the examples of state that survives a migration or a failover.
 */
@ProcessHubTest(verifySerialization = true)
class StateGuideTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Test
	void cartSurvivesTheLossOfItsNode() {
		Cart cart = this.hub.client(Cart.class, "cart-7");
		cart.add("tea");
		TestHubNode second = moveToNewNode("cart-7");
		cart.add("milk");
		second.kill();
		assertThat(cart.items()).containsExactly("tea", "milk");
	}

	@Test
	void stateInfoDescribesTheLastSave() {
		this.hub.client(Cart.class, "cart-7").add("tea");
		StateInfo info = this.hub.stateInfo("cart-7").join().orElseThrow();
		long saves = info.saves();
		int bytes = info.size();
		Duration sinceLastSave = info.age();
		assertThat(saves).isPositive();
		assertThat(bytes).isGreaterThanOrEqualTo("{\"items\":[\"tea\"]}".length());
		assertThat(sinceLastSave).isLessThan(Duration.ofMinutes(1));
		assertThat(this.hub.stateInfo("unknown").join()).isEmpty();
	}

	@Test
	void draftResumesFromItsCheckpoint() {
		this.hub.call("draft-1", ":").join();
		TestHubNode second = moveToNewNode("draft-1");
		this.hub.call("draft-1", " saved").join();
		this.hub.call("draft-1", new DraftProcess.Save()).join();
		second.kill();
		assertThat(this.hub.call("draft-1", ".", String.class).join()).isEqualTo("Notes for draft-1: saved.");
	}

	@Test
	void hallHandsItsSeatsOver() {
		this.hub.call("hall-1", 12).join();
		moveToNewNode("hall-1");
		assertThat(this.hub.call("hall-1", 13, Integer.class).join()).isEqualTo(2);
	}

	@Test
	void queueKeepsTheComparatorOfItsInitializer() {
		Job early = new Job(Instant.EPOCH);
		this.hub.call("jobs-1", early).join();
		moveToNewNode("jobs-1");
		assertThat(this.hub.call("jobs-1", new Job(Instant.ofEpochSecond(1)), Job.class).join()).isEqualTo(early);
	}

	@Test
	void lobbyStaysActiveWhileAnUnusedCartIsPassivated(@Autowired ManualTime time) {
		this.hub.call("lobby-1", "Anna").join();
		this.hub.client(Cart.class, "cart-7").add("tea");
		time.advance(Duration.ofHours(1));
		assertThat(this.hub.lookup("cart-7")).isEmpty();
		assertThat(this.hub.call("lobby-1", "Ben", Integer.class).join()).isEqualTo(2);
	}

	@Test
	void transientFieldStartsOverAfterAMigration() {
		this.hub.call("lobby-1", "Anna").join();
		moveToNewNode("lobby-1");
		assertThat(this.hub.call("lobby-1", "Ben", Integer.class).join()).isEqualTo(1);
	}

	private TestHubNode moveToNewNode(String id) {
		TestHubNode second = this.tester.startNode("second");
		this.hub.move(id, second.operations().localNode()).join();
		this.tester.awaitQuiet();
		return second;
	}

}
