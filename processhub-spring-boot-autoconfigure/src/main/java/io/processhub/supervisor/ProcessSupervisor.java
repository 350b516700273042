/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.FailedReminder;
import io.processhub.HubNode;
import io.processhub.HubNotRunningException;
import io.processhub.HubPartitionedException;
import io.processhub.ProcessReference;
import io.processhub.StopReason;
import io.processhub.cluster.PayloadCodec;
import io.processhub.diagnostics.MessageStatistics;
import io.processhub.diagnostics.ProcessLoad;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubObservations;
import io.processhub.process.MoveAware;
import io.processhub.propagation.Propagation;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.StopBatch.Retention;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;
import io.processhub.work.UserThreads;

/**
 * Runs the processes of a hub on this node: creates their instances, delivers their
 * messages one at a time, and restarts and stops them. Thread-safe; no method blocks, and
 * only {@link #deliver} may run user code on the calling thread.
 */
public final class ProcessSupervisor {

	private static final Duration STOP_REQUEST_TIMEOUT = Duration.ofMillis(250);

	private final SupervisorContext context;

	private final CallingProcesses callers;

	private final ProcessStates states;

	private final UserThreads userThreads;

	private volatile boolean closed;

	private volatile boolean forbidden;

	/**
	 * Create a new {@code ProcessSupervisor}.
	 * @param hub the hub id
	 * @param node the local node
	 * @param settings the restart, shutdown and mailbox settings
	 * @param codec the codec for arguments and state
	 * @param scheduler the source of time
	 * @param workers the executor for all user code except the loops of background
	 * processes, which must not run tasks on the calling thread
	 * @param userThreads creates the threads of background processes, and interrupts user
	 * code
	 * @param random the source of the jitter of the restart backoff
	 * @param references creates the reference that a process gets to itself
	 * @param listener the listener for events that no caller has requested, such as
	 * restarts
	 * @param observations creates the observations of handlers
	 * @param propagation propagates the context of senders to handlers
	 * @param memory the budget for mailboxes and buffered replies
	 */
	public ProcessSupervisor(String hub, HubNode node, SupervisorSettings settings, PayloadCodec codec,
			HubScheduler scheduler, Executor workers, UserThreads userThreads, RandomGenerator random,
			Function<String, ProcessReference> references, SupervisorListener listener, HubObservations observations,
			Propagation propagation, MemoryBudget memory) {
		this.context = new SupervisorContext(hub, node, settings, codec, scheduler, workers, userThreads, random,
				references, listener, observations, propagation, memory);
		this.callers = new CallingProcesses(this.context);
		this.states = new ProcessStates(this.context);
		this.userThreads = userThreads;
	}

	/**
	 * Ask the user code on a thread to end, unless interrupts are withheld.
	 */
	public void interrupt(Thread thread) {
		this.userThreads.interrupt(thread);
	}

	public CallingProcesses callers() {
		return this.callers;
	}

	/**
	 * Find the busy threads, the deepest mailboxes and the slowest handlers. The cost is
	 * linear in the number of processes.
	 * @param withStacks whether to include the stack traces of the handlers
	 */
	public ProcessLoad inspect(boolean withStacks) {
		return LoadInspection.run(this.context, withStacks);
	}

	/**
	 * Return the failed reminders of the processes of some types. The cost is linear in
	 * the number of processes.
	 */
	public Stream<FailedReminder> failedReminders(Predicate<ProcessType> types) {
		return this.context.cells.values().stream().filter((cell) -> types.test(cell.type())).flatMap((cell) -> {
			synchronized (cell) {
				return cell.reminders().failed(cell.id).stream();
			}
		});
	}

	public MessageStatistics statistics() {
		return this.context.statistics;
	}

	public WokenProcesses woken() {
		return new WokenProcesses(this.context.cells);
	}

	public ProcessMemory memory() {
		return this.context.processMemory;
	}

	public ProcessStates states() {
		return this.states;
	}

