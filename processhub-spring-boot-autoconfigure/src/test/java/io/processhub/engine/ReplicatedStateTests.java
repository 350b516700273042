/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.test.util.ReflectionTestUtils;

import io.processhub.HubNode;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.ProcessUnavailableException;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.directory.Slot;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.replication.Registers;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessStart;
import io.processhub.registry.RegistryChange;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.partition.Divergence;
import io.processhub.strategy.partition.DynamicQuorum;
import io.processhub.strategy.partition.MajorityQuorum;
import io.processhub.strategy.partition.StaticQuorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the replication of {@code CLUSTER} state under a quorum. Most tests erase the
 * checkpoints in the directory, as a merge can, so that only the registers have the
 * state.
 */
class ReplicatedStateTests {

	private static final Duration MOMENT = Duration.ofSeconds(3);

	private static final long HIGH_EPOCH = 1L << 50;

	private static final DynamicQuorum DYNAMIC_QUORUM = new DynamicQuorum(51, Duration.ofSeconds(30));

	private final TestCluster cluster = new TestCluster();

	private boolean trackMaxSize;

	ReplicatedStateTests() {
		this.cluster.durability = Durability.CLUSTER;
		// The processes of m1 have their backup on m2, the only node in another zone
		this.cluster.placement = (name) -> new HubEnginePlacement(name.equals("m2") ? "b" : "a", Map.of(), null);
	}

