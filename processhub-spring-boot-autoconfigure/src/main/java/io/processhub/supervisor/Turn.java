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
 * The work on a cell, from when somebody takes it until there is nothing left to do. One
 * thread at a time has the turn, and it alone calls the instance. What others ask about
 * it is guarded by the monitor of the cell.
 */
final class Turn implements GroupedTask {

	private static final int SLICE_MESSAGES = 64;

	private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private final Cell cell;

	/**
	 * The thread that is in the user's code, or on its way there.
	 */
	private @Nullable Thread thread;

	/**
	 * Whether the thread was interrupted by the supervisor.
	 */
	private boolean interrupted;

	/**
	 * Whether the thread is that of a sender, which handles its own message.
	 */
	private volatile boolean onCallersThread;

	/**
	 * What the thread has worked on before, and goes on with.
	 */
	private @Nullable Turn callingTurn;

	/**
	 * The message that is being handled.
	 */
	private @Nullable Envelope current;

	/**
	 * What observes the message whose answer is promised.
	 */
	private HubObservation promised = HubObservation.NONE;

	/**
	 * What the handler at work has sent, which waits until the state is safe, or
	 * {@code null} if nothing has to.
	 */
	private @Nullable List<Runnable> sent;

	/**
	 * The handler that the thread is in, unless the instance is a background process.
	 */
	private @Nullable MessageHandler handler;

	/**
	 * The size of the messages in {@link #sent}.
	 */
	private long sentBytes;

	/**
	 * The method whose handler has begun and not ended.
	 */
	private @Nullable MethodStatistics method;

	private long methodBegan;

	Turn(Cell cell) {
		this.cell = cell;
	}

	/**
	 * Begin to handle a message on the thread of its sender.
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
	 * Note the method that is being handled, for diagnosis by other threads.
	 */
	void method(@Nullable MethodStatistics method, long began) {
		this.methodBegan = began;
		// Another thread must not see the method without its time
		VarHandle.releaseFence();
		this.method = method;
	}

	@Nullable MethodStatistics method() {
		return this.method;
	}

