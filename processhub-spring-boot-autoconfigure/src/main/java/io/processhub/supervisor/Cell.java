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
import io.processhub.memory.MemoryBudget;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.Turn.Work;
import io.processhub.supervisor.persistence.MessageOutput;
import io.processhub.supervisor.persistence.StatePersistence;

/**
 * The place of one process in a supervisor, from its start to its end.
 * <p>
 * Everything is decided under its monitor, and nothing of the user's is called there. A
 * request leaves a note, and takes a {@link Turn} if nobody has one; what there is to do
 * then is found by {@link #next()}. A cell that is gone never comes back: a thread that
 * was stuck finds that it has lost its turn.
 */
final class Cell extends CellEnding {

	private static final int SENDER_SPINS = 100;

	/**
	 * The resolution of {@link #neededAt}. An {@code int} of such ticks spans six years.
	 */
	private static final long NANOS_PER_TICK = 100_000_000;

	private volatile @Nullable Turn turn;

	/**
	 * Who wants to know whether the process may move.
	 */
	private @Nullable Consumer<Boolean> asking;

	/**
	 * When the process was last needed, in ticks of the monotonic clock and rounded up,
	 * so that passivation is never early. Only maintained for on-demand processes.
	 */
	private int neededAt;

	/**
	 * Whether messages wait until the process is stopped or replaced.
	 */
	private boolean blocked;

	Cell(Supervision supervision, Activation activation, StartBatch starting) {
		super(supervision, Assigned.of(activation), NextStart.of(activation, starting), Phase.BEHIND);
	}

	/**
	 * Take the place of a cell that was to be suspended and is stuck.
	 */
	Cell(CellEnding stuck) {
		super(stuck.supervision, stuck.assigned(), null, Phase.SUSPENDED);
	}

	// Work

	/**
	 * Change the cell, and have it worked on if there is something to do then.
	 * @param change changes it under the monitor, and returns whether it has
	 * @return whether it was changed
	 */
	boolean change(BooleanSupplier change) {
		Turn next;
		synchronized (this) {
			if (!change.getAsBoolean()) {
				return false;
			}
			next = claim();
		}
		begin(next);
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
	 * Have the cell worked on if there is something to do.
	 */
	void wake() {
		change(() -> true);
	}

	/**
	 * Take a turn if there is something to do and nobody has one. Called under the
	 * monitor.
	 * @return the turn, which is to {@linkplain #begin begin}, or {@code null}
	 */
	@Nullable Turn claim() {
		assert Thread.holdsLock(this);
		if (this.turn != null || phase() == Phase.GONE || next() == Work.NONE) {
			return null;
		}
		Turn claimed = new Turn(this);
		this.turn = claimed;
		return claimed;
	}

	void begin(@Nullable Turn next) {
		if (next != null) {
			this.supervision.execute(next);
		}
	}

	/**
	 * End a turn, because there is nothing to do. Called under the monitor.
	 */
	void leave(Turn over) {
		assert Thread.holdsLock(this);
		if (this.turn == over) {
			this.turn = null;
		}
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

	@Override
	public boolean isOnCallersThread() {
		Turn current = this.turn;
		return current != null && current.isOnCallersThread();
	}

	/**
	 * Find what there is to do. Called under the monitor.
	 */
	Work next() {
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
			case WAITING -> (suspending() != null && !isMisread()) ? Work.SUSPEND : Work.NONE;
			case UP -> (running != null) ? next(running) : Work.NONE;
			default -> Work.NONE;
		};
	}

	private Work next(Instance running) {
		boolean leaving = running.crash() != null || running.isEnded() || suspending() != null;
		StatePersistence persistence = persistence();
		if (persistence.isWriting() && (leaving || isEnding())) {
			// What the next instance begins with is not known yet
			return Work.NONE;
		}
		if (running.crash() != null) {
			return Work.CRASH;
		}
		if (persistence.isFlushDue() && !running.isRunnable()) {
			return Work.SAVE;
		}
		if (running.isEnded()) {
			return Work.END;
		}
		if (suspending() != null) {
			return Work.SUSPEND;
		}
		if (persistence.hasUnsavedReminders()) {
			return Work.KEEP;
		}
		if (this.asking != null) {
			return Work.ASK;
		}
		boolean anything = running.isRoleUntold() || isToBeCopied() || !isEmpty();
		if (this.blocked || !anything || this.supervision.pulse.isStalled()
				|| !persistence.acceptsMessage(isDurableNext())) {
			return Work.NONE;
		}
		if (running.isRoleUntold() || isToBeCopied()) {
			return running.isRoleUntold() ? Work.TELL_ROLE : Work.COPY;
		}
		Bulkhead bulkhead = this.load.bulkhead;
		return (bulkhead != null && bulkhead.isWaiting(this) && !isErrandNext()) ? Work.NONE : Work.HANDLE;
	}

	/**
	 * Take the next message, unless the process has to wait for a permit. Called under
	 * the monitor.
	 */
	@Nullable Envelope beginMessage() {
		Bulkhead bulkhead = this.load.bulkhead;
		if (bulkhead != null && !isErrandNext() && !isEmpty() && !bulkhead.acquire(this, callers())) {
			return null;
		}
		Envelope next = dequeue();
		if (next == null) {
			endMessage();
		}
		return next;
	}

	/**
	 * Release the memory and the permit of the last message. Called under the monitor.
	 */
	void endMessage() {
		releaseCurrent();
		if (this.load.bulkhead != null) {
			this.load.bulkhead.release(this);
		}
	}

	/**
	 * Return whether the state cannot be read at the moment, and would take the place of
	 * the last copy if it moved. It is soon given up here if it never can be.
	 */
	private boolean isMisread() {
		return persistence().canFallBackToCheckpoint() && nextStart() != null && nextStart().isMisread();
	}

	private boolean isUnsaved(@Nullable Instance running) {
		return running != null && phase() == Phase.UP && running.crash() == null && !running.isRunnable()
				&& (persistence().isFlushing() || persistence().hasUnflushedChanges());
	}

	// Messages

	boolean isFull() {
		return waiting() >= this.supervision.settings.mailboxCapacity();
	}

	/**
	 * Put a message in.
	 * @param replica the number of the replica that it is for
	 * @param envelope the message
	 * @param mayRunHere whether it may be handled on this thread
	 * @return the result, or {@code null} if another cell is about to take this one's
	 * place
	 */
	@Nullable DeliveryResult offer(int replica, Envelope envelope, boolean mayRunHere) {
		int size = envelope.size();
		boolean inline = mayRunHere && type().callerRuns() && this.load.bulkhead == null
				&& this.supervision.nesting()[0] < Handling.MAX_NESTING;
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
			if (inline && phase() == Phase.UP && this.turn == null && !this.blocked && isEmpty() && next() == Work.NONE
					&& persistence().acceptsMessage(false)) {
				here = new Turn(this, envelope);
				this.turn = here;
			}
			else if (isFull()) {
				this.supervision.expired.purgeLater();
				return DeliveryResult.FULL;
			}
			else if (!hasRoomFor(envelope)) {
				this.supervision.expired.purgeLater();
				return DeliveryResult.NO_MEMORY;
			}
			else {
				enqueue(envelope);
				if (size > MemoryBudget.ALLOWANCE) {
					this.supervision.expired.purgeIfScarce();
				}
				if (this.load.bulkhead != null) {
					this.load.bulkhead.called(this, envelope.callers());
				}
				next = claim();
			}
		}
		if (here != null) {
			here.handleHere();
		}
		begin(next);
		return DeliveryResult.ACCEPTED;
	}

