/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.memory.EvictionCandidate;
import io.processhub.memory.MemoryBudget;
import io.processhub.state.ProcessResult;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.Turn.Work;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.CellDescriptor;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.Replica;
import io.processhub.supervisor.persistence.MessageOutput;
import io.processhub.supervisor.persistence.StatePersistence;

/**
 * The container of one process in a supervisor, from its start until it terminates. A
 * restart replaces the instance of the process, but keeps the cell.
 * <p>
 * All decisions are made under the monitor of the cell, and no user code is called there.
 * A request, such as a message or a stop, is only recorded in the cell, and claims a
 * {@link Turn} if none is in progress. The turn then calls {@link #nextWork()} to
 * determine the next piece of work. A terminated cell is never reused, so a stuck thread
 * that eventually returns finds that it has lost its turn.
 */
final class Cell extends StoppableCell {

	private static final int SENDER_SPINS = 100;

	/**
	 * The resolution of {@link #lastActiveAt}. An {@code int} of such ticks spans six
	 * years.
	 */
	private static final long NANOS_PER_TICK = 100_000_000;

	private volatile @Nullable Turn turn;

	/**
	 * The callback for a pending {@link #askMayMove} request, which receives the
	 * decision.
	 */
	private @Nullable Consumer<Boolean> moveQuery;

	/**
	 * The time of the last activity, in ticks of the monotonic clock and rounded up, so
	 * that passivation is never early. Only maintained for on-demand processes.
	 */
	private int lastActiveAt;

	/**
	 * Whether the process was started for a reminder or a durable message.
	 */
	private boolean woken;

	/**
	 * Whether the process has handled anything other than reminders and durable messages.
	 */
	private boolean called;

	private boolean handledAny;

	private @Nullable Runnable onFirstMessage;

	/**
	 * Whether message handling is blocked, because another instance took over the process
	 * while this JVM was paused. The block lasts until the process is stopped or
	 * replaced.
	 */
	private boolean blocked;

	Cell(SupervisorContext context, Activation activation, StartBatch starting) {
		super(context, CellDescriptor.of(activation), NextStart.of(activation, starting), Phase.BEHIND);
		persistence().loadRequests(activation.requests());
	}

	/**
	 * Create a suspended cell to replace one that got stuck while it was being suspended.
	 */
	Cell(StoppableCell stuck) {
		super(stuck.context, stuck.descriptor(), null, Phase.SUSPENDED);
	}

	// Scheduling of turns, in which one thread at a time works on the cell

	/**
	 * Apply a change under the monitor, and schedule a turn if the cell has work
	 * afterwards.
	 * @param change applies the change and returns whether it has changed anything
	 * @return the result of {@code change}
	 */
	boolean change(BooleanSupplier change) {
		Turn next;
		synchronized (this) {
			if (!change.getAsBoolean()) {
				return false;
			}
			next = claimTurn();
		}
		submitTurn(next);
		return true;
	}

	@Override
	public void update(Runnable change) {
		change(() -> {
			change.run();
			notifyAll();
			return true;
		});
	}

	/**
	 * Schedule a turn if the cell has work.
	 */
	void scheduleIfNeeded() {
		change(() -> true);
	}

	/**
	 * Claim a {@link Turn}, the exclusive right to work on this cell, if the cell has
	 * work and no turn is in progress. Called under the monitor.
	 * @return the turn, which the caller must run or pass to {@link #submitTurn}, or
	 * {@code null}
	 */
	@Nullable Turn claimTurn() {
		assert Thread.holdsLock(this);
		if (this.turn != null) {
			this.turn.contended();
			return null;
		}
		if (phase() == Phase.GONE || nextWork() == Work.NONE) {
			return null;
		}
		Turn claimed = new Turn(this);
		this.turn = claimed;
		return claimed;
	}

