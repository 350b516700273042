/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.hook;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.hook.HookHandlers.Registered;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Dispatches the events of one hub on this node to the registered handlers, one event at
 * a time. Thread-safe. Publishing an event that has no handlers costs only a memory read.
 * Handlers remain registered when the hub is stopped and started again.
 *
 * @since 0.1.0
 */
public final class HookDispatcher extends HookHandlers {

	/**
	 * How long a handler may take before the dispatcher continues with the next one.
	 */
	public static final Duration TIME_LIMIT = Duration.ofSeconds(1);

	/**
	 * The maximum time that a publisher waits for the handlers of an event. Longer than
	 * {@link #TIME_LIMIT}, because the event may be queued behind others.
	 */
	public static final Duration PATIENCE = TIME_LIMIT.multipliedBy(2);

	/**
	 * The start of the ids of the handlers that only publish application events.
	 */
	public static final String PUBLISHER_ID = "processhub.events";

	/**
	 * The maximum number of queued events. Further events are dropped.
	 */
	static final int MAX_QUEUED_EVENTS = 100_000;

	private static final Log logger = EscapingLog.of(HookDispatcher.class);

	private final String hub;

	private final Executor workers;

	private final HubScheduler scheduler;

	private final RateLimitedLog warnings;

	private final Deque<PendingEvent> waiting = new ArrayDeque<>();

	private final AtomicLongArray errors = new AtomicLongArray(HookKey.values().length);

	private boolean dispatching;

	/**
	 * Create a new {@code HookDispatcher}.
	 * @param hub the hub id
	 * @param workers the executor that runs the handlers
	 * @param scheduler the scheduler for timeouts
	 */
	public HookDispatcher(String hub, Executor workers, HubScheduler scheduler) {
		super(hub, scheduler::nanoTime);
		this.hub = hub;
		this.workers = workers;
		this.scheduler = scheduler;
		this.warnings = new RateLimitedLog(logger, scheduler::nanoTime, 1);
	}

	/**
	 * Return whether any handler is registered for the given key.
	 * @param key the hook key
	 * @return whether there is a handler
	 */
	public boolean isHooked(HookKey key) {
		return registered(key).length > 0;
	}

	/**
	 * Return whether any handler can change the spec of a process.
	 * @return whether there is an alterer other than a publisher of events
	 */
	public boolean mayAlter() {
		return Arrays.stream(registered(HookKey.CHILD_DATA_ALTER))
			.anyMatch((handler) -> !handler.id.startsWith(PUBLISHER_ID));
	}

	/**
	 * Return how often a handler of the given key has failed, timed out or been skipped.
	 * @param key the hook key
	 * @return the count since the hub was created
	 */
	public long errors(HookKey key) {
		return this.errors.get(key.ordinal());
	}

	private void count(HookKey key) {
		this.errors.incrementAndGet(key.ordinal());
	}

	/**
	 * Publish an event without waiting for its handlers.
	 * @param key the hook key
	 * @param payload supplies the payload; called only if there is a handler
	 */
	public void tell(HookKey key, Supplier<? extends HookPayload> payload) {
		if (isHooked(key)) {
			enqueue(new PendingEvent(payload.get(), registered(key), null, this::dispatchAll));
		}
	}

	/**
	 * Publish an event that announces an action, so that the caller can wait for the
	 * handlers before it proceeds.
	 * @param key the hook key
	 * @param payload supplies the payload; called only if there is a handler
	 * @return a stage that completes, on any thread, when all handlers have been called
	 * or {@link #PATIENCE} has elapsed; already complete if there are no handlers
	 */
	public CompletionStage<Void> tellBefore(HookKey key, Supplier<? extends HookPayload> payload) {
		if (!isHooked(key)) {
			return CompletableFuture.completedStage(null);
		}
		CompletableFuture<Void> dispatched = new CompletableFuture<>();
		Cancellable timeout = this.scheduler.schedule(PATIENCE, () -> dispatched.complete(null));
		dispatched.thenRun(timeout::cancel);
		enqueue(new PendingEvent(payload.get(), registered(key), dispatched, this::dispatchAll));
		return dispatched;
	}

	/**
	 * Apply the registered alterers to processes that are about to be started.
	 * @param processes the processes to alter
	 * @return a stage that completes with the altered processes, in the same order
	 */
	public CompletionStage<List<ChildDataAlter>> alter(List<ChildDataAlter> processes) {
		Alteration alteration = new Alteration(processes);
		execute(alteration::next);
		return alteration.done;
	}

