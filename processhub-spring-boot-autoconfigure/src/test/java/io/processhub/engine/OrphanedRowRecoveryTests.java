/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.CallTimeoutException;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.StartOptions;
import io.processhub.StartOptions.OnFailure;
import io.processhub.StartResult;
import io.processhub.annotation.Durability;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.rows.OrphanedRowRecovery;
import io.processhub.store.SleepRequest;
import io.processhub.store.StoredProcess;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link OrphanedRowRecovery}.
 */
@Tag("integration")
class OrphanedRowRecoveryTests {

	private static final String HUB = "test";

	private static final String ID = "orphan";

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	@BeforeEach
	void start() {
		this.cluster.durability = Durability.STORE;
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
	}

	@Test
	void orphanContinuesWithItsStateAndItsReminderAfterANodeIsLost() {
		Member third = this.cluster.join("m3");
		this.cluster.advance(Duration.ofMinutes(2));
		createOrphan();
		this.cluster.kill(third);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(count()).isEqualTo(1);
		this.cluster.advance(Duration.ofMinutes(10));
		assertThat(count()).isEqualTo(2);
	}

	@Test
	void orphanIsFoundAlthoughTheNodesDoNotChange() {
		this.cluster.advance(Duration.ofHours(1));
		createOrphan();
		this.cluster.advance(Duration.ofSeconds(310));
		assertThat(count()).isEqualTo(1);
	}

	@Test
	void callToAnOrphanRecoversItAheadOfTheNextScan() {
		this.cluster.advance(Duration.ofMinutes(2));
		createOrphan();
		assertThat(count()).isEqualTo(1);
	}

	@Test
	void rollbackOfAStartKeepsTheStateOfAnOrphan() {
		this.cluster.advance(Duration.ofMinutes(2));
		createOrphan(1);
		List<ProcessSpec> specs = List.of(ProcessSpec.of(ID, TestCluster.TYPE),
				ProcessSpec.of("failing", TestCluster.TYPE).withTag("refuse"));
		StartResult result = this.cluster
			.await(this.second.hub.start(specs, StartOptions.defaults().withOnFailure(OnFailure.ROLLBACK)));
		assertThat(result.errors()).hasSize(1);
		assertThat(count()).isEqualTo(1);
	}

	@Test
	void stopOfAnOrphanRemovesItsRow() {
		this.cluster.advance(Duration.ofMinutes(2));
		createOrphan();
		assertThat(this.cluster.await(this.second.hub.stop(ID)).stopped()).containsExactly(ID);
		assertThat(this.cluster.store.list(HUB, "", "", 1)).isEmpty();
	}

	@Test
	void orphanIsNotReportedAsMissingDuringAnOutageOfTheStore() {
		createOrphan();
		this.cluster.storeAway = true;
		assertThatException().isThrownBy(this::count).withCauseInstanceOf(CallTimeoutException.class);
	}

	@Test
	void orphanIsNotReportedAsMissingWhileUnreachableNodesKeepTakingItsRow() {
		createOrphan();
		this.cluster.beforeEpochQuery = () -> {
			StoredProcess row = row();
			this.cluster.store.take(HUB, List.of(new TakeRequest(ID, Slots.of(ID), row.incarnation(), row.epoch() + 1,
					"isolated", row.spec(), TakeCause.CONTINUED)));
		};
		assertThatException().isThrownBy(this::count).withCauseInstanceOf(CallTimeoutException.class);
	}

	@Test
	void stoppedProcessIsReportedAsMissingWhileItsRowRemains() {
		this.cluster.advance(Duration.ofMinutes(2));
		this.cluster.await(this.first.hub.start(ProcessSpec.of(ID, TestCluster.TYPE)));
		this.cluster.await(this.first.parts().directory().change(List.of(new SlotOperation.Remove(ID, 0))));
		this.cluster.await(this.second.parts().synchronizer().load());
		assertThatException().isThrownBy(this::count).withCauseInstanceOf(ProcessNotFoundException.class);
		assertThat(this.cluster.store.runningEpochs(HUB, List.of(ID))).hasSize(1);
	}