	/**
	 * Claim the turn although the cell has no work. Called under the monitor.
	 * @return the turn, or {@code null} if it is taken or the cell is not
	 * {@linkplain #isUndisturbed() undisturbed}
	 */
	@Nullable Turn claimIdleTurn() {
		if (this.turn != null || !isUndisturbed()) {
			return null;
		}
		this.turn = new Turn(this);
		return this.turn;
	}

	/**
	 * Return whether the cell is the running primary instance of its process and has no
	 * work, such as a requested move or stop.
	 */
	synchronized boolean isUndisturbed() {
		return phase() == Phase.UP && replica().number() == 0 && !this.blocked && nextWork() == Work.NONE;
	}

	void submitTurn(@Nullable Turn next) {
		if (next != null) {
			this.context.execute(next);
		}
	}

	/**
	 * Release a turn that has no more work. Called under the monitor.
	 */
	void releaseTurn(Turn finished) {
		assert Thread.holdsLock(this);
		if (this.turn == finished) {
			this.turn = null;
			finished.released();
		}
	}

	/**
	 * Take the turn away from a thread that hangs. Called under the monitor.
	 * @return the new turn, which the caller must run
	 */
	Turn replaceTurn(Turn stuck) {
		assert Thread.holdsLock(this);
		stuck.replaced();
		Turn successor = new Turn(this);
		this.turn = successor;
		return successor;
	}

	@Nullable Turn turn() {
		return this.turn;
	}

	/**
	 * Return the message that is being handled.
	 */
	@Nullable Envelope current() {
		Turn current = this.turn;
		return (current != null) ? current.current() : null;
	}

	@Override
	public long currentCallId() {
		Envelope current = current();
		return (current != null) ? current.callId() : 0;
	}

	/**
	 * Determine the next piece of work. Called under the monitor.
	 */
	Work nextWork() {
		assert Thread.holdsLock(this);
		Instance running = instance();
		boolean looping = running != null && running.isClosed() && running.loop() != null;
		if (phase() == Phase.GONE) {
			return Work.LOST;
		}
		if (phase() == Phase.BEHIND || looping) {
			return Work.NONE;
		}
		if (isEnding() && (stopReason() != StopReason.SHUTDOWN || !isUnsaved(running))) {
			return Work.STOP;
		}
		return switch (phase()) {
			case STARTING -> Work.START;
			case WAITING -> (suspendBatch() != null && !isRestoreFailing()) ? Work.SUSPEND : Work.NONE;
			case UP -> (running != null) ? nextWork(running) : Work.NONE;
			default -> Work.NONE;
		};
	}

	private Work nextWork(Instance running) {
		boolean leaving = running.crash() != null || running.isEnded() || suspendBatch() != null;
		StatePersistence persistence = persistence();
		if (persistence.isWriting() && (leaving || isEnding())) {
			// The instance is about to end or be suspended. Wait until the save in flight
			// has completed, because its outcome decides which state the next instance
			// starts with
			return Work.NONE;
		}
		if (running.crash() != null) {
			return persistence.hasUnsavedRetry() ? Work.SAVE_RETRY : Work.CRASH;
		}
		if (persistence.isFlushDue() && running.isSavedByHub()) {
			return Work.SAVE;
		}
		if (running.isEnded()) {
			return Work.END;
		}
		StopBatch suspension = suspendBatch();
		if (suspension != null) {
			return (suspension.retention() == StopBatch.Retention.INSTANCE) ? nextWorkBeforePause() : Work.SUSPEND;
		}
		if (persistence.hasUnsavedReminders()) {
			return Work.SAVE_REMINDERS;
		}
		if (this.moveQuery != null) {
			return Work.ASK_MAY_MOVE;
		}
		boolean anything = running.isRoleChangePending() || isSnapshotRequested() || !isEmpty();
		if (this.blocked || !anything || this.context.pauseDetector.isStalled()
				|| !persistence.acceptsMessage(isDurableNext())) {
			return Work.NONE;
		}
		if (running.isRoleChangePending() || isSnapshotRequested()) {
			return running.isRoleChangePending() ? Work.NOTIFY_ROLE : Work.SNAPSHOT;
		}
		Bulkhead bulkhead = this.load.bulkhead;
		return (bulkhead != null && bulkhead.isWaiting(this) && !isStreamTaskNext()) ? Work.NONE : Work.HANDLE;
	}

