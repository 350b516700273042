/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A {@link NodeTable} that the nodes of a test share in memory.
 */
public class InMemoryNodeTable implements NodeTable {

	private final Map<String, Stored> rows = new HashMap<>();

	private final InstantSource clock;

	private Duration offset = Duration.ZERO;

	private boolean available = true;

	public InMemoryNodeTable() {
		this(InstantSource.system());
	}

	public InMemoryNodeTable(InstantSource clock) {
		this.clock = clock;
	}

	/**
	 * Begin or end an outage, during which every request fails.
	 */
	public synchronized void setAvailable(boolean available) {
		this.available = available;
	}

	/**
	 * Advance the clock of the database, so that all heartbeats age.
	 */
	public synchronized void advance(Duration time) {
		this.offset = this.offset.plus(time);
	}

	@Override
	public synchronized void register(Node node) {
		Instant now = beginRequest();
		Stored old = this.rows.get(node.id());
		this.rows.put(node.id(), new Stored(node, (old != null) ? old.startedAt() : now, now));
	}

	@Override
	public synchronized boolean heartbeat(String id) {
		Instant now = beginRequest();
		return this.rows.computeIfPresent(id, (key, old) -> new Stored(old.node(), old.startedAt(), now)) != null;
	}

	@Override
	public synchronized List<Row> list() {
		Instant now = beginRequest();
		return this.rows.values()
			.stream()
			.map((row) -> new Row(row.node(), row.startedAt(), Duration.between(row.heartbeatAt(), now)))
			.sorted(Comparator.comparing(Row::startedAt).thenComparing((row) -> row.node().id()))
			.toList();
	}

	@Override
	public synchronized void remove(String id) {
		beginRequest();
		this.rows.remove(id);
	}

	@Override
	public synchronized boolean removeIfStale(String id, Duration age) {
		Instant limit = beginRequest().minus(age);
		Stored row = this.rows.get(id);
		return row != null && !row.heartbeatAt().isAfter(limit) && this.rows.remove(id, row);
	}

	private Instant beginRequest() {
		if (!this.available) {
			throw new IllegalStateException("The database is unavailable");
		}
		return this.clock.instant().plus(this.offset);
	}

	private record Stored(Node node, Instant startedAt, Instant heartbeatAt) {

	}

}