	/**
	 * Wait a moment for a sender that handles its own message: that takes less time than
	 * to wake a worker, and then the worker the sender.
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
	 * Put the message of a timer in.
	 * @param of the instance that the timer belongs to
	 * @return whether it is in now
	 */
	boolean tick(Instance of, InstanceTimer timer) {
		return change(() -> {
			if (instance() != of || isFull() || !timer.put()) {
				return false;
			}
			enqueue(timer);
			return true;
		});
	}

	/**
	 * Let messages wait until the process is stopped or replaced.
	 */
	synchronized void block() {
		this.blocked = true;
	}

	// Starts

	/**
	 * Let the process wait for its turn to be started.
	 */
	synchronized void queue() {
		if (phase() == Phase.BEHIND) {
			queueUp();
		}
	}

	/**
	 * Start the process, whose turn it is.
	 */
	void start() {
		Turn first;
		synchronized (this) {
			if (phase() != Phase.QUEUED) {
				return;
			}
			leaveQueue();
			if (this.turn != null) {
				// Who has just suspended it finds it
				return;
			}
			first = new Turn(this);
			this.turn = first;
		}
		first.start();
	}

	void endPause() {
		change(() -> {
			if (phase() != Phase.WAITING) {
				return false;
			}
			endBackoff();
			return true;
		});
	}

	/**
	 * Put the suspended process into the queue of those that are to be started.
	 * @param activation what it is now
	 * @param batch told of the outcome
	 * @return whether it was suspended
	 */
	boolean resume(Activation activation, StartBatch batch) {
		List<Envelope> displaced;
		synchronized (this) {
			if (phase() != Phase.SUSPENDED || isEnding() || instance() != null) {
				return false;
			}
			displaced = messagesForOthers(activation.replica());
			this.blocked = false;
			beginAnew(activation, batch);
			queueAgain();
		}
		CellEnd.displace(this, displaced);
		return true;
	}

