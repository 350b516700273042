/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessCallException;
import io.processhub.ProcessUnavailableException;
import io.processhub.logging.ErrorText;
import io.processhub.logging.SafeLog;
import io.processhub.store.MessageChange;
import io.processhub.supervisor.state.Checkpoint;
import io.processhub.supervisor.state.HandledCalls.Answer;
import io.processhub.supervisor.state.UnsavedMessage;

/**
 * Saves the state of a process after each change, and buffers its replies until that is
 * done. A reply that follows no change waits for a confirmation that the instance still
 * owns the process, unless its handler is read-only.
 */
final class Saving {

	private final Cell cell;

	private final Supervision supervision;

	/**
	 * What waits. Guarded by the monitor of the cell.
	 */
	private final Gate gate = new Gate();

	/**
	 * {@code null} until the process has sent or handled a durable message.
	 */
	private volatile @Nullable UnsavedMessages messages;

	Saving(Cell cell) {
		this.cell = cell;
		this.supervision = cell.supervision;
	}

	/**
	 * Return what waits for the state. For those who have the monitor of the cell.
	 */
	Gate gate() {
		return this.gate;
	}

	/**
	 * Return whether states can be saved now.
	 */
	boolean isReady() {
		return this.supervision.listener.savesStates(this.cell.type());
	}

	/**
	 * Let the change of a durable message be committed with the next state, even if that
	 * is the same.
	 */
	UnsavedMessage include(MessageChange change) {
		synchronized (this.cell) {
			UnsavedMessages unsaved = Objects.requireNonNullElseGet(this.messages, UnsavedMessages::new);
			this.messages = unsaved;
			this.gate.touch();
			return unsaved.add(change);
		}
	}

	List<UnsavedMessage> unsavedMessages() {
		UnsavedMessages unsaved = this.messages;
		return (unsaved != null) ? unsaved.all() : List.of();
	}

	void settle(List<UnsavedMessage> settled, boolean committed) {
		UnsavedMessages unsaved = this.messages;
		if (unsaved != null) {
			unsaved.settle(settled, committed);
		}
	}

	/**
	 * Return what has come of a call that was handled before its process came here.
	 * @param envelope the message
	 * @return the outcome, or {@code null} if the message is to be handled
	 */
	@Nullable Outcome recall(Envelope envelope) {
		long id = envelope.callId();
		if (id == 0) {
			return null;
		}
		Answer answer;
		synchronized (this.cell) {
			answer = this.gate.calls().find(id, envelope.isRepeated());
		}
		if (answer == null) {
			return null;
		}
		if (answer.exceptionType() != null) {
			return Outcome.failed(envelope, new ProcessCallException(this.supervision.hub, this.cell.id,
					answer.exceptionType(), answer.text(), null));
		}
		byte[] value = answer.value();
		return (value != null) ? Outcome.handled(envelope, this.supervision.codec.decode(value))
				: Outcome.failed(envelope, unavailable("a call was repeated: " + answer.reason(), null));
	}

	/**
	 * Buffer a reply from the deduplication table like that of a call which has changed
	 * nothing.
	 * @return what may be answered at once
	 */
	Outcome holdRecalled(Outcome outcome) {
		if (!isReady()) {
			return outcome;
		}
		synchronized (this.cell) {
			Instance instance = this.cell.instance();
			if (instance == null || instance.isRunnable()) {
				return outcome;
			}
			this.gate.hold(List.of(outcome), false);
		}
		return Outcome.dropped(outcome.envelope());
	}

	/**
	 * Hold an outcome back until the state that it rests on is safe, and before it what
	 * the handler has sent. That is lost if the instance has crashed, like the state.
	 * @param turn the turn in which it came
	 * @param readOnly whether it has changed nothing
	 * @return what may be answered at once
	 */
	Outcome hold(Turn turn, Outcome outcome, boolean readOnly) {
		List<Runnable> sent = turn.takeSent();
		if (!outcome.isFromHandler() || !isReady()) {
			sent.forEach(Runnable::run);
			return outcome;
		}
		Envelope envelope = outcome.envelope();
		if (!readOnly && outcome.error() != null && envelope.isCall() && !turn.isOwnershipConfirmed()
				&& holdCrashReply(outcome)) {
			return Outcome.dropped(envelope);
		}
		long id = readOnly ? 0 : envelope.callId();
		Answer answer = (id != 0) ? answer(outcome) : null;
		synchronized (this.cell) {
			Instance instance = this.cell.instance();
			boolean crashed = instance != null && instance.crash() != null;
			if (instance == null || (crashed && (outcome.error() != null || instance.isRunnable()))) {
				return outcome;
			}
			if (crashed) {
				// The handler does not know that its state is lost
				this.gate.hold(List.of(outcome), false);
				return Outcome.dropped(envelope);
			}
			// A loop saves its state when it wants to, and nothing waits for that
			boolean gated = !instance.isRunnable();
			if (gated && answer != null) {
				this.gate.calls().settle(id, envelope.settledBelow());
				this.gate.calls().add(id, answer, this.gate.size());
			}
			if (gated && this.gate.isHolding(readOnly)) {
				List<Outcome> outcomes = new ArrayList<>(sent.size() + 1);
				sent.forEach((sending) -> outcomes.add(Outcome.sent(envelope, sending)));
				outcomes.add(outcome);
				this.gate.hold(outcomes, readOnly);
				return Outcome.dropped(envelope);
			}
		}
		sent.forEach(Runnable::run);
		return outcome;
	}