	/**
	 * Start processes. When this method returns, each process is present and accepts
	 * messages, which wait until it is up.
	 * <p>
	 * A process that is already present with the same or a newer epoch is left unchanged.
	 * A process with an older epoch is first stopped as fenced, and its messages wait for
	 * the new instance. A suspended process with an older epoch is resumed.
	 * <p>
	 * The caller keeps the state until a process is up. A process that cannot restore
	 * that state is never restarted: it fails with an {@link UnreadableStateException},
	 * and its messages are passed to the listener.
	 * @param restartOnFailure whether a process that fails to start is restarted as after
	 * a crash, rather than reported as failed
	 * @return a stage that completes with the failures by process id when all processes
	 * are up or have failed; a failed process is no longer present
	 */
	public CompletionStage<Map<String, Throwable>> start(Collection<Activation> activations, boolean restartOnFailure) {
		return start(activations, restartOnFailure, BatchListener.none());
	}

	/**
	 * Start processes like {@link #start(Collection, boolean)}.
	 * @param listener notified when a process is up or has failed
	 */
	public CompletionStage<Map<String, Throwable>> start(Collection<Activation> activations, boolean restartOnFailure,
			BatchListener<Throwable> listener) {
		return start(activations, StartBatch.ofKeptStates(restartOnFailure, listener), false);
	}

	/**
	 * Start processes like {@link #start(Collection, boolean)}, but with a trial period.
	 * A process that fails to start within that period is not restarted here, because it
	 * continues on another node. Its messages are passed to the listener for forwarding.
	 * @param trial the duration of the trial period
	 * @param confirm whether a process that is not up at the end of the trial is stopped
	 * and reported as failed; otherwise its start continues, and a later failure is
	 * handled like a crash
	 * @return the same result as {@link #start(Collection, boolean)}
	 */
	public CompletionStage<Map<String, Throwable>> startOnTrial(Collection<Activation> activations, Duration trial,
			boolean confirm, BatchListener<Throwable> listener) {
		StartBatch batch = StartBatch.onTrial(listener);
		CompletionStage<Map<String, Throwable>> started = start(activations, batch, false);
		if (!started.toCompletableFuture().isDone()) {
			Cancellable end = this.context.scheduler.schedule(trial, () -> endTrial(activations, batch, confirm));
			started.whenComplete((failures, failure) -> end.cancel());
		}
		return started;
	}

	private void endTrial(Collection<Activation> activations, StartBatch batch, boolean confirm) {
		if (!confirm) {
			batch.enableRestarts();
			return;
		}
		StopBatch withdrawn = new StopBatch(this.context);
		for (Activation activation : activations) {
			Cell cell = this.context.cells.get(activation.spec().id());
			if (cell != null) {
				CellStop.cancelStart(cell, batch, withdrawn);
			}
		}
		withdrawn.seal();
	}

	/**
	 * Create instances in advance for processes that are about to move to this node. The
	 * start of such a process uses its prepared instance, and unused instances are
	 * destroyed.
	 * @param types the process types by process id
	 * @param timeout the timeout for creating the instances
	 * @param retention how long an instance is kept for its process
	 * @return a stage that completes with the failures by process id when all creations
	 * have finished or the timeout has expired
	 */
	public CompletionStage<Map<String, Throwable>> prepare(Map<String, ProcessType> types, Duration timeout,
			Duration retention, BatchListener<Throwable> listener) {
		CompletionStage<Map<String, Throwable>> prepared = this.context.preparedInstances.prepare(types, timeout,
				retention, listener);
		if (this.closed || this.forbidden) {
			this.context.preparedInstances.discardAll();
		}
		return prepared;
	}

	/**
	 * Return the number of prepared instances that wait for their processes.
	 */
	public int prepared() {
		return this.context.preparedInstances.size();
	}

	/**
	 * Destroy the prepared instances of processes that will not move to this node.
	 */
	public void discard(Collection<String> ids) {
		this.context.preparedInstances.discard(ids);
	}

	private CompletionStage<Map<String, Throwable>> start(Collection<Activation> activations, StartBatch batch,
			boolean resuming) {
		Assert.notNull(activations, "'activations' must not be null");
		if (this.closed) {
			for (Activation activation : activations) {
				String id = activation.spec().id();
				batch.expect();
				batch.failed(id, new HubNotRunningException(this.context.hub, id,
						this.context.describe(id, "not started, as its hub is stopping on this node")));
			}
			return batch.seal();
		}
		if (this.forbidden) {
			for (Activation activation : activations) {
				String id = activation.spec().id();
				batch.expect();
				batch.failed(id, partitioned(id));
			}
			return batch.seal();
		}
		StopBatch fenced = new StopBatch(this.context);
		CellActivator placer = new CellActivator(this.context, batch, fenced, resuming);
		activations.forEach(placer::activate);
		fenced.seal();
		this.context.startQueue.wake(activations.size());
		if (this.closed || this.forbidden) {
			// A concurrent shutdown or loss of quorum may have missed the new cells, so
			// stop them here
			Map<String, Long> late = new HashMap<>();
			activations.forEach((activation) -> late.put(activation.spec().id(), activation.epoch()));
			stop(late, this.closed ? StopReason.SHUTDOWN : StopReason.PARTITIONED);
		}
		return batch.seal();
	}