	/**
	 * Determine the next work of an instance that is to pause without a snapshot. The
	 * next instance reads the reminders from the directory, which rejects the writes of
	 * this instance once the process is reassigned, so they must be acknowledged first.
	 */
	private Work nextWorkBeforePause() {
		if (persistence().hasUnsavedReminders()) {
			return Work.SAVE_REMINDERS;
		}
		return persistence().isSavingReminders() ? Work.NONE : Work.SUSPEND;
	}

	/**
	 * Take the next message from the mailbox, unless the process has to wait for a
	 * bulkhead permit. Called under the monitor.
	 */
	@Nullable Envelope beginMessage() {
		Bulkhead bulkhead = this.load.bulkhead;
		if (bulkhead != null && !isStreamTaskNext() && !isEmpty() && !bulkhead.acquire(this, callers())) {
			return null;
		}
		Envelope next = dequeue();
		if (next == null) {
			endMessage();
		}
		return next;
	}

	/**
	 * Release the memory budget and the bulkhead permit that the last message has held.
	 * Called under the monitor.
	 */
	void endMessage() {
		releaseCurrent();
		if (this.load.bulkhead != null) {
			this.load.bulkhead.release(this);
		}
	}

	/**
	 * Return whether new instances have so far failed to restore the state of the
	 * previous instance. The process must not move meanwhile, because the move would
	 * overwrite the last checkpoint with that state. The delay is short, because a state
	 * that stays unreadable is discarded after a few attempts.
	 */
	private boolean isRestoreFailing() {
		return persistence().canFallBackToCheckpoint() && nextStart() != null && nextStart().isRestoreFailing();
	}

	private boolean isUnsaved(@Nullable Instance running) {
		if (running == null || phase() != Phase.UP || !running.isSavedByHub()) {
			return false;
		}
		return (running.crash() != null) ? persistence().hasUnsavedRetry() || persistence().isWriting()
				: persistence().isFlushing() || persistence().hasUnflushedChanges();
	}

	// Delivery of messages to the mailbox

	boolean isFull() {
		return waiting() >= this.context.settings.mailboxCapacity();
	}

	/**
	 * Offer a message to the process.
	 * @param replica the number of the replica that the message is addressed to
	 * @param mayRunHere whether the message may be handled on the calling thread
	 * @return the result, or {@code null} if a successor is about to replace this cell,
	 * in which case the caller must retry
	 */
	@Nullable DeliveryResult offer(int replica, Envelope envelope, boolean mayRunHere) {
		int size = envelope.size();
		boolean inline = mayRunHere && type().callerRuns() && this.load.bulkhead == null
				&& this.context.nesting()[0] < HandlerInvocation.MAX_NESTING && ThreadOwner.isAvailableTo(this.context);
		if (inline) {
			awaitSender();
		}
		Turn here = null;
		Turn next = null;
		synchronized (this) {
			if (hasSuccessor()) {
				return null;
			}
			if (phase() == Phase.GONE || isEnding() || replica().number() != replica) {
				return DeliveryResult.ABSENT;
			}
			if (inline && phase() == Phase.UP && this.turn == null && !this.blocked && isEmpty()
					&& nextWork() == Work.NONE && persistence().acceptsMessage(false)) {
				here = new Turn(this, envelope);
				this.turn = here;
			}
			else if (isFull()) {
				this.context.expired.purgeLater();
				return DeliveryResult.FULL;
			}
			else if (!hasRoomFor(envelope)) {
				this.context.expired.purgeLater();
				return DeliveryResult.NO_MEMORY;
			}
			else {
				enqueue(envelope);
				if (size > MemoryBudget.ALLOWANCE) {
					this.context.expired.purgeIfScarce();
				}
				if (this.load.bulkhead != null) {
					this.load.bulkhead.recordCall(this, envelope.callers());
				}
				next = claimTurn();
			}
		}
		if (here != null) {
			here.handleOnCallersThread();
		}
		submitTurn(next);
		return DeliveryResult.ACCEPTED;
	}