	/**
	 * Buffer an exception that has crashed the instance until the ownership is confirmed.
	 * Nothing is saved for it, but a replaced instance may have thrown it because of its
	 * stale state.
	 * @return {@code false} if the instance has not crashed, or is a loop
	 */
	private boolean holdCrashReply(Outcome outcome) {
		synchronized (this.cell) {
			Instance instance = this.cell.instance();
			if (instance == null || instance.crash() == null || instance.isRunnable()) {
				return false;
			}
			this.gate.holdCrashReply(outcome);
		}
		request(this.cell::confirm).whenComplete((done, failure) -> {
			boolean held;
			synchronized (this.cell) {
				held = this.gate.takeCrashReply(outcome);
			}
			if (held && failure == null) {
				outcome.answer(this.supervision, this.cell.id);
			}
			else if (held) {
				fail(List.of(outcome), "it crashed, and the store refuses to confirm that this node owns it: "
						+ ErrorText.message(failure), outcome.error());
			}
			change(() -> this.gate.beside(-1));
		});
		return true;
	}

	private Answer answer(Outcome outcome) {
		Throwable error = outcome.error();
		if (error != null) {
			return Answer.failed(error.getClass().getName(), ErrorText.of(error));
		}
		try {
			return Answer.of(this.supervision.codec.encode(outcome.value()));
		}
		catch (RuntimeException | Error ex) {
			// Whoever called hears of it
			return Answer.notKept();
		}
	}

	/**
	 * Save the state. For the thread that has the turn.
	 */
	void save() {
		Instance instance = this.cell.requiredInstance();
		Throwable refusal;
		synchronized (this.cell) {
			refusal = this.gate.takeRefusal();
		}
		if (refusal != null) {
			instance.crash(refusal);
			return;
		}
		byte[] state;
		try {
			state = Callbacks.serialize(instance);
			if (state != null && !isSafe(state)) {
				Callbacks.check(instance, state);
			}
		}
		catch (Throwable ex) {
			Callbacks.keepInterrupt(ex);
			instance.crash(new IllegalStateException("The state cannot be saved: " + ErrorText.of(ex), ex));
			return;
		}
		Checkpoint checkpoint = null;
		boolean confirm;
		synchronized (this.cell) {
			if (this.gate.isUnderWay() || this.gate.isRefused()) {
				this.gate.compare(state);
				return;
			}
			confirm = this.gate.isConfirmationDue() && isReady();
			List<UnsavedMessage> unsaved = unsavedMessages();
			if ((this.gate.save(state, this.cell.reminders()) || !unsaved.isEmpty()) && isReady()) {
				checkpoint = this.cell.checkpoint(state).with(unsaved);
			}
		}
		if (checkpoint != null) {
			persist(checkpoint, state);
		}
		else if (confirm) {
			confirm(state);
		}
		else {
			saved(state);
		}
	}

	private void confirm(byte @Nullable [] state) {
		request(this.cell::confirm).whenComplete((done, failure) -> {
			if (failure != null) {
				refused(failure);
			}
			else {
				saved(state);
			}
		});
	}

	private void persist(Checkpoint checkpoint, byte @Nullable [] state) {
		List<UnsavedMessage> committing = checkpoint.messages();
		request(() -> this.cell.save(checkpoint)).whenComplete((done, failure) -> {
			if (failure != null) {
				refused(failure);
			}
			else {
				this.cell.noteSaved(state);
				settle(committing, true);
				saved(state);
			}
		});
	}

	private boolean isSafe(byte[] state) {
		synchronized (this.cell) {
			return this.gate.isSafe(state);
		}
	}