	@Test
	void orphanIsFoundSoonAfterAnOutageOfTheStore() {
		createOrphan();
		this.cluster.storeAway = true;
		this.cluster.advance(Duration.ofMinutes(3));
		this.cluster.storeAway = false;
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(count()).isEqualTo(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void orphansAreFoundInTheSlotsOfANodeThatCannotScanThem(boolean lacksType) {
		StoredProcess row = createOrphan();
		this.cluster.types = (name) -> lacksType ? List.of() : List.of(TestCluster.TYPE);
		Member third = this.cluster.join("m3");
		List<String> ids = IntStream.range(0, 30).mapToObj((i) -> ID + i).toList();
		ids.forEach((id) -> addRow(id, row.spec()));
		this.cluster.withoutStore.add(third);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.cluster.directory()).containsKeys(ids.toArray(String[]::new));
	}

	@Test
	void unreadableRowsDoNotKeepOthersFromBeingRecovered() {
		createOrphan();
		IntStream.range(0, 30).forEach((i) -> addRow("broken" + i, new byte[] { '?' }));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.cluster.directory()).containsOnlyKeys(ID);
	}

	@Test
	void staleRowIsNotRecoveredByANodeThatLacksItsType() {
		byte[] spec = new String(createOrphan().spec(), StandardCharsets.UTF_8).replace(TestCluster.TYPE, "plain")
			.getBytes(StandardCharsets.UTF_8);
		this.cluster.durability = Durability.PERIODIC;
		this.cluster.types = (name) -> List.of("plain");
		this.cluster.join("m3");
		// These processes were stopped after their type had ceased to be stored
		IntStream.range(0, 30).forEach((i) -> addRow("stopped" + i, spec));
		this.cluster.advance(Duration.ofMinutes(6));
		assertThat(this.cluster.directory()).containsOnlyKeys(ID);
	}