	/**
	 * Spin briefly while another sender handles its message on its own thread. This is
	 * faster than queueing the message, which means waking a worker that then has to wake
	 * the sender.
	 */
	private void awaitSender() {
		Turn current = this.turn;
		if (current != null && current.isOnCallersThread() && current.thread() != Thread.currentThread()) {
			for (int i = 0; i < SENDER_SPINS && this.turn == current && current.isOnCallersThread(); i++) {
				Thread.onSpinWait();
			}
		}
	}

	/**
	 * Enqueue the message of a timer.
	 * @param owner the instance that owns the timer
	 * @return whether the message was enqueued
	 */
	boolean tick(Instance owner, InstanceTimer timer) {
		return change(() -> {
			if (instance() != owner || isFull() || !timer.onEnqueue()) {
				return false;
			}
			enqueue(timer);
			return true;
		});
	}

	/**
	 * Block message handling until the process is stopped or replaced.
	 */
	synchronized void block() {
		this.blocked = true;
	}

	// Starting and resuming the process

	/**
	 * Mark the cell as queued for its start. Called once no earlier cell of the same
	 * process is still stopping.
	 */
	synchronized void queue() {
		if (phase() == Phase.BEHIND) {
			queueUp();
		}
	}

	/**
	 * Start the process, which has been taken from the start queue.
	 */
	void start() {
		Turn first;
		synchronized (this) {
			if (phase() != Phase.QUEUED) {
				return;
			}
			leaveQueue();
			if (this.turn != null) {
				// The turn that suspended the process is still in progress, although the
				// process has already been resumed. That turn will perform the start
				return;
			}
			first = new Turn(this);
			this.turn = first;
		}
		first.start();
	}

	void onBackoffElapsed() {
		change(() -> {
			if (phase() != Phase.WAITING) {
				return false;
			}
			endBackoff();
			return true;
		});
	}

	/**
	 * Prepare a suspended process for a start with a new instance. The caller adds the
	 * cell to the start queue.
	 * @param batch the batch to notify of the outcome of the start
	 * @return {@code false} if the process is not suspended, is stopping, or has kept its
	 * instance
	 */
	boolean resume(Activation activation, StartBatch batch) {
		List<Envelope> displaced;
		synchronized (this) {
			if (phase() != Phase.SUSPENDED || isEnding() || instance() != null) {
				return false;
			}
			displaced = messagesForOthers(activation.replica());
			this.blocked = false;
			resetFrom(activation, batch);
			queueAgain();
		}
		CellFinalizer.forward(this, displaced);
		return true;
	}

	/**
	 * Resume a suspended process with the instance that it has kept.
	 * @return {@code false} if the process is not suspended, is stopping, or has not kept
	 * its instance
	 */
	boolean resumeKept(Activation activation) {
		return change(() -> {
			if (phase() != Phase.SUSPENDED || isEnding() || instance() == null) {
				return false;
			}
			assign(descriptor().withEpochOf(activation, replica()));
			comeUpAgain();
			startReminders();
			return true;
		});
	}

