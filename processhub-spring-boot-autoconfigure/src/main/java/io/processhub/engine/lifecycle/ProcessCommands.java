/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.ProcessError;
import io.processhub.ProcessError.Reason;
import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.ProcessUnavailableException;
import io.processhub.StartOptions;
import io.processhub.StartOptions.OnFailure;
import io.processhub.StartResult;
import io.processhub.StartResult.Status;
import io.processhub.StopOptions;
import io.processhub.StopResult;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.events.Observer;
import io.processhub.engine.lifecycle.StartOutcome.Started;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.AbsenceCheck;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.routing.CallContext;
import io.processhub.engine.routing.CallFuture;
import io.processhub.engine.support.Clearance;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.logging.RateLimitedLog;
import io.processhub.observation.HubActivity;
import io.processhub.observation.ObservationOutcome;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Starts and stops processes for callers on this node, and returns the results.
 *
 * @since 0.1.0
 */
public final class ProcessCommands {

	private static final Log logger = LogFactory.getLog(ProcessCommands.class);

	/**
	 * How long a caller waits for the directory requests that follow a start: the removal
	 * of failed processes, or the lookup of existing ones.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private static final Duration ABSENCE_TIMEOUT = Duration.ofSeconds(10);

	private final HubContext context;

	private final StartErrors startErrors;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final AbsenceCheck absence;

	private final Observer observer;

	private final Clearance clearance;

	private final CallContext calls;

	private final Stopper stopper;

	private final Starter starter;

	private final SpecReader specs;

	private final StartResults results;

	private final RateLimitedLog failures;

	public ProcessCommands(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			AbsenceCheck absence, Observer observer, Clearance clearance, CallContext calls, Stopper stopper,
			Starter starter, SpecReader specs, StartErrors startErrors, StartResults results) {
		this.startErrors = startErrors;
		this.results = results;
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.absence = absence;
		this.observer = observer;
		this.clearance = clearance;
		this.calls = calls;
		this.stopper = stopper;
		this.starter = starter;
		this.specs = specs;
		this.failures = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	public CompletableFuture<StartResult> start(Collection<ProcessSpec> specs, StartOptions options) {
		return start(specs, options, false);
	}

	/**
	 * Start processes for which no caller would retry a failed start. A process that
	 * fails to start is restarted as if it had crashed, and is reported as started.
	 */
	public CompletableFuture<StartResult> startForGood(Collection<ProcessSpec> specs, StartOptions options) {
		return start(specs, options, true);
	}

	private CompletableFuture<StartResult> start(Collection<ProcessSpec> specs, StartOptions options, boolean forGood) {
		List<StoredSpec> stored = this.specs.read(specs, options.metadata(),
				this.specs.mapping(options.childMapping()));
		CallFuture<StartResult> result = new CallFuture<>(this.calls) {

			@Override
			public boolean beginToWait(ProcessSupervisor supervisor) {
				return supervisor.callers()
					.beginToWait(stored.stream().map(StoredSpec::id).toList(), true, this::refuseToWait);
			}

		};
		result.observe(
				this.observer.operation(HubActivity.START, () -> stored.stream().map(StoredSpec::id).toList(), null));
		if (stored.isEmpty()) {
			result.succeed(new StartResult(this.context.hubId(), Status.STARTED, Map.of(), List.of(), false));
		}
		else if (this.specs.areAltered()) {
			alter(specs, options, forGood, result);
		}
		else {
			start(stored, options, forGood, result);
		}
		return result.made();
	}

	/**
	 * Pass the specs through the {@code CHILD_DATA_ALTER} hooks, and start the result.
	 */
	private void alter(Collection<ProcessSpec> specs, StartOptions options, boolean forGood,
			CallFuture<StartResult> result) {
		this.specs.altered(specs, options)
			.thenAccept((stored) -> start(stored, options, forGood, result))
			.exceptionally((failure) -> {
				result.end(unavailable(failure));
				return null;
			});
	}

