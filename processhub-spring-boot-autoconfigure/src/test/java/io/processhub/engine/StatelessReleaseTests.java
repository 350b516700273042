/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.annotation.Durability;
import io.processhub.process.When;
import io.processhub.state.PersistenceSettings;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the rollback of a deployment that gives a process class its first state.
 */
@ExtendWith(OutputCaptureExtension.class)
class StatelessReleaseTests {

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@DurabilitySource
	void stateSurvivesMovesAndAFailoverInAReleaseWithoutFields(Durability durability, CapturedOutput output) {
		assertStateSurvivesRollback(new PersistenceSettings(durability, 2, this.cluster.form, Counter.class::cast));
		assertThat(output).contains("To delete the state, list its fields in droppedFields");
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "PERIODIC", "CLUSTER" })
	void binaryStateSurvivesInAReleaseThatIsNotHandoverAware(Durability durability, CapturedOutput output) {
		assertStateSurvivesRollback(new PersistenceSettings(durability, 2, null));
		assertThat(output).contains("To delete the state, stop the process");
	}

	private void assertStateSurvivesRollback(PersistenceSettings settings) {
		UnaryOperator<ProcessType> withState = (type) -> type.withPersistence(settings);
		this.cluster.typeChange = withState;
		Member deployed = this.cluster.join("m1");
		String id = this.cluster.startOn(deployed);
		long count = this.cluster.await(deployed.hub.<Long>call(id, "add"));
		this.cluster.typeChange = (type) -> new ProcessType(type.name(), type.restart(), null, null, Object::new,
				MessageHandlers.forAll((instance, message, context) -> {
					// Saving a reminder replaces the last checkpoint
					context.remind("daily", When.every(Duration.ofDays(1)), "add");
					return "stateless";
				}));
		Member rolledBack = this.cluster.join("m2");
		this.cluster.leave(deployed);
		Member survivor = this.cluster.join("m3");
		this.cluster.await(survivor.hub.move(id, rolledBack.hub.localNode().name()));
		this.cluster.advance(Duration.ofSeconds(10));
		this.cluster.kill(rolledBack);
		assertThat(this.cluster.await(survivor.hub.<String>call(id, "add"))).isEqualTo("stateless");
		this.cluster.typeChange = withState;
		Member redeployed = this.cluster.join("m4");
		this.cluster.leave(survivor);
		assertThat(this.cluster.await(redeployed.hub.<Long>call(id, "add"))).isEqualTo(count + 1);
	}

}