	/**
	 * Deliver a message to a process on this node.
	 * @param replica the number of the addressed replica; if this node runs another one,
	 * the process counts as absent
	 * @param mayRunHere whether the message may be handled on the calling thread before
	 * this method returns, which happens if the process is idle and the handler is known
	 * to be quick
	 * @return the result; unless the message was accepted, the caller remains responsible
	 * for the envelope
	 */
	public DeliveryResult deliver(String id, int replica, Envelope envelope, boolean mayRunHere) {
		while (true) {
			Cell cell = this.context.cells.get(id);
			if (cell == null) {
				return DeliveryResult.ABSENT;
			}
			DeliveryResult result = cell.offer(replica, envelope, mayRunHere);
			if (result != null) {
				return result;
			}
			Thread.onSpinWait();
		}
	}

	/**
	 * Return the instance for which the durable messages of a process are to be read.
	 * @return the instance, or {@code null} if none currently accepts messages on this
	 * node
	 */
	public @Nullable Recipient recipient(String id) {
		Cell cell = this.context.cells.get(id);
		return (cell != null) ? Recipient.of(cell) : null;
	}

	/**
	 * Keep a process on this node until the hold is released.
	 * @param interruption runs if a move or a stop has waited for the shutdown timeout
	 * @param retry runs when the process has finished the work that keeps it busy now, or
	 * when other work begins to wait for the hold
	 * @return the hold, or {@code null} if the process is busy or does not run here
	 */
	public @Nullable ProcessHold hold(String id, Runnable interruption, Runnable retry) {
		Cell cell = this.context.cells.get(id);
		return (cell != null) ? ProcessHold.acquire(cell, interruption, retry) : null;
	}

	/**
	 * Return the ids of the processes that have been idle for long enough to be
	 * passivated.
	 */
	public List<String> idle() {
		return idleAt(this.context.scheduler.nanoTime());
	}

	/**
	 * Return the processes that will be {@linkplain #idle() idle} at a time on the
	 * monotonic clock, unless they receive a message first.
	 */
	public List<String> idleAt(long now) {
		List<String> idle = new ArrayList<>();
		this.context.cells.forEach((id, cell) -> {
			if (cell.isIdle(now)) {
				idle.add(id);
			}
		});
		return idle;
	}

	/**
	 * Ask processes, each between two of its messages, whether they may move now.
	 * @param timeout the timeout for busy processes
	 * @return a stage that completes with the ids of the processes that have declined or
	 * have not responded in time
	 */
	public CompletionStage<Set<String>> findUnwillingToMove(Collection<String> ids, Duration timeout) {
		BatchResults<Boolean> replies = new BatchResults<>();
		Set<String> unwilling = new HashSet<>();
		for (String id : ids) {
			Cell cell = this.context.cells.get(id);
			if (cell != null && cell.target() instanceof MoveAware) {
				unwilling.add(id);
				replies.expect();
				cell.askMayMove((may) -> replies.add(id, may));
			}
		}
		return replies.seal(this.context.scheduler, timeout).thenApply((all) -> {
			unwilling.removeIf((id) -> all.getOrDefault(id, false));
			return unwilling;
		});
	}

	/**
	 * Suspend processes for a move. Their instances are stopped, but their mailboxes keep
	 * accepting messages. A process that is starting is suspended once it is up. An
	 * instance that exceeds its shutdown timeout is interrupted, and is abandoned with
	 * the state that {@link StateSalvage} has found if it still does not stop.
	 * @return a stage that completes with the captured state by process id when all
	 * processes are suspended; processes that are absent, already suspended or have ended
	 * in the meantime are omitted
	 */
	public CompletionStage<Map<String, CapturedState>> suspend(Collection<String> ids) {
		return suspend(ids, StopReason.MIGRATED, BatchListener.none());
	}