	@Test
	void stopThatDidNotReachTheStoreIsCompleted() {
		this.cluster.await(this.first.hub.start(ProcessSpec.of(ID, TestCluster.TYPE)));
		this.cluster.await(this.first.hub.call(ID, "add"));
		this.cluster.await(this.first.parts().directory().change(List.of(new SlotOperation.Remove(ID, 0))));
		int made = this.cluster.made;
		this.cluster.advance(Duration.ofMinutes(3));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.store.list(HUB, "", "", 1)).isEmpty();
		assertThat(this.cluster.made).isEqualTo(made);
	}

	@Test
	void startThatTimesOutDoesNotDeleteTheStateThatItHasFound() {
		createOrphan(0);
		startWithoutReply(ID);
		this.cluster.advance(Duration.ofMinutes(6));
		assertThat(this.cluster.directory()).isEmpty();
		this.cluster.await(this.first.hub.start(ProcessSpec.of(ID, TestCluster.TYPE))).orThrow();
		assertThat(count()).isEqualTo(1);
	}

	@Test
	void startThatTimesOutLeavesNoEmptyRow() {
		startWithoutReply(ID);
		assertThat(this.cluster.store.runningEpochs(HUB, List.of(ID))).hasSize(1);
		this.cluster.advance(Duration.ofMinutes(6));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.store.list(HUB, "", "", 1)).isEmpty();
	}

	@Test
	void instanceThatStartsAfterItsDeadlineIsStoppedAndKeepsItsReminder() {
		TestCluster sleepy = new TestCluster();
		sleepy.durability = Durability.STORE;
		sleepy.onDemand = new OnDemand(ID + "*", Duration.ofMinutes(1));
		Member member = sleepy.join("m1");
		sleepy.await(member.hub.call(ID, "add"));
		sleepy.advance(Duration.ofMinutes(2));
		sleepy.locks.lockProcess(ID);
		member.hub.send(ID, Map.of("later", Duration.ofMinutes(4)));
		sleepy.advance(Duration.ofSeconds(9));
		sleepy.heldUp = true;
		sleepy.advance(Duration.ofMillis(1010));
		sleepy.locks.unlockAll();
		sleepy.advance(Duration.ofSeconds(1));
		sleepy.await(member.hub.call(ID, Map.of("later", Duration.ofMinutes(4))));
		sleepy.release();
		sleepy.run();
		assertThat(member.parts().hub().supervisor.instance(ID)).isNull();
		sleepy.advance(Duration.ofMinutes(4).plusSeconds(5));
		assertThat(sleepy.directory()).containsOnlyKeys(ID);
		assertThat(sleepy.<Object>await(member.hub.call(ID, "get"))).isEqualTo(2L);
	}

	@Test
	void withdrawnProcessThatCanBePassivatedKeepsItsStateAndItsReminder() {
		TestCluster sleepy = new TestCluster();
		sleepy.durability = Durability.STORE;
		sleepy.onDemand = new OnDemand(ID + "*", Duration.ofHours(1));
		Member member = sleepy.join("m1");
		sleepy.await(member.hub.call(ID, "add"));
		sleepy.await(member.hub.call(ID, Map.of("later", Duration.ofMinutes(4))));
		sleepy.await(member.parts().directory().change(List.of(new SlotOperation.Remove(ID, 0))));
		sleepy.advance(Duration.ofMinutes(3));
		assertThat(sleepy.directory()).isEmpty();
		assertThat(sleepy.store.asleep(HUB, List.of(ID))).hasSize(1);
		sleepy.advance(Duration.ofSeconds(70));
		assertThat(sleepy.directory()).containsOnlyKeys(ID);
		assertThat(sleepy.<Object>await(member.hub.call(ID, "get"))).isEqualTo(2L);
	}

	@Test
	void rowThatIsPassivatedDuringTheScanIsLeftAlone() {
		StoredProcess row = createOrphan();
		this.cluster.slotsRead = 0;
		while (this.cluster.slotsRead < Slots.COUNT) {
			this.cluster.advance(Duration.ofMillis(100));
		}
		this.cluster.store.sleep(HUB, List.of(new SleepRequest(ID, row.epoch(), null)));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.cluster.directory()).isEmpty();
	}

	@Test
	void stableClusterReadsEachSlotOnceInFiveMinutes() {
		this.cluster.advance(Duration.ofMinutes(10));
		this.cluster.slotsRead = 0;
		this.cluster.advance(Duration.ofMinutes(30));
		assertThat(this.cluster.slotsRead).isEqualTo(6 * Slots.COUNT);
	}

	/**
	 * Leave a row with a count of 1 and a reminder, which a node that the directory does
	 * not know has taken under a much higher epoch.
	 */
	private StoredProcess createOrphan() {
		return createOrphan(1L << 40);
	}

	private StoredProcess createOrphan(long epochIncrease) {
		this.cluster.await(this.first.hub.start(ProcessSpec.of(ID, TestCluster.TYPE)));
		this.cluster.await(this.first.hub.call(ID, "add"));
		this.cluster.await(this.first.hub.call(ID, Map.of("later", Duration.ofMinutes(10))));
		StoredProcess row = row();
		this.cluster.await(this.first.parts().directory().change(List.of(new SlotOperation.Abandon(ID, row.epoch()))));
		for (Member member : List.of(this.first, this.second)) {
			this.cluster.await(member.parts().synchronizer().load());
		}
		this.cluster.store.take(HUB, List.of(new TakeRequest(ID, Slots.of(ID), row.incarnation(),
				row.epoch() + epochIncrease, "isolated", row.spec(), TakeCause.CONTINUED)));
		assertThat(this.cluster.directory()).isEmpty();
		return row();
	}

	private void startWithoutReply(String id) {
		Member caller = this.first.hub.localNode()
			.equals(this.first.parts()
				.cluster()
				.target(new StoredSpec(id, TestCluster.TYPE, null, RestartPolicy.PERMANENT, 1000, null, Map.of())))
						? this.second : this.first;
		this.cluster.lost.add(MessageKind.ANSWER);
		StartResult result = this.cluster.await(caller.hub.start(List.of(ProcessSpec.of(id, TestCluster.TYPE)),
				StartOptions.defaults().withTimeout(Duration.ofMillis(500))));
		this.cluster.lost.clear();
		assertThat(result.errors()).hasSize(1);
	}

	private void addRow(String id, byte[] spec) {
		this.cluster.store.take(HUB,
				List.of(new TakeRequest(id, Slots.of(id), 1, 1L << 40, "isolated", spec, TakeCause.STARTED)));
	}

	private StoredProcess row() {
		return this.cluster.store.processes(HUB, Slots.of(ID), Slots.of(ID)).get(0);
	}

	private long count() {
		return (Long) this.cluster.await(this.second.hub.call(ID, "get"));
	}

}