	private void enqueue(PendingEvent event) {
		boolean full;
		boolean begin;
		synchronized (this.waiting) {
			full = this.waiting.size() >= MAX_QUEUED_EVENTS;
			if (!full) {
				this.waiting.add(event);
			}
			begin = !full && !this.dispatching;
			this.dispatching |= begin;
		}
		if (full) {
			count(event.payload.key());
			this.warnings.warn(() -> "Hub '%s' skips %s, because %d events are already waiting for handlers"
				.formatted(this.hub, event.payload.key(), MAX_QUEUED_EVENTS));
			event.end();
		}
		if (begin) {
			execute(this::dispatchAll);
		}
	}

	private void execute(Runnable task) {
		try {
			this.workers.execute(task);
		}
		catch (RejectedExecutionException ex) {
			// The hub has stopped and its executor is shut down, so drop the queued
			// events
			List<PendingEvent> left;
			synchronized (this.waiting) {
				left = new ArrayList<>(this.waiting);
				this.waiting.clear();
				this.dispatching = false;
			}
			left.forEach(PendingEvent::end);
		}
	}

	private void dispatchAll() {
		while (true) {
			PendingEvent event;
			synchronized (this.waiting) {
				event = this.waiting.poll();
				this.dispatching = event != null;
			}
			if (event == null || !dispatch(event)) {
				return;
			}
		}
	}

	/**
	 * Call the remaining handlers of an event.
	 * @return {@code false} if a handler timed out, in which case another thread has
	 * taken over dispatching
	 */
	private boolean dispatch(PendingEvent event) {
		while (event.handlersCalled < event.handlers.length) {
			if (!call(event.handlers[event.handlersCalled++], event)) {
				return false;
			}
		}
		event.end();
		return true;
	}

	private boolean call(Registered handler, PendingEvent event) {
		if (handler.overdueCalls.get() > 0) {
			count(handler.key);
			handler.warnings.warn(() -> "Hub '%s' skips handler '%s' for %s, because its last call has not returned"
				.formatted(this.hub, handler.id, handler.key));
			return true;
		}
		AtomicBoolean finished = new AtomicBoolean();
		Cancellable limit = this.scheduler.schedule(TIME_LIMIT, () -> {
			if (finished.compareAndSet(false, true)) {
				handler.overdueCalls.incrementAndGet();
				count(handler.key);
				handler.warnings
					.warn(() -> "Hub '%s' no longer waits for handler '%s' for %s, which takes longer than %d ms"
						.formatted(this.hub, handler.id, handler.key, TIME_LIMIT.toMillis()));
				execute(() -> {
					if (dispatch(event)) {
						event.next.run();
					}
				});
			}
		});
		HookPayload changed = null;
		try {
			changed = handler.call.on(event.payload);
		}
		catch (Throwable ex) {
			if (ex instanceof InterruptedException) {
				Thread.currentThread().interrupt();
			}
			count(handler.key);
			handler.warnings
				.warn(() -> "Hub '%s': handler '%s' for %s failed".formatted(this.hub, handler.id, handler.key), ex);
		}
		limit.cancel();
		if (!finished.compareAndSet(false, true)) {
			handler.overdueCalls.decrementAndGet();
			return false;
		}
		if (changed != null) {
			event.payload = changed;
		}
		return true;
	}

	/**
	 * An event and the handlers to call for it.
	 */
	private static final class PendingEvent {

		private HookPayload payload;

		private final Registered[] handlers;

		private final @Nullable CompletableFuture<Void> end;

		/**
		 * Resumes with the next event after a handler of this event has timed out. The
		 * original thread is still blocked in that handler, so another thread calls the
		 * remaining handlers and then runs this action.
		 */
		private final Runnable next;

		/**
		 * The number of handlers that have been called so far.
		 */
		private int handlersCalled;

		private PendingEvent(HookPayload payload, Registered[] handlers, @Nullable CompletableFuture<Void> end,
				Runnable next) {
			this.payload = payload;
			this.handlers = handlers;
			this.end = end;
			this.next = next;
		}

		private void end() {
			if (this.end != null) {
				this.end.complete(null);
			}
		}

	}

	/**
	 * Applies the alterers to a list of processes, one process at a time.
	 */
	private final class Alteration {

		private final List<ChildDataAlter> processes;

		private final List<ChildDataAlter> altered = new ArrayList<>();

		private final CompletableFuture<List<ChildDataAlter>> done = new CompletableFuture<>();

		private @Nullable PendingEvent last;

		private Alteration(List<ChildDataAlter> processes) {
			this.processes = processes;
		}

		private void next() {
			Registered[] alterers = registered(HookKey.CHILD_DATA_ALTER);
			while (true) {
				if (this.last != null) {
					this.altered.add((ChildDataAlter) this.last.payload);
				}
				if (this.altered.size() == this.processes.size()) {
					this.done.complete(this.altered);
					return;
				}
				this.last = new PendingEvent(this.processes.get(this.altered.size()), alterers, null, this::next);
				if (!dispatch(this.last)) {
					return;
				}
			}
		}

	}

}
