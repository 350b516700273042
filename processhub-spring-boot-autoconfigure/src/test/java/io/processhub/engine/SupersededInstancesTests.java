/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.processhub.StopReason;
import io.processhub.annotation.Durability;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slots;
import io.processhub.engine.rows.SupersededInstances;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StoredProcess;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SupersededInstances}.
 */
@Tag("integration")
class SupersededInstancesTests {

	private static final String HUB = "test";

	private final TestCluster cluster = new TestCluster();

	private final List<StopReason> stopReasons = new ArrayList<>();

	private Member member;

	private String id;

	@BeforeEach
	void start() {
		this.cluster.durability = Durability.STORE;
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void stopping(StopReason reason) {
				SupersededInstancesTests.this.stopReasons.add(reason);
			}

		};
		this.member = this.cluster.join("m1");
		this.id = this.cluster.startOn(this.member);
		this.cluster.await(this.member.hub.call(this.id, "add"));
		this.cluster.advance(Duration.ofHours(1));
	}

	@Test
	void instanceThatOwnsItsRowContinues() {
		renewAssignment();
		this.cluster.advance(Duration.ofMinutes(10));
		assertThat(this.cluster.made).isOne();
	}

	@Test
	void idleInstanceRestartsFromItsRowAfterTheNextScan() {
		long epoch = takeRowElsewhere();
		this.cluster.advance(Duration.ofSeconds(310));
		assertRestartedAbove(epoch);
	}

	@Test
	void idleInstanceRestartsAfterTheNextScanIfItsSuccessorWasPassivated() {
		long epoch = takeRowElsewhere();
		assertThat(this.cluster.store.sleep(HUB, List.of(new SleepRequest(this.id, epoch, null))))
			.containsExactly(true);
		this.cluster.advance(Duration.ofSeconds(310));
		assertThat(this.cluster.made).isEqualTo(2);
		assertRestartedAbove(epoch);
	}

	@Test
	void instanceRestartsFromItsRowWhenAMergeRenewsItsAssignment() {
		long epoch = takeRowElsewhere();
		renewAssignment();
		this.cluster.advance(Duration.ofSeconds(2));
		assertRestartedAbove(epoch);
	}

	@Test
	void crashBeforeTheCheckOfARenewedAssignmentRestartsFromTheRow() {
		long epoch = takeRowElsewhere();
		this.cluster.storeAway = true;
		renewAssignment();
		crash();
		assertThat(this.cluster.made).isOne();
		this.cluster.storeAway = false;
		this.cluster.advance(Duration.ofSeconds(5));
		assertRestartedAbove(epoch);
	}

	@Test
	void crashAfterTheCheckOfARenewedAssignmentRestartsWithoutTheStore() {
		renewAssignment();
		this.cluster.advance(Duration.ofSeconds(2));
		this.cluster.storeAway = true;
		crash();
		assertThat(this.cluster.made).isEqualTo(2);
	}

	private void crash() {
		this.cluster.advance(Duration.ofMillis(100));
		this.member.hub.send(this.id, "crash");
		this.cluster.advance(Duration.ofSeconds(2));
	}

	@Test
	void checkIsRepeatedAfterAnOutageOfTheStore() {
		long epoch = takeRowElsewhere();
		this.cluster.storeAway = true;
		renewAssignment();
		this.cluster.advance(Duration.ofSeconds(3));
		this.cluster.storeAway = false;
		this.cluster.advance(Duration.ofSeconds(3));
		assertRestartedAbove(epoch);
	}

	@Test
	void idleProcessEndsAfterTheNextScanIfAnIsolatedNodeHasStoppedIt() {
		removeRow();
		this.cluster.advance(Duration.ofSeconds(310));
		assertThat(this.cluster.directory()).doesNotContainKey(this.id);
		assertThat(this.cluster.store.contains(HUB, this.id)).isFalse();
		assertThat(this.cluster.made).isOne();
		assertThat(this.stopReasons).containsExactly(StopReason.FENCED);
	}

	@Test
	void stopThatArrivesShortlyAfterACheckOfTheRemovedRowKeepsItsReason() {
		removeRow();
		this.cluster.confirmed.clear();
		renewAssignment();
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.cluster.confirmed).contains(List.of(this.id));
		this.cluster.await(this.member.hub.stop(this.id)).orThrow();
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.stopReasons).containsExactly(StopReason.STOPPED);
	}

	@Test
	void processRestartsWithoutStateIfAnIsolatedNodeHasStartedAndStoppedItsId() {
		takeRowElsewhere(row().incarnation() + 1, TakeCause.STARTED);
		removeRow();
		this.cluster.advance(Duration.ofSeconds(310));
		assertThat(this.stopReasons).containsExactly(StopReason.FENCED);
		assertThat(this.cluster.await(this.member.hub.<Long>call(this.id, "get"))).isZero();
	}

	private void removeRow() {
		StoredProcess row = row();
		this.cluster.store.remove(HUB, List.of(new RemoveRequest(this.id, row.incarnation(), 0, row.epoch() + 1)));
	}

	private long takeRowElsewhere() {
		return takeRowElsewhere(row().incarnation(), TakeCause.CONTINUED);
	}

	private long takeRowElsewhere(long incarnation, TakeCause cause) {
		StoredProcess row = row();
		long epoch = row.epoch() + 1;
		this.cluster.store.take(HUB, List
			.of(new TakeRequest(this.id, Slots.of(this.id), incarnation, epoch, "isolated", row.spec(), cause)));
		return epoch;
	}

	private void renewAssignment() {
		ProcessRecord record = this.cluster.directory().get(this.id);
		ProcessRecord renewed = record.withAssignment(record.epoch() + 1000, record.token());
		this.cluster.await(this.member.parts().synchronizer().restoreAssignments(List.of(renewed)));
	}

	private void assertRestartedAbove(long epoch) {
		assertThat(row().epoch()).isGreaterThan(epoch);
		assertThat(this.cluster.made).isEqualTo(2);
		assertThat(this.cluster.await(this.member.hub.<Long>call(this.id, "get"))).isOne();
	}

	private StoredProcess row() {
		return this.cluster.store.processes(HUB, Slots.of(this.id), Slots.of(this.id)).get(0);
	}

}
