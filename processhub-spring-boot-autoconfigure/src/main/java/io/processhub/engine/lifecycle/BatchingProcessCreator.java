/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.InvalidProcessException;
import io.processhub.ProcessError;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.routing.ProcessCreator;
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Starts processes that receive a message while they do not exist or are passivated.
 * Concurrent starts are combined into a limited number of batches, so that neither the
 * store nor the directory is overloaded. Each type has its own batches, so that a type
 * that waits for the store delays no other.
 */
public final class BatchingProcessCreator implements ProcessCreator {

	private static final int BATCH = 256;

	private static final int MAX_BATCHES = 4;

	/**
	 * The time after which a slow batch no longer counts against the limit of concurrent
	 * batches. This prevents a deadlock when a starting process calls another process
	 * that has to be started.
	 */
	private static final Duration SLOW_BATCH_THRESHOLD = Duration.ofMillis(100);

	private static final StartOptions OPTIONS = StartOptions.defaults();

	private final HubContext context;

	private final NodeReadiness readiness;

	private final SpecReader specs;

	private final BiFunction<List<StoredSpec>, Long, CompletionStage<StartResult>> starter;

	private final PassivatedProcesses sleeping;

	private final Map<String, Lane> lanes = new ConcurrentHashMap<>();

	public BatchingProcessCreator(HubContext context, NodeReadiness readiness, SpecReader specs,
			BiFunction<List<StoredSpec>, Long, CompletionStage<StartResult>> starter, PassivatedProcesses sleeping) {
		this.context = context;
		this.readiness = readiness;
		this.specs = specs;
		this.starter = starter;
		this.sleeping = sleeping;
	}

	@Override
	public CompletionStage<?> create(ProcessSpec spec) {
		try {
			this.specs.checkId(spec.id());
		}
		catch (InvalidProcessException ex) {
			return CompletableFuture.failedStage(ex);
		}
		PendingStart pending = new PendingStart(spec, new CompletableFuture<>());
		// Types that this node lacks share a lane, because a caller can invent any name
		Lane lane = this.lanes.computeIfAbsent(this.context.types().containsKey(spec.type()) ? spec.type() : "",
				(type) -> new Lane());
		synchronized (lane) {
			lane.waiting.add(pending);
		}
		startNext(lane);
		return pending.done();
	}

	private void startNext(Lane lane) {
		Map<String, PendingStart> batch = new LinkedHashMap<>();
		synchronized (lane) {
			if (lane.batchesInFlight >= MAX_BATCHES) {
				return;
			}
			while (!lane.waiting.isEmpty() && batch.size() < BATCH
					&& !batch.containsKey(lane.waiting.element().spec().id())) {
				PendingStart next = lane.waiting.remove();
				batch.put(next.spec().id(), next);
			}
			if (batch.isEmpty()) {
				return;
			}
			lane.batchesInFlight++;
		}
		AtomicBoolean released = new AtomicBoolean();
		Cancellable slow = this.context.later(SLOW_BATCH_THRESHOLD, () -> releaseBatch(lane, released));
		start(batch).whenComplete((started, failure) -> {
			slow.cancel();
			if (failure != null) {
				batch.values().forEach((pending) -> pending.done().completeExceptionally(FailureCode.unwrap(failure)));
			}
			releaseBatch(lane, released);
		});
	}

	private void releaseBatch(Lane lane, AtomicBoolean released) {
		if (released.compareAndSet(false, true)) {
			synchronized (lane) {
				lane.batchesInFlight--;
			}
			startNext(lane);
		}
	}

	private CompletionStage<Void> start(Map<String, PendingStart> batch) {
		return this.readiness.whenViewCurrent(OPTIONS.timeout())
			.thenCompose((certain) -> this.sleeping.findForMessages(batch.keySet()))
			.thenCompose((passivatedSpecs) -> specs(batch, passivatedSpecs))
			.thenCompose((specs) -> specs.isEmpty() ? CompletableFuture.completedStage(null)
					: this.starter.apply(specs, deadline()).thenAccept((result) -> finish(batch, result)));
	}

	/**
	 * Return the deadline of a start that begins now. Call this method after the store
	 * lookup, so that a slow lookup does not use up the timeout of the start.
	 */
	private long deadline() {
		return this.context.now() + OPTIONS.timeout().toNanos();
	}

	/**
	 * Return the specs to start. A passivated process keeps its stored spec, regardless
	 * of the spec that the caller has passed.
	 */
	private CompletionStage<List<StoredSpec>> specs(Map<String, PendingStart> batch, List<StoredSpec> passivatedSpecs) {
		List<StoredSpec> specs = new ArrayList<>(passivatedSpecs);
		Set<String> known = passivatedSpecs.stream().map(StoredSpec::id).collect(Collectors.toCollection(HashSet::new));
		List<CompletableFuture<?>> parts = new ArrayList<>();
		batch.forEach((id, pending) -> {
			if (!known.contains(id)) {
				parts.add(read(pending).thenAccept((read) -> {
					synchronized (specs) {
						specs.addAll(read);
					}
				}).toCompletableFuture());
			}
		});
		return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new)).thenApply((all) -> specs);
	}

	private CompletionStage<List<StoredSpec>> read(PendingStart pending) {
		CompletionStage<List<StoredSpec>> read;
		try {
			read = this.specs.read(List.of(pending.spec()), OPTIONS);
		}
		catch (RuntimeException ex) {
			read = CompletableFuture.failedStage(ex);
		}
		return read.exceptionally((failure) -> {
			pending.done().completeExceptionally(FailureCode.unwrap(failure));
			return List.of();
		});
	}

	private void finish(Map<String, PendingStart> batch, StartResult result) {
		for (ProcessError error : result.errors()) {
			PendingStart pending = batch.get(error.id());
			// NOT_FOUND means that the durable message for the process is gone, or that
			// the process has already been stopped again
			if (pending != null && error.reason() != ProcessError.Reason.NOT_FOUND) {
				new StartResult(result.hub(), StartResult.Status.FAILED, Map.of(), List.of(error), false, Set.of())
					.failure()
					.ifPresent(pending.done()::completeExceptionally);
			}
		}
		batch.values().forEach((pending) -> pending.done().complete(null));
	}

	/**
	 * A request to start a process that is waiting for its batch, with the future that
	 * reports its outcome.
	 */
	private record PendingStart(ProcessSpec spec, CompletableFuture<@Nullable Void> done) {
	}

	/**
	 * The starts of one type. Guarded by its own monitor.
	 */
	private static final class Lane {

		private final Queue<PendingStart> waiting = new ArrayDeque<>();

		private int batchesInFlight;

	}

}