	/**
	 * Switch to the epoch of an activation without restarting the instance. This is
	 * possible only if the activation is for the assignment that the cell already runs,
	 * that is, if it has the same token. The replica number may change too, unless the
	 * activation carries a state that the new replica would have to start with.
	 * @return whether the cell has switched to the activation
	 */
	boolean raiseEpoch(Activation activation) {
		List<Envelope> displaced = new ArrayList<>();
		Replica next = activation.replica();
		boolean raised = change(() -> {
			boolean other = next.number() != replica().number();
			if (activation.token() == 0 || activation.token() != descriptor().token()
					|| activation.epoch() < descriptor().epoch() || phase() == Phase.GONE || phase() == Phase.SUSPENDED
					|| isEnding() || suspendBatch() != null || (activation.handover() != null && other)) {
				return false;
			}
			// Resume message handling if the cell becomes another replica. It was blocked
			// only because its previous replica had been taken over by another instance
			this.blocked &= !other;
			displaced.addAll(messagesForOthers(next));
			assign(descriptor().withEpochOf(activation, next));
			return true;
		});
		CellFinalizer.forward(this, displaced);
		return raised;
	}

	/**
	 * Remove and return the waiting messages if this cell is about to become a different
	 * replica, because they were addressed to the previous one. The messages stay if the
	 * cell becomes the primary (replica 0), which may handle those of any replica.
	 */
	private List<Envelope> messagesForOthers(Replica next) {
		return (next.number() != replica().number() && next.number() > 0) ? takeMessages(true) : List.of();
	}

	// Requests that the process serves between two messages

	/**
	 * Ask the process, between two messages, whether it may move.
	 * @param callback receives the decision
	 */
	void askMayMove(Consumer<Boolean> callback) {
		change(() -> {
			this.moveQuery = callback;
			return true;
		});
	}

	/**
	 * Ask the instance whether it may move, and pass its decision to the callback that
	 * was given to {@link #askMayMove}. Called by the thread that has the turn.
	 */
	void replyToMoveQuery() {
		Consumer<Boolean> callback;
		synchronized (this) {
			callback = this.moveQuery;
			this.moveQuery = null;
		}
		if (callback != null) {
			callback.accept(InstanceCallbacks.mayMove(requiredInstance()));
		}
	}

	@Override
	public void retryElsewhere(List<MessageOutput> calls) {
		List<Envelope> envelopes = calls.stream().map((call) -> ((HandlerOutput) call).envelope()).toList();
		envelopes.forEach(Envelope::markRetried);
		CellFinalizer.reject(this, envelopes, false);
	}

	/**
	 * Request that the state be persisted again, because its last snapshot may have been
	 * lost.
	 */
	void requestResave() {
		change(() -> {
			persistence().onSnapshotLost(phase() == Phase.UP);
			return true;
		});
	}

	// Queries about the phase and the activity of the process

	synchronized boolean isUp(long epoch) {
		return phase() == Phase.UP && descriptor().epoch() == epoch;
	}

	synchronized boolean isStarting() {
		return phase() == Phase.BEHIND || phase() == Phase.QUEUED || phase() == Phase.STARTING;
	}

	synchronized boolean isSuspended() {
		return phase() == Phase.SUSPENDED;
	}

	/**
	 * Return whether the process is suspended and has messages in its mailbox.
	 */
	synchronized boolean isSuspendedWithMessages() {
		return isSuspended() && !isEmpty();
	}

	/**
	 * Return whether the cell has work in progress or pending.
	 * @param waiting whether waiting for a restart backoff counts as work
	 */
	synchronized boolean isActive(boolean waiting) {
		// In manual time, an asynchronous task may be waiting for the test, for example
		// to let a request time out
		return (this.turn != null && (waiting || !this.turn.isHold())) || switch (phase()) {
			case GONE -> false;
			case WAITING -> waiting;
			case UP -> !isEmpty() || nextWork() != Work.NONE || persistence().isFlushing();
			default -> true;
		};
	}

	/**
	 * Return the batch that waits for this process to stop, provided that the stop is
	 * delayed only by the saving of the final state. Otherwise return {@code null}.
	 */
	@Nullable StopBatch batchAwaitingFinalWrite() {
		Turn current = this.turn;
		boolean working = current != null && current.thread() != null;
		return (!working && persistence().gatesOutput()) ? stopBatch() : null;
	}

