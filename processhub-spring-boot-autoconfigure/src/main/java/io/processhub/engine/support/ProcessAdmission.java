/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.support;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.processhub.directory.StoredSpec;
import io.processhub.memory.ProcessBudget;
import io.processhub.memory.ProcessShare;
import io.processhub.memory.ProcessShare.Reservation;
import io.processhub.supervisor.ProcessMemory;

/**
 * Admits processes to this node as the {@link ProcessBudget} has room for them. A batch
 * that does not fit is admitted in portions. Each type has its own queue, in which the
 * batches take turns. Thread-safe.
 */
public final class ProcessAdmission {

	private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

	/**
	 * How long a batch with a deadline waits while none of its processes is admitted.
	 */
	private static final Duration MAX_STALL = Duration.ofSeconds(2);

	/**
	 * The interval for finding the waiting processes that no longer need room.
	 */
	private static final Duration REVIEW_INTERVAL = Duration.ofMillis(500);

	private static final Duration MAX_LOAD_TIME = Duration.ofSeconds(3);

	private final HubContext context;

	private final ProcessMemory memory;

	private final ProcessBudget budget;

	private final Map<String, Lane> lanes = new LinkedHashMap<>();

	private final CoalescingTask rounds;

	private volatile int waiting;

	private volatile long refused;

	private long reviewedAt;

	private boolean polling;

	private boolean closed;

	public ProcessAdmission(HubContext context, ProcessMemory memory) {
		this.context = context;
		this.memory = memory;
		this.budget = memory.budget();
		context.types().forEach((name, type) -> this.lanes.put(name, new Lane(memory.share(type), new ArrayDeque<>())));
		this.rounds = new CoalescingTask(context.background(), "The admission of processes", this::runRound);
		this.reviewedAt = context.now();
	}

	public boolean isLimited() {
		return this.budget.isLimited();
	}

	/**
	 * Return the number of processes that wait for room.
	 */
	public int waiting() {
		return this.waiting;
	}

	/**
	 * Return the number of processes that have been refused for lack of room.
	 */
	public long refused() {
		return this.refused;
	}

	/**
	 * Return the number of processes that are assigned to this node and wait for room.
	 */
	public synchronized int waitingAssigned() {
		return requests().filter((request) -> !request.hasDeadline()).mapToInt(AdmissionRequest::size).sum();
	}

	/**
	 * Admit processes that may be refused. They wait only while passivation or other
	 * starts may free memory, and leave a quarter of their time for the start itself.
	 * @param deadline the deadline of the start, on the monotonic clock
	 * @return completes with the results of all portions
	 */
	public <T, R> CompletionStage<List<R>> admitOrRefuse(List<T> processes, Batch<T, R> batch, long deadline) {
		return admit(processes, batch, OptionalLong.of(deadline - (deadline - this.context.now()) / 4));
	}

	/**
	 * Admit processes that are already assigned to this node. They wait for as long as
	 * they need room, and are refused only when the hub stops.
	 * @return completes with the results of all portions
	 */
	public <T, R> CompletionStage<List<R>> admit(List<T> processes, Batch<T, R> batch) {
		return admit(processes, batch, OptionalLong.empty());
	}

	private <T, R> CompletionStage<List<R>> admit(List<T> processes, Batch<T, R> batch, OptionalLong deadline) {
		if (!this.budget.isLimited() || processes.isEmpty()) {
			return batch.start().apply(processes).thenApply(List::of);
		}
		long now = this.context.now();
		this.budget.refresh(now);
		List<T> admitted = new ArrayList<>();
		List<Reservation> reservations = new ArrayList<>();
		Map<String, AdmissionRequest<T, R>> requests = new LinkedHashMap<>();
		synchronized (this) {
			for (T process : processes) {
				StoredSpec spec = batch.spec().apply(process);
				Lane lane = this.lanes.get(spec.type());
				if (lane == null || !batch.needsRoom().test(process) || this.memory.contains(spec.id())
						|| lane.share().isReserved(spec.id())) {
					admitted.add(process);
				}
				else if (lane.requests().isEmpty() && lane.share().room() > 0) {
					Stream.ofNullable(lane.share().reserve(spec.id(), now)).forEach(reservations::add);
					admitted.add(process);
				}
				else {
					requests.computeIfAbsent(spec.type(), (type) -> lane.enqueue(batch, deadline, now)).add(process);
				}
			}
			count(this.waiting + processes.size() - admitted.size());
		}
		if (!requests.isEmpty()) {
			trigger();
		}
		CompletionStage<List<R>> results = admitted.isEmpty() ? CompletableFuture.completedStage(List.of())
				: batch.start(admitted, reservations).thenApply(List::of);
		for (AdmissionRequest<T, R> request : requests.values()) {
			results = results.thenCombine(request.result(),
					(some, more) -> Stream.concat(some.stream(), more.stream()).toList());
		}
		return results;
	}

