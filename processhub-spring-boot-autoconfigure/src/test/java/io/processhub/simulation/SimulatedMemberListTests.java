/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.processhub.HubNode;
import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link SimulatedMemberList} exempts a pause and an unconfirmed admission
 * from its checks only under the documented conditions.
 */
@Tag("integration")
@Tag("simulation")
class SimulatedMemberListTests {

	private static final Duration PAUSE = Duration.ofSeconds(12);

	private static final Duration OUTAGE = Duration.ofSeconds(10);

	private final SimulatedWorld world = new SimulatedWorld(1);

	private final SimulatedCluster cluster = new SimulatedCluster(this.world, new StoreQuorumPlan(Durability.STORE, 2));

	private final SimulatedMemberList list = this.cluster.memberList();

	private final SimulatedMember first = this.cluster.join("n1");

	@BeforeEach
	void awaitFirstMember() {
		this.world.run(Duration.ofSeconds(3));
	}

	@Test
	void memberThatIsRemovedDuringItsPauseMustNotWorkWhenItResumes() {
		SimulatedMember second = join("n2");
		pauseDuringPartition(second);
		assertThat(this.list.memberIds()).containsOnly(this.first.hub().localNode().id());
		assertThat(this.list.isExcluded(second)).isTrue();
	}

	@Test
	void memberThatStaysListedDuringItsPauseMustStopAfterTheDetectionTime() {
		SimulatedMember second = join("n2");
		this.list.disconnect(List.of(this.first, second));
		pauseDuringPartition(second);
		this.world.run(Duration.ofSeconds(9));
		assertThat(this.list.isExcluded(second)).isFalse();
		this.world.run(Duration.ofSeconds(2));
		assertThat(this.list.isExcluded(second)).isTrue();
	}

	@Test
	void crashOfANodeThatNoMemberHasTriedToAdmitAllowsNoRejection() {
		this.cluster.crash(joinDuringOutage("n2"));
		assertThat(this.list.isUnconfirmed()).isFalse();
	}

	@Test
	void unconfirmedAdmissionAllowsRejectionsFromTheCrashOfTheNodeUntilANewerListIsRead() {
		SimulatedMember candidate = joinDuringOutage("n2");
		HubNode node = this.first.hub()
			.nodes()
			.stream()
			.filter((each) -> each.name().equals("n2"))
			.findAny()
			.orElseThrow();
		this.list.storeOf(this.first).replace("sim", 1, 2, "member %s n2 2".formatted(node.id()));
		this.world.run(Duration.ofSeconds(1));
		assertThat(this.list.isUnconfirmed()).isFalse();
		this.cluster.crash(candidate);
		assertThat(this.list.isUnconfirmed()).isTrue();
		this.world.run(OUTAGE);
		join("n3");
		joinDuringOutage("n4");
		assertThat(this.list.isUnconfirmed()).isFalse();
	}

	@Test
	void nodeThatHasReadTheListLastAllowsRejectionsFromItsCrashUntilTheMemberReadsTheList() {
		SimulatedMember candidate = joinDuringOutage("n2");
		this.list.disconnect(List.of(this.first));
		this.list.storeOf(candidate).read("sim");
		this.world.run(Duration.ofMillis(21));
		this.list.disconnect(List.of(this.first, candidate));
		assertThat(this.list.isUnconfirmed()).isFalse();
		this.cluster.crash(candidate);
		assertThat(this.list.isUnconfirmed()).isTrue();
		this.world.run(OUTAGE);
		joinDuringOutage("n3");
		assertThat(this.list.isUnconfirmed()).isFalse();
	}

	private SimulatedMember join(String name) {
		SimulatedMember member = this.cluster.join(name);
		this.world.run(Duration.ofSeconds(3));
		return member;
	}

	private SimulatedMember joinDuringOutage(String name) {
		this.list.fail(null, OUTAGE, () -> {
		});
		return join(name);
	}

	private void pauseDuringPartition(SimulatedMember member) {
		this.cluster.split(List.of(member), Duration.ofMinutes(1));
		this.cluster.pause(member, PAUSE);
		this.world.run(PAUSE.plusMillis(1));
	}

}