	/**
	 * Record activity of the process, which postpones its passivation.
	 * @param nanos the current value of the monotonic clock
	 */
	void recordActivity(long nanos) {
		if (type().onDemand() != null) {
			this.lastActiveAt = (int) Math.floorDiv(nanos + NANOS_PER_TICK - 1, NANOS_PER_TICK);
		}
	}

	/**
	 * Record that the process is about to handle a message. The tick of a timer does not
	 * postpone the passivation.
	 * @param nanos the current value of the monotonic clock
	 */
	void recordActivity(Envelope message, long nanos) {
		this.called |= !(message instanceof ReminderTick || message instanceof DurableDelivery);
		if (!(message instanceof InstanceTimer)) {
			recordActivity(nanos);
		}
		if (!this.handledAny) {
			Runnable listener;
			synchronized (this) {
				this.handledAny = true;
				listener = this.onFirstMessage;
				this.onFirstMessage = null;
			}
			if (listener != null) {
				listener.run();
			}
		}
	}

	void markWoken(Runnable onFirstMessage) {
		synchronized (this) {
			this.woken = true;
			if (!this.handledAny) {
				this.onFirstMessage = onFirstMessage;
				return;
			}
		}
		onFirstMessage.run();
	}

	synchronized boolean hasWaitingMessages() {
		return !isEmpty();
	}

	/**
	 * Return whether a stored process is active only because of reminders and durable
	 * messages.
	 */
	synchronized boolean isWokenOnly() {
		Instance running = instance();
		return this.woken && !this.called && running != null && !running.hasTimers() && !running.hasSubscribers();
	}

	/**
	 * Return whether the process has been idle for long enough to be passivated. A
	 * process whose reminders exist only in memory is never passivated.
	 * @param now the current value of the monotonic clock
	 */
	synchronized boolean isIdle(long now) {
		OnDemand onDemand = type().onDemand();
		Instance running = instance();
		if (onDemand == null || running == null) {
			return false;
		}
		Duration idle = onDemand.idleTime(spec(), running.hasTimers(),
				reminders().get(ProcessResult.REMINDER_NAME) != null);
		if (idle != null && isWokenOnly()) {
			idle = OnDemand.idleTimeAfterWake(idle, reminders(), persistence().requests().size() > 0,
					this.context.scheduler.sharedTimeMillis());
		}
		int ticks = (int) Math.floorDiv(now, NANOS_PER_TICK) - this.lastActiveAt;
		if (idle == null || ticks * NANOS_PER_TICK < TimeUnit.NANOSECONDS.convert(idle)) {
			return false;
		}
		return isAtRest(running);
	}

	/**
	 * Describe the process if it may be passivated before its idle time has elapsed. That
	 * must lose nothing, so the process must have neither a timer nor a loop. The caller
	 * has checked that its type is stored.
	 * @return the candidate, or {@code null} if the process has to stay active
	 */
	synchronized @Nullable EvictionCandidate asEvictionCandidate() {
		OnDemand onDemand = type().onDemand();
		Instance running = instance();
		if (onDemand == null || running == null || running.hasTimers() || running.isRunnable()
				|| onDemand.idleTime(spec(), false, false) == null || !isAtRest(running)) {
			return null;
		}
		long now = Math.floorDiv(this.context.scheduler.nanoTime(), NANOS_PER_TICK);
		long usedAt = (now - ((int) now - this.lastActiveAt)) * NANOS_PER_TICK;
		return new EvictionCandidate(this.id, this.load.share, size(), usedAt, isWokenOnly());
	}

	private boolean isAtRest(Instance running) {
		return phase() == Phase.UP && this.turn == null && !isEnding() && nextWork() == Work.NONE && isEmpty()
				&& !running.hasSubscribers() && persistence().canPassivate();
	}

}
