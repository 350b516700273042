/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import io.processhub.cluster.InMemoryNodeTable;
import io.processhub.cluster.NodeRegistration;

/**
 * A node table whose nodes have generated certificates.
 */
public final class RegisteredNodes extends InMemoryNodeTable implements AutoCloseable {

	private final Map<NodeTls, NodeRegistration> registrations = new HashMap<>();

	private final AtomicInteger reads = new AtomicInteger();

	private final Set<String> hidden = ConcurrentHashMap.newKeySet();

	public NodeTls add() {
		return add("127.0.0.1:1", TlsMode.REQUIRE);
	}

	public NodeTls add(String address, TlsMode mode) {
		return add(address, mode, new NodeRegistration(this, 1));
	}

	/**
	 * Create a node that trusts the other nodes, but whose row is missing.
	 */
	public NodeTls addWithoutRow() {
		NodeRegistration registration = new NodeRegistration(this, 1);
		this.hidden.add(registration.id());
		return add("127.0.0.1:1", TlsMode.REQUIRE, registration);
	}

	private NodeTls add(String address, TlsMode mode, NodeRegistration registration) {
		try {
			NodeTls tls = NodeTls.generate(registration, mode);
			registration.register("node", address, "5.5.0", (id) -> false);
			this.registrations.put(tls, registration);
			return tls;
		}
		catch (GeneralSecurityException | IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Remove the row of a node until {@link #restoreRows()}, as if the node were frozen.
	 */
	public void removeRow(NodeTls node) {
		this.hidden.add(this.registrations.get(node).id());
		refreshCaches();
	}

	public void restoreRows() {
		this.hidden.clear();
	}

	public void refreshCaches() {
		this.registrations.values().forEach((registration) -> registration.refresh().join());
	}

	public int reads() {
		return this.reads.get();
	}

	/**
	 * Return the rows. A test holds the monitor of this table to make the database hang.
	 */
	@Override
	public synchronized List<Row> list() {
		this.reads.incrementAndGet();
		return super.list().stream().filter((row) -> !this.hidden.contains(row.node().id())).toList();
	}

	@Override
	public void close() {
		this.registrations.values().forEach(NodeRegistration::close);
	}

}