	/**
	 * Suspend processes like {@link #suspend(Collection)}, with a custom stop reason.
	 * @param reason the reason that is passed to the instances
	 * @param listener notified when a process is suspended or omitted
	 */
	public CompletionStage<Map<String, CapturedState>> suspend(Collection<String> ids, StopReason reason,
			BatchListener<CapturedState> listener) {
		return suspend(ids, new StopBatch(this.context, reason).reportingTo(listener));
	}

	/**
	 * Suspend processes like {@link #suspend(Collection)}, and also export state that is
	 * too large for the directory.
	 * @see CapturedState#oversized()
	 */
	public CompletionStage<Map<String, CapturedState>> suspendWithOversized(Collection<String> ids,
			BatchListener<CapturedState> listener) {
		return suspend(ids, new StopBatch(this.context).acceptingOversized().reportingTo(listener));
	}

	/**
	 * Suspend processes like {@link #suspend(Collection)}, except for those whose state
	 * cannot be serialized and read back. These keep running.
	 * @param refusals receives, on any thread, the id and the reason for each process
	 * that keeps running
	 */
	public CompletionStage<Map<String, CapturedState>> suspendWithState(Collection<String> ids,
			BiConsumer<String, String> refusals, BatchListener<CapturedState> listener) {
		return suspend(ids, new StopBatch(this.context, Retention.STATE, refusals).reportingTo(listener));
	}

	private CompletionStage<Map<String, CapturedState>> suspend(Collection<String> ids, StopBatch batch) {
		requestSuspension(ids, batch);
		return batch.seal();
	}

	private List<Cell> requestSuspension(Collection<String> ids, StopBatch batch) {
		Assert.notNull(ids, "'ids' must not be null");
		List<Cell> cells = new ArrayList<>(ids.size());
		for (String id : ids) {
			batch.expect();
			Cell cell = this.context.cells.get(id);
			if (cell != null && CellStop.suspend(cell, batch)) {
				cells.add(cell);
			}
			else {
				batch.skip(id);
			}
		}
		return cells;
	}

	/**
	 * Suspend processes like {@link #suspend(Collection)}, but keep their instances
	 * alive. A kept instance continues when its process is resumed, and is stopped when
	 * its process is evicted. Handlers are not interrupted. Background processes cannot
	 * be paused, so they are interrupted and only their state is kept.
	 * @param withState whether to take a snapshot of the state; a process whose snapshot
	 * fails keeps running
	 * @param timeout the timeout; a process that is still handling a message by then
	 * keeps running and is omitted from the result
	 */
	public CompletionStage<Map<String, CapturedState>> pause(Collection<String> ids, boolean withState,
			Duration timeout) {
		return pause(ids, withState, timeout, null, BatchListener.none());
	}

	/**
	 * Pause processes like {@link #pause(Collection, boolean, Duration)}.
	 * @param refusals receives the id and the reason for each process that is not paused
	 * because its state cannot be serialized. If {@code null}, background processes are
	 * suspended even if that loses their state
	 */
	public CompletionStage<Map<String, CapturedState>> pause(Collection<String> ids, boolean withState,
			Duration timeout, @Nullable BiConsumer<String, String> refusals, BatchListener<CapturedState> listener) {
		StopBatch batch = withState
				? new StopBatch(this.context, Retention.INSTANCE_AND_STATE, refusals).acceptingOversized()
				: new StopBatch(this.context, Retention.INSTANCE, null);
		List<Cell> cells = requestSuspension(ids, batch.reportingTo(listener));
		CompletableFuture<Map<String, CapturedState>> paused = batch.seal();
		batch.cancelAfter(timeout, cells);
		return paused;
	}

	/**
	 * Return the number of replies and sent messages that are buffered until the state
	 * that they depend on has been persisted.
	 */
	public int bufferedOutputCount() {
		return this.context.cells.values().stream().mapToInt(Cell::bufferedOutputCount).sum();
	}

	/**
	 * Resume suspended processes on this node with the epoch of their activation. A
	 * process continues with its kept instance if it has one, and otherwise starts with
	 * the state of the activation. It then handles its waiting messages. A process that
	 * is not suspended is started as by {@link #start(Collection, boolean)}.
	 * @return the same result as {@link #start(Collection, boolean)}
	 */
	public CompletionStage<Map<String, Throwable>> resume(Collection<Activation> activations,
			BatchListener<Throwable> listener) {
		return start(activations, new StartBatch(true, listener), true);
	}

