/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.database.AcknowledgedSaves;
import io.processhub.engine.database.BatchPart;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.ErrorText;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.UnreadableStateException;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoreRefusedException;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;

/**
 * <em>Takes</em> the rows of starting instances: makes this node the owner of each row in
 * the store, and loads its state. A newer state may exist outside the store:
 * <ul>
 * <li>a copy that was written to the directory while the store was unavailable</li>
 * <li>an unsaved state of the previous instance on this node</li>
 * <li>a state that was handed over by a node that does not store the process type</li>
 * </ul>
 * Such a state is written to the row in the request that takes it.
 */
final class StoreTaker {

	/**
	 * The revision of a state that was handed over by a node that does not store the
	 * type. Every regular save has a higher revision.
	 */
	private static final long HANDED_OVER = 1;

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Nodes nodes;

	private final StoreRequests store;

	private final StoredSpecSerializer specs;

	private final StateTranscoder states;

	/**
	 * Returns the state that the previous instance on this node has left behind, if the
	 * store does not have it.
	 */
	private final Function<Activation, @Nullable StateSave> unsavedState;

	/**
	 * The records that {@link #reassign} has received from the directory, by process id.
	 * Each keeps the state that came with the reply until the row has been taken.
	 */
	private final Map<String, ProcessRecord> reassigned = new ConcurrentHashMap<>();

