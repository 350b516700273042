/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import com.hazelcast.cluster.Address;

import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeRegistration.Snapshot;
import io.processhub.cluster.NodeTable.Row;
import io.processhub.cluster.hazelcast.discovery.AwaitedNode.Reason;
import io.processhub.cluster.hazelcast.discovery.PortMonitor.State;

/**
 * Finds the nodes for which a starting member must wait, in the node table and among the
 * configured hosts. Not thread-safe.
 */
final class AwaitedNodeSearch implements RowClassifier.Ports, AutoCloseable {

	private static final Duration MIN_SUSPENSION_TIMEOUT = Duration.ofMinutes(1);

	private static final Duration LOOKUP_INTERVAL = Duration.ofSeconds(2);

	private final OpenPortDiscovery discovery;

	private final LocalMember local;

	private final RowClassifier rows;

	private final Map<Address, PortMonitor> ports = new HashMap<>();

	private final Map<Address, DatabaseInquiry> inquiries = new HashMap<>();

	private Set<Address> configured = Set.of();

	private Duration nextLookup = Duration.ZERO;

	AwaitedNodeSearch(OpenPortDiscovery discovery, LocalMember local) {
		this.discovery = discovery;
		this.local = local;
		this.rows = new RowClassifier(local.rowId(), this,
				Collections.max(List.of(MIN_SUSPENSION_TIMEOUT, local.maxNoHeartbeat().multipliedBy(3))));
	}

	/**
	 * Return the nodes to wait for.
	 * @param elapsed the time since the registration of this node
	 */
	List<AwaitedNode> find(Snapshot table, Duration elapsed) {
		List<AwaitedNode> awaited = new ArrayList<>(this.rows.classify(table, elapsed));
		if (elapsed.compareTo(this.nextLookup) >= 0) {
			this.configured = this.discovery.configuredAddresses(this.local.address());
			this.nextLookup = elapsed.plus(LOOKUP_INTERVAL);
		}
		Set<Address> unregistered = new LinkedHashSet<>(this.configured);
		table.rows()
			.stream()
			.filter(NodeRegistration::isRecent)
			.forEach((row) -> NodeTableDiscovery.addresses(row).forEach(unregistered::remove));
		unregistered.removeIf(this.local.refusedBy());
		for (Address address : unregistered) {
			State port = state(address);
			if (port == State.UNKNOWN) {
				awaited.add(new AwaitedNode(address, null, Reason.UNCERTAIN));
			}
			else if (port.isOpen() && !hasOtherLabel(address) && mayHaveCluster(address, elapsed)) {
				awaited.add(new AwaitedNode(address, null, Reason.UNREGISTERED));
			}
		}
		return awaited;
	}

	/**
	 * Return the rows of the last search whose nodes use another database.
	 */
	List<Row> foreignRows() {
		return this.rows.foreignRows();
	}

	/**
	 * Return whether to keep waiting for an open port without a row. A member that is
	 * connected but names no master is starting too, and may be waiting for this one.
	 */
	private boolean mayHaveCluster(Address address, Duration elapsed) {
		return elapsed.compareTo(this.local.maxNoHeartbeat().multipliedBy(2)) < 0
				|| (!this.local.connectedTo().test(address)
						&& this.discovery.expectsMemberAt(address, this.local.address(), this.local.cluster()));
	}

	@Override
	public State state(Address address) {
		return this.ports.computeIfAbsent(address, PortMonitor::new).poll();
	}

	@Override
	public boolean isOtherProgram(Address address) {
		// A member closes an idle connection only if it waits for a TLS handshake
		return hasOtherLabel(address) || (!this.local.tls() && state(address) == State.ACTIVE);
	}

	@Override
	public boolean usesOtherDatabase(Address address) {
		return this.inquiries.computeIfAbsent(address, (key) -> new DatabaseInquiry(key, this.local.rowId())).poll();
	}

	@Override
	public boolean checksCertificate(Address address) {
		return this.local.checksCertificate().test(address);
	}

	private boolean hasOtherLabel(Address address) {
		return address.getHost().equals(this.local.address().getHost())
				&& !OpenPortDiscovery.mayBelongTo(this.local.cluster(), address);
	}

	@Override
	public void close() {
		this.ports.values().forEach(PortMonitor::close);
		this.inquiries.values().forEach(DatabaseInquiry::close);
	}

	/**
	 * The starting member.
	 *
	 * @param rowId the id of its row
	 * @param address its address
	 * @param cluster the name of its cluster
	 * @param maxNoHeartbeat the timeout of its failure detection
	 * @param tls whether it accepts TLS, in any mode
	 * @param checksCertificate tests whether it requires a certificate from the node
	 * table when it connects to an address
	 * @param connectedTo tests whether it has a connection to the member at an address
	 * @param refusedBy tests whether the member at an address has another cluster name
	 */
	record LocalMember(String rowId, Address address, String cluster, Duration maxNoHeartbeat, boolean tls,
			Predicate<Address> checksCertificate, Predicate<Address> connectedTo, Predicate<Address> refusedBy) {

	}

}
