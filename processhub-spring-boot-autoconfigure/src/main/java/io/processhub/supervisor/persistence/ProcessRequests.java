/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.store.OpenRequest;
import io.processhub.store.RequestChange;
import io.processhub.store.StoredRequest;
import io.processhub.store.TakenRequests;

/**
 * The requests that a {@code STORE} process has made, and those that wait for its result.
 * The view consists of what the store has committed, overlaid with the changes that wait
 * for a commit. Whatever discards a pending change, such as a rollback or a crash,
 * therefore also reverts the view. Guarded by the monitor of the cell.
 */
public final class ProcessRequests {

	/**
	 * The maximum number of open requests of a process.
	 */
	public static final int CAPACITY = 100_000;

	/**
	 * The shared instance for processes that have never had a request. It is never
	 * changed.
	 */
	static final ProcessRequests NONE = new ProcessRequests(TakenRequests.NONE);

	/**
	 * The approximate heap size of a request without its name and body, in bytes.
	 */
	private static final int REQUEST_SIZE = 160;

	private final Map<String, OpenRequest> committed = new LinkedHashMap<>();

	private final Map<String, byte[]> awaiting = new LinkedHashMap<>();

	/**
	 * The uncommitted changes in their order, by request id.
	 */
	private final Map<String, List<RequestChange>> pending = new LinkedHashMap<>();

	/**
	 * The numbers of requests for which no failure has been reported. A fan-in must not
	 * wait for the others, which may be closed without invoking a handler.
	 */
	private final Map<Group, Integer> expected = new HashMap<>();

	private int totalExpected;

	private int total;

	ProcessRequests(TakenRequests taken) {
		for (OpenRequest request : taken.open()) {
			this.committed.put(request.id(), request);
			count(request, 1);
		}
		this.awaiting.putAll(taken.awaiting());
	}

	public @Nullable OpenRequest find(String id) {
		OpenRequest request = this.committed.get(id);
		for (RequestChange change : this.pending.getOrDefault(id, List.of())) {
			request = apply(request, change);
		}
		return request;
	}

	private static @Nullable OpenRequest apply(@Nullable OpenRequest request, RequestChange change) {
		return switch (change) {
			case RequestChange.Open open -> new OpenRequest(open.requestId(), open.name(), null, false);
			case RequestChange.Close _ -> null;
			case RequestChange.ReportFailure _ ->
				(request != null) ? new OpenRequest(request.id(), request.name(), request.nameHash(), true) : null;
			case RequestChange.Cancel _, RequestChange.Accept _ -> request;
		};
	}

	public int size() {
		return this.total;
	}

	public int countExpected() {
		return this.totalExpected;
	}

	public int countExpected(String name) {
		return this.expected.getOrDefault(new Group(name, null), 0)
				+ this.expected.getOrDefault(new Group(null, OpenRequest.hashOf(name)), 0);
	}

	/**
	 * Return the ids of the open requests with a name.
	 */
	public List<String> idsOf(String name) {
		String hash = OpenRequest.hashOf(name);
		return Stream
			.concat(this.committed.keySet().stream(),
					this.pending.keySet().stream().filter((id) -> !this.committed.containsKey(id)))
			.filter((id) -> find(id) instanceof OpenRequest request
					&& (name.equals(request.name()) || hash.equals(request.nameHash())))
			.toList();
	}

	/**
	 * Return the bodies of the requests that wait for the result.
	 */
	public List<byte[]> awaiting() {
		Map<String, byte[]> all = new LinkedHashMap<>(this.awaiting);
		this.pending.values().forEach((changes) -> changes.forEach((change) -> addIfAwaiting(all, change)));
		return List.copyOf(all.values());
	}

	private static void addIfAwaiting(Map<String, byte[]> bodies, RequestChange change) {
		if (change instanceof RequestChange.Accept accept && accept.status() == StoredRequest.Status.AWAITING_RESULT) {
			bodies.put(accept.requestId(), accept.body());
		}
	}

	/**
	 * Forget the requests that waited for the result, whose replies have been committed.
	 */
	public void onResultCommitted() {
		if (!this.awaiting.isEmpty()) {
			this.awaiting.clear();
		}
	}

	/**
	 * Estimate the heap size in bytes.
	 */
	public int heapSize() {
		return REQUEST_SIZE * this.total + this.awaiting.values().stream().mapToInt((body) -> body.length).sum();
	}

	void add(RequestChange change) {
		count(find(change.requestId()), -1);
		this.pending.computeIfAbsent(change.requestId(), (id) -> new ArrayList<>(1)).add(change);
		count(find(change.requestId()), 1);
	}

	/**
	 * Record the end of a change. A change that a crash has discarded may still turn out
	 * to be committed, because its write was in flight.
	 */
	void settle(RequestChange change, boolean isCommitted) {
		String id = change.requestId();
		count(find(id), -1);
		this.pending.computeIfPresent(id, (key, changes) -> {
			changes.removeIf((each) -> each == change);
			return changes.isEmpty() ? null : changes;
		});
		if (isCommitted) {
			this.committed.compute(id, (key, request) -> apply(request, change));
			addIfAwaiting(this.awaiting, change);
		}
		count(find(id), 1);
	}

	private void count(@Nullable OpenRequest request, int difference) {
		if (request == null) {
			return;
		}
		this.total += difference;
		if (!request.failureReported()) {
			this.totalExpected += difference;
			this.expected.merge(new Group(request.name(), request.nameHash()), difference,
					(before, added) -> (before + added != 0) ? before + added : null);
		}
	}

	private record Group(@Nullable String name, @Nullable String nameHash) {

	}

}
