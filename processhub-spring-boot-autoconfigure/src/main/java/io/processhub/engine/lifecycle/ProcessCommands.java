/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;

import io.processhub.HubNode;
import io.processhub.ProcessError;
import io.processhub.ProcessError.Reason;
import io.processhub.ProcessHubException;
import io.processhub.ProcessReference;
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
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.observation.HubActivity;
import io.processhub.observation.ObservationOutcome;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Starts and stops processes for callers on this node, and returns the results.
 */
public final class ProcessCommands {

	private static final Log logger = EscapingLog.of(ProcessCommands.class);

	/**
	 * How long a caller waits for the directory requests that follow a start: the removal
	 * of failed processes, or the lookup of existing ones.
	 */
	private static final Duration FOLLOW_UP_TIMEOUT = Duration.ofSeconds(1);

	private static final Duration ABSENCE_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(10);

	private final HubContext context;

	private final StartErrors startErrors;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final AbsenceCheck absence;

	private final Observer observer;

	private final NodeReadiness readiness;

	private final CallContext calls;

	private final Stopper stopper;

	private final Starter starter;

	private final SpecReader specs;

	private final StartResults results;

	private final PassivatedProcesses passivated;

	private final StoredProcesses rows;

	private final RateLimitedLog failures;

	public ProcessCommands(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			AbsenceCheck absence, Observer observer, NodeReadiness readiness, CallContext calls, Stopper stopper,
			Starter starter, SpecReader specs, StartErrors startErrors, StartResults results,
			PassivatedProcesses passivated, StoredProcesses rows) {
		this.startErrors = startErrors;
		this.results = results;
		this.passivated = passivated;
		this.rows = rows;
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.absence = absence;
		this.observer = observer;
		this.readiness = readiness;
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
	 * Start processes on behalf of a caller that would not retry a failed start itself. A
	 * process that fails to start is restarted as if it had crashed, and is reported as
	 * started.
	 */
	public CompletableFuture<StartResult> startWithRetries(Collection<ProcessSpec> specs, StartOptions options) {
		return start(specs, options, true);
	}

	private CompletableFuture<StartResult> start(Collection<ProcessSpec> specs, StartOptions options,
			boolean retrying) {
		List<StoredSpec> stored = this.specs.read(specs, options.metadata(),
				this.specs.mapping(options.childMapping()));
		CallFuture<StartResult> result = new CallFuture<>(this.calls) {

			@Override
			public boolean beginToWait(ProcessSupervisor supervisor) {
				return supervisor.callers()
					.beginWait(stored.stream().map(StoredSpec::id).toList(), true, this::failAsDeadlocked);
			}

		};
		result.observe(
				this.observer.operation(HubActivity.START, () -> stored.stream().map(StoredSpec::id).toList(), null));
		if (stored.isEmpty()) {
			result.succeed(new StartResult(this.context.hubId(), Status.STARTED, Map.of(), List.of(), false, Set.of()));
		}
		else if (this.specs.hasAlterHooks()) {
			alter(specs, options, retrying, result);
		}
		else {
			start(stored, options, retrying, result);
		}
		return result.submitted();
	}

	/**
	 * Pass the specs through the {@code CHILD_DATA_ALTER} hooks, and start the processes
	 * with the modified specs.
	 */
	private void alter(Collection<ProcessSpec> specs, StartOptions options, boolean retrying,
			CallFuture<StartResult> result) {
		this.specs.altered(specs, options)
			.thenAccept((stored) -> start(stored, options, retrying, result))
			.exceptionally((failure) -> {
				result.end(unavailable(failure));
				return null;
			});
	}

	/**
	 * Start those of the given processes that do not exist yet. It is not an error if
	 * another caller starts the same process concurrently.
	 * <p>
	 * Unlike a regular start, this method does not remove a process that it reports as
	 * failed. That process may have started nevertheless, and other callers may already
	 * be using it.
	 * @param deadline the deadline on the monotonic clock
	 */
	public CompletionStage<StartResult> startMissing(List<StoredSpec> specs, long deadline) {
		return execute(new ProcessStartRequest(this.context.token(), 0, false, specs, false, false), deadline);
	}

	/**
	 * Start processes as {@link #startMissing} does, but only those for which a durable
	 * message is still waiting. The others are reported as {@code NOT_FOUND}.
	 * @param deadline the deadline on the monotonic clock
	 */
	public CompletionStage<StartResult> startForMessages(List<StoredSpec> specs, long deadline) {
		return execute(new ProcessStartRequest(this.context.token(), 0, false, specs, false, false, true), deadline);
	}

	/**
	 * Activate passivated processes, unless they have been stopped in the meantime.
	 * @param deadline the deadline on the monotonic clock
	 */
	public CompletionStage<StartResult> activate(List<StoredSpec> specs, long deadline) {
		return execute(new ProcessStartRequest(this.context.activationToken(), 0, false, specs, false, true), deadline);
	}

	private void start(List<StoredSpec> stored, StartOptions options, boolean retrying,
			CallFuture<StartResult> result) {
		long from = this.context.now();
		this.readiness.whenViewCurrent(options.timeout())
			.thenCompose((certain) -> this.stopper.awaitRemovalsSent(stored, from + options.timeout().toNanos()))
			.thenCompose((sent) -> start(stored, options, retrying, from))
			.exceptionally((failure) -> {
				List<ProcessError> errors = errors(stored.stream().map(StoredSpec::id).toList(), failure);
				log(options.disableLogging(), "started", 0, errors, from);
				return new StartResult(this.context.hubId(), Status.FAILED, Map.of(), errors, false, Set.of());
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
	 * Return whether the hub rejected the whole start, because processes already exist,
	 * or a node has no quorum or no memory.
	 */
	private static boolean isRefused(StartResult result) {
		return result.status() == Status.FAILED && result.errors()
			.stream()
			.allMatch((error) -> error.reason() == Reason.ALREADY_STARTED || error.reason() == Reason.PARTITIONED
					|| error.reason() == Reason.OVERLOADED);
	}

	/**
	 * Return an {@code UNAVAILABLE} error for each process if the failure means that the
	 * hub is unavailable. Any other hub exception is rethrown.
	 */
	private List<ProcessError> errors(Collection<String> ids, Throwable failure) {
		ProcessHubException typed = unavailable(failure);
		if (!(typed instanceof ProcessUnavailableException)) {
			throw typed;
		}
		String text = String.valueOf(typed.getMessage());
		return ids.stream().map((id) -> new ProcessError(id, null, Reason.UNAVAILABLE, text)).toList();
	}

	private CompletionStage<StartResult> start(List<StoredSpec> stored, StartOptions options, boolean retrying,
			long from) {
		long deadline = from + options.timeout().toNanos();
		return TimeLimit.withDirectoryDeadline(this.context, passivatedByDefault(stored), deadline)
			.thenCompose((passivated) -> {
				if (!options.checkExisting()) {
					return requestStart(
							stored.stream().map((spec) -> passivated.getOrDefault(spec.id(), spec)).toList(), options,
							retrying, from);
				}
				return TimeLimit.withDirectoryDeadline(this.context, existing(stored), deadline)
					.thenApply((active) -> Stream
						.concat(active.stream(), passivated.keySet().stream().map(this::existsPassivated))
						.toList())
					.thenCompose((existing) -> existing.isEmpty() ? requestStart(stored, options, retrying, from)
							: CompletableFuture.completedStage(new StartResult(this.context.hubId(), Status.FAILED,
									Map.of(), existing, false, Set.of())));
			});
	}

	/**
	 * Find the processes that the default idle time has passivated. A start treats them
	 * as if they were active, because its result must not depend on a passivation that
	 * the application has not asked for.
	 * @return the stored specs by process id
	 */
	private CompletionStage<Map<String, StoredSpec>> passivatedByDefault(List<StoredSpec> specs) {
		List<String> ids = specs.stream().map(StoredSpec::id).filter((id) -> {
			ProcessType type = OnDemand.find(this.context.types().values(), id);
			OnDemand onDemand = (type != null) ? type.onDemand() : null;
			return onDemand != null && onDemand.idleByDefault() && this.registry.get(id) == null;
		}).toList();
		return this.passivated.find(ids)
			.thenApply((found) -> found.stream().collect(Collectors.toMap(StoredSpec::id, Function.identity())));
	}

	private ProcessError existsPassivated(String id) {
		return new ProcessError(id, null, Reason.ALREADY_STARTED,
				"Process '%s' of hub '%s' exists already, and is passivated. Stop it first, or start without checkExisting"
					.formatted(id, this.context.hubId()));
	}

	private CompletionStage<StartResult> requestStart(List<StoredSpec> stored, StartOptions options, boolean retrying,
			long from) {
		if (options.onFailure() == OnFailure.CONTINUE) {
			return requestStart(stored, options, retrying, from, Set.of());
		}
		// A stop deletes the state, so a rollback must spare the processes that already
		// have a row in the store or have failed permanently
		Set<String> created = stored.stream()
			.map(StoredSpec::id)
			.filter((id) -> this.registry.get(id) == null)
			.collect(Collectors.toCollection(HashSet::new));
		return TimeLimit
			.withDirectoryDeadline(this.context, this.passivated.findIds(stored), from + options.timeout().toNanos())
			.thenCompose((found) -> {
				found.forEach(created::remove);
				return requestStart(stored, options, retrying, from, created);
			});
	}

	/**
	 * Start processes, and clean up after those that fail.
	 * @param revocable the ids of the processes to stop again if any start fails
	 */
	private CompletionStage<StartResult> requestStart(List<StoredSpec> stored, StartOptions options, boolean retrying,
			long from, Set<String> revocable) {
		ProcessStartRequest request = new ProcessStartRequest(this.context.token(), 0, options.checkExisting(), stored,
				retrying, false);
		Set<String> permanentlyFailed = permanentlyFailed(stored);
		return execute(request, from + options.timeout().toNanos())
			.thenCompose(
					(started) -> undoFailedStarts(request, started, permanentlyFailed).thenApply((done) -> started))
			.thenCompose((started) -> {
				log(options.disableLogging(), "started", started.ids().size(), started.errors(), from);
				return started.errors().isEmpty() ? CompletableFuture.completedStage(started)
						: rollBack(request, started, options, revocable);
			});
	}

	private Set<String> permanentlyFailed(List<StoredSpec> stored) {
		return stored.stream()
			.map((spec) -> this.registry.get(spec.id()))
			.filter((current) -> current != null && current.state() == ProcessState.FAILED)
			.map(ProcessRecord::id)
			.collect(Collectors.toSet());
	}

	private CompletionStage<StartResult> execute(ProcessStartRequest request, long deadline) {
		int generation = this.directory.generation();
		return this.starter.start(request, deadline)
			.exceptionally((failure) -> this.startErrors.fail(request.specs(), Reason.UNAVAILABLE,
					String.valueOf(FailureCode.unwrap(failure).getMessage())))
			.thenCompose((outcomes) -> learn(outcomes, this.directory.isCurrent(generation)))
			.thenApply((outcomes) -> this.results.of(request.specs(), outcomes, request.token(),
					this.directory.isCurrent(generation)));
	}

	/**
	 * Return an error for each process that already exists. A process that is found in
	 * the registry is also looked up in the directory, because it may just have been
	 * stopped on another node.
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
	 * Add the started processes that the registry does not know yet to the registry, by
	 * reading their records from the directory. This is needed if a process existed
	 * before the request, or if a network partition healed during the start.
	 * @param current {@code false} if this node has rejoined the cluster since the start
	 * began, so that the nodes named in the outcomes may be outdated
	 */
	private CompletionStage<Map<String, StartOutcome>> learn(Map<String, StartOutcome> outcomes, boolean current) {
		List<String> unknown = new ArrayList<>();
		outcomes.forEach((id, outcome) -> {
			boolean foreign = outcome instanceof Started started && (started.existing() || !current);
			if (foreign && this.registry.get(id) == null) {
				unknown.add(id);
			}
		});
		return unknown.isEmpty() ? CompletableFuture.completedStage(outcomes)
				: TimeLimit.withTimeout(this.context,
						this.synchronizer.learn(unknown).handle((learned, failure) -> outcomes), FOLLOW_UP_TIMEOUT,
						() -> outcomes);
	}

	/**
	 * Remove the processes whose start is reported to the caller as failed. Such a
	 * process may have started nevertheless, for example after a timeout.
	 * @param permanentlyFailed the processes that had already failed permanently before
	 * this request. They are not removed, because they may have saved state
	 * @return a stage that completes when the processes are removed, or after a short
	 * timeout
	 */
	private CompletionStage<Void> undoFailedStarts(ProcessStartRequest request, StartResult started,
			Set<String> permanentlyFailed) {
		List<String> failed = new ArrayList<>();
		for (ProcessError error : started.errors()) {
			if (error.reason() != Reason.ALREADY_STARTED && error.reason() != Reason.NOT_FOUND
					&& !permanentlyFailed.contains(error.id())) {
				failed.add(error.id());
			}
		}
		if (failed.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		Duration timeout = StopOptions.defaults().timeout();
		CompletionStage<Void> takenBack = this.readiness.whenViewCurrent(timeout)
			.thenCompose((certain) -> this.stopper.undoStart(failed, request.token(), deadlineAfter(timeout)))
			.exceptionally((failure) -> null);
		return TimeLimit.withTimeout(this.context, takenBack, FOLLOW_UP_TIMEOUT, () -> null);
	}

	private long deadlineAfter(Duration time) {
		return this.context.now() + time.toNanos();
	}

	private CompletionStage<StartResult> rollBack(ProcessStartRequest request, StartResult started,
			StartOptions options, Set<String> revocable) {
		Set<String> withdrawn = new LinkedHashSet<>(started.ids());
		withdrawn.retainAll(revocable);
		if (withdrawn.isEmpty()) {
			return CompletableFuture.completedStage(started);
		}
		Map<String, Map<HubNode, ProcessReference>> kept = new LinkedHashMap<>(started.started());
		kept.keySet().removeAll(withdrawn);
		return this.stopper.withdraw(withdrawn, request.token(), deadlineAfter(options.timeout()))
			.thenApply((stopped) -> new StartResult(this.context.hubId(), Status.ROLLED_BACK, kept, started.errors(),
					true, withdrawn));
	}

	/**
	 * Replace the metadata of a process.
	 * @return a stage that completes when the directory and the store are updated, and
	 * fails if the process does not exist
	 */
	public CompletionStage<Void> replaceMetadata(String id, Map<String, String> metadata) {
		this.specs.checkId(id);
		this.specs.checkMetadata(id, null, metadata);
		Map<String, Map<String, String>> change = Map.of(id, Map.copyOf(metadata));
		return replaceMetadata(change)
			.thenCompose((current) -> current.isEmpty()
					? this.absence.awaitAbsent(List.of(id), deadlineAfter(ABSENCE_TIMEOUT))
						.thenCompose((absent) -> absent.isEmpty() ? replaceMetadata(change)
								: CompletableFuture.completedStage(current))
					: CompletableFuture.completedStage(current))
			.thenCompose(
					(current) -> current.isEmpty() ? CompletableFuture.failedStage(this.context.notFoundException(id))
							: storeMetadata(current, METADATA_TIMEOUT))
			.thenAccept((errors) -> {
				if (!errors.isEmpty()) {
					throw new ProcessUnavailableException(this.context.hubId(), id, errors.get(0).message());
				}
			});
	}

	/**
	 * Replace the metadata of several processes in the directory.
	 * @param metadata the new metadata by process id
	 * @return the registry changes of the processes that exist
	 */
	public CompletionStage<List<RegistryChange>> replaceMetadata(Map<String, Map<String, String>> metadata) {
		List<SlotOperation> operations = new ArrayList<>();
		metadata.forEach((id, pairs) -> operations.add(new SlotOperation.UpdateMetadata(id, pairs)));
		return this.synchronizer.commit(operations, (commit) -> {
			List<RegistryChange> described = commit.replies()
				.values()
				.stream()
				.map((reply) -> reply.outcome().present())
				.filter(Objects::nonNull)
				.map(RegistryChange::of)
				.toList();
			described.forEach(commit::publish);
			return described;
		});
	}

	/**
	 * Write the result of {@link #replaceMetadata(Map)} to the store.
	 * @return the errors of the processes whose writes are not confirmed in time
	 */
	public CompletionStage<List<ProcessError>> storeMetadata(List<RegistryChange> changes, Duration timeout) {
		return this.rows.updateMetadata(changes.stream().map(RegistryChange::record).filter(Objects::nonNull).toList(),
				timeout);
	}

	public CompletableFuture<StopResult> stop(Collection<String> ids, StopOptions options) {
		return stop(ids, options, StopPreparation.NONE);
	}

	public CompletableFuture<StopResult> stop(Collection<String> ids, StopOptions options,
			StopPreparation preparation) {
		ids.forEach(this.specs::checkId);
		CallFuture<StopResult> result = new CallFuture<>(this.calls);
		List<String> distinct = ids.stream().distinct().toList();
		if (distinct.isEmpty()) {
			result.succeed(new StopResult(this.context.hubId(), Set.of(), List.of()));
			return result.submitted();
		}
		long from = this.context.now();
		return result.follow(this.readiness.whenViewCurrent(options.timeout())
			.thenCompose((certain) -> preparation.prepare(distinct, options.timeout()))
			.thenCompose((prepared) -> this.stopper.stop(distinct, from + options.timeout().toNanos()))
			.exceptionally((failure) -> new StopResult(this.context.hubId(), Set.of(), errors(distinct, failure)))
			.thenApply((stopped) -> {
				log(options.disableLogging(), "stopped", stopped.stopped().size(), stopped.errors(), from);
				return stopped;
			}));
	}

	private void log(boolean disabled, String what, int count, List<ProcessError> errors, long from) {
		boolean failed = errors.stream()
			.anyMatch((error) -> error.reason() != Reason.ALREADY_STARTED && error.reason() != Reason.NOT_FOUND);
		// Do not log a successful operation on a single process unless debug logging is
		// on. Do log a failed one, because the caller may ignore the result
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