	private static CompletionStage<Void> request(Supplier<CompletionStage<Void>> request) {
		try {
			return request.get();
		}
		catch (Throwable ex) {
			Callbacks.keepInterrupt(ex);
			return CompletableFuture.failedStage(ex);
		}
	}

	private void saved(byte @Nullable [] state) {
		List<Outcome> free;
		synchronized (this.cell) {
			free = this.gate.end(state);
		}
		// Who stops or moves the process may count on its answers being given
		free.forEach((outcome) -> outcome.answer(this.supervision, this.cell.id));
		change(this.gate::open);
	}

	/**
	 * Have the instance crash, between two messages, over a state that will never be
	 * saved.
	 */
	private void refused(Throwable why) {
		change(() -> {
			List<Outcome> resting = this.gate
				.refuse(new IllegalStateException("The state cannot be saved: " + ErrorText.message(why), why));
			if (!resting.isEmpty() && resting.get(0).envelope() instanceof ReminderTick reminder && resting.stream()
				.allMatch((outcome) -> outcome.envelope() == reminder || outcome.envelope() instanceof Errand)) {
				// It would bring the next instance to the same state
				reminder.handled(true);
			}
		});
	}

	/**
	 * Change what waits, and wake whoever waits for that.
	 */
	void change(Runnable change) {
		this.cell.change(() -> {
			change.run();
			this.cell.notifyAll();
			return true;
		});
	}

	/**
	 * Fail what rests on a state that is lost with its instance.
	 * @param crash why the instance crashed
	 */
	void crashed(@Nullable Throwable crash) {
		List<Outcome> lost;
		synchronized (this.cell) {
			lost = this.gate.takeUnsaved();
		}
		settle(unsavedMessages(), false);
		// Unless another message is to blame, these may bring the next instance to the
		// same end
		if (crash != null && !this.cell.requiredInstance().hasCrashedOverMessage()) {
			blame(lost, crash);
		}
		fail(lost, "it crashed before its state was saved, and what the message has changed is lost: "
				+ ErrorText.of((crash != null) ? crash : new IllegalStateException("unknown")), crash);
	}

	/**
	 * Part with what is still held back when the cell has come to its end.
	 * @param regular whether the process was to end, so that its state means nothing
	 */
	void gone(boolean regular) {
		List<Outcome> left;
		synchronized (this.cell) {
			left = this.gate.takeAll();
		}
		List<UnsavedMessage> unsaved = unsavedMessages();
		settle(unsaved, false);
		// The state ends with the process, but an answer would promise the messages
		if (regular && unsaved.isEmpty()) {
			left.forEach((outcome) -> outcome.answer(this.supervision, this.cell.id));
			return;
		}
		if (regular) {
			// Or one whose handler stops its process would start it again for ever
			blame(left, unavailable(
					"it was stopped before its state was saved; a handler ends its own process with ProcessContext.stop",
					null));
		}
		// The next instance knows whether they count
		List<Envelope> repeated = left.stream()
			.filter((outcome) -> !outcome.isSent())
			.map(Outcome::envelope)
			.filter((envelope) -> envelope.callId() != 0)
			.toList();
		repeated.forEach(Envelope::repeat);
		CellEnd.turnAway(this.cell, repeated, false);
		fail(left.stream().filter((outcome) -> outcome.envelope().callId() == 0).toList(),
				"it has stopped here, and it is not known whether its last state was saved", null);
	}

	/**
	 * Count an attempt for the durable messages among some.
	 */
	private static void blame(List<Outcome> outcomes, Throwable cause) {
		for (Outcome outcome : outcomes) {
			if (outcome.envelope() instanceof DurableDelivery delivery) {
				delivery.handled(cause);
			}
		}
	}

	private void fail(List<Outcome> outcomes, String why, @Nullable Throwable cause) {
		for (Outcome outcome : outcomes) {
			try {
				if ((outcome.envelope().isCall() || outcome.envelope() instanceof DurableDelivery)
						&& !outcome.isSent()) {
					outcome.envelope().fail(unavailable(why, cause));
				}
			}
			catch (RuntimeException ex) {
				SafeLog.warn(Supervision.logger, this.supervision.text(this.cell.id, "an answer could not be sent"),
						ex);
			}
		}
	}

	private ProcessUnavailableException unavailable(String why, @Nullable Throwable cause) {
		return new ProcessUnavailableException(this.supervision.hub, this.cell.id,
				this.supervision.text(this.cell.id, why), cause);
	}

}
