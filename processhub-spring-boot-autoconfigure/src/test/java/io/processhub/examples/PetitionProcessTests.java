/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;
import io.processhub.test.TestTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PetitionProcess}.
 */
@ProcessHubTest(time = TestTime.SYSTEM)
@ContextConfiguration(classes = PetitionProcess.class)
class PetitionProcessTests {

	@Test
	void signersSurviveAFailover(@Autowired ProcessHubOperations hub, @Autowired ProcessHubTester tester) {
		TestHubNode second = tester.startNode("second");
		hub.call("petition-1", "Ann").join();
		hub.move("petition-1", "second").join();
		hub.call("petition-1", "Ben").join();
		second.kill();
		assertThat(hub.<Integer>call("petition-1", "Carl").join()).isEqualTo(3);
	}

	@Test
	void repeatedMergeKeepsEachSignerOfBothSidesOnce() {
		PetitionProcess survivor = new PetitionProcess();
		survivor.sign("Ann");
		PetitionProcess duplicate = new PetitionProcess();
		duplicate.restoreState(survivor.handoverState());
		survivor.sign("Ben");
		duplicate.sign("Carl");
		survivor.mergeState(duplicate.handoverState());
		survivor.mergeState(duplicate.handoverState());
		assertThat(survivor.handoverState()).containsExactlyInAnyOrder("Ann", "Ben", "Carl");
	}

}
