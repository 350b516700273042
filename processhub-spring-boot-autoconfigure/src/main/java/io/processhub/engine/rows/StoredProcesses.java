/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessError;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessUnavailableException;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.database.BatchSender;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ProcessAdmission;
import io.processhub.engine.view.Nodes;
import io.processhub.process.ProcessStart;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;

/**
 * Manages the rows of the hub's stored processes: takes ownership of a row when its
 * process starts on this node, and removes the row when the process has ended. Failed
 * requests to the store are retried.
 */
public final class StoredProcesses {

	/**
	 * The maximum number of rows that this node takes ownership of in one transaction.
	 */
	public static final int BATCH = 500;

	private static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(200), Duration.ofSeconds(1));

	private static final Duration RETAKE_DELAY = Duration.ofSeconds(2);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Map<String, ProcessType> types;

	private final StoreRequests store;

	private final boolean storing;

	private final BusyIds busy;

	private final StoredSpecSerializer specs;

	private final PassivatedProcesses passivated;

	private final StoreTaker taker;

	private final MetadataWriter metadata;

	private final RowForwarder metadataForwarder;

	private final RowForwarder removalForwarder;

	private final UnlistedRows unlisted;

	private final RowForwarder unlistingForwarder;

	private final Nodes nodes;

	private final BatchSender<Activation, StoreTaker.TakeOutcome> takes;

	private final StaleRowCleaner staleRows;

	private final ProcessAdmission admission;

	/**
	 * The epochs of the rows that were created for starts in progress. Such a row is
	 * removed if its start fails.
	 */
	private final Map<String, Long> created = new ConcurrentHashMap<>();

	public StoredProcesses(HubContext context, Registry registry, DirectoryClient directory, Nodes nodes,
			Requests requests, Map<String, ProcessType> types, StoreRequests store, BusyIds busy,
			Function<Activation, @Nullable StateSave> unsavedState, PassivatedProcesses passivated,
			StateTranscoder states, Duration keepRemoved, ProcessAdmission admission) {
		this.admission = admission;
		this.nodes = nodes;
		this.passivated = passivated;
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.types = types;
		this.store = store;
		this.storing = store.isUsed();
		this.busy = busy;
		this.specs = new StoredSpecSerializer(types);
		this.takes = store.combiningSender(RequestKind.WRITE, (activation) -> activation.spec().id(),
				(outcome) -> outcome.activation().spec().id());
		this.staleRows = new StaleRowCleaner(context, store);
		this.taker = new StoreTaker(context, registry, directory, nodes, store, this.specs, states, unsavedState);
		this.metadata = new MetadataWriter(context, registry, directory, nodes, store, this.taker);
		this.metadataForwarder = new RowForwarder(context, nodes, requests, MessageKind.STORE_METADATA, this.metadata);
		this.removalForwarder = new RowForwarder(context, nodes, requests, MessageKind.REMOVE_ROWS, store.remover());
		this.unlisted = new UnlistedRows(context, store, this.taker, keepRemoved);
		this.unlistingForwarder = new RowForwarder(context, nodes, requests, MessageKind.UNLIST_ROWS, this.unlisted);
	}

	/**
	 * Return whether the store is responsive, or is not used at all.
	 */
	public boolean isStoreResponsive() {
		return !this.storing || this.store.isResponsive();
	}

	/**
	 * Return whether the processes of the named type are kept in the store.
	 */
	public boolean isStored(String type) {
		ProcessType known = this.types.get(type);
		return this.storing && known != null && known.isStored();
	}

	/**
	 * Take ownership of the rows of processes, so that no other node can save their state
	 * any more, and then start the processes. Processes whose type is not persisted in
	 * the store are passed through unchanged. A stored process is marked as busy until it
	 * has been passed to {@code start}, because the reconciler would otherwise consider
	 * it missing. Its state is loaded only when the node has room for it.
	 * @param start called for each group of processes as soon as the group is ready, so
	 * that a locked row delays only its own process
	 * @return completes with the results of all calls of {@code start}
	 */
	public <T> CompletionStage<List<T>> takeAndStart(Collection<Activation> activations,
			Function<Taken, CompletionStage<T>> start) {
		List<Activation> stored = new ArrayList<>();
		Taken others = new Taken(new ArrayList<>(), new HashMap<>());
		activations.forEach((each) -> (isStored(each.spec().type()) ? stored : others.activations()).add(each));
		this.busy.mark(ids(stored));
		CompletionStage<List<T>> results = others.activations().isEmpty() ? CompletableFuture.completedStage(List.of())
				: CompletableFuture.completedStage(others).thenCompose(start).thenApply(Collections::singletonList);
		if (stored.isEmpty()) {
			return results;
		}
		ProcessAdmission.Batch<Activation, List<T>> batch = new ProcessAdmission.Batch<>(Activation::spec,
				this::isWanted, (portion) -> takeInBatches(portion, start), (refused) -> startNone(refused, start),
				true);
		return results.thenCombine(this.admission.admit(stored, batch),
				(first, portions) -> portions.stream().reduce(first, Lists::concat));
	}

	private <T> CompletionStage<List<T>> takeInBatches(List<Activation> stored,
			Function<Taken, CompletionStage<T>> start) {
		CompletionStage<List<T>> results = CompletableFuture.completedStage(List.of());
		for (int from = 0; from < stored.size(); from += BATCH) {
			results = results.thenCombine(take(stored.subList(from, Math.min(from + BATCH, stored.size())), start, 0),
					Lists::concat);
		}
		return results;
	}

	private <T> CompletionStage<List<T>> startNone(List<Activation> batch, Function<Taken, CompletionStage<T>> start) {
		return start(batch, (taken) -> batch.forEach((each) -> unwanted(each, taken)), start);
	}

	private static List<String> ids(List<Activation> activations) {
		return activations.stream().map((each) -> each.spec().id()).toList();
	}

	private <T> CompletionStage<List<T>> take(List<Activation> batch, Function<Taken, CompletionStage<T>> start,
			int retries) {
		if (batch.stream().noneMatch(this::isWanted)) {
			return startNone(batch, start);
		}
		Set<String> inDoubt = batch.stream()
			.filter((each) -> isWanted(each) && this.store.commits().isInDoubt(each.spec().id(), each.epoch()))
			.map((each) -> each.spec().id())
			.collect(Collectors.toSet());
		this.staleRows.remove();
		return this.store.<Activation, StoreTaker.TakeOutcome, T>inParts(this.takes, batch,
				(store, some) -> this.taker.take(store, some, this::isWanted),
				(part) -> this.taker.finish(part).handle((replies, failure) -> {
					if (failure != null) {
						return this.context.after(this.context.delay(BACKOFF, retries),
								() -> take(part.entries(), start, retries + 1));
					}
					return start(part.entries(), (taken) -> replies.forEach((reply) -> taken(reply, inDoubt, taken)),
							start);
				}).thenCompose((stage) -> stage));
	}

	private <T> CompletionStage<List<T>> start(List<Activation> group, Consumer<Taken> outcomes,
			Function<Taken, CompletionStage<T>> start) {
		try {
			Taken taken = new Taken(new ArrayList<>(), new HashMap<>());
			outcomes.accept(taken);
			return start.apply(taken).thenApply(Collections::singletonList);
		}
		finally {
			this.busy.unmark(ids(group));
		}
	}

	private void taken(StoreTaker.TakeOutcome reply, Set<String> inDoubt, Taken taken) {
		Activation activation = reply.activation();
		TakeResult result = reply.result();
		if (reply.failure() != null) {
			taken.failures().put(activation.spec().id(), reply.failure());
		}
		else if (result == null) {
			unwanted(activation, taken);
		}
		else if (inDoubt.contains(activation.spec().id())) {
			// A commit of the previous instance may still take effect under the current
			// epoch. Pass a null state, as if another node owned the row, so that the row
			// is taken again under a higher epoch, which fences that commit out
			taken(activation, new TakeResult(result.epoch(), result.removed(), null), taken);
		}
		else {
			if (result.created() && !isWanted(activation)) {
				this.store.remover()
					.remove(List
						.of(new RemoveRequest(activation.spec().id(), reply.incarnation(), activation.epoch(), 0)));
			}
			taken(activation, result, taken);
		}
	}

	private void taken(Activation activation, TakeResult result, Taken taken) {
		String id = activation.spec().id();
		StoredState state = result.state();
		if (result.created() && isStart(activation)) {
			this.created.put(id, activation.epoch());
		}
		if (!isWanted(activation)) {
			unwanted(activation, taken);
			if (state != null && !result.created() && isStart(activation)) {
				this.passivated.passivateUnwanted(activation, state);
			}
		}
		else if (result.removed()) {
			taken.failures()
				.put(id, new ProcessNotFoundException(this.context.hubId(), id,
						"Process '%s' of hub '%s' was stopped".formatted(id, this.context.hubId())));
			addTombstone(id, incarnation(activation));
		}
		else if (state == null) {
			taken.failures()
				.put(id, new ProcessUnavailableException(this.context.hubId(), id,
						"Process '%s' of hub '%s' was taken by a node that this one does not see".formatted(id,
								this.context.hubId())));
			this.registry.advanceRevision(Slots.of(id), result.epoch());
			this.context.later(RETAKE_DELAY, () -> {
				if (isWanted(activation)) {
					this.taker.reassign(activation);
				}
			});
		}
		else {
			this.taker.taken(id);

			boolean woken = !result.created() && isStart(activation)
					&& (this.passivated.activationBegan(activation, state) || isListedAgain(activation, state));
			Activation ready = activation.withLoadedState(SnapshotFormat.write(state)).withRequests(result.requests());
			taken.activations().add(woken ? ready.withCause(ProcessStart.WOKEN) : ready);
		}
	}

	/**
	 * Return whether an activation creates a process or reactivates a passivated one, as
	 * opposed to a restart, migration or failover.
	 */
	private static boolean isStart(Activation activation) {
		return StoreTaker.cause(activation) != TakeCause.CONTINUED;
	}

	/**
	 * Return whether a member of a declared set continues with a state that was kept.
	 */
	private static boolean isListedAgain(Activation activation, StoredState state) {
		return activation.spec().tag() != null && (state.state() != null || state.calls() != null);
	}

	private long incarnation(Activation activation) {
		ProcessRecord known = this.registry.get(activation.spec().id());
		return (known != null) ? known.incarnation() : 0;
	}

	/**
	 * Add a tombstone to the directory and the registry for a process that the store
	 * reports as removed. This node has missed the stop of that process.
	 */
	private void addTombstone(String id, long incarnation) {
		this.directory.change(List.of(new SlotOperation.MarkRemoved(id, incarnation)))
			.thenAccept((replies) -> replies.values()
				.forEach((reply) -> this.registry
					.apply(RegistryChange.removal(id, reply.outcome().revision(), incarnation))));
	}

	private void unwanted(Activation activation, Taken taken) {
		String id = activation.spec().id();
		taken.failures()
			.put(id, new ProcessUnavailableException(this.context.hubId(), id,
					"Process '%s' of hub '%s' was stopped or moved before it could start".formatted(id,
							this.context.hubId())));
	}

	/**
	 * Return whether a process is still assigned to this node. The assignment may have
	 * changed during a slow request to the store.
	 */
	private boolean isWanted(Activation activation) {
		ProcessRecord known = this.registry.get(activation.spec().id());
		return known != null && known.node().equals(this.context.node().id())
				&& (known.epoch() == activation.epoch() || known.token() == activation.token());
	}

	/**
	 * Create the rows of new processes that have just been assigned to another node. That
	 * node normally creates them itself, but may be lost before it does.
	 * @return completes when the rows exist
	 */
	public CompletionStage<Void> add(Collection<ProcessRecord> processes) {
		List<TakeRequest> requests = processes.stream()
			.filter((record) -> record.replicaNumber() == 0 && isStored(record.spec().type()))
			.map((record) -> new TakeRequest(record.id(), Slots.of(record.id()), record.incarnation(),
					epochToAdd(record), record.node(),
					this.taker.spec(this.types.get(record.spec().type()), record.spec()),
					HubContext.isActivationToken(record.incarnation()) ? TakeCause.WOKEN : TakeCause.STARTED))
			.toList();
		return requests.isEmpty() ? CompletableFuture.completedStage(null)
				: this.store.retryUntilDone(requests, (store, some) -> store.take(this.context.hubId(), some))
					.thenApply((taken) -> null);
	}

	/**
	 * Return an epoch below that of a later assignment, whose node may have passivated
	 * the row. Taking the row under the same epoch would mark it as active again.
	 */
	private static long epochToAdd(ProcessRecord record) {
		return (record.token() == record.incarnation()) ? record.epoch() : record.epoch() - 1;
	}

	/**
	 * Write the updated metadata of processes to their rows.
	 * @return completes with the errors of the processes whose writes are not confirmed
	 */
	public CompletionStage<List<ProcessError>> updateMetadata(Collection<ProcessRecord> processes, Duration timeout) {
		List<ProcessRecord> stored = new ArrayList<>();
		List<ProcessRecord> others = new ArrayList<>();
		processes.forEach((record) -> (isStored(record.spec().type()) ? stored : others).add(record));
		return this.metadata.write(stored, timeout)
			.thenCombine(this.metadataForwarder.forward(others, timeout), Lists::concat);
	}

	public RowForwarder metadataForwarder() {
		return this.metadataForwarder;
	}

	/**
	 * Remove the rows of processes that have ended permanently.
	 * @param processes the records of the processes, with the revisions of their removal
	 * @return completes when the rows have been removed
	 */
	public CompletionStage<List<ProcessError>> removeEnded(Collection<ProcessRecord> processes) {
		return this.store.remover()
			.apply(processes.stream().filter((record) -> isStored(record.spec().type())).toList());
	}

	/**
	 * Remove the rows of processes that this node has stopped, including those whose
	 * types only other nodes have.
	 * @see #removeEnded(Collection)
	 */
	public CompletionStage<List<ProcessError>> removeStopped(Collection<ProcessRecord> processes, Duration timeout) {
		List<ProcessRecord> others = processes.stream()
			.filter((record) -> !this.types.containsKey(record.spec().type()))
			.toList();
		return removeEnded(processes).thenCombine(this.removalForwarder.forward(others, timeout), Lists::concat);
	}

	/**
	 * Remove the rows of stopped processes, even if no node stores their types any
	 * longer.
	 */
	CompletionStage<List<ProcessError>> removeLeftovers(List<ProcessRecord> processes, Duration timeout) {
		return removeStopped(processes, timeout).thenCompose((errors) -> {
			Set<String> failed = errors.stream().map(ProcessError::id).collect(Collectors.toSet());
			return this.store.remover()
				.apply(processes.stream()
					.filter((record) -> !isStored(record.spec().type()) && !failed.contains(record.id()))
					.toList())
				.thenApply((more) -> Lists.concat(errors, more));
		});
	}

	public RowForwarder removalForwarder() {
		return this.removalForwarder;
	}

	/**
	 * Keep the rows of processes that {@code ensure} has stopped. The rows of a type that
	 * only some nodes store may be outdated, and are removed instead.
	 * @param processes the records of the processes, with the revisions of their removal
	 * @see UnlistedRows
	 */
	public CompletionStage<List<ProcessError>> keepUnlisted(Collection<ProcessRecord> processes, Duration timeout) {
		List<ProcessRecord> kept = new ArrayList<>();
		List<ProcessRecord> removed = new ArrayList<>();
		List<ProcessRecord> others = new ArrayList<>();
		for (ProcessRecord record : processes) {
			String type = record.spec().type();
			if (!this.types.containsKey(type)) {
				others.add(record);
			}
			else {
				((isStored(type) && this.nodes.cluster().stores(type)) ? kept : removed).add(record);
			}
		}
		return this.unlisted.apply(kept)
			.thenCombine(removeEnded(removed), Lists::concat)
			.thenCombine(this.unlistingForwarder.forward(others, timeout), Lists::concat);
	}

	public RowForwarder unlistingForwarder() {
		return this.unlistingForwarder;
	}

	/**
	 * Remove the kept rows of unlisted processes that are about to start with another
	 * type, which cannot read their state.
	 */
	public CompletionStage<List<ProcessError>> removeUnlistedOfOtherTypes(List<StoredSpec> starting) {
		Map<String, ProcessType> wanted = new HashMap<>();
		starting.stream()
			.filter((spec) -> isStored(spec.type()))
			.forEach((spec) -> wanted.put(spec.id(), Objects.requireNonNull(this.types.get(spec.type()))));
		return this.passivated.lookUp(List.copyOf(wanted.keySet()))
			.thenCompose((rows) -> this.passivated.removeUnlisted(rows.stream()
				.filter((row) -> UnlistedRows.isUnlisted(row) && !Objects.requireNonNull(wanted.get(row.id()))
					.names()
					.all()
					.contains(this.specs.read(row.id(), row.spec()).type()))
				.toList()));
	}

	/**
	 * Mark the tombstones of processes that are unlisted or whose starts were rolled
	 * back, so that {@link TombstonedRows} keeps the state in their rows instead of
	 * deleting it.
	 */
	public CompletionStage<?> protectState(Collection<ProcessRecord> processes) {
		return new TimedOutStarts(this.directory)
			.mark(processes.stream().filter((record) -> mayBeStored(record.spec().type())).toList());
	}

	private boolean mayBeStored(String type) {
		return isStored(type) || !this.types.containsKey(type);
	}

	/**
	 * Remove the row of a process that has ended while some nodes do not persist its type
	 * in the store. If the process ran on such a node, that node has left the row behind.
	 * @param process the record of the process, with the revision of its removal
	 */
	public void endedElsewhere(ProcessRecord process) {
		if (isStored(process.spec().type())) {
			this.staleRows.add(process);
		}
	}

	/**
	 * Clean up after processes that failed to start on this node. A process that was
	 * being activated is passivated again. A row is removed only if this start created it
	 * and no other node has taken it since, because the same start may have succeeded on
	 * another side of a partition.
	 * @param timedOut whether the start of a process has timed out, in which case the
	 * process may have run and saved a state, which is kept
	 * @return completes when the store has been updated
	 */
	public CompletionStage<Void> removeFailed(Collection<ProcessRecord> processes, Predicate<String> timedOut) {
		CompletionStage<?> asleep = this.passivated.passivateAgain(processes, timedOut);
		List<ProcessRecord> own = processes.stream()
			.filter((record) -> this.created.remove(record.id(), record.epoch()))
			.toList();
		CompletionStage<?> removed = this.passivated
			.passivateSaved(own.stream().filter((record) -> timedOut.test(record.id())).toList())
			.thenCompose((kept) -> removeCreated(own.stream().filter((record) -> !kept.contains(record)).toList()));
		return removed.thenCombine(asleep, (done, again) -> null);
	}

	private CompletionStage<List<ProcessError>> removeCreated(Collection<ProcessRecord> processes) {
		List<RemoveRequest> requests = processes.stream()
			.filter((record) -> isStored(record.spec().type()))
			.map((record) -> new RemoveRequest(record.process(), record.incarnation(), record.epoch(), 0))
			.toList();
		return this.store.remover().remove(requests);
	}

	/**
	 * Record that the given processes no longer need the cleanup of
	 * {@link #removeFailed}, normally because they have started.
	 */
	public void started(Collection<String> ids) {
		this.passivated.started(ids);
		this.created.keySet().removeAll(ids);
	}

	/**
	 * Purge the tombstones in the store that are older than the given age.
	 */
	public void purgeTombstones(Duration age) {
		if (this.storing) {
			this.store.attempt((store) -> {
				store.forgetRemoved(this.context.hubId(), age);
				return true;
			});
		}
	}

	/**
	 * The result of taking rows from the store.
	 *
	 * @param activations the activations that can be started, with their state from the
	 * store
	 * @param failures the reasons why the others cannot be started, by process id
	 */
	public record Taken(List<Activation> activations, Map<String, Throwable> failures) {

	}

}
