/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.Joiner;
import com.hazelcast.internal.cluster.impl.DiscoveryJoiner;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.spi.properties.ClusterProperty;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeRegistration.Snapshot;
import io.processhub.cluster.NodeTable.Row;
import io.processhub.cluster.hazelcast.MemberAddresses;
import io.processhub.cluster.hazelcast.MemberNodeContext;
import io.processhub.cluster.hazelcast.discovery.AwaitedNode.Reason;
import io.processhub.cluster.hazelcast.discovery.AwaitedNodeSearch.LocalMember;
import io.processhub.cluster.hazelcast.tls.TlsMember;

/**
 * Replaces Hazelcast's join at startup, which founds a cluster whenever it reaches no
 * member. This joiner founds one only if the node table shows no other, under any name.
 * <p>
 * The founder first marks its row as joined, and then reads the table again. Of two nodes
 * that do so concurrently, at least one sees the mark of the other, and withdraws its
 * own. The node that has registered first then tries again.
 * <p>
 * A running member rejoins by Hazelcast's procedure, which needs no database. The joiner
 * also inherits its type, which must be the same on all members of a cluster.
 */
final class NodeTableJoiner extends DiscoveryJoiner {

	private static final Log log = LogFactory.getLog(NodeTableJoiner.class);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

	private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(1);

	/**
	 * The time after which the other members are asked again who their master is.
	 */
	private static final Duration MASTER_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration WARNING_DELAY = Duration.ofSeconds(8);

	private final NodeRegistration registration;

	private final OpenPortDiscovery discovery;

	private final MergeTargetVerifier verifier;

	private final String name;

	private final Map<Address, Duration> nextRequests = new HashMap<>();

	private final Set<String> warnings = new HashSet<>();

	private volatile boolean starting = true;

	private volatile List<AwaitedNode> awaited = List.of();

	private volatile @Nullable Throwable readFailure;

	private @Nullable Duration masterNamedAt;

	private @Nullable Duration separateSince;

	private Duration earliestFounding = Duration.ZERO;

	private Duration nextWarning = WARNING_DELAY;

	private long start;

	private NodeTableJoiner(Node node, NodeRegistration registration, OpenPortDiscovery discovery,
			MergeTargetVerifier verifier, @Nullable String name) {
		super(node, node.discoveryService, false);
		this.registration = registration;
		this.discovery = discovery;
		this.verifier = verifier;
		this.name = (name != null) ? name : address();
	}

	/**
	 * Return a listener that installs the joiner, and removes the row when the member has
	 * shut down.
	 */
	static LifecycleListener installer(NodeRegistration registration, OpenPortDiscovery discovery,
			MergeTargetVerifier verifier, @Nullable String name) {
		return new MemberNodeContext.Callback() {

			@Override
			public Joiner createJoiner(Node node) {
				return new NodeTableJoiner(node, registration, discovery, verifier, name);
			}

			@Override
			public void stateChanged(LifecycleEvent event) {
				if (event.getState() == LifecycleEvent.LifecycleState.SHUTDOWN) {
					registration.close();
				}
			}

		};
	}

