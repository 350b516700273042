/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessInstance;
import io.processhub.ProcessState;

/**
 * A page of the processes of a hub, sorted by id.
 *
 * @param total the number of processes that match the filter
 * @param page the zero-based page index
 * @param size the maximum number of processes per page
 * @param processes the processes on this page
 * @since 0.1.0
 */
public record ProcessPage(int total, int page, int size, List<Entry> processes) implements OperationResponseBody {

	/**
	 * The default page size.
	 */
	public static final int DEFAULT_SIZE = 100;

	/**
	 * The maximum page size.
	 */
	public static final int MAX_SIZE = 1000;

	static int sizeOf(@Nullable Integer requested) {
		int size = (requested != null) ? requested : DEFAULT_SIZE;
		Assert.isTrue(size > 0 && size <= MAX_SIZE, () -> "'size' must be from 1 to " + MAX_SIZE);
		return size;
	}

	static ProcessPage of(ProcessHubOperations hub, ProcessFilter filter, int page, int size) {
		Assert.isTrue(page >= 0, "'page' must not be negative");
		AtomicInteger total = new AtomicInteger();
		// Keep only the ids up to the end of the requested page, because the hub may have
		// very many processes
		TreeSet<String> lowest = new TreeSet<>();
		hub.forEach((process) -> {
			if (filter.test(process)) {
				total.incrementAndGet();
				lowest.add(process.id());
				if (lowest.size() > (page + 1L) * size) {
					lowest.pollLast();
				}
			}
		});
		List<Entry> entries = lowest.stream()
			.skip((long) page * size)
			.map(hub::lookup)
			.flatMap(Optional::stream)
			.map(Entry::of)
			.toList();
		return new ProcessPage(total.get(), page, size, entries);
	}

	/**
	 * Summary of one process on a page.
	 *
	 * @param id the process id
	 * @param type the process type
	 * @param tag the tag, or {@code null} if the process has none
	 * @param state the state of the active instance
	 * @param nodes the names of the nodes that host an instance, the active one first
	 * @param restarts how often the active instance was restarted after a crash
	 */
	public record Entry(String id, String type, @Nullable String tag, ProcessState state, List<String> nodes,
			int restarts) {

		static Entry of(ProcessInfo process) {
			List<ProcessInstance> instances = process.instances();
			return new Entry(process.id(), process.type(), process.tag(), instances.get(0).state(),
					instances.stream().map((instance) -> instance.node().name()).toList(), instances.get(0).restarts());
		}

	}

}
