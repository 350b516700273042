/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

import io.processhub.directory.StoredSpec;
import io.processhub.engine.support.HubContext;
import io.processhub.memory.ProcessBudget;
import io.processhub.supervisor.WokenProcesses;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Paces the starts of one stored process type for reminders and durable messages, which
 * can wait in the store. Without this gate, a wave of them would fill the memory budget
 * with processes that cannot be passivated yet, and a call would wait for a worker behind
 * all their handlers. Thread-safe.
 */
final class WakeGate {

	/**
	 * The time after which a start no longer counts against the window, because it may
	 * hang.
	 */
	private static final Duration SLOW_START = Duration.ofSeconds(1);

	/**
	 * How long a request waits, which leaves most of its timeout for the start.
	 */
	private static final Duration MAX_WAIT = Duration.ofSeconds(2);

	private final HubContext context;

	private final WokenProcesses processes;

	private final StartErrors errors;

	private final WakeWindow window;

	private final Deque<Request> requests = new ArrayDeque<>();

	private boolean dispatchScheduled;

	private boolean polling;

	WakeGate(HubContext context, WokenProcesses processes, ProcessBudget budget, StartErrors errors) {
		this.context = context;
		this.processes = processes;
		this.errors = errors;
		this.window = new WakeWindow(processes, budget, context.now());
	}

	/**
	 * Start processes in portions as the {@link WakeWindow} allows, and refuse those that
	 * have waited too long.
	 * @return the outcomes by process id
	 */
	CompletionStage<Map<String, StartOutcome>> admit(List<StoredSpec> specs,
			Function<List<StoredSpec>, CompletionStage<Map<String, StartOutcome>>> start) {
		Request request = new Request(new ArrayDeque<>(specs), start, this.context.now() + MAX_WAIT.toNanos(),
				new ArrayList<>(), new CompletableFuture<>());
		synchronized (this) {
			this.requests.add(request);
		}
		dispatch();
		return request.allPortions().thenCompose(StartOutcome::merge);
	}

	/**
	 * Record that an admitted process has started.
	 */
	void onStarted(String id) {
		synchronized (this) {
			this.window.onStarted(id, this.context.now());
		}
		this.processes.mark(id, () -> update(() -> {
			if (this.window.onFirstMessage(id, this.context.now())) {
				growIfNeeded(1);
			}
		}));
	}

	private void growIfNeeded(int count) {
		if (!this.requests.isEmpty()) {
			this.window.grow(count);
		}
	}

	/**
	 * Change the window, and start further processes in the background if they now fit.
	 */
	private void update(Runnable change) {
		synchronized (this) {
			change.run();
			Request first = this.requests.peek();
			if (first == null || this.dispatchScheduled || this.window.room(first.remaining().size()) == 0) {
				return;
			}
			this.dispatchScheduled = true;
		}
		this.context.background().execute(this::dispatch);
	}

	private void dispatch() {
		List<Runnable> actions = new ArrayList<>();
		synchronized (this) {
			long now = this.context.now();
			this.dispatchScheduled = false;
			this.window.review(now);
			while (!this.requests.isEmpty() && advance(this.requests.element(), now, actions)) {
				Request request = this.requests.remove();
				actions.add(() -> request.allPortions().complete(request.portions()));
			}
			if (!this.requests.isEmpty() && !this.polling) {
				this.polling = true;
				this.context.later(WakeWindow.PROMPT, this::poll);
			}
		}
		actions.forEach(Runnable::run);
	}

	/**
	 * Admit the processes of a request that fit, and refuse the others if its time is up.
	 * @param actions collects what must run without the monitor
	 * @return whether the request has no processes left
	 */
	private boolean advance(Request request, long now, List<Runnable> actions) {
		int room = this.window.room(request.remaining().size());
		if (room > 0) {
			List<StoredSpec> portion = Stream.generate(request.remaining()::remove).limit(room).toList();
			List<String> ids = portion.stream().map(StoredSpec::id).toList();
			this.window.onAdmitted(ids);
			CompletableFuture<List<StoredSpec>> released = new CompletableFuture<>();
			request.portions().add(watch(ids, released.thenCompose(request.start())));
			actions.add(() -> released.complete(portion));
		}
		if (!request.remaining().isEmpty() && now - request.deadline() >= 0) {
			request.portions().add(CompletableFuture.completedStage(this.errors.busy(request.remaining())));
			request.remaining().clear();
		}
		return request.remaining().isEmpty();
	}

	private <T> CompletionStage<T> watch(List<String> ids, CompletionStage<T> start) {
		// Let the window grow, so that many hung starts do not take one second each
		Cancellable slow = this.context.later(SLOW_START,
				() -> update(() -> growIfNeeded(this.window.forgetStarts(ids))));
		return start.whenComplete((outcomes, failure) -> {
			slow.cancel();
			update(() -> this.window.forgetStarts(ids));
		});
	}

	private void poll() {
		synchronized (this) {
			this.polling = false;
		}
		dispatch();
	}

	/**
	 * A request to start processes.
	 *
	 * @param remaining the processes that have been neither admitted nor refused
	 * @param deadline the end of the wait, on the monotonic clock
	 * @param portions the outcomes of the other processes
	 * @param allPortions completes when no process remains
	 */
	private record Request(Deque<StoredSpec> remaining,
			Function<List<StoredSpec>, CompletionStage<Map<String, StartOutcome>>> start, long deadline,
			List<CompletionStage<Map<String, StartOutcome>>> portions,
			CompletableFuture<List<CompletionStage<Map<String, StartOutcome>>>> allPortions) {
	}

}
