/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.processhub.diagnostics.MethodStatistics;
import io.processhub.logging.SafeLog;
import io.processhub.observation.HubObservation;
import io.processhub.observation.ObservationOutcome;
import io.processhub.propagation.Propagation;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.work.GroupedTask;

/**
 * The exclusive right to work on a cell, from the moment it is claimed until the cell has
 * no work left. Only one thread at a time has the turn, and only that thread calls the
 * instance. The fields that other threads query are guarded by the monitor of the cell.
 */
final class Turn implements GroupedTask {

	private static final int SLICE_MESSAGES = 64;

	private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private final Cell cell;

	/**
	 * The thread that is running user code for this turn, or is about to.
	 */
	private @Nullable Thread thread;

	/**
	 * Whether the thread was interrupted by the supervisor.
	 */
	private boolean interrupted;

	/**
	 * Whether the cell has continued with another turn.
	 */
	private boolean replaced;

	/**
	 * Whether the current message is being handled on the thread of its sender rather
	 * than on a worker.
	 */
	private volatile boolean onCallersThread;

	/**
	 * The turn of the calling process, if that process runs this turn directly on its own
	 * thread. The calling turn continues when this one returns.
	 */
	private @Nullable Turn callingTurn;

	/**
	 * The message that is being handled.
	 */
	private @Nullable Envelope current;

	/**
	 * The observation (metrics and tracing) of the current message while the future that
	 * its handler returned is still pending.
	 */
	private HubObservation asyncObservation = HubObservation.NONE;

	/**
	 * Cancels the current handler, if it is a reactive or suspending one that has not
	 * ended yet.
	 */
	private volatile @Nullable Runnable cancellation;

	/**
	 * The messages from the current handler that are buffered until the state has been
	 * persisted, or {@code null} if messages are sent immediately.
	 */
	private @Nullable List<Runnable> sent;

	/**
	 * The handler that is running.
	 */
	private @Nullable MessageHandler handler;

	/**
	 * Whether the handler belongs to a background process.
	 */
	private boolean background;

	/**
	 * The last transaction around the current handler.
	 */
	private @Nullable TransactionOrigin transaction;

	/**
	 * The size of the messages in {@link #sent}.
	 */
	private long sentBytes;

	/**
	 * The statistics of the handler method that is in progress.
	 */
	private @Nullable MethodStatistics method;

	private long methodStartedAt;

	private @Nullable HandlerCommit commit;

	/**
	 * Interrupts the work for which a {@link ProcessHold} has taken this turn.
	 */
	private @Nullable Runnable interruption;

	private @Nullable Runnable whenReleased;

	private @Nullable Runnable whenContended;

	Turn(Cell cell) {
		this.cell = cell;
	}

	/**
	 * Create a turn that handles a message on the thread of its sender.
	 */
	Turn(Cell cell, Envelope envelope) {
		this(cell);
		this.current = envelope;
		this.thread = Thread.currentThread();
		this.onCallersThread = true;
	}

	Cell cell() {
		return this.cell;
	}

	@Override
	public Object group() {
		return this.cell.load;
	}

	/**
	 * Record the handler method that is running and its start time, so that other threads
	 * can read them for diagnostics.
	 */
	void method(@Nullable MethodStatistics method, long began) {
		this.methodStartedAt = began;
		// Publish the start time first, so that another thread never sees the new method
		// with the old time
		VarHandle.releaseFence();
		this.method = method;
	}

	@Nullable MethodStatistics method() {
		return this.method;
	}

	long methodStartedAt() {
		return this.methodStartedAt;
	}

	boolean isOnCallersThread() {
		return this.onCallersThread;
	}

	@Nullable Turn callingTurn() {
		return this.callingTurn;
	}

	void callingTurn(@Nullable Turn callingTurn) {
		this.callingTurn = callingTurn;
	}

	@Nullable Envelope current() {
		return this.current;
	}

	@Nullable Thread thread() {
		return this.thread;
	}

	/**
	 * Interrupt the thread. Called under the monitor of the cell.
	 */
	void interrupt() {
		if (this.thread != null) {
			this.interrupted = true;
			this.cell.context.userThreads.interrupt(this.thread);
		}
		if (this.interruption != null) {
			this.cell.context.execute(this.interruption);
		}
	}

	void onInterrupt(Runnable interruption) {
		this.interruption = interruption;
	}

	/**
	 * Return whether this turn belongs to a {@link ProcessHold}.
	 */
	boolean isHold() {
		return this.interruption != null;
	}