	@Override
	public void doJoin() {
		if (!this.starting) {
			super.doJoin();
			return;
		}
		this.starting = false;
		try (AwaitedNodeSearch search = new AwaitedNodeSearch(this.discovery, localMember())) {
			this.registration.register(this.name, address(), this.node.getVersion().toString(), this::isMember);
			this.start = System.nanoTime();
			while (shouldRetry()) {
				joinOrFound(search);
			}
			this.registration.setJoined(this.clusterService.isJoined());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (RuntimeException ex) {
			JoinRejectionDetector.abort(this.config, ex);
		}
	}

	private void joinOrFound(AwaitedNodeSearch search) throws InterruptedException {
		if (mayFound(search)) {
			this.registration.setJoined(true);
			if (mayFound(search)) {
				this.clusterJoinManager.setThisMemberAsMaster();
				return;
			}
			this.registration.setJoined(this.clusterService.isJoined());
		}
		sendRequests();
		if (!this.clusterService.blockOnJoin(POLL_INTERVAL.toMillis())) {
			report();
		}
	}

	private boolean mayFound(AwaitedNodeSearch search) throws InterruptedException {
		try {
			Future<Snapshot> read = this.registration.refresh()
				.orTimeout(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
			// A slow read must not delay a member that has been accepted
			do {
				if (this.clusterService.blockOnJoin(10)) {
					return false;
				}
			}
			while (!read.isDone());
			Snapshot table = read.get();
			List<AwaitedNode> found = search.find(table, elapsed());
			search.foreignRows().forEach(this::removeForeignRow);
			this.awaited = found.isEmpty() ? RowClassifier.classifyOtherClusters(this.registration.readOtherClusters(),
					RowClassifier.localRow(table, this.registration.id())) : found;
			this.readFailure = null;
			return this.awaited.isEmpty() && this.clusterService.getMasterAddress() == null
					&& elapsed().compareTo(this.earliestFounding) >= 0;
		}
		catch (ExecutionException | RuntimeException ex) {
			this.readFailure = NestedExceptionUtils.getMostSpecificCause(ex);
			return false;
		}
	}

	/**
	 * Remove the row of a node that uses another database, so that no node of this
	 * cluster trusts its certificate or tries to merge with it.
	 */
	private void removeForeignRow(Row row) {
		if (this.registration.removeIfStale(row)) {
			log.info(("Removed node '%s' from the node table, because the node at %s uses another database or belongs "
					+ "to another cluster. This is expected in a copy of a database")
				.formatted(row.node().name(), String.join(", ", row.node().addresses())));
		}
	}

	private void sendRequests() {
		Address master = this.clusterService.getMasterAddress();
		if (this.clusterService.isJoined()) {
			return;
		}
		if (master == null) {
			this.masterNamedAt = null;
			this.awaited.stream()
				.filter((other) -> other.reason() == Reason.JOINABLE || other.reason() == Reason.UNREGISTERED)
				.forEach((other) -> send(other.address(), this.clusterJoinManager::sendMasterQuestion));
		}
		else if (this.masterNamedAt == null) {
			// Hazelcast has sent the first join request itself
			this.masterNamedAt = elapsed();
			this.nextRequests.put(master, elapsed().plus(REQUEST_INTERVAL));
		}
		else if (elapsed().minus(this.masterNamedAt).compareTo(MASTER_TIMEOUT) < 0) {
			send(master, this.clusterJoinManager::sendJoinRequest);
		}
		else {
			this.clusterService.setMasterAddressToJoin(null);
			this.earliestFounding = elapsed().plus(MASTER_TIMEOUT);
		}
	}

	private void send(Address target, Consumer<Address> request) {
		if (!hasOtherClusterName(target)
				&& elapsed().compareTo(this.nextRequests.getOrDefault(target, Duration.ZERO)) >= 0) {
			this.nextRequests.put(target, elapsed().plus(REQUEST_INTERVAL));
			request.accept(target);
		}
	}

	private void report() {
		for (AwaitedNode other : this.awaited) {
			if (other.reason() == Reason.OTHER_VERSION && other.node() != null) {
				throw new HazelcastClusterVersionException(this.config.getClusterName(),
						MemberAddresses.format(other.address()), this.node.getVersion().toString(),
						RowClassifier.minorVersion(other.node().hazelcastVersion()), null);
			}
		}
		refuseSecondCluster();
		if (elapsed().toMillis() >= getMaxJoinMillis()) {
			throw new HazelcastClusterJoinException(
					"This node at %s could not join the cluster '%s'. It has waited %d s for %s.".formatted(address(),
							this.config.getClusterName(), elapsed().toSeconds(), describe()),
					remedy());
		}
		if (elapsed().compareTo(this.nextWarning) >= 0 && this.warnings.add(describe())) {
			this.nextWarning = elapsed().plus(WARNING_DELAY);
			log.warn("This node at %s cannot join the cluster '%s' yet, and runs no process. It is waiting for %s. %s"
				.formatted(address(), this.config.getClusterName(), describe(), remedy()));
		}
	}

	/**
	 * Fail the start if nodes keep running that this one cannot join. A node to which
	 * this one is connected may only be slow to accept it.
	 */
	private void refuseSecondCluster() {
		List<AwaitedNode> separate = this.awaited.stream()
			.filter((other) -> other.reason().isSeparate() || (other.reason() == Reason.JOINABLE && !mayAccept(other)))
			.toList();
		if (separate.isEmpty() || this.readFailure != null || this.awaited.stream().anyMatch(this::mayAccept)) {
			this.separateSince = null;
		}
		else if (this.separateSince == null) {
			this.separateSince = elapsed();
		}
		else if (elapsed().minus(this.separateSince).compareTo(NodeRegistration.REFUSAL_DELAY) >= 0) {
			throw HazelcastClusterJoinException.otherCluster(address(), separate);
		}
	}

	private boolean mayAccept(AwaitedNode other) {
		return other.reason() == Reason.JOINABLE && isConnectedTo(other.address())
				&& !hasOtherClusterName(other.address());
	}

	private boolean isConnectedTo(Address address) {
		return this.node.getServer().getConnectionManager(EndpointQualifier.MEMBER).get(address) != null;
	}

	String describe() {
		Throwable failure = this.readFailure;
		if (failure != null) {
			return "the node table, which is unavailable (%s)".formatted(failure.getClass().getSimpleName());
		}
		List<String> nodes = this.awaited.stream().map(AwaitedNode::describe).toList();
		return nodes.isEmpty() ? "a reply to its join request" : String.join("; and for ", nodes);
	}

	private String remedy() {
		if (this.readFailure != null) {
			return Reason.UNCERTAIN.remedy();
		}
		List<String> remedies = this.awaited.stream().map((other) -> other.reason().remedy()).distinct().toList();
		return remedies.isEmpty() ? Reason.JOINABLE.remedy() : String.join(" ", remedies);
	}

	/**
	 * Exclude starting nodes from a rejoin. Hazelcast could wait for such a node to
	 * become the master, while that node waits for this one.
	 */
	@Override
	public boolean isBlacklisted(Address address) {
		return super.isBlacklisted(address) || this.registration.rows()
			.stream()
			.anyMatch((row) -> !row.node().joined() && NodeRegistration.isRecent(row)
					&& row.node().addresses().contains(MemberAddresses.format(address)));
	}

	/**
	 * Return the addresses for a merge or a rejoin. An address without a row comes from
	 * the configuration, and needs no verification.
	 */
	@Override
	protected Collection<Address> getPossibleAddresses() {
		List<Row> rows = this.registration.rows();
		Collection<Address> addresses = new ArrayList<>(super.getPossibleAddresses());
		addresses.removeIf((address) -> !MergeTargetVerifier.rowsAt(address, rows).isEmpty()
				&& !checksCertificate(address) && !isVerified(address));
		return addresses;
	}

	private boolean isVerified(Address address) {
		Connection connection = this.node.getServer()
			.getConnectionManager(EndpointQualifier.MEMBER)
			.getOrConnect(address, true);
		UUID member = (connection != null) ? connection.getRemoteUuid() : null;
		return member != null && this.verifier.verify(address, member);
	}

	private boolean checksCertificate(Address address) {
		return TlsMember.checksPublishedCertificate(this.node.hazelcastInstance, address);
	}

	private LocalMember localMember() {
		return new LocalMember(this.registration.id(), this.node.getThisAddress(), this.config.getClusterName(),
				Duration.ofMillis(this.node.getProperties().getMillis(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS)),
				TlsMember.acceptsTls(this.node.hazelcastInstance), this::checksCertificate, this::isConnectedTo,
				this::hasOtherClusterName);
	}

	private boolean hasOtherClusterName(Address address) {
		return Boolean.TRUE.equals(this.blacklistedAddresses.get(address));
	}

	private boolean isMember(String rowId) {
		return NodeTableDiscovery.isMember(this.clusterService, rowId);
	}

	private String address() {
		return MemberAddresses.format(this.node.getThisAddress());
	}

	private Duration elapsed() {
		return Duration.ofNanos(System.nanoTime() - this.start);
	}

}
