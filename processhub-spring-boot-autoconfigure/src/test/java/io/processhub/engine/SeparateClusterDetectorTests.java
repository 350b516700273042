/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.annotation.Durability;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.engine.rows.SeparateClusterDetector;
import io.processhub.store.SleepRequest;
import io.processhub.store.StoredProcess;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SeparateClusterDetector}.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class SeparateClusterDetectorTests {

	private static final String HUB = "test";

	private static final String WARNING = "Separate clusters run hub 'test'";

	private static final Duration SETTLED = Duration.ofSeconds(25);

	private final TestCluster cluster = new TestCluster();

	private Member member;

	private String id;

	@BeforeEach
	void start() {
		this.cluster.durability = Durability.STORE;
		this.member = this.cluster.join("m1");
		this.id = this.cluster.startOn(this.member);
	}

	@Test
	void idleClustersWithTheSameNodeNameBothWarn() {
		TestCluster other = new TestCluster();
		other.durability = Durability.STORE;
		other.store = this.cluster.store;
		other.nodeName = this.member.hub.localNode().name();
		Member stranger = other.join("m2");
		for (int second = 0; second < 45; second++) {
			this.cluster.advance(Duration.ofSeconds(1));
			other.advance(Duration.ofSeconds(1));
		}
		assertThat(List.of(this.member, stranger))
			.allSatisfy((each) -> assertThat(each.engine.diagnostics().warnings()).singleElement()
				.asString()
				.contains(WARNING, "'processhub.cluster.discovery' to 'jdbc'"));
	}

	@Test
	void warningIsLoggedOnceAndLastsWhileRowsAreTaken(CapturedOutput output) {
		loseRow();
		this.cluster.advance(Duration.ofMinutes(2));
		loseRow();
		this.cluster.advance(Duration.ofMinutes(14));
		assertThat(warnings()).hasSize(1);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(warnings()).isEmpty();
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@Test
	void warningEndsWhenANodeJoins() {
		loseRow();
		this.cluster.advance(SETTLED);
		assertThat(warnings()).hasSize(1);
		this.cluster.join("m2");
		assertThat(warnings()).isEmpty();
	}

	@Test
	void rowThatIsLostShortlyBeforeAMergeCausesNoWarning(CapturedOutput output) {
		loseRow();
		this.cluster.advance(Duration.ofSeconds(3));
		this.cluster.rename(this.member, "merged");
		assertNoWarning(output);
	}

	@Test
	void rowThatIsFoundLostAfterAMergeCausesNoWarning(CapturedOutput output) {
		this.cluster.rename(this.member, "merged");
		this.cluster.advance(Duration.ofSeconds(5));
		loseRow();
		assertNoWarning(output);
	}

	@Test
	void rowThatTheOwnDirectoryHasReassignedCausesNoWarning(CapturedOutput output) {
		ProcessRecord record = this.cluster.directory().get(this.id);
		this.cluster.await(this.member.parts()
			.directory()
			.change(List.of(new SlotOperation.Assign(this.id, record.epoch(), "successor", 7, null))));
		loseRow();
		assertNoWarning(output);
	}

	@Test
	void rowThatIsChangedWithoutANewEpochCausesNoWarning(CapturedOutput output) {
		this.cluster.store.sleep(HUB, List.of(new SleepRequest(this.id, row().epoch(), null)));
		this.member.hub.call(this.id, "get");
		assertNoWarning(output);
		assertThat(this.cluster.made).isEqualTo(2);
	}

	@Test
	void rollingDeploymentFailoverAndFullRestartCauseNoWarning(CapturedOutput output) {
		Member second = this.cluster.join("m2");
		this.cluster.leave(this.member);
		callAfterSettling(second);
		Member third = this.cluster.join("m3");
		this.cluster.await(second.hub.move(this.id, "address of m2"));
		this.cluster.kill(second);
		callAfterSettling(third);
		this.cluster.leave(third);
		this.cluster.slots.clear();
		callAfterSettling(this.cluster.join("m4"));
		assertNoWarning(output);
	}

	private void callAfterSettling(Member caller) {
		this.cluster.advance(SETTLED);
		this.cluster.await(caller.hub.call(this.id, "add"));
	}

	private void assertNoWarning(CapturedOutput output) {
		this.cluster.advance(SETTLED);
		assertThat(output).doesNotContain(WARNING);
	}

	private void loseRow() {
		StoredProcess row = row();
		this.cluster.store.take(HUB, List.of(new TakeRequest(this.id, Slots.of(this.id), row.incarnation(),
				row.epoch() + 1, "stranger", row.spec(), TakeCause.CONTINUED)));
		this.member.hub.call(this.id, "add");
		this.cluster.run();
	}

	private StoredProcess row() {
		return this.cluster.store.processes(HUB, Slots.of(this.id), Slots.of(this.id)).get(0);
	}

	private List<String> warnings() {
		return this.member.engine.diagnostics().warnings();
	}

}