	void whenContended(Runnable callback) {
		this.whenContended = callback;
	}

	/**
	 * Called under the monitor of the cell when other work may be waiting for this turn.
	 */
	void contended() {
		if (this.whenContended != null && !this.cell.isUndisturbed()) {
			this.cell.context.execute(this.whenContended);
			this.whenContended = null;
		}
	}

	void whenReleased(Runnable callback) {
		this.whenReleased = callback;
	}

	/**
	 * Called under the monitor of the cell when this turn has ended.
	 */
	void released() {
		if (this.whenReleased != null) {
			this.cell.context.execute(this.whenReleased);
		}
	}

	void commit(@Nullable HandlerCommit commit) {
		this.commit = commit;
	}

	@Nullable HandlerCommit commit() {
		return this.commit;
	}

	/**
	 * Return the running handler, if the process is atomic.
	 */
	@Nullable AtomicHandler atomicHandler() {
		HandlerCommit running = this.commit;
		AtomicHandler atomic = (running != null) ? running.atomic() : null;
		return (atomic != null && atomic.isRunning()) ? atomic : null;
	}

	void observeAsync(HubObservation observation) {
		this.asyncObservation = observation;
	}

	void onAbandon(@Nullable Runnable cancellation) {
		this.cancellation = cancellation;
	}

	/**
	 * End the observation of an asynchronous handler whose result is no longer awaited,
	 * and cancel the handler if that is possible.
	 */
	void abandon() {
		this.asyncObservation.end(ObservationOutcome.UNKNOWN, null);
		Runnable cancel = this.cancellation;
		if (cancel != null) {
			cancel.run();
		}
	}

	/**
	 * Reset the buffer for the messages that the next handler sends.
	 * @param waiting whether the messages are buffered until the state has been persisted
	 */
	void collectSent(boolean waiting) {
		this.sent = waiting ? new ArrayList<>(0) : null;
		this.sentBytes = 0;

	}

	void discardSent() {
		if (this.commit != null) {
			this.commit.discardSent();
		}
		if (this.sent != null) {
			this.sent.clear();
		}
	}

	void handler(@Nullable MessageHandler handler, boolean background) {
		this.handler = handler;
		this.background = background;
		this.transaction = null;
	}

	void transaction(TransactionOrigin transaction) {
		this.transaction = transaction;
	}

	/**
	 * Return whether a transaction is declared on the current handler method itself,
	 * rather than begun by code that the handler calls.
	 */
	boolean isAroundHandler(TransactionOrigin origin) {
		return !this.background && isAroundAnyHandler(origin);
	}

	/**
	 * Like {@link #isAroundHandler}, but also for a background process, whose state is
	 * not part of the transaction.
	 */
	boolean isAroundAnyHandler(TransactionOrigin origin) {
		return this.handler != null && origin.isAround(this.handler.method());
	}

	/**
	 * Return whether the current transaction, which has the given name, is the one around
	 * the handler.
	 */
	boolean isInHandlerTransaction(String name) {
		return this.transaction != null && !this.transaction.isSuspended()
				&& isAroundHandler(TransactionOrigin.named(name));
	}

	boolean isHandlerAsynchronous() {
		return !this.background && this.handler != null && this.handler.isAsynchronous();
	}

	boolean isHandlerReadOnly() {
		return !this.background && this.handler != null && this.handler.isReadOnly();
	}

	/**
	 * Send a message immediately, or buffer it if output has to wait until the state has
	 * been persisted. A buffered message is never sent if the state is lost.
	 */
	void send(Runnable sendAction, int size) {
		if (this.commit != null && this.commit.onSend(sendAction, size)) {
			return;
		}
		if (this.sent != null) {
			this.sent.add(sendAction);
			this.sentBytes += size;
		}
		else {
			sendAction.run();
		}
	}

	/**
	 * Send the buffered messages of the current handler immediately.
	 */
	void flushMessages() {
		if (this.sent != null && !this.sent.isEmpty()) {
			List<Runnable> buffered = this.sent;
			this.sent = new ArrayList<>(0);
			this.sentBytes = 0;
			buffered.forEach(Runnable::run);
		}
	}

	long sentBytes() {
		return this.sentBytes;
	}

	/**
	 * Remove and return the buffered messages of the current handler.
	 */
	List<Runnable> takeSent() {
		List<Runnable> buffered = (this.sent != null) ? this.sent : List.of();
		this.sent = null;
		return buffered;
	}

	/**
	 * Work until the cell has nothing left to do or the time slice is used up.
	 */
	@Override
	public void run() {
		run(this::work);
	}

