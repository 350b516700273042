/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessUnavailableException;
import io.processhub.directory.Slots;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the epochs of the instances that acquire a register only grow.
 */
class RegisterEpochTests extends AbstractRegisterTests {

	private static final long EPOCH = 70;

	private ListInstance owner;

	@BeforeEach
	void startOwner() {
		form(3);
		this.owner = this.cluster.await(activate(this.a, EPOCH));
		this.cluster.await(this.owner.append("x"));
	}

	@Test
	void startUnderALowerEpochFailsAndTheOwnerContinues() {
		assertThat(failureOf(activate(this.c, EPOCH - 1))).isInstanceOf(ProcessUnavailableException.class)
			.hasMessageContaining("higher epoch");
		this.cluster.await(this.owner.append("y"));
		assertThat(this.a.supervisor.stops).isEmpty();
	}

	@Test
	void startUnderALowerEpochIsRetriedWithANewAssignment() {
		failureOf(activate(this.c, 3));
		int sweeps = this.c.sweeps;
		assertThat(this.c.registry.revision(Slots.of(RegisterNode.PROCESS))).isEqualTo(EPOCH);
		this.c.busy.mark(List.of(RegisterNode.PROCESS));
		this.cluster.advance(2000);
		assertThat(this.cluster.assignments).as("while the request may withdraw its claim").isEmpty();
		this.c.busy.unmark(List.of(RegisterNode.PROCESS));
		this.cluster.advance(1000);
		assertThat(this.cluster.assignments).singleElement().satisfies((assignment) -> {
			assertThat(assignment.expectedEpoch()).isEqualTo(3);
			assertThat(assignment.node()).isEqualTo(this.c.local());
		});
		assertThat(this.c.sweeps).isGreaterThan(sweeps);
	}

	@ParameterizedTest
	@ValueSource(longs = { EPOCH, EPOCH + 1 })
	void startUnderTheSameOrAHigherEpochContinuesWithTheState(long epoch) {
		assertThat(this.cluster.await(activate(this.c, epoch)).state).isEqualTo("x");
		assertThat(this.cluster.started).allMatch((node) -> node.register().holders().epoch() == epoch);
	}

	@Test
	void newIncarnationOfAStoppedProcessMayHaveALowerEpoch() {
		this.cluster.removedIncarnations.add(1L);
		assertThat(this.cluster.await(this.c.activate(this.c.assign(this.c.local(), 2, 3))).state).isEmpty();
	}

	@Test
	void nodeThatHasMissedTheStartLearnsTheEpochFromThePromises() {
		this.cluster.intercept((packet) -> packet.to() == this.c);
		this.cluster.await(activate(this.b, EPOCH + 2));
		this.cluster.repairNetwork();
		assertThat(this.c.register().holders().epoch()).isEqualTo(EPOCH);
		assertThat(failureOf(activate(this.c, EPOCH + 1))).hasMessageContaining("higher epoch");
	}

	@Test
	void joiningNodeCopiesTheEpoch() {
		RegisterNode joining = this.cluster.start("d");
		this.cluster.connect(this.a, this.b, this.c, joining);
		assertThat(joining.register().holders().epoch()).isEqualTo(EPOCH);
	}

	@Test
	void repairKeepsTheEpoch() {
		this.a.crash();
		this.cluster.connect(this.b, this.c);
		this.cluster.advance(6000);
		assertThat(this.c.holders()).containsExactlyInAnyOrder(this.b, this.c);
		assertThat(this.c.register().holders().epoch()).isEqualTo(EPOCH);
	}

	private static CompletableFuture<ListInstance> activate(RegisterNode node, long epoch) {
		return node.activate(node.assign(node.local(), 1, epoch));
	}

}
