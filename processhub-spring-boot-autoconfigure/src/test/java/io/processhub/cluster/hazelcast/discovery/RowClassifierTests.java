/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.cluster.NodeRegistration.Snapshot;
import io.processhub.cluster.NodeTable.Node;
import io.processhub.cluster.NodeTable.Row;
import io.processhub.cluster.hazelcast.discovery.AwaitedNode.Reason;
import io.processhub.cluster.hazelcast.discovery.PortMonitor.State;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RowClassifier}.
 */
class RowClassifierTests {

	private static final Row LOCAL = row("local", "127.0.0.1:1", "5.5.0", false, 0);

	private State port = State.REFUSED;

	private final RowClassifier classifier = new RowClassifier("local", (address) -> this.port, Duration.ofSeconds(60));

	@ParameterizedTest
	@CsvSource({ "4,SILENT,UNCERTAIN", "4,REFUSED,REFUSED", "4,TIMED_OUT,TIMED_OUT", "4,UNKNOWN,UNCERTAIN",
			"5,REFUSED,", "5,TIMED_OUT,", "5,UNKNOWN,UNCERTAIN", "5,SILENT,SUSPENDED", "86400,ACTIVE,SUSPENDED" })
	void nodeIsDeadOnlyIfHeartbeatIsStaleAndPortIsClosed(int age, State state, @Nullable Reason expected) {
		this.port = state;
		assertThat(reasons(0, peer(age), LOCAL)).isEqualTo(Stream.ofNullable(expected).toList());
	}

	@Test
	void nodeWithoutCertificateIsJoinedOnlyAfterHeartbeatWhileItsPortIsOpen() {
		reasons(0, peer(0), LOCAL);
		this.port = State.SILENT;
		assertThat(reasons(2, peer(1), LOCAL)).containsExactly(Reason.UNCERTAIN);
		assertThat(reasons(3, peer(2), LOCAL)).containsExactly(Reason.UNCERTAIN);
		assertThat(reasons(4, peer(1), LOCAL)).containsExactly(Reason.JOINABLE);
	}

	@Test
	void suspendedNodeIsAwaitedUntilTimeout() {
		this.port = State.SILENT;
		reasons(0, peer(100), LOCAL);
		assertThat(reasons(59, peer(159), LOCAL)).containsExactly(Reason.SUSPENDED);
		assertThat(reasons(60, peer(160), LOCAL)).isEmpty();
	}

	@Test
	void unreachableNodeThatWasRunningIsAwaitedThroughPause() {
		reasons(0, peer(0), LOCAL);
		reasons(10, peer(0), LOCAL);
		assertThat(reasons(29, peer(19), LOCAL)).containsExactly(Reason.UNCERTAIN);
		assertThat(reasons(30, peer(20), LOCAL)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "19,1", "20,0" })
	void afterOutageUnreachableNodeHasTimeToResumeHeartbeats(int availableFor, int awaited) {
		Snapshot table = new Snapshot(List.of(peer(200), LOCAL), Duration.ofSeconds(availableFor), true);
		assertThat(this.classifier.classify(table, Duration.ofSeconds(200))).hasSize(awaited);
	}

	@Test
	void rowWithOwnAddressIsAwaitedOnlyWhileItsHeartbeatIsRecent() {
		this.port = State.SILENT;
		assertThat(reasons(0, row("peer", "127.0.0.1:1", "5.5.0", true, 4), LOCAL))
			.containsExactly(Reason.SAME_ADDRESS);
		assertThat(reasons(1, row("peer", "127.0.0.1:1", "5.5.0", true, 5), LOCAL)).isEmpty();
	}

	@Test
	void startingNodeIsAwaitedOnlyIfItIsEarlierAndRunning() {
		Row starting = row("peer", "127.0.0.1:2", "5.5.0", false, 0);
		assertThat(reasons(0, starting, LOCAL)).containsExactly(Reason.STARTING);
		assertThat(reasons(0, LOCAL, starting)).isEmpty();
		assertThat(reasons(5, row("peer", "127.0.0.1:2", "5.5.0", false, 5), LOCAL)).isEmpty();
	}

	@Test
	void otherMinorVersionIsReportedOnceItsNodeIsKnownToRun() {
		Row other = row("peer", "127.0.0.1:2", "5.7.0", true, 0);
		assertThat(reasons(0, other, LOCAL)).containsExactly(Reason.UNCERTAIN);
		assertThat(reasons(7, other, LOCAL)).containsExactly(Reason.OTHER_VERSION);
	}

	@Test
	void rowWithInvalidPortIsIgnored() {
		assertThat(reasons(0, row("peer", "127.0.0.1:99999", "5.5.0", true, 5), LOCAL)).isEmpty();
	}

	@Test
	void staleRowWithoutCertificateIsMergeCandidateOnlyAfterOutage() {
		List<Row> rows = List.of(peer(5));
		assertThat(NodeTableDiscovery.mergeCandidates(new Snapshot(rows, Duration.ZERO, false))).isEmpty();
		assertThat(NodeTableDiscovery.mergeCandidates(new Snapshot(rows, Duration.ZERO, true))).hasSize(1);
	}

	@ParameterizedTest
	@CsvSource({ "5.5.3,true,4,1", "5.5.3,true,5,0", "5.5.3,false,0,0", "5.7.0,true,0,0" })
	void otherClusterIsAwaitedOnlyWhileItRunsWithSameMinorVersion(String version, boolean joined, int age,
			int awaited) {
		Row other = row("peer", "127.0.0.1:2", version, joined, age);
		assertThat(RowClassifier.classifyOtherClusters(Map.of("blue", List.of(other)), LOCAL)).hasSize(awaited);
	}

	@Test
	void nodeWithOtherProtocolIsNeverJoinedAndIsAwaitedOnlyWhileItRuns() {
		this.port = State.SILENT;
		assertThat(reasons(0, otherProtocol("5.5.0", 0), LOCAL)).containsExactly(Reason.OTHER_PROTOCOL);
		assertThat(reasons(3, otherProtocol("5.5.0", 0), LOCAL)).containsExactly(Reason.OTHER_PROTOCOL);
		this.port = State.REFUSED;
		assertThat(reasons(8, otherProtocol("5.5.0", 5), LOCAL)).isEmpty();
	}

	@Test
	void otherClusterWithOtherProtocolIsAwaitedWhateverItsVersionOfHazelcast() {
		assertThat(RowClassifier.classifyOtherClusters(Map.of("blue", List.of(otherProtocol("5.7.0", 0))), LOCAL))
			.extracting(AwaitedNode::reason)
			.containsExactly(Reason.OTHER_PROTOCOL);
	}

	private static Row otherProtocol(String version, int age) {
		return new Row(new Node("peer", "peer", List.of("127.0.0.1:2"), 9, version, null, true), Instant.EPOCH,
				Duration.ofSeconds(age));
	}

	private List<Reason> reasons(int second, Row... rows) {
		Duration elapsed = Duration.ofSeconds(second);
		return this.classifier.classify(new Snapshot(List.of(rows), elapsed, false), elapsed)
			.stream()
			.map(AwaitedNode::reason)
			.toList();
	}

	private static Row peer(int age) {
		return row("peer", "127.0.0.1:2", "5.5.3", true, age);
	}

	private static Row row(String id, String address, String version, boolean joined, int age) {
		return new Row(new Node(id, id, List.of(address), 10, version, null, joined), Instant.EPOCH,
				Duration.ofSeconds(age));
	}

}