	/**
	 * Start the process on the calling thread. Any further work, such as queued messages,
	 * is passed to another worker, because this thread belongs to the {@code StartQueue}
	 * and has more processes to start.
	 */
	void start() {
		run(() -> {
			Work work = proceed();
			if (work == Work.START) {
				new InstanceStarter(this.cell).run();
				work = detach();
				if (work != Work.NONE && work != Work.LOST) {
					this.cell.context.execute(this);
				}
			}
			else if (work != Work.NONE && work != Work.LOST) {
				work();
			}
		});
	}

	/**
	 * Handle the message on the thread of its sender if its handler is known to be quick,
	 * and otherwise on a worker.
	 */
	void handleOnCallersThread() {
		int[] nesting = this.cell.context.nesting();
		nesting[0]++;
		try {
			run(() -> {
				Outcome outcome = new HandlerInvocation(this).run();
				if (outcome != null) {
					releaseAndReply(outcome);
				}
			});
		}
		finally {
			nesting[0]--;
		}
	}

	private void run(Runnable task) {
		SupervisorContext context = this.cell.context;
		WaitGraph waits = context.waits;
		Turn before = waits.enter(this);
		SupervisorContext previousOwner = ThreadOwner.replace(context);
		Propagation.Scope label = context.propagation.label(context.hub, this.cell.id);
		try (label) {
			task.run();
		}
		catch (Throwable ex) {
			recover(ex);
		}
		finally {
			ThreadOwner.replace(previousOwner);
			waits.leave(before);
		}
	}

	/**
	 * Recover from an error outside user code, such as an {@link OutOfMemoryError}.
	 * Otherwise the turn would never be released and the cell would be stuck.
	 */
	private void recover(Throwable error) {
		SupervisorContext context = this.cell.context;
		SafeLog.error(SupervisorContext.logger, context.describe(this.cell.id, "recovering from an internal error"),
				error);
		this.commit = null;
		Envelope message;
		Instance instance;
		synchronized (this.cell) {
			message = this.current;
			instance = (this.cell.phase() == Phase.UP) ? this.cell.instance() : null;
		}
		if (instance != null) {
			instance.crash(error);
		}
		if (message != null) {
			CellFinalizer.fail(this.cell, List.of(message), false);
		}
		Work work = detach();
		if (work != Work.NONE && work != Work.LOST) {
			context.executeLater(this);
		}
	}

	void work() {
		Cell cell = this.cell;
		long began = cell.context.scheduler.nanoTime();
		int handled = 0;
		Outcome outcome = null;
		while (true) {
			Work work = proceed();
			if (outcome != null && work != Work.LOST) {
				outcome.report(cell.context, cell.id);
				outcome = null;
			}
			switch (work) {
				case NONE, LOST -> {
					return;
				}
				case START -> new InstanceStarter(cell).run();
				case NOTIFY_ROLE -> cell.requiredInstance().notifyRoleChange();
				case SAVE_REMINDERS -> cell.persistence().saveReminders(cell.requiredInstance());
				case ASK_MAY_MOVE -> cell.replyToMoveQuery();
				case SNAPSHOT -> SnapshotBatch.copy(cell);
				case SAVE -> cell.persistence().flush(cell.requiredInstance());
				case SAVE_RETRY -> cell.persistence().saveRetry();
				case CRASH -> new RestartHandler(cell, cell.requiredInstance()).handleCrash();
				case END -> new RestartHandler(cell, cell.requiredInstance()).handleEnd();
				case SUSPEND -> new InstanceDeactivation(cell).suspend();
				case STOP -> new InstanceDeactivation(cell).stop();
				case HANDLE -> {
					outcome = new HandlerInvocation(this).run();
					if (outcome == null) {
						return;
					}
					handled++;
					if (handled >= SLICE_MESSAGES || Thread.currentThread().isInterrupted()
							|| cell.context.scheduler.nanoTime() - began > SLICE_NANOS) {
						releaseAndReply(outcome);
						return;
					}
				}
			}
		}
	}