	/**
	 * Start processes unless they exist. A process that another caller starts
	 * concurrently is accepted as it is. A process that is reported as failed may still
	 * start: it is not removed, because other callers may already be using it.
	 * @param deadline the deadline on the monotonic clock
	 */
	public CompletionStage<StartResult> startMissing(List<StoredSpec> specs, long deadline) {
		return carryOut(new StartOrder(this.context.token(), 0, false, specs, false, false), deadline);
	}

	/**
	 * Activate passivated processes, unless they have been stopped in the meantime.
	 * @param deadline the deadline on the monotonic clock
	 */
	public CompletionStage<StartResult> wake(List<StoredSpec> specs, long deadline) {
		return carryOut(new StartOrder(this.context.wakingToken(), 0, false, specs, false, true), deadline);
	}

	private void start(List<StoredSpec> stored, StartOptions options, boolean forGood, CallFuture<StartResult> result) {
		long from = this.context.now();
		this.clearance.whenCertain(options.timeout())
			.thenCompose((certain) -> start(stored, options, forGood, from))
			.exceptionally((failure) -> {
				List<ProcessError> errors = errors(stored.stream().map(StoredSpec::id).toList(), failure);
				log(options.disableLogging(), "started", 0, errors, from);
				return new StartResult(this.context.hubId(), Status.FAILED, Map.of(), errors, false);
			})
			.whenComplete((started, failure) -> {
				if (failure != null) {
					result.end(FailureCode.unwrap(failure));
				}
				else if (isRefused(started)) {
					result.end(started.failure().orElseThrow());
				}
				else {
					result.observation()
						.end(ObservationOutcome.of(started.ids().size(), started.errors().size()), null);
					result.succeed(started);
				}
			});
	}

	/**
	 * Return whether the hub rejected the whole start, because processes already exist or
	 * the node has no quorum.
	 */
	private static boolean isRefused(StartResult result) {
		return result.status() == Status.FAILED && result.errors()
			.stream()
			.allMatch((error) -> error.reason() == Reason.ALREADY_STARTED || error.reason() == Reason.PARTITIONED);
	}

	/**
	 * Convert the unavailability of the hub into an error for each process. Any other hub
	 * exception is rethrown.
	 */
	private List<ProcessError> errors(Collection<String> ids, Throwable failure) {
		ProcessHubException typed = unavailable(failure);
		if (!(typed instanceof ProcessUnavailableException)) {
			throw typed;
		}
		String text = String.valueOf(typed.getMessage());
		return ids.stream().map((id) -> new ProcessError(id, null, Reason.UNAVAILABLE, text)).toList();
	}

	private CompletionStage<StartResult> start(List<StoredSpec> stored, StartOptions options, boolean forGood,
			long from) {
		if (!options.checkExisting()) {
			return order(stored, options, forGood, from);
		}
		long deadline = from + options.timeout().toNanos();
		return TimeLimit.answered(this.context, existing(stored), deadline)
			.thenCompose((existing) -> existing.isEmpty() ? order(stored, options, forGood, from) : CompletableFuture
				.completedStage(new StartResult(this.context.hubId(), Status.FAILED, Map.of(), existing, false)));
	}

	private CompletionStage<StartResult> order(List<StoredSpec> stored, StartOptions options, boolean forGood,
			long from) {
		StartOrder order = new StartOrder(this.context.token(), 0, options.checkExisting(), stored, forGood, false);
		Set<String> givenUp = givenUp(stored);
		return carryOut(order, from + options.timeout().toNanos())
			.thenCompose((started) -> takeBack(order, started, givenUp).thenApply((done) -> started))
			.thenCompose((started) -> {
				log(options.disableLogging(), "started", started.ids().size(), started.errors(), from);
				return (started.errors().isEmpty() || options.onFailure() == OnFailure.CONTINUE)
						? CompletableFuture.completedStage(started) : rollBack(order, started, options);
			});
	}