	@Test
	void failoverContinuesWithTheAcknowledgedState() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		eraseCheckpoints();
		kill(nodes[0]);
		assertThat(call(nodes[2], id, "get")).isEqualTo(3L);
	}

	@Test
	void failoverUnderAnOutdatedEpochContinuesUnderAHigherOne() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		eraseCheckpoints();
		acquireElsewhere(id, nodes);
		kill(nodes[0]);
		assertThat(call(nodes[2], id, "get")).isEqualTo(3L);
		assertThat(this.cluster.directory().get(id).epoch()).isGreaterThan(HIGH_EPOCH);
	}

	@Test
	void startUnderAnOutdatedEpochIsRetriedUnderAHigherOne() {
		Member[] nodes = join(3);
		ProcessSpec spec = ProcessSpec.of("again", TestCluster.TYPE);
		this.cluster.await(nodes[0].hub.start(spec.withTag("refuse")));
		acquireElsewhere(spec.id(), nodes);
		this.cluster.await(nodes[0].hub.start(spec)).orThrow();
		assertThat(this.cluster.directory().get(spec.id()).epoch()).isGreaterThan(HIGH_EPOCH);
	}

	@Test
	void replyWaitsForTheBackup() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 1);
		this.cluster.lost.add(MessageKind.REGISTER_COMMANDS);
		CompletableFuture<Object> reply = nodes[0].hub.call(id, "add");
		this.cluster.advance(MOMENT);
		assertThat(reply).isNotDone();
		this.cluster.lost.clear();
		assertThat(this.cluster.await(reply)).isEqualTo(2L);
	}

	@Test
	void replyOfACallThatChangesNothingWaitsForTheBackup() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 1);
		this.cluster.lost.add(MessageKind.REGISTER_COMMANDS);
		CompletableFuture<Object> reply = nodes[0].hub.call(id, "get");
		this.cluster.advance(MOMENT);
		assertThat(reply).isNotDone();
		this.cluster.lost.clear();
		assertThat(this.cluster.await(reply)).isEqualTo(1L);
	}

	@Test
	void unresponsiveBackupIsReplacedBeforeItIsDeclaredDead() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 1);
		this.cluster.unreachable.add(nodes[1]);
		assertThat(this.cluster.await(nodes[0].hub.call(id, "add", Long.class, MOMENT))).isEqualTo(2L);
	}

	@Test
	void lostBackupIsReplacedWithoutAnotherWrite() {
		Member[] nodes = join(5);
		String id = startWithCount(nodes[0], 3);
		kill(nodes[1]);
		eraseCheckpoints();
		kill(nodes[0]);
		assertThat(call(nodes[2], id, "get")).isEqualTo(3L);
	}

	@Test
	void processWaitsUntilItsHoldersReturn() {
		Member[] nodes = join(5);
		String id = startWithCount(nodes[0], 3);
		String other = startWithCount(nodes[2], 2);
		eraseCheckpoints();
		cutOff(nodes[0], nodes[1]);
		assertThat(nodes).filteredOn((node) -> !node.alone)
			.extracting((node) -> state(node, id))
			.containsOnly(ProcessState.WAITING);
		assertThatThrownBy(() -> call(nodes[3], id, "get")).hasCauseInstanceOf(ProcessUnavailableException.class)
			.hasMessageContainingAll("address of m1", "address of m2", "reset the quorum");
		assertThat(call(nodes[3], other, "add")).as("a process with a reachable holder").isEqualTo(3L);
		this.cluster.joinAgain(nodes[1], "m2 again");
		assertThat(call(nodes[3], id, "get")).isEqualTo(3L);
		assertThat(state(nodes[3], id)).isEqualTo(ProcessState.RUNNING);
	}

	@Test
	void nodeThatJoinedDuringAPartitionDoesNotGiveTheOtherSideASecondQuorum() {
		Member[] nodes = join(5);
		cutOff(nodes[0], nodes[1]);
		Member late = this.cluster.join("m6");
		this.cluster.advance(MOMENT);
		String id = startWithCount(late, 3);
		cutOff(nodes[2], nodes[3], nodes[4]);
		this.cluster.joinAgain(nodes[0], "m1 again");
		this.cluster.joinAgain(nodes[1], "m2 again");
		assertThat(late.hub.isPartitioned()).as("three of five are a majority on both sides").isFalse();
		assertThatThrownBy(() -> call(late, id, "get")).hasCauseInstanceOf(ProcessUnavailableException.class);
		this.cluster.joinAgain(nodes[2], "m3 again");
		assertThat(call(late, id, "get")).isEqualTo(3L);
	}

	@Test
	void halvesOfASideDoNotBothContinueWithNodesThatWereIsolatedEarlier() {
		Member[] nodes = join(5);
		cutOff(nodes[1]);
		Member late = this.cluster.join("m6");
		this.cluster.advance(MOMENT);
		cutOff(nodes[4]);
		String id = startWithCount(nodes[0], 1);
		this.cluster.joinAgain(nodes[1], "m2 again");
		cutOff(nodes[1]);
		cutOff(nodes[0], nodes[2], nodes[3], late);
		Member[] first = { nodes[0], nodes[1], nodes[2] };
		Member[] second = { nodes[3], nodes[4], late };
		joinAgain(first);
		assertThat(nodes[0].hub.isPartitioned()).isFalse();
		assertThatItWaits(id, first);
		joinAgain(second);
		assertThat(call(nodes[0], id, "get")).isEqualTo(1L);
	}

	@ParameterizedTest(name = "synchronization of m3 interrupted: {0}")
	@ValueSource(booleans = { false, true })
	void nodesThatADynamicQuorumHasForgottenDoNotContinueFromAnOlderState(boolean interrupted) {
		Member[] nodes = join(5, DYNAMIC_QUORUM);
		// The others complete their synchronization with the replies of m3
		this.cluster.dropped = (sent) -> interrupted && sent.kind() == MessageKind.REGISTER_SYNC
				&& sent.from().equals("m3");
		cutOff(nodes[0], nodes[1]);
		this.cluster.advance(Duration.ofMinutes(2));
		String id = startWithCount(nodes[2], 1);
		cutOff(nodes[2]);
		assertThat(call(nodes[3], id, "add")).as("two of three nodes").isEqualTo(2L);
		cutOff(nodes[3], nodes[4]);
		joinAgain(nodes[0], nodes[1], nodes[2]);
		assertThat(nodes[2].hub.isPartitioned()).as("three of five nodes").isFalse();
		assertThatItWaits(id, nodes[0], nodes[1], nodes[2]);
		joinAgain(nodes[3]);
		assertThat(call(nodes[2], id, "get")).isEqualTo(2L);
	}

	@Test
	void processDoesNotStartWhileTheNodesWithoutItsHolderSetCouldContinue() {
		Member[] nodes = join(5, DYNAMIC_QUORUM);
		this.cluster.lost.add(MessageKind.REGISTER_SYNC);
		cutOff(nodes[3], nodes[4]);
		this.cluster.advance(Duration.ofMinutes(2));
		// m3 promises the term but misses the holder set, and is a majority with m4 and
		// m5
		AtomicInteger commands = new AtomicInteger();
		this.cluster.dropped = (sent) -> sent.kind() == MessageKind.REGISTER_COMMANDS && sent.to().equals("m3")
				&& commands.incrementAndGet() > 1;
		String id = this.cluster.idOn(nodes[0]);
		nodes[0].hub.start(ProcessSpec.of(id, TestCluster.TYPE));
		this.cluster.advance(MOMENT);
		assertThat(this.cluster.made).isZero();
		this.cluster.dropped = (sent) -> false;
		assertThat(call(nodes[0], id, "add")).isEqualTo(1L);
	}

	@Test
	void waitingSideDoesNotContinueBecauseItsNewNodesRaiseTheQuorum() {
		this.trackMaxSize = true;
		Member[] nodes = join(5);
		cutOff(nodes[3], nodes[4]);
		Member sixth = this.cluster.join("m6");
		Member seventh = this.cluster.join("m7");
		this.cluster.advance(MOMENT);
		String id = startWithCount(nodes[2], 1);
		cutOff(nodes[2], seventh);
		assertThat(call(nodes[0], id, "add")).as("three of five nodes").isEqualTo(2L);
		cutOff(nodes[0], nodes[1], sixth);
		joinAgain(nodes[2], nodes[3], nodes[4], seventh);
		this.cluster.join("m8");
		this.cluster.join("m9");
		this.cluster.advance(MOMENT);
		assertThatItWaits(id, nodes[2], seventh);
		joinAgain(nodes[0], nodes[1]);
		assertThat(call(nodes[2], id, "get")).isEqualTo(2L);
	}

	@ParameterizedTest(name = "{0} nodes")
	@ValueSource(ints = { 5, 7 })
	void minorityDoesNotContinueWithNodesThatTheMajorityHasLostOneByOne(int count) {
		Member[] nodes = join(count, DYNAMIC_QUORUM);
		Member[] crashing = Arrays.copyOfRange(nodes, 2, count / 2 + 1);
		Member[] minority = Arrays.copyOfRange(nodes, count / 2 + 1, count);
		String id = startWithCount(minority[0], 1);
		cutOff(minority);
		for (Member node : crashing) {
			this.cluster.advance(Duration.ofMinutes(1));
			kill(node);
		}
		assertThat(call(nodes[0], id, "add")).isEqualTo(2L);
		cutOff(nodes[0], nodes[1]);
		joinAgain(minority);
		Arrays.stream(crashing).forEach((node) -> restart(node.name));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThatItWaits(id, minority);
		joinAgain(nodes[0], nodes[1]);
		assertThat(call(minority[0], id, "get")).isEqualTo(2L);
	}

	@Test
	void waitingSideDoesNotContinueBecauseANodeOfTheOtherQuorumHasRestarted() {
		Member[] nodes = join(5);
		cutOff(nodes[3], nodes[4]);
		Member late = this.cluster.join("m6");
		this.cluster.advance(MOMENT);
		String id = startWithCount(nodes[2], 1);
		cutOff(nodes[2]);
		assertThat(call(nodes[0], id, "add")).isEqualTo(2L);
		kill(late);
		cutOff(nodes[0], nodes[1]);
		joinAgain(nodes[2], nodes[3], nodes[4]);
		restart("m6");
		assertThatItWaits(id, nodes[2]);
		joinAgain(nodes[0], nodes[1]);
		assertThat(call(nodes[2], id, "get")).isEqualTo(2L);
	}

	@Test
	void missingNodeCountsOnceAlthoughItHasRestarted() {
		Member[] nodes = join(5);
		String id = startWithCount(nodes[2], 3);
		cutOff(nodes[0]);
		kill(nodes[3]);
		Member restarted = restart("m4");
		cutOff(nodes[1]);
		kill(restarted, nodes[4]);
		joinAgain(nodes[0], nodes[1]);
		assertThat(call(nodes[0], id, "get")).isEqualTo(3L);
	}

	@Test
	void failoverContinuesAfterManyNodesWereReplacedUnderOtherNames() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		for (int i = 0; i < 5; i++) {
			eraseCheckpoints();
			kill(memberOf(anyMember(), id));
			assertThat(call(anyMember(), id, "get")).isEqualTo(3L);
			this.cluster.join("new" + i);
			this.cluster.advance(MOMENT);
		}
	}

	@Test
	void processContinuesWhenItsHoldersAreDeclaredGone() {
		Member[] nodes = join(5);
		String id = startWithCount(nodes[0], 3);
		kill(nodes[0], nodes[1]);
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(state(nodes[2], id)).isEqualTo(ProcessState.WAITING);
		this.cluster.await(nodes[2].hub.resetQuorum());
		assertThat(call(nodes[3], id, "get")).as("the checkpoint in the directory").isEqualTo(3L);
	}

	@Test
	void processContinuesWhenAllItsHoldersHaveRestarted() {
		Member[] nodes = join(5);
		String id = startWithCount(nodes[0], 3);
		kill(nodes[0], nodes[1]);
		restart("m1");
		assertThat(state(nodes[2], id)).isEqualTo(ProcessState.WAITING);
		restart("m2");
		assertThat(call(nodes[3], id, "get")).as("the checkpoint in the directory").isEqualTo(3L);
	}

	@Test
	void restartedNodeDoesNotCompleteTheQuorumOfAStaleNode() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 1);
		cutOff(nodes[1]);
		assertThat(call(nodes[0], id, "add")).isEqualTo(2L);
		eraseCheckpoints();
		this.cluster.cutOff(nodes[0]);
		kill(nodes[2]);
		this.cluster.joinAgain(nodes[1], "m2 again");
		restart("m3");
		assertThat(nodes[1].hub.isPartitioned()).isFalse();
		assertThat(state(nodes[1], id)).isEqualTo(ProcessState.WAITING);
		assertThatThrownBy(() -> call(nodes[1], id, "get")).hasMessageContaining("address of m1");
		this.cluster.joinAgain(nodes[0], "m1 again");
		assertThat(call(nodes[1], id, "get")).isEqualTo(2L);
	}

	@Test
	void processThatCannotReplaceItsBackupIsReportedAsWaitingOnAllNodes() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 1);
		cutOff(nodes[1], nodes[2]);
		kill(nodes[2]);
		assertThatItWaits(id, nodes[0], restart("m3"));
		joinAgain(nodes[1]);
		assertThat(call(nodes[0], id, "get")).isEqualTo(1L);
	}

	@Test
	void processThatCannotResumeAlthoughItsHoldersArePresentIsReportedAsWaitingOnAllNodes() {
		Member[] nodes = join(5);
		String id = startWithCount(nodes[0], 1);
		cutOff(nodes[2], nodes[3], nodes[4]);
		kill(nodes[2]);
		assertThatItWaits(id, nodes[0], nodes[1], restart("m3"));
		joinAgain(nodes[3]);
		assertThat(call(nodes[1], id, "get")).isEqualTo(1L);
	}

	@Test
	void processWhoseHoldersAreUnknownOnItsSideIsReportedAsWaitingOnAllNodes() {
		Member[] nodes = join(3);
		cutOff(nodes[2]);
		String id = startWithCount(nodes[0], 1);
		cutOff(nodes[0], nodes[1]);
		kill(nodes[1]);
		joinAgain(nodes[2]);
		assertThatItWaits(id, restart("m2"), nodes[2]);
		joinAgain(nodes[0]);
		assertThat(call(nodes[2], id, "get")).isEqualTo(1L);
	}

	@Test
	void nodeThatHasNeverSeenTheMissingHoldersNamesThem() {
		Member[] nodes = join(5);
		cutOff(nodes[4]);
		this.cluster.placement = (name) -> new HubEnginePlacement("b", Map.of(), null);
		kill(nodes[1]);
		Member backup = this.cluster.join("m6");
		this.cluster.placement = (name) -> new HubEnginePlacement("a", Map.of(), null);
		Member owner = this.cluster.join("m7");
		this.cluster.advance(MOMENT);
		String id = startWithCount(owner, 1);
		cutOff(owner, backup);
		joinAgain(nodes[4]);
		assertThatItWaits(id, nodes[0], nodes[4]);
		assertThatThrownBy(() -> call(nodes[4], id, "get")).hasMessageContainingAll("address of m6", "address of m7");
	}

	@Test
	void processWithAllItsHoldersKeepsRunningOnAWaitingSide() {
		Member[] nodes = join(5);
		String id = startWithCount(nodes[0], 1);
		String waiting = startWithCount(nodes[3], 1);
		this.cluster.lost.add(MessageKind.REGISTER_SYNC);
		Member added = this.cluster.begin("m6");
		added.engine.start();
		this.cluster.advance(MOMENT);
		cutOff(nodes[2], nodes[3], nodes[4]);
		this.cluster.lost.clear();
		assertThatItWaits(waiting, nodes[1]);
		assertThat(state(nodes[1], id)).isEqualTo(ProcessState.RUNNING);
		assertThat(call(nodes[1], id, "add")).isEqualTo(2L);
	}

	@Test
	void processKeepsWaitingWhenThePresentNodesRestartOneAfterTheOther() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		eraseCheckpoints();
		cutOff(nodes[0], nodes[1]);
		kill(nodes[1]);
		Member second = restart("m2");
		assertThat(state(nodes[2], id)).isEqualTo(ProcessState.WAITING);
		kill(nodes[2]);
		assertThatItWaits(id, second, restart("m3"));
		joinAgain(nodes[0]);
		assertThat(call(second, id, "get")).isEqualTo(3L);
	}

	@Test
	void restartedNodeThatStillWaitsRemembersTheHolderThatItLoses() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		eraseCheckpoints();
		kill(nodes[1], nodes[2]);
		Member second = restart("m2");
		cutOff(nodes[0]);
		assertThatItWaits(id, second, restart("m3"));
		joinAgain(nodes[0]);
		assertThat(call(second, id, "get")).isEqualTo(3L);
	}

	@Test
	void staleNodeDoesNotResumeItsOwnStateWhenItsDirectoryWins() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 1);
		Map<Integer, Slot> stale = this.cluster.copyOfSlots();
		cutOff(nodes[0]);
		assertThat(call(nodes[1], id, "add")).isEqualTo(2L);
		cutOff(nodes[1], nodes[2]);
		this.cluster.slots.putAll(stale);
		this.cluster.joinAgain(nodes[0], "m1");
		this.cluster.joinAgain(nodes[2], "m3 again");
		assertThat(call(nodes[0], id, "get")).isEqualTo(2L);
	}

	@Test
	void moveThatIsAbortedAfterAMergeDoesNotResumeItsOwnState() {
		List<Object> countsAtStart = new ArrayList<>();
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void started(ProcessContext context) {
				countsAtStart.add(handle("get"));
			}

		};
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 1);
		Slot stale = this.cluster.copyOfSlots().get(Slots.of(id));
		this.cluster.heldUp = true;
		nodes[0].hub.move(id, nodes[2].hub.localNode());
		// Let the directory reply until the move has suspended the instance
		for (int i = 0; i < 10 && !nodes[0].parts().supervisor().isSuspended(id, 0); i++) {
			this.cluster.release();
			this.cluster.heldUp = true;
			this.cluster.advance(Duration.ofMillis(10));
		}
		assertThat(nodes[0].parts().supervisor().isSuspended(id, 0)).isTrue();
		this.cluster.heldUp = false;
		// Another side takes the process over, and then merges into the stale one
		Slot other = this.cluster.slots.get(Slots.of(id));
		other.execute(new SlotCommand.Change(0, List.of(new SlotOperation.Assign(id,
				this.cluster.directory().get(id).epoch(), nodes[1].hub.localNode().id(), 42, null))));
		nodes[1].parts().registry().apply(RegistryChange.of(this.cluster.directory().get(id)));
		assertThat(call(nodes[1], id, "add")).isEqualTo(2L);
		stale.merge(other);
		this.cluster.slots.put(Slots.of(id), stale);
		countsAtStart.clear();
		this.cluster.release();
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(call(nodes[0], id, "get")).isEqualTo(2L);
		assertThat(countsAtStart).containsOnly(2L);
	}

	@Test
	void stateSurvivesTheReplacementOfAllNodes() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		Member last = null;
		for (int i = 0; i < nodes.length; i++) {
			last = this.cluster.join("new" + i);
			this.cluster.leave(nodes[i]);
		}
		this.cluster.advance(MOMENT);
		eraseCheckpoints();
		Member owner = memberOf(last, id);
		kill(owner);
		assertThat(call(anyMember(), id, "get")).isEqualTo(3L);
	}

	@Test
	void startOfANodeWaitsUntilItKnowsTheHolders() {
		join(3);
		this.cluster.lost.add(MessageKind.REGISTER_SYNC);
		CompletableFuture<Void> started = this.cluster.begin("m4").engine.start().toCompletableFuture();
		this.cluster.advance(MOMENT);
		assertThat(started).isNotDone();
		this.cluster.lost.clear();
		this.cluster.advance(MOMENT);
		assertThat(started).isCompleted();
	}

	@Test
	void leavingBackupHandsOffItsCopyFirst() {
		Member[] nodes = join(5);
		String id = startWithCount(nodes[0], 3);
		eraseCheckpoints();
		this.cluster.await(nodes[1].engine.stop(Duration.ofSeconds(10)));
		kill(nodes[0], nodes[1]);
		assertThat(call(nodes[2], id, "get")).isEqualTo(3L);
	}

	@Test
	void leavingNodeDoesNotWaitForAWriteThatKeepsFailing() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 1);
		this.cluster.lost.add(MessageKind.REGISTER_COMMANDS);
		CompletableFuture<Object> reply = nodes[0].hub.call(id, "add", Object.class, Duration.ofMinutes(5));
		this.cluster.advance(MOMENT);
		CompletableFuture<Void> stopped = nodes[0].engine.stop(Duration.ofSeconds(5)).toCompletableFuture();
		this.cluster.advance(Duration.ofSeconds(40));
		assertThat(stopped).as("the stop, before the shutdown timeout of the process").isCompleted();
		assertThat(reply).isCompletedExceptionally();
	}

	@Test
	void stateOfAFailedProcessSurvivesTheLossOfOneHolderAfterTheOther() {
		Member[] nodes = join(5);
		String id = startWithCount(nodes[0], 3);
		this.cluster.giveUp(nodes[0], id);
		assertThat(state(nodes[2], id)).isEqualTo(ProcessState.FAILED);
		eraseCheckpoints();
		kill(nodes[0]);
		kill(nodes[1]);
		this.cluster.await(nodes[2].hub.start(ProcessSpec.of(id, TestCluster.TYPE))).orThrow();
		assertThat(call(nodes[2], id, "get")).isEqualTo(3L);
	}

	@Test
	void clusterGrowsBeyondItsQuorumAfterANodeWasLost() {
		this.trackMaxSize = true;
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		kill(nodes[2]);
		List<Member> added = IntStream.range(0, 5).mapToObj((i) -> this.cluster.begin("new" + i)).toList();
		added.forEach((node) -> node.engine.start());
		this.cluster.advance(MOMENT);
		assertThat(call(added.get(0), id, "add")).isEqualTo(4L);
		assertThat(call(added.get(0), startWithCount(added.get(1), 1), "get")).isEqualTo(1L);
	}

	@Test
	void processStartsEmptyAfterAStopThatAHolderHasMissed() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		cutOff(nodes[1]);
		this.cluster.await(nodes[0].hub.stop(id)).orThrow();
		this.cluster.advance(Duration.ofHours(1));
		this.cluster.joinAgain(nodes[1], "m2 again");
		this.cluster.await(nodes[0].hub.start(ProcessSpec.of(id, TestCluster.TYPE))).orThrow();
		assertThat(call(nodes[0], id, "get")).isEqualTo(0L);
	}

	@Test
	void resetDiscardsTheStateOfAProcessThatWasStartedAgainAfterItFailed() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		this.cluster.giveUp(nodes[0], id);
		this.cluster.await(nodes[0].hub.start(ProcessSpec.of(id, TestCluster.TYPE))).orThrow();
		assertThat(call(nodes[0], id, "get")).isEqualTo(3L);
		this.cluster.await(nodes[0].hub.reset(id));
		assertThat(call(nodes[0], id, "get")).isEqualTo(0L);
	}

	@Test
	void processOfAnotherTypeDoesNotInheritTheStateOfAFailedOne() {
		this.cluster.types = (name) -> List.of(TestCluster.TYPE, "other");
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		this.cluster.giveUp(nodes[0], id);
		this.cluster.await(nodes[0].hub.start(ProcessSpec.of(id, "other"))).orThrow();
		assertThat(call(nodes[0], id, "get")).isEqualTo(0L);
	}

	@Test
	void registersOfStoppedProcessesAndOfFailedStartsAreDeleted() {
		Member[] nodes = join(3);
		String stopped = startWithCount(nodes[0], 1);
		this.cluster.await(nodes[0].hub.start(ProcessSpec.of("refusing", TestCluster.TYPE).withTag("refuse")));
		assertThat(nodes).extracting(this::registers).containsOnly(2);
		this.cluster.lost.add(MessageKind.CHANGES);
		this.cluster.await(nodes[0].hub.stop(stopped)).orThrow();
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(nodes).extracting(this::registers).containsOnly(0);
	}

	@Test
	void replacementUnderAnotherNameRestoresAQuorumThatNeedsAllNodes() {
		this.trackMaxSize = true;
		Member[] nodes = join(3);
		this.cluster.leave(this.cluster.join("surge"));
		String id = startWithCount(nodes[0], 3);
		eraseCheckpoints();
		kill(nodes[0]);
		assertThat(nodes[1].hub.isPartitioned()).isTrue();
		assertThat(call(this.cluster.join("replacement"), id, "get")).isEqualTo(3L);
	}

	@Test
	void nodeThatHasStartedAloneDoesNotVouchForAStaleNode() {
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 1);
		cutOff(nodes[1]);
		assertThat(call(nodes[0], id, "add")).isEqualTo(2L);
		this.cluster.cutOff(nodes[0]);
		kill(nodes[2]);
		this.cluster.partitionTolerance = new StaticQuorum(2, false);
		this.cluster.nodeName = "address of m3";
		Map<Integer, Slot> directory = this.cluster.copyOfSlots();
		this.cluster.slots.clear();
		this.cluster.join("m3 restarted");
		this.cluster.slots.putAll(directory);
		eraseCheckpoints();
		this.cluster.joinAgain(nodes[1], "m2 again");
		assertThatThrownBy(() -> call(nodes[1], id, "get")).hasMessageContaining("address of m1");
		this.cluster.joinAgain(nodes[0], "m1 again");
		assertThat(call(nodes[1], id, "get")).isEqualTo(2L);
	}

	@Test
	void processWhoseHolderIsSilentDoesNotHoldUpTheFailoverOfOthers() {
		this.cluster.placement = (name) -> HubEnginePlacement.DEFAULTS;
		Member[] nodes = join(5);
		List<ProcessSpec> specs = IntStream.range(0, 200)
			.mapToObj((i) -> ProcessSpec.of("p" + i, TestCluster.TYPE))
			.toList();
		this.cluster.await(nodes[0].hub.start(specs, StartOptions.defaults())).orThrow();
		this.cluster.advance(MOMENT);
		int before = nodes[2].parts().supervisor().size();
		this.cluster.unreachable.add(nodes[1]);
		kill(nodes[0]);
		int running = nodes[2].parts().supervisor().size();
		assertThat(running).isGreaterThan(before).isLessThan(nodes[2].hub.localProcesses().size());
	}

	@Test
	void processThatIsGivenBackStartsOnce() {
		this.cluster.stateVersion = 2;
		Member[] nodes = join(3);
		String id = startWithCount(nodes[0], 3);
		this.cluster.stateVersion = 1;
		this.cluster.placement = (name) -> HubEnginePlacement.DEFAULTS;
		Member older = this.cluster.join("older");
		assertThatThrownBy(() -> this.cluster.await(nodes[0].hub.move(id, older.hub.localNode().name())));
		assertThat(call(nodes[0], id, "add")).isEqualTo(4L);
		assertThat(call(nodes[0], id, "why")).isNotEqualTo(ProcessStart.TAKEN_OVER + " with state");
	}

	@Test
	void changesOnANodeThatDoesNotReplicateAreKept() {
		Member[] nodes = join(3);
		List<String> ids = IntStream.range(0, 20).mapToObj((i) -> "p" + i).toList();
		ids.forEach((id) -> this.cluster.await(nodes[0].hub.start(ProcessSpec.of(id, TestCluster.TYPE))).orThrow());
		ids.forEach((id) -> call(nodes[0], id, "add"));
		this.cluster.partitionTolerance = new Divergence();
		Member other = this.cluster.join("other");
		assertThat(ids).anyMatch((id) -> memberOf(other, id) == other);
		ids.forEach((id) -> call(nodes[0], id, "add"));
		kill(other);
		eraseCheckpoints();
		kill(nodes[0]);
		assertThat(ids).extracting((id) -> call(nodes[1], id, "get")).containsOnly(2L);
	}

	@Test
	void hubWithoutAQuorumKeepsNoRegisters() {
		Member first = this.cluster.join("m1");
		this.cluster.join("m2");
		startWithCount(first, 1);
		assertThat(this.cluster.sent(MessageKind.REGISTER_COMMANDS)).isEmpty();
		assertThat(this.cluster.sent(MessageKind.REGISTER_SYNC)).isEmpty();
	}

	private Member[] join(int count) {
		return join(count, new MajorityQuorum(count, this.trackMaxSize));
	}

	private Member[] join(int count, PartitionToleranceStrategy quorum) {
		this.cluster.partitionTolerance = quorum;
		Member[] nodes = new Member[count];
		Arrays.setAll(nodes, (i) -> this.cluster.join("m" + (i + 1)));
		this.cluster.advance(MOMENT);
		return nodes;
	}

	private void joinAgain(Member... nodes) {
		Arrays.stream(nodes).forEach((node) -> this.cluster.joinAgain(node, node.name + " again"));
	}

	private Member restart(String name) {
		this.cluster.nodeName = "address of " + name;
		Member restarted = this.cluster.join(name + " restarted");
		this.cluster.nodeName = null;
		this.cluster.advance(MOMENT);
		return restarted;
	}

	/**
	 * Kill nodes at the same instant.
	 */
	private void kill(Member... nodes) {
		this.cluster.unreachable.addAll(List.of(nodes));
		Arrays.stream(nodes).forEach(this.cluster::kill);
		this.cluster.advance(MOMENT);
	}

	/**
	 * Isolate nodes at the same instant.
	 */
	private void cutOff(Member... nodes) {
		this.cluster.unreachable.addAll(List.of(nodes));
		Arrays.stream(nodes).forEach(this.cluster::cutOff);
		this.cluster.advance(MOMENT);
		this.cluster.unreachable.clear();
	}

	private String startWithCount(Member node, int count) {
		String id = this.cluster.startOn(node);
		for (int i = 0; i < count; i++) {
			call(node, id, "add");
		}
		return id;
	}

	private Object call(Member node, String id, String message) {
		return this.cluster.await(node.hub.call(id, message));
	}

	private void assertThatItWaits(String id, Member... callers) {
		for (Member caller : callers) {
			assertThatThrownBy(() -> call(caller, id, "get")).hasCauseInstanceOf(ProcessUnavailableException.class);
			assertThat(state(caller, id)).as("the state on %s", caller.name).isEqualTo(ProcessState.WAITING);
		}
	}

	private void eraseCheckpoints() {
		this.cluster.directory()
			.forEach((id, record) -> this.cluster.slots.get(Slots.of(id))
				.execute(new SlotCommand.Change(0,
						List.of(new SlotOperation.Checkpoint(id, record.epoch(), Long.MAX_VALUE, null)))));
	}

	private static void acquireElsewhere(String id, Member... nodes) {
		for (Member node : nodes) {
			Registers.acquireElsewhere(node.parts().hub().replicated, id, HIGH_EPOCH);
		}
	}

	private static ProcessState state(Member node, String id) {
		return node.hub.lookup(id).orElseThrow().instance().state();
	}

	private Member memberOf(Member observer, String id) {
		HubNode node = observer.hub.lookup(id).orElseThrow().node();
		return this.cluster.members.values()
			.stream()
			.filter((each) -> each.hub.localNode().equals(node))
			.findFirst()
			.orElseThrow();
	}

	private Member anyMember() {
		return this.cluster.members.values().iterator().next();
	}

	private int registers(Member node) {
		Object table = ReflectionTestUtils.getField(node.parts().hub().replicated.unreachable(), "table");
		List<?> slots = (List<?>) ReflectionTestUtils.getField(table, "slots");
		return slots.stream().mapToInt((slot) -> ((Map<?, ?>) slot).size()).sum();
	}

}
