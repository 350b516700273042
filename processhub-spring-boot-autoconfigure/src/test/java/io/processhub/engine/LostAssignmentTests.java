/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.annotation.Durability;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slot;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.directory.StoredSpec;
import io.processhub.registry.RegistryChange;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a move whose assignment is lost with the owner of its directory slot, so that
 * the backup still assigns the process to the former node.
 */
class LostAssignmentTests {

	private final TestCluster cluster = new TestCluster();

	private Member source;

	private Member target;

	private String id;

	private long lostRevision;

	@BeforeEach
	void moveAndLoseTheAssignment() {
		this.cluster.durability = Durability.CLUSTER;
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void mergeState(Long other) {
				// The state of a fenced instance must not make up for a lost one
			}

		};
		this.source = this.cluster.join("m1");
		this.target = this.cluster.join("m2");
		this.id = this.cluster.startOn(this.source);
		assertThat(call(this.source, "add")).isEqualTo(1L);
		this.cluster.advance(Duration.ofSeconds(1));
		Map<Integer, Slot> backups = this.cluster.copyOfSlots();
		this.cluster.await(this.source.hub.move(this.id, this.target.hub.localNode()));
		this.cluster.advance(Duration.ofSeconds(1));
		this.lostRevision = this.cluster.directory().get(this.id).revision();
		this.cluster.slots.putAll(backups);
	}

	@Test
	void instanceRestoresItsAssignmentWhenItSaves() {
		int instances = this.cluster.made;
		assertThat(call(this.target, "add")).isEqualTo(2L);
		assertThat(this.cluster.directory().get(this.id).node()).isEqualTo(this.target.hub.localNode().id());
		assertThat(this.cluster.made).isEqualTo(instances);
	}

	@Test
	void formerNodeContinuesFromTheCheckpointIfTheLossGoesUnnoticed() {
		// Other assignments raise the revision of the slot above that of the lost one
		Slot slot = this.cluster.slots.get(Slots.of(this.id));
		StoredSpec spec = this.cluster.directory().get(this.id).spec().withId("other");
		Random random = new Random(1);
		while (slot.execute(new SlotCommand.Digest()).revision() <= this.lostRevision) {
			slot.execute(new SlotCommand.Change(0, List.of(new SlotOperation.Claim(spec, "node", random.nextLong()),
					new SlotOperation.Remove("other", 0))));
		}
		this.cluster.advance(Duration.ofSeconds(40));
		assertThat(this.source.parts().supervisor().contains(this.id)).isTrue();
		assertThat(call(this.target, "get")).isEqualTo(1L);
	}

	@ParameterizedTest(name = "assigned to {0}, known to {1}, start requested: {2}")
	@CsvSource({ "m1, m2, false", "m2, m3, false", "m2, m2, false", "m2, m3, true", "gone, m3, false" })
	void lostAssignmentDoesNotReplaceALaterTakeover(String assignee, String observerName, boolean start) {
		TestCluster cluster = new TestCluster();
		cluster.durability = Durability.PERIODIC;
		Member owner = cluster.join("m1");
		cluster.join("m2");
		String id = cluster.idOn(cluster.join("m3"));
		cluster.await(owner.hub.start(ProcessSpec.of(id, TestCluster.TYPE))).orThrow();
		cluster.await(owner.hub.move(id, owner.hub.localNode()));
		cluster.advance(Duration.ofSeconds(1));
		ProcessRecord running = cluster.directory().get(id);
		// Only the observer has heard of an assignment that no copy of the slot has
		Member observer = cluster.members.get(observerName);
		String node = assignee.equals("gone") ? assignee : cluster.members.get(assignee).hub.localNode().id();
		long epoch = running.epoch() + 1000;
		observer.parts()
			.registry()
			.apply(RegistryChange.of(new ProcessRecord(running.spec(), node, running.incarnation(), epoch, epoch,
					ProcessState.RUNNING, 0, 42, null)));
		int instances = cluster.made;
		if (start) {
			observer.hub.start(ProcessSpec.of(id, TestCluster.TYPE));
		}
		cluster.advance(Duration.ofSeconds(40));
		assertThat(cluster.made).isEqualTo(instances);
		assertThat(cluster.directory().get(id).token()).isEqualTo(running.token());
		assertThat(observer.parts().registry().get(id).epoch()).isEqualTo(running.epoch());
	}

	@Test
	void lostAssignmentIsRestoredWhileItsInstanceIsIdle() {
		int instances = this.cluster.made;
		this.cluster.advance(Duration.ofSeconds(40));
		assertThat(this.cluster.directory().get(this.id).node()).isEqualTo(this.target.hub.localNode().id());
		assertThat(this.cluster.made).isEqualTo(instances);
	}

	private long call(Member member, String message) {
		return this.cluster.await(member.hub.<Long>call(this.id, message));
	}

}
