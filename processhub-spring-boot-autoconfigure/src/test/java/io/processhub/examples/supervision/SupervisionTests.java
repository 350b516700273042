/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.supervision;

import java.time.Duration;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.HubProcessSupervisor;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.SupervisedInstance;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CrashReport}, and for the {@link HubProcessSupervisor} in the test
 * kit.
 */
@ProcessHubTest
@ContextConfiguration(classes = { CrashReport.class, MeterProcess.class })
class SupervisionTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private HubProcessSupervisor supervisor;

	@Autowired
	private ProcessHubTester tester;

	@BeforeEach
	void startMeter() {
		this.hub.start(ProcessSpec.of("meter-1", "meter")).join().orThrow();
		this.hub.call("meter-1", 5L).join();
	}

	@Test
	void supervisorListsTheTypesAndTheInstances() {
		assertThat(this.supervisor.types()).containsExactly("meter");
		assertThat(this.supervisor.instances()).extracting(SupervisedInstance::id).containsExactly("meter-1");
	}

	@Test
	void reportNamesTheProcessThatHasCrashed(@Autowired CrashReport report, @Autowired ManualTime time) {
		assertThat(report.lines()).isEmpty();
		this.hub.send("meter-1", -1L);
		this.tester.awaitQuiet();
		time.advance(Duration.ofSeconds(1));
		assertThat(report.lines())
			.containsExactly("meter-1 is RUNNING, restarts: 1, last failure: A reading must not be negative");
	}

	@Test
	void restartCreatesANewBeanWithTheSameState() {
		MeterProcess before = this.tester.process("meter-1", MeterProcess.class);
		this.supervisor.restart("meter-1").join();
		assertThat(this.tester.process("meter-1", MeterProcess.class)).isNotSameAs(before);
		assertThat(this.hub.call("meter-1", 2L, Long.class).join()).isEqualTo(7);
	}

	@Test
	void eachNodeHasItsOwnSupervisor() {
		TestHubNode second = this.tester.startNode("second");
		this.hub.move("meter-1", "second").join();
		this.supervisor.restart("meter-1").join();
		assertThat(this.supervisor.instance("meter-1")).isEmpty();
		assertThat(second.operations().supervisor().instance("meter-1")).map(SupervisedInstance::status)
			.contains(SupervisedInstance.Status.RUNNING);
	}

}