	private Set<String> givenUp(List<StoredSpec> stored) {
		return stored.stream()
			.map((spec) -> this.registry.get(spec.id()))
			.filter((current) -> current != null && current.state() == ProcessState.FAILED)
			.map(ProcessRecord::id)
			.collect(Collectors.toSet());
	}

	private CompletionStage<StartResult> carryOut(StartOrder order, long deadline) {
		int lineage = this.directory.lineage();
		return this.starter.start(order, deadline)
			.exceptionally((failure) -> this.startErrors.fail(order.specs(), Reason.UNAVAILABLE,
					String.valueOf(FailureCode.unwrap(failure).getMessage())))
			.thenCompose((outcomes) -> learn(outcomes, this.directory.isCurrent(lineage)))
			.thenApply((outcomes) -> this.results.of(order.specs(), outcomes, order.token(),
					this.directory.isCurrent(lineage)));
	}

	/**
	 * Return an error for each process that already exists. A registry hit is verified in
	 * the directory, because the process may just have been stopped on another node.
	 */
	private CompletionStage<List<ProcessError>> existing(List<StoredSpec> stored) {
		List<String> known = known(stored.stream().map(StoredSpec::id).toList()).stream()
			.map(ProcessRecord::id)
			.toList();
		return known.isEmpty() ? CompletableFuture.completedStage(List.of()) : this.synchronizer.learn(known)
			.thenApply((learned) -> known(known).stream().map(this.startErrors::exists).toList());
	}

	private List<ProcessRecord> known(List<String> ids) {
		List<ProcessRecord> known = new ArrayList<>();
		for (String id : ids) {
			ProcessRecord current = this.registry.get(id);
			if (current != null && current.state() != ProcessState.FAILED) {
				known.add(current);
			}
		}
		return known;
	}

	/**
	 * Load the started processes that the registry lacks from the directory. These either
	 * existed before the request, or were started while this node merged with another
	 * side of a network partition.
	 */
	private CompletionStage<Map<String, StartOutcome>> learn(Map<String, StartOutcome> outcomes, boolean current) {
		List<String> unknown = new ArrayList<>();
		outcomes.forEach((id, outcome) -> {
			boolean foreign = outcome instanceof Started started && (started.existing() || !current);
			if (foreign && this.registry.get(id) == null) {
				unknown.add(id);
			}
		});
		return unknown.isEmpty() ? CompletableFuture.completedStage(outcomes) : TimeLimit.bound(this.context,
				this.synchronizer.learn(unknown).handle((learned, failure) -> outcomes), PATIENCE, () -> outcomes);
	}