	long methodBegan() {
		return this.methodBegan;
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
			this.thread.interrupt();
		}
	}

	void promise(HubObservation observation) {
		this.promised = observation;
	}

	/**
	 * End the observation of a message that will not be answered.
	 */
	void abandon() {
		this.promised.end(ObservationOutcome.UNKNOWN, null);
	}

	/**
	 * Have what the next handler sends wait for its state.
	 * @param waiting whether it has to
	 */
	void collectSent(boolean waiting) {
		this.sent = waiting ? new ArrayList<>(0) : null;
		this.sentBytes = 0;

	}

	void discardSent() {
		if (this.sent != null) {
			this.sent.clear();
		}
	}

	void handler(@Nullable MessageHandler handler) {
		this.handler = handler;
	}

	/**
	 * Return whether a transaction of the calling thread is declared on the current
	 * handler, and does not merely begin within it.
	 * @param name the name of the transaction
	 */
	boolean isAroundHandler(String name) {
		return this.handler != null && this.handler.isMethod(name);
	}

	boolean isHandlerAsynchronous() {
		return this.handler != null && this.handler.isAsynchronous();
	}

	boolean isHandlerReadOnly() {
		return this.handler != null && this.handler.isReadOnly();
	}

	/**
	 * Send something when the state is safe: at once, if that is not saved before
	 * answers. It is never sent if the state is lost.
	 */
	void send(Runnable sending, int size) {
		if (this.sent != null) {
			this.sent.add(sending);
			this.sentBytes += size;
		}
		else {
			sending.run();
		}
	}

	/**
	 * Let go what the handler at work has sent.
	 */
	void sendNow() {
		if (this.sent != null && !this.sent.isEmpty()) {
			List<Runnable> known = this.sent;
			this.sent = new ArrayList<>(0);
			this.sentBytes = 0;
			known.forEach(Runnable::run);
		}
	}

	long sentBytes() {
		return this.sentBytes;
	}

	/**
	 * Return what the handler has sent that still waits.
	 */
	List<Runnable> takeSent() {
		List<Runnable> known = (this.sent != null) ? this.sent : List.of();
		this.sent = null;
		return known;
	}

	/**
	 * Work until there is nothing more to do, or others are to have their turn.
	 */
	@Override
	public void run() {
		run(this::work);
	}

	/**
	 * Start the process. What comes after that is for another thread, as this one has
	 * others to start.
	 */
	void start() {
		run(() -> {
			Work work = proceed();
			if (work == Work.START) {
				new InstanceStart(this.cell).run();
				work = handOn();
				if (work != Work.NONE && work != Work.LOST) {
					this.cell.supervision.execute(this);
				}
			}
			else if (work != Work.NONE && work != Work.LOST) {
				work();
			}
		});
	}

	/**
	 * Handle the message on the thread of its sender, unless its handler is not known to
	 * be quick.
	 */
	void handleHere() {
		int[] nesting = this.cell.supervision.nesting();
		nesting[0]++;
		try {
			run(() -> {
				Outcome outcome = new Handling(this).run();
				if (outcome != null) {
					giveAway(outcome);
				}
			});
		}
		finally {
			nesting[0]--;
		}
	}

	private void run(Runnable task) {
		Supervision supervision = this.cell.supervision;
		WaitGraph waits = supervision.waits;
		Turn before = waits.enter(this);
		Propagation.Scope label = supervision.propagation.label(supervision.hub, this.cell.id);
		try (label) {
			task.run();
		}
		catch (Throwable ex) {
			recover(ex);
		}
		finally {
			waits.leave(before);
		}
	}

	/**
	 * Go on after an error that is not the user's, such as one for want of memory: a cell
	 * left as it is would never work again.
	 */
	private void recover(Throwable error) {
		Supervision supervision = this.cell.supervision;
		SafeLog.error(Supervision.logger, supervision.text(this.cell.id, "an error in its supervision, which goes on"),
				error);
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
			CellEnd.fail(this.cell, List.of(message), false);
		}
		Work work = handOn();
		if (work != Work.NONE && work != Work.LOST) {
			supervision.executeLater(this);
		}
	}

	private void work() {
		Cell cell = this.cell;
		long began = cell.supervision.scheduler.nanoTime();
		int handled = 0;
		Outcome outcome = null;
		while (true) {
			Work work = proceed();
			if (outcome != null && work != Work.LOST) {
				outcome.answer(cell.supervision, cell.id);
				outcome = null;
			}
			switch (work) {
				case NONE, LOST -> {
					return;
				}
				case START -> new InstanceStart(cell).run();
				case TELL_ROLE -> cell.requiredInstance().tellRole();
				case KEEP -> cell.persistence().saveReminders(cell.requiredInstance());
				case ASK -> cell.answer();
				case COPY -> StateCopies.copy(cell);
				case SAVE -> cell.persistence().flush(cell.requiredInstance());
				case CRASH -> new InstanceEnd(cell, cell.requiredInstance()).crash();
				case END -> new InstanceEnd(cell, cell.requiredInstance()).end();
				case SUSPEND -> new Departure(cell).suspend();
				case STOP -> new Departure(cell).stop();
				case HANDLE -> {
					outcome = new Handling(this).run();
					if (outcome == null) {
						return;
					}
					handled++;
					if (handled >= SLICE_MESSAGES || Thread.currentThread().isInterrupted()
							|| cell.supervision.scheduler.nanoTime() - began > SLICE_NANOS) {
						giveAway(outcome);
						return;
					}
				}
			}
		}
	}

	/**
	 * Go on to what is next to do; if there is nothing, the turn is over.
	 * @return the work; for a message it is {@link #current}
	 */
	private Work proceed() {
		synchronized (this.cell) {
			clearInterrupt();
			if (this.current != null) {
				this.cell.endMessage();
			}
			Work work = this.cell.next();
			if (work == Work.LOST) {
				return work;
			}
			// There may be only ticks of cancelled timers
			this.current = (work == Work.HANDLE) ? this.cell.beginMessage() : null;
			if (work != Work.HANDLE && this.cell.load.bulkhead != null) {
				this.cell.load.bulkhead.release(this.cell);
			}
			if (work == Work.NONE || (work == Work.HANDLE && this.current == null)) {
				this.thread = null;
				this.cell.leave(this);
				return Work.NONE;
			}
			this.thread = Thread.currentThread();
			return work;
		}
	}

	/**
	 * Let another thread go on; if there is nothing to do, the turn is over.
	 * @return {@link Work#NONE} or {@link Work#LOST}, or what a worker is to run this for
	 */
	private Work handOn() {
		synchronized (this.cell) {
			this.cell.endMessage();
			Work work = this.cell.next();
			if (work != Work.LOST) {
				this.current = null;
			}
			leaveThread();
			if (work == Work.NONE) {
				this.cell.leave(this);
			}
			return work;
		}
	}

	/**
	 * Leave the thread, but keep the turn.
	 * @return {@code false} if it is lost
	 */
	boolean park() {
		synchronized (this.cell) {
			leaveThread();
			return this.cell.phase() != Phase.GONE;
		}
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
	 * Put the message back, and let a worker handle it.
	 */
	void handleElsewhere() {
		if (putBack()) {
			this.cell.supervision.execute(this);
		}
	}

	/**
	 * Put the message back, and leave the cell until there is something else to do.
	 */
	void shelve() {
		if (putBack()) {
			this.cell.change(() -> {
				this.cell.leave(this);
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
			if (!(envelope instanceof Tick tick) || tick.put()) {
				this.cell.enqueueFirst(envelope);
			}
			return true;
		}
	}

	/**
	 * Give up the cell, to a worker if there is something to do, and answer.
	 * @param outcome what is to be answered
	 */
	void giveAway(Outcome outcome) {
		Supervision supervision = this.cell.supervision;
		Work work = handOn();
		if (work == Work.LOST) {
			return;
		}
		// Who stops or moves a process may count on its answers being given
		boolean answerFirst = work == Work.STOP || work == Work.SUSPEND;
		if (answerFirst) {
			outcome.answer(supervision, this.cell.id);
		}
		if (work != Work.NONE) {
			supervision.execute(this);
		}
		if (!answerFirst) {
			outcome.answer(supervision, this.cell.id);
		}
	}

	/**
	 * What there is to do in a turn.
	 */
	enum Work {

		NONE, START, TELL_ROLE, KEEP, ASK, COPY, SAVE, HANDLE, CRASH, END, SUSPEND, STOP,

		/**
		 * The cell is gone, and its owner must not touch it.
		 */
		LOST

	}

}
