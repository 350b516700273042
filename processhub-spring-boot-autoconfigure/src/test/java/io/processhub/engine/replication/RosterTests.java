/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.HubNode;
import io.processhub.ProcessUnavailableException;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.strategy.partition.StaticQuorum;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Roster} and {@link UnreachableStates}.
 */
class RosterTests extends AbstractRegisterTests {

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void processWaitsForItsHoldersUntilTheyHaveRestartedOrAreDeclaredGone(boolean restarted) {
		form(5);
		startAndAppend(this.a, "x");
		assertThat(whyWaiting(this.d)).isNull();
		this.cluster.connect(this.c, this.d, this.e);
		assertThat(failureOf(this.c.activate())).hasMessageContaining("reached: a, b.");
		assertThat(whyWaiting(this.d)).contains("reached: a, b.");
		this.cluster.advance(4000);
		this.c.states.clean();
		this.c.sweeps = 0;
		if (restarted) {
			this.cluster.connect(restart(this.a), restart(this.b), this.c, this.d, this.e);
		}
		else {
			this.cluster.await(this.c.nodes.resetQuorum());
			this.cluster.advance(600);
		}
		assertThat(this.c.sweeps).as("attempts to start the waiting processes").isPositive();
		assertThat(startOn(this.c).state).isEmpty();
	}

	@Test
	void processDoesNotWaitForAMissingNodeThatWasNoHolder() {
		form(5);
		startAndAppend(this.a, "x");
		RegisterNode restarted = restart(this.a);
		this.cluster.connect(restarted, this.b, this.c, this.d);
		assertThat(whyWaiting(this.c)).isNull();
		this.cluster.connect(restarted, restart(this.b), this.c, this.d);
		assertThat(whyWaiting(this.c)).isNull();
		assertThat(startOn(this.c).state).isEmpty();
	}

	@Test
	void sideThatNeedsARestartedNodeReportsAProcessAsWaitingOnceItCannotStart() {
		form(5);
		startOn(this.a);
		RegisterNode restarted = restart(this.c);
		this.cluster.connect(this.a, this.b, restarted);
		assertThat(restarted.roster.report().missing()).extracting(HubNode::name).containsExactly("d", "e");
		assertThat(whyWaiting(restarted)).isNull();
		assertThat(failureOf(this.b.activate())).isInstanceOf(ProcessUnavailableException.class);
		assertThat(whyWaiting(restarted)).contains("reached: d, e.");
		regroup(this.b, restarted);
		assertThat(restarted.roster.report().missing()).extracting(HubNode::name).contains("a");
	}

	@Test
	void joiningNodeRemembersTheMissingNodesOfTheOthers() {
		form(3);
		RegisterNode joining = this.cluster.start("d");
		this.cluster.connect(this.a, this.b, joining);
		assertThat(joining.roster.report().missing()).extracting(HubNode::name).containsExactly("c");
	}

	@Test
	void nodeThatLeavesBeforeTheFirstSynchronizationIsNotMissing() {
		this.cluster = new RegisterCluster(new StaticQuorum(3, true), 1, 0);
		RegisterNode remaining = this.cluster.form(2)[0];
		regroup(remaining);
		assertThat(remaining.roster.report().missing()).isEmpty();
	}

	@Test
	void nodeThatHasWorkedAloneIsNotInformedWhenItFirstMeetsOthers() {
		this.cluster = new RegisterCluster(new StaticQuorum(1, true), 1, 0);
		RegisterNode alone = this.cluster.form(1)[0];
		assertThat(alone.roster.report().informed()).isTrue();
		preventSynchronizationOf(alone);
		regroup(alone, this.cluster.start("b"));
		assertThat(alone.roster.report().informed()).isFalse();
	}

	@Test
	void nameThatIsSharedWithThisNodeOrBySeveralNodesDoesNotShowARestart() {
		form(3);
		this.cluster.connect(this.a, this.b, this.c, this.cluster.start("a"), this.cluster.start("b"),
				this.cluster.start("b"));
		regroup(this.a, this.c, this.cluster.started.get(4), this.cluster.started.get(5));
		assertThat(this.a.roster.report().missing()).extracting(HubNode::name).containsExactlyInAnyOrder("a", "b");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void lostNodesAndAttemptedViewsCountUntilASynchronizationOrAReset(boolean reset) {
		form(5);
		preventSynchronizationOf(this.a);
		this.cluster.connect(this.a, this.b, this.c, this.d);
		RegisterNode restarted = restart(this.d);
		this.cluster.connect(this.a, this.b, this.c, restarted);
		RosterReport report = this.a.roster.report();
		assertThat(report.lostSinceSync()).containsExactly(this.e.local(), this.d.local());
		assertThat(report.terminatedSinceSync()).extracting(HubNode::id).containsExactly(this.d.local());
		assertThat(report.attemptedViews()).contains(ids(this.a, this.b, this.c, this.d),
				ids(this.a, this.b, this.c, restarted));
		if (reset) {
			this.a.nodes.resetQuorum();
		}
		else {
			this.cluster.repairNetwork();
			this.cluster.advance(3000);
		}
		report = this.a.roster.report();
		assertThat(report.lostSinceSync()).isEmpty();
		assertThat(report.terminatedSinceSync()).isEmpty();
		assertThat(report.attemptedViews()).isEmpty();
	}

	@Test
	void attemptedViewKeepsAMissingNodeButNotOneThatHasShutDown() {
		form(5);
		preventSynchronizationOf(this.a);
		this.cluster.connect(this.a, this.b, this.c, this.d);
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC);
		this.cluster.await(this.d.nodes.changeStatus(Status.DOWN));
		regroup(this.a, this.b);
		assertThat(this.a.roster.report().attemptedViews()).containsExactly(ids(this.a, this.b, this.c));
	}

	@Test
	void nodeThatKnowsAHolderSetMissesItsHolderEvenBeforeItHasSynchronized() {
		this.cluster = new RegisterCluster(new StaticQuorum(2, true), 1, 0);
		RegisterNode[] holders = this.cluster.form(2);
		RegisterNode joining = this.cluster.start("c");
		preventSynchronizationOf(joining);
		regroup(holders[0], holders[1], joining);
		startAndAppend(holders[0], "x");
		this.cluster.repairNetwork();
		RegisterNode restarted = restart(holders[0]);
		this.cluster.connect(restarted, joining);
		assertThat(failureOf(joining.activate())).hasMessageContaining("reached: b.");
		this.cluster.connect(restarted, holders[1], joining);
		assertThat(startOn(joining).state).isEqualTo("x");
	}

	@Test
	void viewIsReportedAsAttemptedAfterASingleRequest() {
		form(3);
		preventSynchronizationOf(this.a);
		regroup(this.a, this.b);
		assertThat(this.a.roster.report().attemptedViews()).containsExactly(ids(this.a, this.b));
	}

	private void preventSynchronizationOf(RegisterNode node) {
		this.cluster.intercept((packet) -> packet.from() == node && packet.kind() == MessageKind.REGISTER_SYNC);
	}

	private static String whyWaiting(RegisterNode node) {
		return node.states.unreachable().whyWaiting(RegisterNode.PROCESS);
	}

	private static Set<String> ids(RegisterNode... nodes) {
		return Stream.of(nodes).map(RegisterNode::local).collect(Collectors.toSet());
	}

}
