/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.InMemoryNodeTable;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeTable;
import io.processhub.cluster.NodeTable.Node;
import io.processhub.cluster.hazelcast.TestMembers;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterMember;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.cluster.tls.TlsMode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link NodeTableDiscovery} and {@link NodeTableJoiner}, with real members.
 */
@Tag("integration")
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class NodeTableDiscoveryTests {

	private static final String VERSION = BuildInfoProvider.getBuildInfo().getVersion();

	private final TestMembers members = new TestMembers();

	private final ExecutorService starters = Executors.newCachedThreadPool();

	private final List<Closeable> sockets = new ArrayList<>();

	private InMemoryNodeTable table = new InMemoryNodeTable();

	@AfterEach
	void stop() throws IOException {
		this.starters.shutdownNow();
		this.members.close();
		for (Closeable socket : this.sockets) {
			socket.close();
		}
	}

	@Test
	void nodesThatBothSeeEmptyTableFormOneCluster() throws Exception {
		Phaser claims = new Phaser(2);
		Future<HazelcastInstance> first = this.starters
			.submit(() -> start(config(0, blindUntilClaim(claims), List.of())));
		Future<HazelcastInstance> second = this.starters
			.submit(() -> start(config(1, blindUntilClaim(claims), List.of())));
		assertThat(master(first.get())).isEqualTo(master(second.get()));
	}

	@Test
	void rowsOfKilledNodesDoNotPreventStartAndOwnRowIsRemovedAtShutdown() throws IOException {
		addRow(0);
		addRow(1);
		addRow(2);
		dropConnections(2);
		this.table.advance(NodeRegistration.STALE_AGE);
		start(config(0).setProperty("hazelcast.max.join.seconds", "15")).shutdown();
		assertThat(this.table.list()).extracting((row) -> row.node().id()).containsOnly("peer-0", "peer-1", "peer-2");
	}

	@Test
	void unreachableAndSuspendedNodesFailTheStartWithAddressReasonAndRemedy() throws IOException {
		this.table = new InMemoryNodeTable(InstantSource.fixed(Instant.EPOCH));
		addRow(1);
		listen(1);
		this.table.advance(Duration.ofHours(1));
		addRow(2);
		addRow(3);
		dropConnections(3);
		assertThatExceptionOfType(HazelcastClusterJoinException.class)
			.isThrownBy(() -> start(config(0).setProperty("hazelcast.max.join.seconds", "3")))
			.withMessageContainingAll("'peer-1' at " + address(1) + ", which has stopped its heartbeats",
					address(2) + ", which has a recent heartbeat, but connections to it are refused",
					address(3) + ", which has a recent heartbeat, but connections to it time out")
			.satisfies((ex) -> assertThat(ex.getAction()).contains("processhub.cluster.interface",
					"processhub.cluster.public-address"));
		assertThat(this.table.list()).hasSize(3);
	}

	@Test
	void runningNodeWithOtherMinorVersionFailsTheStart() {
		this.table = new InMemoryNodeTable(InstantSource.fixed(Instant.EPOCH));
		this.table.register(new Node("old", "old", List.of(address(1)), 10, "5.1.2", null, true));
		assertThatExceptionOfType(HazelcastClusterVersionException.class).isThrownBy(() -> start(config(0)))
			.withMessageContaining(address(1) + " has Hazelcast 5.1");
	}

	@Test
	void unavailableTableFailsTheStartWithItsCause() {
		this.table.setAvailable(false);
		assertThatIllegalStateException().isThrownBy(() -> start(config(0))).withMessage("The database is unavailable");
	}

	@Test
	void configuredMemberWithoutRowIsJoined() {
		HazelcastInstance old = this.members.start();
		assertThat(master(start(config(1, this.table, this.members.addresses())))).isEqualTo(master(old));
	}

	@Test
	void configuredMemberThatDoesNotAcceptTheNodeFailsTheStart() throws IOException {
		listen(1);
		Config config = config(0, this.table, this.members.addresses()).setProperty("hazelcast.max.join.seconds", "3")
			.setProperty("hazelcast.max.no.heartbeat.seconds", "1");
		assertThatExceptionOfType(HazelcastClusterJoinException.class).isThrownBy(() -> start(config))
			.withMessageContaining(address(1) + ", which has no row");
	}

	@Test
	void partitionMergesDuringOutage() {
		NodeRegistration registration = new NodeRegistration(this.table, 10);
		HazelcastInstance first = start(HazelcastClusterConfig.create(settings(0, List.of()), registration));
		HazelcastInstance second = start(config(1));
		AtomicBoolean merged = new AtomicBoolean();
		for (HazelcastInstance member : List.of(first, second)) {
			OpenPortDiscovery.attach(member);
			member.getLifecycleService()
				.addLifecycleListener((event) -> merged.compareAndSet(false,
						event.getState() == LifecycleEvent.LifecycleState.MERGED));
		}
		registration.refresh().join();
		this.table.setAvailable(false);
		ClusterServiceImpl cluster = (ClusterServiceImpl) first.getCluster();
		cluster.suspectMember(cluster.getMember(second.getCluster().getLocalMember().getUuid()), "Test", true);
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> merged.get() && first.getCluster().getMembers().size() == 2);
	}

	@Test
	void clusterAtAddressOfRowIsMergedWithOnlyAfterHeartbeatOfThatRow() {
		NodeRegistration registration = new NodeRegistration(this.table, 10);
		HazelcastInstance local = start(HazelcastClusterConfig.create(settings(0, List.of()), registration)
			.setProperty("hazelcast.merge.first.run.delay.seconds", "600"));
		start(config(1, new InMemoryNodeTable(), List.of()));
		OpenPortDiscovery.attach(local);
		TcpIpJoiner joiner = (TcpIpJoiner) ((ClusterServiceImpl) local.getCluster()).getNodeEngine()
			.getNode()
			.getJoiner();
		addRow(1);
		registration.refresh().join();
		assertThat(joiner.getFilteredPossibleAddresses()).as("first contact").isEmpty();
		assertThat(joiner.getFilteredPossibleAddresses()).as("no heartbeat since the first contact").isEmpty();
		this.table.setAvailable(false);
		assertThat(joiner.getFilteredPossibleAddresses()).as("outage").isEmpty();
		this.table.setAvailable(true);
		Awaitility.await()
			.until(() -> this.table.heartbeat("peer-1") && joiner.getFilteredPossibleAddresses().size() == 1);
	}

	@Test
	void runningClusterWithOtherNameFailsTheStartWithRemedy() {
		this.table = new InMemoryNodeTable() {

			@Override
			public Map<String, List<Row>> otherClusters() {
				Node peer = new Node("peer", "peer", List.of(address(1)), 10, VERSION, null, true);
				return Map.of("blue", List.of(new Row(peer, Instant.EPOCH, Duration.ZERO)));
			}

		};
		assertThatExceptionOfType(HazelcastClusterJoinException.class)
			.isThrownBy(() -> start(config(0).setProperty("hazelcast.max.join.seconds", "1")))
			.withMessageContaining(address(1) + ", which uses the same process store under the cluster name 'blue'")
			.satisfies((ex) -> assertThat(ex.getAction()).contains("processhub.cluster.name", "table-prefix"));
	}

	@Test
	void nodeInModeAllowWaitsForStaleNodeThatClosesIdleConnections() throws Exception {
		addRow(1);
		this.table.advance(Duration.ofHours(1));
		ServerSocket peer = listen(1);
		this.starters.submit(() -> {
			while (true) {
				peer.accept().close();
			}
		});
		assertThatExceptionOfType(HazelcastClusterJoinException.class).isThrownBy(this::startInModeAllow)
			.withMessageContaining(address(1) + ", which has stopped its heartbeats");
	}

	@Test
	void nodeInModeAllowDoesNotJoinOtherApplicationAtAddressOfKilledNode() {
		start(config(1, new InMemoryNodeTable(), List.of()));
		this.table.register(new Node("killed", "killed", List.of(address(1)), 10, VERSION, "certificate", true));
		assertThatExceptionOfType(HazelcastClusterJoinException.class).isThrownBy(this::startInModeAllow)
			.withMessageContaining("'killed'");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void nodeOnCopyOfTheDatabaseStartsAloneAndRemovesTheCopiedRow(boolean tls, CapturedOutput output) throws Exception {
		HazelcastInstance production = start(0, this.table, tls, 30);
		InMemoryNodeTable copy = new InMemoryNodeTable();
		this.table.list().forEach((row) -> copy.register(row.node()));
		copy.advance(NodeRegistration.STALE_AGE);
		HazelcastInstance staging = start(1, copy, tls, 30);
		assertThat(List.of(production, staging)).allMatch((member) -> member.getCluster().getMembers().size() == 1);
		assertThat(copy.list()).flatMap((row) -> row.node().addresses()).containsExactly(address(1));
		assertThat(this.table.list()).flatMap((row) -> row.node().addresses()).containsExactly(address(0));
		assertThat(output).doesNotContain("TLS with", "cannot join");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void nodeThatHasLostTheDatabaseIsNotTakenForOneOnAnotherDatabase(boolean tls) throws Exception {
		// The table of the first node stands for its failing connection to the database
		start(0, this.table, tls, 30);
		InMemoryNodeTable database = new InMemoryNodeTable();
		this.table.list().forEach((row) -> database.register(row.node()));
		this.table.setAvailable(false);
		database.advance(NodeRegistration.STALE_AGE);
		assertThatExceptionOfType(HazelcastClusterJoinException.class).isThrownBy(() -> start(1, database, tls, 2))
			.withMessageContaining(address(0) + ", which has stopped its heartbeats");
		assertThat(database.list()).flatMap((row) -> row.node().addresses()).containsExactly(address(0));
	}

	@Test
	void nodeThatReadsTheSameTableButCannotRenewItsHeartbeatIsAwaited() throws Exception {
		InMemoryNodeTable database = this.table;
		start(0, new InMemoryNodeTable() {

			@Override
			public void register(Node node) {
				database.register(node);
			}

			@Override
			public boolean heartbeat(String id) {
				return true;
			}

			@Override
			public List<Row> list() {
				return database.list();
			}

		}, false, 30);
		Awaitility.await().until(() -> database.list().getFirst().node().joined());
		database.advance(NodeRegistration.STALE_AGE);
		assertThatExceptionOfType(HazelcastClusterJoinException.class).isThrownBy(() -> start(1, database, false, 2))
			.withMessageContaining(address(0) + ", which has stopped its heartbeats");
	}

	private HazelcastInstance start(int index, NodeTable nodes, boolean tls, int maxJoinSeconds) throws Exception {
		NodeRegistration registration = new NodeRegistration(nodes, 10);
		Config config = HazelcastClusterConfig.create(settings(index, List.of()), registration)
			.setProperty("hazelcast.max.join.seconds", String.valueOf(maxJoinSeconds));
		return this.members.register(HazelcastClusterMember.start(config,
				tls ? NodeTls.generate(registration, TlsMode.REQUIRE) : null, () -> {
				}));
	}

	private void startInModeAllow() throws Exception {
		NodeRegistration registration = new NodeRegistration(this.table, 10);
		Config config = HazelcastClusterConfig.create(settings(0, List.of()), registration)
			.setProperty("hazelcast.max.join.seconds", "2");
		this.members
			.register(HazelcastClusterMember.start(config, NodeTls.generate(registration, TlsMode.ALLOW), () -> {
			}));
	}

	/**
	 * Return a view of the table that shows a node only its own row, until all nodes have
	 * begun to found a cluster.
	 */
	private NodeTable blindUntilClaim(Phaser claims) {
		InMemoryNodeTable shared = this.table;
		return new InMemoryNodeTable() {

			@Override
			public void register(Node node) {
				super.register(node);
				shared.register(node);
				if (node.joined() && claims.getPhase() == 0) {
					claims.arriveAndAwaitAdvance();
				}
			}

			@Override
			public boolean heartbeat(String id) {
				return super.heartbeat(id) && shared.heartbeat(id);
			}

			@Override
			public List<Row> list() {
				return (claims.getPhase() == 0) ? super.list() : shared.list();
			}

		};
	}

	private ServerSocket listen(int index) throws IOException {
		ServerSocket server = new ServerSocket(this.members.port(index), 1, InetAddress.getByName("127.0.0.1"));
		this.sockets.add(server);
		return server;
	}

	/**
	 * Make a port ignore connection attempts, by filling its accept queue.
	 */
	private void dropConnections(int index) throws IOException {
		ServerSocket server = listen(index);
		for (int i = 0; i < 3; i++) {
			SocketChannel client = SocketChannel.open();
			this.sockets.add(client);
			client.configureBlocking(false);
			client.connect(server.getLocalSocketAddress());
		}
	}

	private void addRow(int index) {
		this.table
			.register(new Node("peer-" + index, "peer-" + index, List.of(address(index)), 10, VERSION, null, true));
	}

	private String address(int index) {
		return this.members.addresses().get(index);
	}

	private Config config(int index) {
		return config(index, this.table, List.of());
	}

	private Config config(int index, NodeTable nodes, List<String> hosts) {
		return HazelcastClusterConfig.create(settings(index, hosts), new NodeRegistration(nodes, 10));
	}

	private ClusterSettings settings(int index, List<String> hosts) {
		return new ClusterSettings(this.members.clusterName(), this.members.port(index), false, 1, null, null, hosts,
				ClusterSettings.Discovery.JDBC, ClusterSettings.Detection.of(ClusterSettings.FailureDetection.FAST),
				null, List.of(), 1, new ClusterSettings.Threads(1, 1, 1, 2, 2), null,
				new ClusterSettings.Kubernetes(null, null, null));
	}

	private HazelcastInstance start(Config config) {
		HazelcastInstance member = HazelcastClusterMember.start(config, null, () -> {
		});
		synchronized (this.members) {
			return this.members.register(member);
		}
	}

	private static UUID master(HazelcastInstance member) {
		return member.getCluster().getMembers().iterator().next().getUuid();
	}

}