	/**
	 * Release the room of processes that are taking long to arrive, for example because
	 * their rows are locked, so that they do not hold up others of their type. Not to be
	 * called during an outage of the store, after which all loads would complete at once.
	 */
	public void releaseStalled() {
		long before = this.context.now() - MAX_LOAD_TIME.toNanos();
		this.lanes.values().forEach((lane) -> lane.share().releaseReservedBefore(before));
	}

	/**
	 * Make room if necessary, and admit the waiting processes that fit.
	 */
	public void trigger() {
		this.rounds.trigger();
	}

	/**
	 * Refuse the processes that wait for room, now and later, because the hub stops.
	 */
	public void close() {
		synchronized (this) {
			this.closed = true;
		}
		if (this.waiting > 0) {
			trigger();
		}
	}

	private CompletionStage<Void> runRound() {
		long now = this.context.now();
		List<Runnable> actions = new ArrayList<>();
		try {
			this.budget.refresh(now);
			this.budget.makeRoom(now);
		}
		finally {
			decide(now, actions);
			actions.forEach(Runnable::run);
		}
		return CompletableFuture.completedStage(null);
	}

	private synchronized void decide(long now, List<Runnable> actions) {
		if (this.waiting == 0) {
			return;
		}
		if (now - this.reviewedAt >= REVIEW_INTERVAL.toNanos()) {
			this.reviewedAt = now;
			requests().forEach((request) -> actions.add(request.skipUnneeded()));
		}
		for (Lane lane : this.lanes.values()) {
			if (!this.closed) {
				lane.admit(now, actions);
			}
			for (AdmissionRequest<?, ?> request : lane.requests()) {
				if (this.closed) {
					actions.add(request.refuse());
				}
				else if (request.isExpired(now) || isHopeless(lane, request, now)) {
					actions.add(request.skipUnneeded());
					this.refused += request.size();
					actions.add(request.refuse());
				}
			}
			lane.requests().removeIf((request) -> request.size() == 0);
		}
		count(requests().mapToInt(AdmissionRequest::size).sum());
		if (this.waiting > 0 && !this.polling) {
			this.polling = true;
			this.context.later(POLL_INTERVAL, this::poll);
		}
	}

	private boolean isHopeless(Lane lane, AdmissionRequest<?, ?> request, long now) {
		return request.hasDeadline() && !lane.share().hasReservations() && lane.share().room() == 0
				&& (!this.budget.mayGainRoom() || now - request.progressAt() >= MAX_STALL.toNanos());
	}

	private void poll() {
		synchronized (this) {
			this.polling = false;
		}
		trigger();
	}

	private Stream<AdmissionRequest<?, ?>> requests() {
		return this.lanes.values().stream().flatMap((lane) -> lane.requests().stream());
	}

	private void count(int waiting) {
		this.budget.addWaiting(waiting - this.waiting);
		this.waiting = waiting;
	}

	/**
	 * How to admit the processes of a batch.
	 *
	 * @param <T> the description of a process
	 * @param <R> the result for a portion of the processes
	 * @param spec returns the spec of a process
	 * @param needsRoom tests whether a process has yet to arrive on this node. Other
	 * processes are passed to {@code start} without waiting
	 * @param start starts a portion; the processes must have arrived in the supervisor
	 * when its stage completes
	 * @param refuse receives the processes that are not admitted
	 * @param background whether no caller waits for the processes, so that other batches
	 * get most of the room
	 */
	public record Batch<T, R>(Function<T, StoredSpec> spec, Predicate<T> needsRoom,
			Function<List<T>, CompletionStage<R>> start, Function<List<T>, CompletionStage<R>> refuse,
			boolean background) {

		String id(T process) {
			return this.spec.apply(process).id();
		}

		CompletionStage<R> start(List<T> portion, List<Reservation> reservations) {
			return CompletableFuture.completedStage(portion)
				.thenCompose(this.start)
				.whenComplete((result, failure) -> reservations.forEach(Reservation::releaseIfUnused));
		}

	}

	/**
	 * The batches that wait for room in the share of one type.
	 */
	private record Lane(ProcessShare share, Deque<AdmissionRequest<?, ?>> requests) {

		<T, R> AdmissionRequest<T, R> enqueue(Batch<T, R> batch, OptionalLong deadline, long now) {
			AdmissionRequest<T, R> request = new AdmissionRequest<>(batch, this.share, deadline, now);
			this.requests.add(request);
			return request;
		}

		/**
		 * Give each batch one turn while there is room. As long as callers are waiting, a
		 * background batch gets only one process per turn.
		 */
		void admit(long now, List<Runnable> actions) {
			boolean callersWaiting = this.requests.stream().anyMatch((request) -> !request.isBackground());
			for (int turns = this.requests.size(); turns > 0; turns--) {
				int room = this.share.room();
				if (room == 0) {
					return;
				}
				AdmissionRequest<?, ?> next = this.requests.remove();
				actions.add(next.admit((callersWaiting && next.isBackground()) ? 1 : room, now));
				this.requests.add(next);
			}
		}

	}

}