	/**
	 * Remove a suspended process, so that later deliveries find it absent. A kept
	 * instance is stopped.
	 * @return the messages from its mailbox in order, or an empty list if the process is
	 * not suspended
	 */
	public List<Envelope> evict(String id) {
		Cell cell = this.context.cells.get(id);
		StopBatch batch = new StopBatch(this.context);
		List<Envelope> messages = (cell != null) ? CellStop.evict(cell, batch) : null;
		if (cell == null || messages == null) {
			return List.of();
		}
		this.context.cells.remove(id, cell);
		batch.seal();
		return DurableDelivery.leaveInStore(messages);
	}

	/**
	 * Stop processes. They accept no further messages, and their waiting messages are
	 * rejected. An instance that exceeds its shutdown timeout is interrupted, and is
	 * abandoned if it still does not stop.
	 * @param epochById the epoch of each process to stop, or 0 for any; a process with
	 * another epoch keeps running
	 * @return a stage that completes when all processes have stopped or have been
	 * abandoned
	 */
	public CompletionStage<Void> stop(Map<String, Long> epochById, StopReason reason) {
		Assert.notNull(epochById, "'epochById' must not be null");
		Assert.notNull(reason, "'reason' must not be null");
		StopBatch batch = new StopBatch(this.context);
		epochById.forEach((id, epoch) -> {
			Cell cell = this.context.cells.get(id);
			if (cell != null) {
				stop(cell, epoch, reason, batch);
			}
			Cell stopping = this.context.stopping.get(id);
			if (stopping != null && stopping != cell) {
				stopping.whenTerminated(batch);
			}
		});
		return batch.seal().thenAccept((suspended) -> {
		});
	}

	private void stop(Cell cell, long epoch, StopReason reason, StopBatch batch) {
		if (epoch != 0 && epoch != cell.epoch()) {
			return;
		}
		CellStop.stop(cell, reason, batch, null);
		this.context.cells.remove(cell.id, cell);
	}

	/**
	 * Start the detection of JVM pauses. After a pause of more than a second, message
	 * handling is blocked and the listener is notified.
	 */
	public void startPauseDetection() {
		this.context.pauseDetector.start();
	}

	/**
	 * Stop the detection of JVM pauses.
	 */
	public void stopPauseDetection() {
		this.context.pauseDetector.stop();
	}

	/**
	 * Resume message handling after a JVM pause.
	 * @param isOutdated tests, given the id and the assignment of a process, whether
	 * another instance has replaced it in the meantime; such a process stays blocked
	 * until it is stopped or replaced
	 */
	public void recover(BiPredicate<String, Assignment> isOutdated) {
		for (Cell cell : this.context.cells.values()) {
			if (isOutdated.test(cell.id, cell.assignment())) {
				cell.block();
			}
		}
		recover();
	}

	private void recover() {
		this.context.pauseDetector.recover();
		this.context.cells.values().forEach(Cell::scheduleIfNeeded);
	}

	private HubPartitionedException partitioned(String id) {
		return new HubPartitionedException(this.context.hub, id,
				this.context.describe(id, "not started, as this side of the cluster has no quorum"));
	}

	/**
	 * Stop all processes and reject starts until {@link #permit()} is called, because
	 * this side of a network partition has no quorum. Waiting messages are passed to the
	 * listener.
	 * @return a stage that completes when all processes have stopped or have been
	 * abandoned
	 */
	public CompletionStage<Void> forbid() {
		this.forbidden = true;
		this.context.preparedInstances.discardAll();
		return stopAll(StopReason.PARTITIONED);
	}

	/**
	 * Allow processes to start again after {@link #forbid()}.
	 */
	public void permit() {
		this.forbidden = false;
	}

	/**
	 * Stop all processes and reject all further starts.
	 * @return a stage that completes when all processes have stopped or have been
	 * abandoned
	 */
	public CompletionStage<Void> shutdown(StopReason reason) {
		this.closed = true;
		this.context.preparedInstances.discardAll();
		this.context.pauseDetector.stop();
		recover();
		return stopAll(reason);
	}

