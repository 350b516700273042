/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.time.Duration;
import java.util.Map;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.ProcessRole;
import io.processhub.ProcessState;
import io.processhub.StopReason;
import io.processhub.diagnostics.Backlog;
import io.processhub.hook.StartCause;
import io.processhub.observation.HubFigures;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.MethodFigures;

/**
 * The meters of a running hub. All except the per-method meters are registered up front
 * with a value of zero. Otherwise the first crash, for example, would appear in a
 * monitoring system as a new time series rather than as an increase.
 */
final class HubMeters implements HubMonitor {

	private final RegisteredMeters meters;

	private final EnumTable<StartCause, Counter> started;

	private final EnumTable<StartCause, Counter> notStarted;

	private final EnumTable<StartCause, Counter> handedOver;

	private final Counter moved;

	private final Counter notMoved;

	private final Timer moves;

	private final Timer failovers;

	private final EnumTable<CallOutcome, Timer> localCalls;

	private final EnumTable<CallOutcome, Timer> remoteCalls;

	private final Timer saves;

	private final Timer failedSaves;

	private final Counter fenced;

	private final Counter storeLosses;

	private final Counter rejections;

	private final Counter droppedItems;

	private final Counter synchronization;

	private final Counter handledMessages;

	private final Counter retriedMessages;

	private final Counter failedMessages;

	HubMeters(MeterRegistry registry, String hub, Map<String, ProcessCounts> types, HubFigures figures) {
		this.meters = new RegisteredMeters(registry, hub);
		this.started = starts("started");
		this.notStarted = starts("failed");
		this.handedOver = new EnumTable<>(StartCause.class,
				(cause) -> this.meters.counter(HubMeter.HANDOVERS, HubTag.value(cause)));
		this.moved = this.meters.counter(HubMeter.MIGRATIONS, "moved");
		this.notMoved = this.meters.counter(HubMeter.MIGRATIONS, "given-up");
		this.moves = this.meters.timer(HubMeter.MIGRATION_DURATION);
		this.failovers = this.meters.timer(HubMeter.FAILOVER_DURATION);
		this.localCalls = calls("local");
		this.remoteCalls = calls("remote");
		this.saves = this.meters.timer(HubMeter.SAVES, "saved");
		this.failedSaves = this.meters.timer(HubMeter.SAVES, "failed");
		this.fenced = this.meters.counter(HubMeter.FENCED);
		this.storeLosses = this.meters.counter(HubMeter.STORE_LOSSES);
		this.rejections = this.meters.counter(HubMeter.MAILBOX_REJECTIONS);
		this.droppedItems = this.meters.counter(HubMeter.DROPPED_ITEMS);
		this.synchronization = this.meters.counter(HubMeter.SYNCHRONIZATION);
		this.handledMessages = this.meters.counter(HubMeter.DURABLE_MESSAGES, "handled");
		this.retriedMessages = this.meters.counter(HubMeter.DURABLE_MESSAGES, "retried");
		this.failedMessages = this.meters.counter(HubMeter.DURABLE_MESSAGES, "failed");
		read(figures);
		figures.tasks().forEach((task) -> TaskMeter.registerAll(this.meters, task));
		ProcessCensus census = new ProcessCensus(figures, registry.config().clock());
		for (ProcessState state : ProcessState.values()) {
			this.meters.gauge(HubMeter.REGISTRY_PROCESSES, () -> census.processes(state), HubTag.value(state));
		}
		types.forEach((type, counts) -> {
			read(type, counts);
			read(type, census);
		});
	}

	private EnumTable<StartCause, Counter> starts(String outcome) {
		return new EnumTable<>(StartCause.class,
				(cause) -> this.meters.counter(HubMeter.STARTS, HubTag.value(cause), outcome));
	}

	private EnumTable<CallOutcome, Timer> calls(String place) {
		return new EnumTable<>(CallOutcome.class,
				(outcome) -> this.meters.timer(HubMeter.CALLS, place, HubTag.value(outcome)));
	}

	private void read(HubFigures figures) {
		this.meters.gauge(HubMeter.NODES, figures::nodes);
		this.meters.gauge(HubMeter.QUORUM, () -> figures.hasQuorum() ? 1 : 0);
		this.meters.gauge(HubMeter.REGISTRY_LAG, () -> figures.registryLag().toNanos() / 1e9);
		this.meters.gauge(HubMeter.MAILBOX_DEPTH, figures::waitingMessages);
		this.meters.gauge(HubMeter.HELD_ANSWERS, figures::heldAnswers);
		this.meters.gauge(HubMeter.UNSERIALIZABLE_STATES, () -> figures.stateProblems().unserializable());
		this.meters.gauge(HubMeter.UNREADABLE_STATES, () -> figures.stateProblems().unreadable());
		this.meters.gauge(HubMeter.SUBSCRIBERS, figures::subscribers);
		this.meters.gauge(HubMeter.STORE_LAG, () -> figures.storeLag().toNanos() / 1e9);
		this.meters.counter(HubMeter.HOOK_ERRORS, figures::hookErrors);
		this.meters.gauge(HubMeter.MEMORY_USED, figures::memoryUsed);
		this.meters.gauge(HubMeter.MEMORY_LIMIT, figures::memoryLimit);
		this.meters.gauge(HubMeter.PROCESS_MEMORY_USED, figures::processMemoryUsed);
		this.meters.gauge(HubMeter.PROCESS_MEMORY_LIMIT, figures::processMemoryLimit);
		this.meters.counter(HubMeter.EVICTED_PROCESSES, figures::evictedProcesses);
		this.meters.counter(HubMeter.REFUSED_PROCESSES, figures::refusedProcesses);
		this.meters.gauge(HubMeter.PENDING_PROCESSES, figures::pendingProcesses);
		this.meters.gauge(HubMeter.SUSPECTED_NODES, figures::suspectedNodes);
		for (Backlog.Status status : Backlog.Status.values()) {
			this.meters.gauge(HubMeter.DURABLE_BACKLOG, () -> figures.durableBacklog().getOrDefault(status.label(), 0L),
					status.label());
		}
	}

