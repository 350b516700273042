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
import java.util.concurrent.atomic.AtomicBoolean;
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
import io.processhub.engine.store.SleepingProcesses;
import io.processhub.engine.support.Clearance;
import io.processhub.engine.support.HubContext;

/**
 * Starts processes that receive a message while they do not exist or are passivated.
 * Concurrent starts are combined into a limited number of batches, so that neither the
 * store nor the directory is overloaded.
 *
 * @since 0.1.0
 */
public final class ProcessCreation implements ProcessCreator {

	private static final int BATCH = 256;

	private static final int MAX_BATCHES = 4;

	/**
	 * The time after which a slow batch no longer counts against the limit of concurrent
	 * batches. This prevents a deadlock when a starting process calls another process
	 * that has to be started.
	 */
	private static final Duration PATIENCE = Duration.ofMillis(100);

	private static final StartOptions OPTIONS = StartOptions.defaults();

	private final HubContext context;

	private final Clearance clearance;

	private final SpecReader specs;

	private final ProcessCommands commands;

	private final SleepingProcesses sleeping;

	private final Queue<Wanted> waiting = new ArrayDeque<>();

	private int underWay;

	public ProcessCreation(HubContext context, Clearance clearance, SpecReader specs, ProcessCommands commands,
			SleepingProcesses sleeping) {
		this.context = context;
		this.clearance = clearance;
		this.specs = specs;
		this.commands = commands;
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
		Wanted wanted = new Wanted(spec, new CompletableFuture<>());
		synchronized (this) {
			this.waiting.add(wanted);
		}
		startNext();
		return wanted.done();
	}

	private void startNext() {
		Map<String, Wanted> batch = new LinkedHashMap<>();
		synchronized (this) {
			if (this.underWay >= MAX_BATCHES) {
				return;
			}
			while (!this.waiting.isEmpty() && batch.size() < BATCH
					&& !batch.containsKey(this.waiting.element().spec().id())) {
				Wanted next = this.waiting.remove();
				batch.put(next.spec().id(), next);
			}
			if (batch.isEmpty()) {
				return;
			}
			this.underWay++;
		}
		AtomicBoolean over = new AtomicBoolean();
		this.context.later(PATIENCE, () -> goOn(over));
		start(batch).whenComplete((started, failure) -> {
			if (failure != null) {
				batch.values().forEach((wanted) -> wanted.done().completeExceptionally(FailureCode.unwrap(failure)));
			}
			goOn(over);
		});
	}

	private void goOn(AtomicBoolean over) {
		if (over.compareAndSet(false, true)) {
			synchronized (this) {
				this.underWay--;
			}
			startNext();
		}
	}

	private CompletionStage<Void> start(Map<String, Wanted> batch) {
		return this.clearance.whenCertain(OPTIONS.timeout())
			.thenCompose((certain) -> this.sleeping.find(batch.keySet()))
			.thenCompose((asleep) -> specs(batch, asleep))
			.thenCompose((specs) -> specs.isEmpty() ? CompletableFuture.completedStage(null)
					: this.commands.startMissing(specs, deadline()).thenAccept((result) -> finish(batch, result)));
	}

	/**
	 * Return the deadline of a start that begins now. It is computed this late so that a
	 * slow store lookup does not use up the timeout.
	 */
	private long deadline() {
		return this.context.now() + OPTIONS.timeout().toNanos();
	}

	/**
	 * Return the specs to start. A passivated process keeps its stored spec, regardless
	 * of the spec that the caller has passed.
	 */
	private CompletionStage<List<StoredSpec>> specs(Map<String, Wanted> batch, List<StoredSpec> asleep) {
		List<StoredSpec> specs = new ArrayList<>(asleep);
		Set<String> known = asleep.stream().map(StoredSpec::id).collect(Collectors.toCollection(HashSet::new));
		List<CompletableFuture<?>> parts = new ArrayList<>();
		batch.forEach((id, wanted) -> {
			if (!known.contains(id)) {
				parts.add(read(wanted).thenAccept((read) -> {
					synchronized (specs) {
						specs.addAll(read);
					}
				}).toCompletableFuture());
			}
		});
		return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new)).thenApply((all) -> specs);
	}

	private CompletionStage<List<StoredSpec>> read(Wanted wanted) {
		CompletionStage<List<StoredSpec>> read;
		try {
			read = this.specs.read(List.of(wanted.spec()), OPTIONS);
		}
		catch (RuntimeException ex) {
			read = CompletableFuture.failedStage(ex);
		}
		return read.exceptionally((failure) -> {
			wanted.done().completeExceptionally(FailureCode.unwrap(failure));
			return List.of();
		});
	}

	private void finish(Map<String, Wanted> batch, StartResult result) {
		for (ProcessError error : result.errors()) {
			Wanted wanted = batch.get(error.id());
			if (wanted != null) {
				new StartResult(result.hub(), StartResult.Status.FAILED, Map.of(), List.of(error), false).failure()
					.ifPresent(wanted.done()::completeExceptionally);
			}
		}
		batch.values().forEach((wanted) -> wanted.done().complete(null));
	}

	/**
	 * A queued start, with the future that reports its outcome.
	 */
	private record Wanted(ProcessSpec spec, CompletableFuture<@Nullable Void> done) {
	}

}