	/**
	 * Finish the previous message and determine the next piece of work. The turn is
	 * released if there is none.
	 * @return the work; for {@link Work#HANDLE}, the message is in {@link #current}
	 */
	private Work proceed() {
		synchronized (this.cell) {
			clearInterrupt();
			if (this.replaced) {
				return Work.LOST;
			}
			if (this.current != null) {
				this.cell.endMessage();
			}
			Work work = this.cell.nextWork();
			if (work == Work.LOST) {
				return work;
			}
			// Even for HANDLE, beginMessage() may return null: the mailbox held only
			// messages of cancelled timers, or the process type is at its concurrency
			// limit (bulkhead)
			this.current = (work == Work.HANDLE) ? this.cell.beginMessage() : null;
			if (work != Work.HANDLE && this.cell.load.bulkhead != null) {
				this.cell.load.bulkhead.release(this.cell);
			}
			if (work == Work.NONE || (work == Work.HANDLE && this.current == null)) {
				this.thread = null;
				this.cell.releaseTurn(this);
				return Work.NONE;
			}
			this.thread = Thread.currentThread();
			return work;
		}
	}

	/**
	 * Detach the calling thread so that another one can continue the turn. The turn is
	 * released if there is no more work.
	 * @return {@link Work#NONE}, {@link Work#LOST}, or the work for which the caller must
	 * submit this turn to a worker
	 */
	private Work detach() {
		synchronized (this.cell) {
			if (this.replaced) {
				leaveThread();
				return Work.LOST;
			}
			this.cell.endMessage();
			Work work = this.cell.nextWork();
			if (work != Work.LOST) {
				this.current = null;
			}
			leaveThread();
			if (work == Work.NONE) {
				this.cell.releaseTurn(this);
			}
			return work;
		}
	}

	/**
	 * Detach the calling thread while the future that the handler returned is pending.
	 * The turn is not released, so the cell handles no other message meanwhile.
	 * @return {@code false} if the cell has terminated, so that the turn is lost
	 */
	boolean park() {
		synchronized (this.cell) {
			leaveThread();
			return this.cell.phase() != Phase.GONE;
		}
	}

	/**
	 * Continue a {@linkplain #park() parked} turn on the calling thread. The task must
	 * park or release the turn again.
	 */
	void resume(Runnable task) {
		synchronized (this.cell) {
			this.thread = Thread.currentThread();
		}
		run(task);
	}

	/**
	 * Return whether the cell has terminated without waiting for this turn.
	 */
	boolean isLost() {
		synchronized (this.cell) {
			return this.cell.phase() == Phase.GONE;
		}
	}

	/**
	 * Mark this turn as lost, because its thread hangs. Called under the monitor.
	 */
	void replaced() {
		this.replaced = true;
	}

	private void leaveThread() {
		clearInterrupt();
		this.thread = null;
		this.onCallersThread = false;
	}

	private void clearInterrupt() {
		if (this.interrupted) {
			this.interrupted = false;
			Thread.interrupted();
		}
	}

	/**
	 * Put the message back at the head of the mailbox, and continue on a worker.
	 */
	void continueOnWorker() {
		if (putBack()) {
			this.cell.context.execute(this);
		}
	}

	/**
	 * Put the message back at the head of the mailbox, and release the turn. A new turn
	 * is claimed as soon as the cell may work again.
	 */
	void putBackAndRelease() {
		if (putBack()) {
			this.cell.change(() -> {
				this.cell.releaseTurn(this);
				return true;
			});
		}
	}

	private boolean putBack() {
		synchronized (this.cell) {
			leaveThread();
			Envelope envelope = this.current;
			if (envelope == null || this.cell.phase() == Phase.GONE) {
				return false;
			}
			this.current = null;
			this.cell.endMessage();
			if (!(envelope instanceof Tick tick) || tick.onEnqueue()) {
				this.cell.enqueueFirst(envelope);
			}
			return true;
		}
	}

	/**
	 * Release the turn, or pass it to a worker if the cell has more work, and send the
	 * reply.
	 */
	void releaseAndReply(Outcome outcome) {
		SupervisorContext context = this.cell.context;
		Work work = detach();
		if (work == Work.LOST) {
			return;
		}
		// Reply first, because a stop or move must not complete before the pending reply
		// is sent
		boolean replyFirst = work == Work.STOP || work == Work.SUSPEND;
		if (replyFirst) {
			outcome.report(context, this.cell.id);
		}
		if (work != Work.NONE) {
			context.execute(this);
		}
		if (!replyFirst) {
			outcome.report(context, this.cell.id);
		}
	}

	/**
	 * The kinds of work in a turn.
	 */
	enum Work {

		NONE, START, NOTIFY_ROLE, SAVE_REMINDERS, ASK_MAY_MOVE, SNAPSHOT, SAVE, SAVE_RETRY, HANDLE, CRASH, END, SUSPEND,
		STOP,

		/**
		 * The cell has terminated or has replaced the turn, and the thread must not touch
		 * the cell.
		 */
		LOST

	}

}