	/**
	 * Let the instance of the suspended process go on, if it was kept.
	 * @param activation what it is now
	 * @return whether it was
	 */
	boolean resumeKept(Activation activation) {
		return change(() -> {
			if (phase() != Phase.SUSPENDED || isEnding() || instance() == null) {
				return false;
			}
			assign(assigned().continued(activation, replica()));
			comeUpAgain();
			listenToReminders();
			return true;
		});
	}

	/**
	 * Go on under a higher epoch, if the assignment is the same: maybe as another
	 * replica, unless a state waits for that one.
	 * @param activation what it is now
	 * @return whether it is
	 */
	boolean raiseEpoch(Activation activation) {
		List<Envelope> displaced = new ArrayList<>();
		Replica next = activation.replica();
		boolean raised = change(() -> {
			boolean other = next.number() != replica().number();
			if (activation.token() == 0 || activation.token() != assigned().token()
					|| activation.epoch() < assigned().epoch() || phase() == Phase.GONE || phase() == Phase.SUSPENDED
					|| isEnding() || suspending() != null || (activation.handover() != null && other)) {
				return false;
			}
			// It was outdated as the other one, if at all
			this.blocked &= !other;
			displaced.addAll(messagesForOthers(next));
			assign(assigned().continued(activation, next));
			return true;
		});
		CellEnd.displace(this, displaced);
		return raised;
	}

	/**
	 * Take out the messages that are not for the replica that this is about to become.
	 * What it has accepted the first one handles, too.
	 */
	private List<Envelope> messagesForOthers(Replica next) {
		return (next.number() != replica().number() && next.number() > 0) ? takeMessages(true) : List.of();
	}

	// Requests

	/**
	 * Ask the process between two messages whether it may move.
	 * @param answer takes the answer
	 */
	void ask(Consumer<Boolean> answer) {
		change(() -> {
			this.asking = answer;
			return true;
		});
	}

	/**
	 * Answer whether the process may move. Called by the thread that has the turn.
	 */
	void answer() {
		Consumer<Boolean> answer;
		synchronized (this) {
			answer = this.asking;
			this.asking = null;
		}
		if (answer != null) {
			answer.accept(Callbacks.mayMove(requiredInstance()));
		}
	}

	@Override
	public void retryElsewhere(List<MessageOutput> calls) {
		List<Envelope> envelopes = calls.stream().map((call) -> ((HandlerOutput) call).envelope()).toList();
		envelopes.forEach(Envelope::repeat);
		CellEnd.turnAway(this, envelopes, false);
	}

	/**
	 * Have the state copied or saved again.
	 */
	void saveAgain() {
		change(() -> {
			persistence().onSnapshotLost(phase() == Phase.UP);
			return true;
		});
	}

	// What others ask

	synchronized boolean isUp(long epoch) {
		return phase() == Phase.UP && assigned().epoch() == epoch;
	}

	synchronized boolean isStarting() {
		return phase() == Phase.BEHIND || phase() == Phase.QUEUED || phase() == Phase.STARTING;
	}

	synchronized boolean isSuspended() {
		return phase() == Phase.SUSPENDED;
	}

	/**
	 * Return whether messages are kept here while the process is on the move.
	 */
	synchronized boolean isKeeping() {
		return isSuspended() && !isEmpty();
	}

	/**
	 * Return whether something is under way.
	 * @param waiting whether that is so, too, while the time of a restart has not come
	 */
	synchronized boolean isActive(boolean waiting) {
		return this.turn != null || switch (phase()) {
			case GONE -> false;
			case WAITING -> waiting;
			case UP -> !isEmpty() || next() != Work.NONE || persistence().isFlushing();
			default -> true;
		};
	}

	/**
	 * Return the batch that waits for the process to stop, if the process only waits for
	 * its last state to be saved.
	 */
	@Nullable StopBatch unsavedFor() {
		Turn current = this.turn;
		boolean working = current != null && current.thread() != null;
		return (!working && persistence().gatesOutput()) ? stopping() : null;
	}

	/**
	 * Note that the process was needed.
	 * @param nanos the reading of the clock
	 */
	void needed(long nanos) {
		if (type().onDemand() != null) {
			this.neededAt = (int) Math.floorDiv(nanos + NANOS_PER_TICK - 1, NANOS_PER_TICK);
		}
	}

	/**
	 * Return whether nobody has needed the process for so long that it is to sleep. One
	 * whose reminders are in memory alone stays awake.
	 * @param now the reading of the clock
	 */
	synchronized boolean isIdle(long now) {
		Duration idle = type().idle(this.id);
		int ticks = (int) Math.floorDiv(now, NANOS_PER_TICK) - this.neededAt;
		if (idle == null || ticks * NANOS_PER_TICK < TimeUnit.NANOSECONDS.convert(idle)) {
			return false;
		}
		return phase() == Phase.UP && this.turn == null && !isEnding() && next() == Work.NONE && isEmpty()
				&& !requiredInstance().hasSubscribers() && persistence().canPassivate();
	}

}