	private void read(String type, ProcessCounts counts) {
		this.meters.timer(HubMeter.MESSAGES, counts.handled, counts.handlingNanos, type);
		this.meters.timer(HubMeter.MAILBOX_WAIT, counts.waited, counts.waitingNanos, type);
		this.meters.counter(HubMeter.MESSAGE_ERRORS, counts.failed::sum, type);
		this.meters.counter(HubMeter.EXPIRED_CALLS, counts.expired::sum, type);
		this.meters.counter(HubMeter.CRASHES, counts.crashed::sum, type);
		this.meters.counter(HubMeter.RESTARTS, counts.restarted::sum, type);
		this.meters.counter(HubMeter.FAILURES, counts.givenUp::sum, type);
		for (StopReason reason : StopReason.values()) {
			if (reason != StopReason.CRASHED) {
				this.meters.counter(HubMeter.STOPS, counts.stopped.get(reason)::sum, type, HubTag.value(reason));
			}
		}
	}

	private void read(String type, ProcessCensus census) {
		this.meters.gauge(HubMeter.BUSY_THREADS, () -> census.load(type).busyThreads(), type);
		this.meters.gauge(HubMeter.DEEPEST_MAILBOX, () -> census.load(type).deepestMailbox(), type);
		this.meters.gauge(HubMeter.LONGEST_HANDLER, () -> census.load(type).longestHandler().toNanos() / 1e9, type);
		for (ProcessRole role : ProcessRole.values()) {
			for (ProcessState state : ProcessState.values()) {
				if (state != ProcessState.WAITING) {
					this.meters.gauge(HubMeter.PROCESSES, () -> census.instances(type, role, state), type,
							HubTag.value(role), HubTag.value(state));
				}
			}
		}
	}

	void remove() {
		this.meters.remove();
	}

	@Override
	public void started(StartCause cause, int started, int withState, int failed) {
		this.started.get(cause).increment(started);
		this.handedOver.get(cause).increment(withState);
		this.notStarted.get(cause).increment(failed);
	}

	@Override
	public void moved(int moved, int aborted, Duration duration) {
		this.moved.increment(moved);
		this.notMoved.increment(aborted);
		if (moved > 0) {
			this.moves.record(duration);
		}
	}

	@Override
	public void takenOver(int count, Duration duration) {
		this.failovers.record(duration);
	}

	@Override
	public void called(boolean remote, @Nullable ProcessHubException failure, Duration duration) {
		(remote ? this.remoteCalls : this.localCalls).get(CallOutcome.of(failure)).record(duration);
	}

	@Override
	public void saved(Duration duration) {
		this.saves.record(duration);
	}

	@Override
	public void notSaved(int states, Duration duration) {
		this.failedSaves.record(duration);
	}

	@Override
	public void method(MethodFigures figures) {
		String type = figures.type();
		String method = figures.method();
		this.meters.counter(HubMeter.METHOD_MESSAGES, figures::handled, type, method);
		this.meters.counter(HubMeter.METHOD_FAILURES, figures::errors, type, method, "error");
		this.meters.counter(HubMeter.METHOD_FAILURES, figures::timeouts, type, method, "timeout");
		this.meters.counter(HubMeter.METHOD_FAILURES, figures::rejections, type, method, "rejected");
		this.meters.gauge(HubMeter.METHOD_DURATION, () -> figures.duration(0.5).toNanos() / 1e9, type, method, "50");
		this.meters.gauge(HubMeter.METHOD_DURATION, () -> figures.duration(0.99).toNanos() / 1e9, type, method, "99");
	}

	@Override
	public void fenced() {
		this.fenced.increment();
	}

	@Override
	public void rowBehind() {
		this.storeLosses.increment();
	}

	@Override
	public void mailboxFull() {
		this.rejections.increment();
	}

	@Override
	public void itemsDropped(long items) {
		this.droppedItems.increment(items);
	}

	@Override
	public void durableMessageHandled() {
		this.handledMessages.increment();
	}

	@Override
	public void durableMessageFailed(boolean last) {
		(last ? this.failedMessages : this.retriedMessages).increment();
	}

	@Override
	public void synchronizing(long bytes) {
		this.synchronization.increment(bytes);
	}

}