	/**
	 * Remove the processes that are reported to the caller as failed, because they may
	 * have started nevertheless.
	 * @param givenUp the processes that had failed permanently before this request, which
	 * are kept because they may have a state
	 * @return a stage that completes when the processes are removed, or after a short
	 * timeout
	 */
	private CompletionStage<Void> takeBack(StartOrder order, StartResult started, Set<String> givenUp) {
		List<String> failed = new ArrayList<>();
		for (ProcessError error : started.errors()) {
			if (error.reason() != Reason.ALREADY_STARTED && !givenUp.contains(error.id())) {
				failed.add(error.id());
			}
		}
		if (failed.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		Duration patience = StopOptions.defaults().timeout();
		CompletionStage<Void> takenBack = this.clearance.whenCertain(patience)
			.thenCompose((certain) -> this.stopper.takeBack(failed, order.token(), later(patience)))
			.exceptionally((failure) -> null);
		return TimeLimit.bound(this.context, takenBack, PATIENCE, () -> null);
	}

	private long later(Duration time) {
		return this.context.now() + time.toNanos();
	}

	private CompletionStage<StartResult> rollBack(StartOrder order, StartResult started, StartOptions options) {
		if (started.ids().isEmpty()) {
			return CompletableFuture.completedStage(started);
		}
		return this.stopper.withdraw(started.ids(), order.token(), later(options.timeout()))
			.thenApply((stopped) -> new StartResult(this.context.hubId(), Status.ROLLED_BACK, Map.of(),
					started.errors(), true, started.ids()));
	}

	/**
	 * Replace the metadata of a process.
	 * @return a stage that completes when the directory is updated, and fails if the
	 * process does not exist
	 */
	public CompletionStage<Void> describe(String id, Map<String, String> metadata) {
		this.specs.checkId(id);
		this.specs.checkMetadata(id, null, metadata);
		Map<String, Map<String, String>> change = Map.of(id, Map.copyOf(metadata));
		return describe(change)
			.thenCompose((current) -> current.isEmpty()
					? this.absence.awaitAbsent(List.of(id), later(ABSENCE_TIMEOUT))
						.thenCompose((absent) -> absent.isEmpty() ? describe(change)
								: CompletableFuture.completedStage(current))
					: CompletableFuture.completedStage(current))
			.thenAccept((current) -> {
				if (current.isEmpty()) {
					throw new ProcessNotFoundException(this.context.hubId(), id,
							"There is no process '%s' in hub '%s'. Start it first".formatted(id, this.context.hubId()));
				}
			});
	}

	/**
	 * Replace the metadata of several processes.
	 * @param metadata the new metadata by process id
	 * @return the registry changes of the processes that exist
	 */
	public CompletionStage<List<RegistryChange>> describe(Map<String, Map<String, String>> metadata) {
		List<SlotOperation> operations = new ArrayList<>();
		metadata.forEach((id, pairs) -> operations.add(new SlotOperation.Describe(id, pairs)));
		return this.directory.change(operations).thenApply((answers) -> {
			List<RegistryChange> described = answers.values()
				.stream()
				.map((answer) -> answer.outcome().present())
				.filter(Objects::nonNull)
				.map(RegistryChange::of)
				.toList();
			this.synchronizer.announce(described);
			return described;
		});
	}

	public CompletableFuture<StopResult> stop(Collection<String> ids, StopOptions options) {
		ids.forEach(this.specs::checkId);
		CallFuture<StopResult> result = new CallFuture<>(this.calls);
		List<String> distinct = ids.stream().distinct().toList();
		if (distinct.isEmpty()) {
			result.succeed(new StopResult(this.context.hubId(), Set.of(), List.of()));
			return result.made();
		}
		long from = this.context.now();
		return result.follow(this.clearance.whenCertain(options.timeout())
			.thenCompose((certain) -> this.stopper.stop(distinct, from + options.timeout().toNanos()))
			.exceptionally((failure) -> new StopResult(this.context.hubId(), Set.of(), errors(distinct, failure)))
			.thenApply((stopped) -> {
				log(options.disableLogging(), "stopped", stopped.stopped().size(), stopped.errors(), from);
				return stopped;
			}));
	}

	private void log(boolean disabled, String what, int count, List<ProcessError> errors, long from) {
		boolean failed = errors.stream()
			.anyMatch((error) -> error.reason() != Reason.ALREADY_STARTED && error.reason() != Reason.NOT_FOUND);
		// An operation on a single process is only logged if debug logging is on or the
		// operation failed, because the caller may ignore the result
		if (disabled || (count + errors.size() == 1 && !failed && !logger.isDebugEnabled())) {
			return;
		}
		String text = "Hub '%s' %s %d processes in %d ms%s"
			.formatted(this.context.hubId(), what, count, (this.context.now() - from) / 1_000_000, errors.isEmpty() ? ""
					: ", %d failed; '%s': %s".formatted(errors.size(), errors.get(0).id(), errors.get(0).message()));
		if (failed) {
			this.failures.warn(() -> text);
		}
		else {
			logger.info(text);
		}
	}

	private ProcessHubException unavailable(Throwable failure) {
		Throwable cause = FailureCode.unwrap(failure);
		return (cause instanceof ProcessHubException typed) ? typed
				: new ProcessUnavailableException(this.context.hubId(), null,
						"Hub '%s' could not complete the operation: %s".formatted(this.context.hubId(), cause), cause);
	}

}
