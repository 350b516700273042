/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeTable.Row;

/**
 * Verifies, without a certificate, that the member at the address of a row is the node
 * that wrote the row. The address of a killed node can pass to another application with
 * the same cluster name, and Hazelcast would merge with that cluster.
 * <p>
 * A former member is recognized by its UUID, which needs no database. Any other member is
 * accepted once the row has a heartbeat that is later than the first contact with that
 * member. Thread-safe.
 */
final class MergeTargetVerifier extends MembershipAdapter {

	private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

	private final NodeRegistration registration;

	private final Map<Address, UUID> formerMembers = new ConcurrentHashMap<>();

	private final Map<Address, Contact> contacts = new ConcurrentHashMap<>();

	MergeTargetVerifier(NodeRegistration registration) {
		this.registration = registration;
	}

	@Override
	public void memberRemoved(MembershipEvent event) {
		forgetAddressesWithoutRow();
		this.formerMembers.put(event.getMember().getAddress(), event.getMember().getUuid());
	}

	/**
	 * Return whether the member that is connected at an address has a row. May block for
	 * a read of the table.
	 */
	boolean verify(Address address, UUID member) {
		if (member.equals(this.formerMembers.get(address))) {
			return true;
		}
		Contact first = this.contacts.get(address);
		if (first == null || !first.member().equals(member)) {
			forgetAddressesWithoutRow();
			this.contacts.put(address, new Contact(member, System.nanoTime()));
			return false;
		}
		Duration known = Duration.ofNanos(System.nanoTime() - first.time());
		return this.registration.refresh()
			.thenApply(
					(table) -> rowsAt(address, table.rows()).stream().anyMatch((row) -> row.age().compareTo(known) < 0))
			.orTimeout(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
			.exceptionally((unavailable) -> false)
			.join();
	}

	private void forgetAddressesWithoutRow() {
		List<Address> registered = this.registration.rows()
			.stream()
			.flatMap((row) -> NodeTableDiscovery.addresses(row).stream())
			.toList();
		this.formerMembers.keySet().retainAll(registered);
		this.contacts.keySet().retainAll(registered);
	}

	static List<Row> rowsAt(Address address, List<Row> rows) {
		return rows.stream().filter((row) -> NodeTableDiscovery.addresses(row).contains(address)).toList();
	}

	private record Contact(UUID member, long time) {

	}

}
