/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.Durability;
import io.processhub.supervisor.state.Checkpoint;
import io.processhub.supervisor.state.HandledCalls.Answer;
import io.processhub.supervisor.state.Reminders;
import io.processhub.work.Worker;

/**
 * Saves the state of a process because it has asked for that: in the transaction that the
 * thread has open on the store, or else at once. Called on a thread of the process.
 */
final class RequestedSave {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final long LOOK_AGAIN_MILLIS = 100;

	private final Cell cell;

	private final Supervision supervision;

	private final Instance instance;

	/**
	 * What waits for states, or {@code null} if nothing does.
	 */
	private final @Nullable Saving saving;

	private final SavedFuture result;

	/**
	 * Tells the state from those that were serialized before and after it.
	 */
	private long number;

	private @Nullable Checkpoint checkpoint;

	private Reminders reminders = Reminders.NONE;

	/**
	 * Whether the state is in the transaction.
	 */
	private boolean written;

	private RequestedSave(Instance instance) {
		this.instance = instance;
		this.cell = instance.cell();
		this.supervision = this.cell.supervision;
		this.saving = this.cell.saving();
		this.result = new SavedFuture(this.supervision::execute);
	}

	/**
	 * Save the state of a process.
	 * @return completes when the state is safe
	 */
	static CompletableFuture<Void> save(Instance instance) {
		RequestedSave save = new RequestedSave(instance);
		save.begin();
		return save.result.made();
	}

	private void begin() {
		ProcessType type = this.cell.type();
		Assert.state(type.durability() != Durability.NONE,
				() -> text("its state cannot be saved: set 'durable' in the @HubProcess annotation of its class"));
		if (!this.supervision.listener.savesStates(type)) {
			this.result.fail(new ProcessUnavailableException(this.supervision.hub, this.cell.id,
					text("only the state of a process with one instance can be saved")));
			return;
		}
		StateTransaction transaction = mayJoin(this.cell) ? this.supervision.listener.transaction(type) : null;
		if (transaction != null) {
			join(transaction);
		}
		else {
			saveAtOnce();
		}
	}

	private void saveAtOnce() {
		Checkpoint taken = take();
		if (this.saving != null) {
			synchronized (this.cell) {
				this.saving.gate().beside(1);
			}
		}
		this.cell.save(taken).whenComplete((done, failure) -> {
			if (failure != null) {
				this.result.fail(failure);
			}
			else {
				saved(taken);
			}
			if (this.saving != null) {
				this.saving.change(() -> this.saving.gate().beside(-1));
			}
		});
	}

	private void join(StateTransaction transaction) {
		// If the state cannot be saved, the rollback takes it back all the same
		transaction.end().whenComplete(this::ended);
		Assert.state(awaitSave(this.cell), () -> text("its state before could not be saved yet"));
		Checkpoint taken = take();
		transaction.save(this.cell.id, this.cell.assignmentToSaveUnder(), taken);
		this.written = true;
		Turn turn = this.cell.turn();
		if (turn != null) {
			turn.noteOwnershipConfirmed();
		}
	}

	private void ended(@Nullable Boolean committed, @Nullable Throwable failure) {
		Checkpoint taken = this.checkpoint;
		if (!Boolean.TRUE.equals(committed)) {
			IllegalStateException cause = new IllegalStateException(
					"The transaction that its state was saved in did not commit", failure);
			if (failure != null || taken == null || isLast()) {
				this.instance.crash(cause);
			}
			this.result.fail(cause);
		}
		else if (taken != null && this.written) {
			saved(taken);
		}
	}

	/**
	 * Return whether the process has not saved itself again, as it may after the rollback
	 * of a nested transaction.
	 */
	private boolean isLast() {
		synchronized (this.cell) {
			return this.saving == null || this.saving.gate().isLast(this.number);
		}
	}

	/**
	 * Take the state, in which the message counts that is being handled. What it will be
	 * answered is saved later.
	 */
	private Checkpoint take() {
		byte[] state = Callbacks.serialize(this.instance);
		if (state != null) {
			Callbacks.check(this.instance, state);
		}
		synchronized (this.cell) {
			if (this.saving != null) {
				Gate gate = this.saving.gate();
				Envelope current = this.cell.current();
				if (current != null && current.callId() != 0) {
					gate.calls().add(current.callId(), Answer.notKept(), gate.size());
					gate.saveAgain();
				}
				this.number = gate.next();
			}
			this.reminders = this.cell.reminders();
			Checkpoint taken = this.cell.checkpoint(state)
				.with((this.saving != null) ? this.saving.unsavedMessages() : List.of());
			this.checkpoint = taken;
			return taken;
		}
	}

	private void saved(Checkpoint taken) {
		this.cell.noteSaved(taken.state());
		if (this.saving != null) {
			this.saving.settle(taken.messages(), true);
			synchronized (this.cell) {
				this.saving.gate().saved(this.number, taken.state(), this.reminders);
			}
		}
		this.result.succeed();
	}

	private String text(String what) {
		return this.supervision.text(this.cell.id, what);
	}

	/**
	 * Return whether the calling thread may have a transaction open that is the process's
	 * own: that of a sender commits only after the answer.
	 */
	private static boolean mayJoin(Cell cell) {
		return cell.saving() != null && !cell.isOnCallersThread();
	}

	/**
	 * Wait until no state of a process is being saved, because it is about to open a
	 * transaction. At some isolation levels that may not write what has changed since it
	 * began, and until it ends the thread has the turn, so that nothing else is saved.
	 * @param cell the cell, which the calling thread works on
	 */
	static void beforeTransaction(Cell cell) {
		if (mayJoin(cell) && cell.type().form() != null) {
			awaitSave(cell);
		}
	}

	/**
	 * Wait until no state is being saved.
	 * @return {@code false} if that takes too long, or the thread was interrupted
	 */
	private static boolean awaitSave(Cell cell) {
		Saving saving = cell.saving();
		if (saving == null) {
			return true;
		}
		// Lets another thread take the place of this one
		Worker.Requests request = Worker.request();
		long deadline = cell.supervision.scheduler.nanoTime() + PATIENCE.toNanos();
		try {
			synchronized (cell) {
				long left = PATIENCE.toMillis();
				// What is saved when another node has the process never ends
				while (saving.gate().isSaving() && !cell.isEnding() && left > 0) {
					cell.wait(Math.min(left, LOOK_AGAIN_MILLIS));
					left = (deadline - cell.supervision.scheduler.nanoTime()) / 1_000_000;
				}
				return !saving.gate().isSaving();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
		finally {
			if (request != null) {
				request.answered();
			}
		}
	}

}