	StoreTaker(HubContext context, Registry registry, DirectoryClient directory, Nodes nodes, StoreRequests store,
			StoredSpecSerializer specs, StateTranscoder states,
			Function<Activation, @Nullable StateSave> unsavedState) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.nodes = nodes;
		this.store = store;
		this.specs = specs;
		this.states = states;
		this.unsavedState = unsavedState;
	}

	/**
	 * Finish taking the rows of a part of a batch.
	 * @return completes with the outcomes; fails if the store or the directory does not
	 * respond
	 */
	CompletionStage<List<TakeOutcome>> finish(BatchPart<Activation, TakeOutcome> part) {
		if (part.failure() instanceof StoreRefusedException refusal) {
			return CompletableFuture
				.completedStage(part.entries().stream().map((each) -> refused(each, refusal)).toList());
		}
		return (part.failure() != null) ? CompletableFuture.failedStage(part.failure()) : settle(part.results());
	}

	private TakeOutcome refused(Activation activation, StoreRefusedException refusal) {
		String id = activation.spec().id();
		String text = "The store refuses process '%s' of hub '%s': %s".formatted(id, this.context.hubId(),
				ErrorText.message(refusal));
		return new TakeOutcome(activation, 0, null,
				new ProcessUnavailableException(this.context.hubId(), id, text, refusal), null);
	}

	/**
	 * Take ownership of the rows of processes that are about to start on this node.
	 * Blocks.
	 * @param wanted tests whether a process is still assigned to this node
	 */
	List<TakeOutcome> take(ProcessStore store, List<Activation> activations, Predicate<Activation> wanted) {
		Map<String, TakeRequest> requests = new LinkedHashMap<>();
		Map<String, UnreadableStateException> unreadable = new HashMap<>();
		Map<String, TakeResult> skipped = new HashMap<>();
		for (Activation activation : activations) {
			String id = activation.spec().id();
			ProcessRecord known = this.registry.get(id);
			if (known == null || !wanted.test(activation)) {
				// Skip a process that has just been stopped or moved. Taking its row
				// would recreate it as a new process
				continue;
			}
			this.store.remover().checkNotBeingRemoved(id);
			AcknowledgedSaves.Loss loss = this.store.saves().loss(id, activation.epoch());
			if (loss != null && !loss.endsProcess()) {
				skipped.put(id, needsNewEpoch(activation));
				continue;
			}
			try {
				requests.put(id, request(activation, known.incarnation(), loss != null));
			}
			catch (UnreadableStateException ex) {
				unreadable.put(id, ex);
			}
		}
		Iterator<TakeResult> results = (requests.isEmpty() ? List.<TakeResult>of()
				: store.take(this.context.hubId(), List.copyOf(requests.values())))
			.iterator();
		return activations.stream().map((activation) -> {
			TakeRequest request = requests.get(activation.spec().id());
			return (request != null) ? outcome(activation, request, results.next()) : new TakeOutcome(activation, 0,
					skipped.get(activation.spec().id()), unreadable.get(activation.spec().id()), null);
		}).toList();
	}

	/**
	 * Return the result that makes a process take its row under a new epoch. After the
	 * database has lost commits, only a new epoch fences the saves of the previous
	 * instance that are still in flight.
	 */
	private static TakeResult needsNewEpoch(Activation activation) {
		return new TakeResult(activation.epoch(), false, null);
	}

	/**
	 * Create the request for a row.
	 * @param startLost whether the database has lost the start of the process, which then
	 * must not create a row
	 */
	private TakeRequest request(Activation activation, long incarnation, boolean startLost) {
		StoredSpec spec = activation.spec();
		// If a reminder activated this process, tell the store WOKEN even if this start
		// is a failover. The node that activated it may have been lost before it updated
		// the row. A process that brings a state has run, perhaps on a node without rows
		StateSave copy = copy(activation);
		TakeCause cause = (startLost || (copy == null && HubContext.isActivationToken(incarnation))) ? TakeCause.WOKEN
				: cause(activation);
		return new TakeRequest(spec.id(), Slots.of(spec.id()), incarnation, activation.epoch(),
				this.context.node().name(), spec(activation.type(), spec), cause, copy);
	}

	/**
	 * Serialize a spec for the store.
	 */
	byte[] spec(@Nullable ProcessType type, StoredSpec spec) {
		return this.specs.write((type != null) ? this.states.stored(type, spec) : spec);
	}

	static TakeCause cause(Activation activation) {
		return switch (activation.cause()) {
			case CREATED -> TakeCause.STARTED;
			case WOKEN -> TakeCause.WOKEN;
			case RESTARTED, MOVED, TAKEN_OVER -> TakeCause.CONTINUED;
		};
	}

	/**
	 * Return a state that may be newer than the one in the row, or {@code null}. In order
	 * of preference, this is the copy that was written to the directory while the store
	 * was unavailable, the unsaved state of the previous instance on this node, or the
	 * state from a node that does not store the type.
	 */
	private @Nullable StateSave copy(Activation activation) {
		String id = activation.spec().id();
		byte[] handover = activation.handover();
		ProcessRecord again = this.reassigned.get(id);
		if (handover == null && again != null && again.token() == activation.token()) {
			handover = again.handover();
		}
		StateSave copy = SnapshotFormat.readOutageCopy(id, handover);
		if (copy == null) {
			copy = this.unsavedState.apply(activation);
		}
		Snapshot unstored = (copy == null) ? this.states.unstored(activation.type(), handover) : null;
		return (unstored == null) ? copy
				: new StateSave(id, activation.epoch(), HANDED_OVER, SnapshotFormat.toColumns(unstored));
	}

	/**
	 * Create the outcome for a row that has been taken. If the directory holds a state
	 * for the process, the outcome includes a checkpoint that clears it (see
	 * {@link #settle}). If some nodes do not store the type, the checkpoint instead
	 * writes the state of the row to the directory, where those nodes can read it.
	 */
	private TakeOutcome outcome(Activation activation, TakeRequest request, TakeResult result) {
		if (result.created()) {
			this.store.saves().forget(request.id(), request.epoch());
		}
		boolean lost = this.store.saves().loss(request.id(), request.epoch()) != null;
		if (lost && result.removed()) {
			// A restore that is not atomic leaves the table empty for a moment
			this.store.remover().remember(List.of(new RemoveRequest(request.id(), request.incarnation(), 0, 0)));
		}
		else if (lost && result.epoch() == request.epoch()) {
			return new TakeOutcome(activation, request.incarnation(), needsNewEpoch(activation), null, null);
		}
		StoredState state = result.state();
		boolean shared = this.nodes.cluster().isPartlyStored(activation.type());
		if (state == null || (!shared && request.copy() == null && !SnapshotFormat.isStored(activation.handover()))) {
			return new TakeOutcome(activation, request.incarnation(), result, null, null);
		}
		byte[] copy = shared ? this.states.share(activation.type(), SnapshotFormat.write(state)) : null;
		return new TakeOutcome(activation, request.incarnation(), result, null,
				new SlotOperation.Checkpoint(request.id(), request.epoch(), this.context.now(), copy));
	}

	/**
	 * Apply the checkpoints of the outcomes, which overwrite the states that the
	 * directory holds for the processes. This must happen before the instances start and
	 * save newer states in the store. Otherwise a later instance would mistake the old
	 * state in the directory for the newest.
	 */
	private CompletionStage<List<TakeOutcome>> settle(List<TakeOutcome> replies) {
		List<SlotOperation> operations = replies.stream()
			.<SlotOperation>mapMulti((reply, to) -> Optional.ofNullable(reply.settlement()).ifPresent(to))
			.toList();
		if (operations.isEmpty()) {
			return CompletableFuture.completedStage(replies);
		}
		return this.directory.change(operations)
			.thenCompose((settled) -> settle(replies.stream()
				.map((reply) -> reply.after(settled.get(reply.activation().spec().id())))
				.toList()));
	}

	/**
	 * Assign a process to this node again to get a new epoch, because its row can only be
	 * taken with an epoch above the one in the row. During a network partition, both
	 * sides may do this in turn. Each then continues with the state that the other has
	 * saved.
	 */
	void reassign(Activation activation) {
		String id = activation.spec().id();
		this.directory
			.change(List.of(new SlotOperation.Assign(id, activation.epoch(), this.context.node().id(),
					this.context.token(), null)))
			.thenAccept((replies) -> replies.values().forEach((reply) -> {
				ProcessRecord current = reply.outcome().present();
				if (current != null) {
					if (reply.outcome().handover() != null) {
						this.reassigned.put(id, current.withHandover(reply.outcome().handover()));
					}
					this.registry.apply(RegistryChange.of(current));
				}
			}));
	}

	/**
	 * Record that the row of a process has been taken.
	 */
	void taken(String id) {
		this.reassigned.remove(id);
	}

	/**
	 * The outcome of taking the row of one process.
	 *
	 * @param activation the activation of the process
	 * @param incarnation distinguishes the process from earlier ones with the same id
	 * @param result the result from the store, or {@code null} if the process must not
	 * run on this node
	 * @param failure the reason why the store has refused the process or its handover
	 * state is unreadable, or {@code null}
	 * @param settlement the directory update that must succeed before the process may
	 * run, or {@code null}
	 */
	record TakeOutcome(Activation activation, long incarnation, @Nullable TakeResult result,
			@Nullable Throwable failure, SlotOperation.@Nullable Checkpoint settlement) {

		/**
		 * Return this outcome, updated with the directory's reply to the
		 * {@code settlement} checkpoint. If the checkpoint was refused only because the
		 * same assignment has a new epoch, the result carries a checkpoint to retry with
		 * that epoch. If the process has been assigned anew, it must not run here, and
		 * the state in the directory remains for the new owner.
		 */
		private TakeOutcome after(DirectoryClient.@Nullable RecordReply settled) {
			SlotOperation.Checkpoint wanted = this.settlement;
			if (wanted == null) {
				return this;
			}
			ProcessRecord current = (settled != null) ? settled.outcome().present() : null;
			if (settled != null && !settled.done() && current != null && current.token() == this.activation.token()) {
				return new TakeOutcome(this.activation, this.incarnation, this.result, null,
						new SlotOperation.Checkpoint(wanted.id(), current.epoch(), wanted.number(), wanted.state()));
			}
			boolean done = settled != null && settled.done();
			return new TakeOutcome(this.activation, this.incarnation, done ? this.result : null, null, null);
		}

	}

}