	/**
	 * Abandon the stopping processes that are only waiting for their final state to be
	 * persisted.
	 */
	public void abandonUnsaved() {
		for (Cell cell : List.copyOf(this.context.stopping.values())) {
			StopBatch batch;
			synchronized (cell) {
				batch = cell.batchAwaitingFinalWrite();
			}
			if (batch != null) {
				CellStop.abandon(cell, batch, new ArrayList<>());
			}
		}
	}

	private CompletionStage<Void> stopAll(StopReason reason) {
		Map<String, Long> all = new HashMap<>();
		this.context.stopping.keySet().forEach((id) -> all.put(id, 0L));
		this.context.cells.keySet().forEach((id) -> all.put(id, 0L));
		return stop(all, reason);
	}

	/**
	 * Return whether a process is starting, running or suspended on this node, and
	 * therefore accepts messages.
	 */
	public boolean contains(String id) {
		return this.context.cells.containsKey(id);
	}

	/**
	 * Return the epoch of a process, or 0 if the process is absent.
	 */
	public long epoch(String id) {
		Cell cell = this.context.cells.get(id);
		return (cell != null) ? cell.epoch() : 0;
	}

	/**
	 * Return the epoch with which a process was activated on this node, or 0 if the
	 * process is absent. Unlike the current epoch, it does not change when the sides of a
	 * network partition merge.
	 */
	public long initialEpoch(String id) {
		Cell cell = this.context.cells.get(id);
		return (cell != null) ? cell.initialEpoch() : 0;
	}

	/**
	 * Record that this node still owned the row of a process after the process had
	 * received an epoch.
	 * @param initialEpoch the epoch in the row
	 */
	public void rowConfirmed(String id, long initialEpoch, long epoch) {
		Cell cell = this.context.cells.get(id);
		if (cell != null) {
			cell.rowConfirmed(initialEpoch, epoch);
		}
	}

	/**
	 * Return the assignment of a process, or {@code null} if the process is absent.
	 */
	public @Nullable Assignment assignment(String id) {
		Cell cell = this.context.cells.get(id);
		return (cell != null) ? cell.assignment() : null;
	}

	/**
	 * Stop an instance whose process no longer has a directory entry. The reason is
	 * {@code STOPPED}, which releases the replies that wait for a write, unless the
	 * process may still exist. The entry of a process that supports passivation, for
	 * example, may be missing only because another instance was passivated.
	 * @param mayReturn whether the process is replicated under a quorum, and its removal
	 * is unconfirmed. The entry may then return with the other side of a partition, so
	 * the instance is fenced unless a request to stop it arrives shortly
	 * @return completes when the instance has stopped
	 */
	public CompletionStage<Void> stopWithoutEntry(String id, long epoch, boolean mayReturn) {
		Map<String, Long> instance = Map.of(id, epoch);
		if (supportsPassivation(id)) {
			return stop(instance, StopReason.FENCED);
		}
		if (!mayReturn) {
			return stop(instance, StopReason.STOPPED);
		}
		return fenceUnlessStopped(instance);
	}

	/**
	 * Stop an instance whose process has been removed permanently. An instance that
	 * supports passivation first waits for the stop request that accompanies the removal.
	 * Fencing that instance would retry its current call, which would create the process
	 * again.
	 * @return completes when the instance has stopped
	 */
	public CompletionStage<Void> stopRemoved(String id, long epoch) {
		Map<String, Long> instance = Map.of(id, epoch);
		return supportsPassivation(id) ? fenceUnlessStopped(instance) : stop(instance, StopReason.STOPPED);
	}

	/**
	 * Stop instances because they may have been replaced.
	 * @param filter tests the id and the type of each process
	 * @return completes when the instances have stopped
	 */
	public CompletionStage<Void> fence(BiPredicate<String, ProcessType> filter) {
		Map<String, Long> epochs = new HashMap<>();
		for (Cell cell : this.context.cells.values()) {
			if (filter.test(cell.id, cell.type())) {
				epochs.put(cell.id, cell.epoch());
			}
		}
		return stop(epochs, StopReason.FENCED);
	}

	private boolean supportsPassivation(String id) {
		Cell cell = this.context.cells.get(id);
		return cell != null && cell.type().idle(id) != null;
	}

