/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * An index of the additional replicas of each process. Only one thread at a time may
 * change it, but other threads may read concurrently.
 */
public final class ReplicaIndex {

	private final Map<String, List<String>> ids = new ConcurrentHashMap<>(1);

	/**
	 * Return the ids of the additional replicas of a process, ordered by replica number.
	 * The list is empty for most processes.
	 */
	public List<String> of(String process) {
		return this.ids.isEmpty() ? List.of() : this.ids.getOrDefault(process, List.of());
	}

	/**
	 * Return whether no process has an additional replica.
	 */
	public boolean isEmpty() {
		return this.ids.isEmpty();
	}

	/**
	 * Add the id of a record. A plain process id is ignored.
	 */
	public void add(String id) {
		if (ReplicaId.isAdditionalReplica(id)) {
			this.ids.merge(ReplicaId.process(id), List.of(id),
					(current, added) -> Stream.concat(current.stream(), added.stream()).distinct().sorted().toList());
		}
	}

	/**
	 * Remove the id of a record. A plain process id is ignored.
	 */
	public void remove(String id) {
		if (ReplicaId.isAdditionalReplica(id)) {
			this.ids.computeIfPresent(ReplicaId.process(id), (process, current) -> {
				List<String> left = current.stream().filter((other) -> !other.equals(id)).toList();
				return left.isEmpty() ? null : left;
			});
		}
	}

}