	/**
	 * Return whether a passivation can explain that a local process has no directory
	 * entry. A process with reminders is passivated only if it is stored.
	 */
	public boolean mayHaveBeenPassivated(String id) {
		Cell cell = this.context.cells.get(id);
		if (cell == null || cell.type().idle(id) == null) {
			return false;
		}
		synchronized (cell) {
			return cell.persistence().storeCommits() != null || cell.reminders().isEmpty();
		}
	}

	private CompletionStage<Void> fenceUnlessStopped(Map<String, Long> instance) {
		CompletableFuture<Boolean> waited = new CompletableFuture<>();
		this.context.scheduler.schedule(STOP_REQUEST_TIMEOUT, () -> waited.complete(true));
		return waited.thenCompose((elapsed) -> stop(instance, StopReason.FENCED));
	}

	/**
	 * Return whether message handling is blocked, because a JVM pause was detected and
	 * the node has not recovered yet.
	 */
	public boolean isStalled() {
		return !this.context.pauseDetector.mayHandleMessages(this.context.scheduler.nanoTime());
	}

	/**
	 * Return whether a process is up on this node with the given epoch.
	 */
	public boolean isUp(String id, long epoch) {
		Cell cell = this.context.cells.get(id);
		return cell != null && cell.isUp(epoch);
	}

	/**
	 * Return the status of a process, or {@code null} if it is neither present nor
	 * stopping.
	 */
	public @Nullable InstanceStatus status(String id) {
		Cell present = this.context.cells.get(id);
		Cell cell = (present != null) ? present : this.context.stopping.get(id);
		return (cell != null) ? InstanceStatus.of(cell) : null;
	}

	/**
	 * Return whether the given replica of a process is suspended on this node.
	 */
	public boolean isSuspended(String id, int replica) {
		Cell cell = this.context.cells.get(id);
		return cell != null && cell.isSuspended() && cell.assignment().replica() == replica;
	}

	/**
	 * Return whether the given replica of a process is suspended on this node and has
	 * messages in its mailbox.
	 */
	public boolean isSuspendedWithMessages(String id, int replica) {
		Cell cell = this.context.cells.get(id);
		return cell != null && cell.isSuspendedWithMessages() && cell.assignment().replica() == replica;
	}

	/**
	 * Return whether a process is a background process on this node. Such a process runs
	 * on its own thread and cannot be paused.
	 */
	public boolean isBackgroundProcess(String id) {
		Cell cell = this.context.cells.get(id);
		return cell != null && cell.isRunnable();
	}

	/**
	 * Return whether the suspension of any process waits for application code, such as a
	 * handler, a task or a {@code stopping} callback. The shutdown timeout of the process
	 * limits that wait.
	 * @param requestedBefore the monotonic time after which requests for a suspension are
	 * ignored
	 */
	public boolean isAwaitingApplicationCode(long requestedBefore) {
		return this.context.cells.values().stream().anyMatch((cell) -> cell.isAwaitingApplicationCode(requestedBefore));
	}

	/**
	 * Return whether the instance of a process on this node started without a state,
	 * although it supports state handover.
	 */
	public boolean lacksState(String id) {
		Cell cell = this.context.cells.get(id);
		return cell != null && cell.lacksState();
	}

	/**
	 * Return a copy of the ids of the processes on this node.
	 */
	public Collection<String> ids() {
		return new ArrayList<>(this.context.cells.keySet());
	}

	/**
	 * Return the application's object for a process, or {@code null} if the process is
	 * not up on this node.
	 */
	public @Nullable Object instance(String id) {
		Cell cell = this.context.cells.get(id);
		return (cell != null) ? cell.target() : null;
	}

	/**
	 * Return the ids of the processes that are handling messages, have messages waiting,
	 * or are starting, restarting or stopping.
	 * @param waiting whether to include processes that are only waiting for a restart
	 * backoff
	 */
	public Collection<String> active(boolean waiting) {
		Set<String> active = new HashSet<>(this.context.stopping.keySet());
		this.context.cells.forEach((id, cell) -> {
			if (cell.isActive(waiting)) {
				active.add(id);
			}
		});
		return active;
	}

	/**
	 * Return the number of processes on this node.
	 */
	public int size() {
		return this.context.cells.size();
	}

	/**
	 * Return the total number of messages that wait in the mailboxes.
	 */
	public int mailboxDepth() {
		return this.context.loads.values().stream().mapToInt((load) -> load.waiting.intValue()).sum();
	}

}
