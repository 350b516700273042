/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.HubNode;
import io.processhub.ProcessReference;
import io.processhub.ProcessRole;
import io.processhub.directory.StoredSpec;
import io.processhub.process.HandoverAware;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessStart;
import io.processhub.process.ProcessTimer;
import io.processhub.process.RequestInfo;
import io.processhub.process.RequestOptions;
import io.processhub.process.When;
import io.processhub.state.EncodedState;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.Snapshot;
import io.processhub.state.WorkStatus;
import io.processhub.supervisor.definition.Replica;
import io.processhub.supervisor.persistence.InstanceHandle;

/**
 * One instance of a process, from a start until the next stop or crash. It holds the
 * application's object (the target), its timers and its background loop, and is the
 * {@link ProcessContext} that the target sees. Mutable fields are guarded by the monitor
 * of the cell, which is never exposed to user code.
 */
final class Instance implements ProcessContext, InstanceHandle {

	/**
	 * The maximum number of active timers per instance.
	 */
	static final int MAX_TIMERS = 10_000;

	static final ProcessTimer NO_TIMER = () -> {
	};

	private final Cell cell;

	private final StoredSpec spec;

	private volatile long epoch;

	private volatile ProcessRole role;

	private boolean roleChangePending;

	private boolean handledSuccessfully;

	private final ProcessStart cause;

	private @Nullable Object target;

	/**
	 * Whether the instance supports state handover, but started without a state.
	 */
	private volatile boolean lacksState;

	private volatile boolean restored;

	/**
	 * The state that another release has saved, if the class has no state in this
	 * release.
	 */
	private volatile @Nullable EncodedState unknownState;

	private @Nullable List<InstanceTimer> timers;

	private @Nullable InstanceLoop loop;

	private @Nullable InstanceStreams streams;

	private @Nullable Throwable crash;

	/**
	 * The exception of a handler that has been rolled back, if it counts as a crash.
	 */
	private volatile @Nullable Throwable deferredCrash;

	/**
	 * Whether the loop has returned without a crash, so that the state is consistent and
	 * is accessed only by the thread that has the turn.
	 */
	private boolean loopCompleted;

	/**
	 * Whether the crash was caused by a message other than one of the instance's own
	 * timers.
	 */
	private boolean overMessage;

	/**
	 * Whether the instance is being replaced in order to undo the changes of a handler.
	 * Such a replacement does not count as a crash.
	 */
	private volatile boolean rolledBack;

	private volatile @Nullable Reversal reversal;

	private int checks;

	private boolean ended;

	private boolean closed;

	/**
	 * Whether {@link #close()} has cancelled a timer, or has prevented one.
	 */
	private boolean lostTimers;

	Instance(Cell cell, StoredSpec spec, long epoch, ProcessRole role, ProcessStart cause) {
		this.cell = cell;
		this.spec = spec;
		this.epoch = epoch;
		this.role = role;
		this.cause = cause;
	}

	Cell cell() {
		return this.cell;
	}

	void epoch(long epoch) {
		this.epoch = epoch;
	}

	/**
	 * Switch to the role (active or passive) of the given replica. If the role changes
	 * and the replica is to be notified of it, mark that notification as pending.
	 */
	void role(Replica replica) {
		if (this.role != replica.role()) {
			this.role = replica.role();
			this.roleChangePending = replica.notifiedOfRole();
		}
	}

	/**
	 * Return whether the instance has yet to be notified of a role change.
	 */
	boolean isRoleChangePending() {
		return this.roleChangePending;
	}

	void target(Object target) {
		this.target = target;
	}

	@Nullable Object target() {
		return this.target;
	}

	Object requiredTarget() {
		Object current = this.target;
		Assert.state(current != null, "There is no instance");
		return current;
	}

	@Override
	public Object unwrappedTarget() {
		return this.cell.type().factory().unwrap(requiredTarget());
	}

	void lacksState(boolean lacksState) {
		this.lacksState = lacksState;
	}

	void restored() {
		this.restored = true;
	}

	boolean lacksState() {
		return this.lacksState;
	}

	/**
	 * Count a snapshot, and return whether to also check it for parts of the state that
	 * serialization loses. The check takes as long as persisting the snapshot, so it is
	 * applied only to the 1st, 2nd, 4th, 8th snapshot and so on.
	 */
	boolean isThoroughCheckDue() {
		synchronized (this.cell) {
			return Integer.bitCount(++this.checks) == 1;
		}
	}

	@Override
	public @Nullable EncodedState unknownState() {
		return this.unknownState;
	}

	void unknownState(EncodedState state) {
		this.unknownState = state;
	}

	@Override
	public @Nullable EncodedState captureState() {
		return InstanceCallbacks.serialize(this);
	}

	@Override
	public void verifyState(EncodedState state) {
		InstanceCallbacks.check(this, state);
	}

	@Override
	public @Nullable Snapshot copyState() {
		return this.cell.context.stateMonitor.copy(this);
	}

	@Override
	public boolean isStateful() {
		return this.cell.type().states().access() != null || this.target instanceof HandoverAware;
	}

	@Override
	public boolean isRunnable() {
		return this.target instanceof HubRunnable;
	}

	/**
	 * Start the loop, if this is a background process. Called by the thread that has the
	 * turn.
	 */
	void startLoop() {
		if (this.target instanceof HubRunnable runnable) {
			this.loop = new InstanceLoop(this, runnable);
			this.loop.start();
		}
	}

	@Override
	public void crash(Throwable cause) {
		boolean looping;
		synchronized (this.cell) {
			this.crash = (this.crash != null) ? this.crash : cause;
			close();
			looping = loop() != null;
		}
		startLoopTimeout(looping);
	}

	/**
	 * Start the timeout for the interrupted loop of a background process, after which the
	 * loop is abandoned if it has not returned.
	 */
	private void startLoopTimeout(boolean looping) {
		if (looping && this.loop != null) {
			this.loop.startTimeout();
		}
	}

	/**
	 * Notify the instance of its current role. Called by the thread that has the turn.
	 */
	void notifyRoleChange() {
		ProcessRole next;
		synchronized (this.cell) {
			this.roleChangePending = false;
			next = this.role;
		}
		Throwable error = InstanceCallbacks.roleChanged(this, next);
		if (error != null) {
			crash(error);
		}
	}

	/**
	 * Record that the instance has handled a message successfully.
	 */
	void handledSuccessfully() {
		this.handledSuccessfully = true;
	}

	boolean hasHandledSuccessfully() {
		return this.handledSuccessfully;
	}

	/**
	 * Return the streams that the instance publishes, creating the holder if necessary.
	 */
	InstanceStreams streams() {
		synchronized (this.cell) {
			if (this.streams == null) {
				this.streams = new InstanceStreams(this);
			}
			return this.streams;
		}
	}

	/**
	 * End the streams, if there are any. Called by the thread that has the turn.
	 * @param permanently whether the process stops permanently, so that no instance
	 * follows
	 */
	void endStreams(boolean permanently) {
		if (this.streams != null) {
			this.streams.end(permanently);
		}
	}

	// The caller of the methods from here to hasTimers() must hold the cell's monitor

	boolean hasSubscribers() {
		return this.streams != null && !this.streams.isEmpty();
	}

	/**
	 * Prevent further activity by cancelling the timers and interrupting the loop.
	 */
	void close() {
		this.closed = true;
		this.lostTimers |= hasTimers();
		if (this.timers != null) {
			this.timers.forEach(InstanceTimer::end);
			this.timers = null;
		}
		interruptLoop();
	}

	void interruptLoop() {
		if (this.loop != null) {
			this.loop.interrupt();
		}
	}

	boolean isClosed() {
		return this.closed;
	}

	/**
	 * Return the thread of the loop, or {@code null} if no loop is running.
	 */
	@Nullable Thread loop() {
		return (this.loop != null) ? this.loop.thread() : null;
	}

	/**
	 * Record that the loop has ended.
	 * @param error the exception from the loop, or {@code null} if it returned normally
	 * @param abandoned whether the loop is still running, because it has ignored its
	 * interrupt
	 */
	void loopEnded(@Nullable Throwable error, boolean abandoned) {
		if (!this.closed) {
			this.crash = error;
			this.ended = error == null;
			close();
		}
		if (this.crash == null && !abandoned && !this.loopCompleted) {
			this.loopCompleted = true;
			this.cell.persistence().onLoopCompleted();
		}
	}

	/**
	 * Return whether the hub may save the state between two messages. The state of a
	 * background process belongs to its loop until that loop has returned.
	 */
	boolean isSavedByHub() {
		return !isRunnable() || this.loopCompleted;
	}

	/**
	 * Return whether the instance has a timer or a subscriber, or would have one if it
	 * had not been closed.
	 */
	boolean hasWork() {
		return hasTimers() || this.lostTimers || hasSubscribers();
	}

	/**
	 * Have a new timer or subscriber recorded in the store.
	 */
	void recordWork() {
		if (this.cell.instance() == this && this.cell.persistence().onWorkAdded(this) && this.cell.turn() == null) {
			// Outside a handler, no turn would carry out the write
			this.cell.context.execute(this.cell::scheduleIfNeeded);
		}
	}

	@Override
	public WorkStatus workStatus() {
		if (this.cell.type().idle(id()) == null) {
			return WorkStatus.UNKNOWN;
		}
		if (hasWork()) {
			return WorkStatus.PRESENT;
		}
		return (this.cell.phase() == CellPhase.Phase.UP) ? WorkStatus.NONE : WorkStatus.UNKNOWN;
	}

	boolean hasTimers() {
		return this.timers != null && !this.timers.isEmpty();
	}

	/**
	 * Request a new instance with the last persisted state, because the handler of a
	 * durable message has failed.
	 */
	void rollBack(Throwable error) {
		this.rolledBack = true;
		crashedOverMessage();
		crash(error);
	}

	/**
	 * Discard all changes of the current message.
	 * @return the exception to throw into the handler
	 */
	MessageRefusedException refuseMessage(String reason) {
		MessageRefusedException refusal = new MessageRefusedException(this.cell.context.describe(id(),
				"the message is refused and its changes are discarded, because " + reason));
		rollBack(refusal);
		return refusal;
	}

	@Override
	public void beforeCheckpoint() {
		HandlerCommit.of(this).ifPresent(HandlerCommit::beforeCheckpoint);
	}

	@Override
	public void includeJournalEntries(boolean last) {
		HandlerCommit.of(this).map(HandlerCommit::journal).ifPresent((journal) -> journal.beforeSnapshot(last));
	}

	@Override
	public void afterCheckpoint(Snapshot snapshot) {
		HandlerCommit.of(this).ifPresent((commit) -> commit.afterCheckpoint(snapshot));
	}

	@Override
	public void revertTo(@Nullable EncodedState state) {
		boolean replaced;
		synchronized (this.cell) {
			Turn turn = this.cell.turn();
			if (turn != null) {
				turn.discardSent();
			}
			if (this.crash != null) {
				return;
			}
			// Replace the instance if it has called stop() or has buffered stream items,
			// because restoring its fields undoes neither
			replaced = this.ended || (this.streams != null && this.streams.hasUnreleasedItems());
		}
		if (this.reversal != null) {
			this.reversal = this.reversal.withState(state);
			return;
		}
		Reversal needed = Reversal.apply(this, state);
		this.reversal = needed.isComplete() ? null : needed;
		if (replaced || (needed.isComplete() && needed.requiresNewInstance())) {
			replace();
		}
	}

	/**
	 * Abandon the attempt to revert the state after a rollback. The application's object
	 * continues with the changes that could not be reverted, and snapshots contain them
	 * again.
	 */
	void cancelReversal() {
		this.reversal = null;
	}

	/**
	 * Request a new instance if a rollback could not revert the state of the
	 * application's object, unless this instance ends anyway. Called when the handler and
	 * its AOP advice have returned.
	 */
	void completeReversal() {
		if (this.reversal != null) {
			synchronized (this.cell) {
				if (!this.closed) {
					replace();
				}
			}
		}
	}

	@Override
	public void abandon(@Nullable EncodedState state) {
		if (crash() == null) {
			this.reversal = new Reversal(state, false, true, null);
		}
	}

	@Override
	public @Nullable Snapshot captureActualState() {
		return Reversal.capture(this);
	}

	@Override
	public boolean keepChangesSinceReversal() {
		Reversal incomplete = this.reversal;
		if (incomplete == null) {
			return true;
		}
		Snapshot current = captureActualState();
		if (!incomplete.isOutdatedBy(current)) {
			return true;
		}
		boolean superseded = incomplete.isSupersededBy(current, this);
		if (superseded) {
			cancelReversal();
		}
		return superseded;
	}

	/**
	 * Return the failed attempt to revert the application's object after a rollback, or
	 * {@code null} if there is none. While it exists, snapshots contain the earlier state
	 * that it holds, instead of the actual state of the object.
	 */
	@Nullable Reversal incompleteReversal() {
		return this.reversal;
	}

	/**
	 * Request a new instance, which starts once the state has been persisted.
	 */
	void replace() {
		synchronized (this.cell) {
			this.rolledBack = true;
			this.ended = true;
			close();
		}
	}

	/**
	 * Crash once the state has been persisted. An immediate crash would discard the
	 * changes of earlier messages, although a rollback has left the state intact.
	 */
	void crashAfterSave(Throwable cause) {
		this.deferredCrash = cause;
		replace();
	}

	@Nullable Throwable deferredCrash() {
		return this.deferredCrash;
	}

	boolean isRolledBack() {
		return this.rolledBack;
	}

	void crashedOverMessage() {
		this.overMessage = true;
	}

	@Override
	public boolean hasCrashedOverMessage() {
		return this.overMessage;
	}

	@Override
	public @Nullable Throwable crash() {
		return this.crash;
	}

	boolean isEnded() {
		return this.ended;
	}

	// Implementation of ProcessContext, which the application's object calls

	@Override
	public String id() {
		return this.spec.id();
	}

	@Override
	public String type() {
		return this.cell.type().currentName();
	}

	@Override
	public String hub() {
		return this.cell.context.hub;
	}

	@Override
	public HubNode node() {
		return this.cell.context.node;
	}

	@Override
	public @Nullable Object argument() {
		byte[] argument = this.spec.argument();
		return (argument != null) ? JsonStateSerializer.readArgument(this.cell.type().states().json(), argument,
				this.cell.context.codec::decode) : null;
	}

	@Override
	public <T> T argument(Class<T> type) {
		Assert.notNull(type, "'type' must not be null");
		Object argument = argument();
		if (!type.isInstance(argument)) {
			throw new IllegalStateException(this.cell.context.describe(id(), "the argument is %s, not a %s"
				.formatted((argument != null) ? "a " + argument.getClass().getName() : "missing", type.getName())));
		}
		return type.cast(argument);
	}

	@Override
	public @Nullable String tag() {
		return this.spec.tag();
	}

	@Override
	public Map<String, String> metadata() {
		return Collections.unmodifiableMap(this.spec.metadata());
	}

	@Override
	public long epoch() {
		return this.epoch;
	}

	@Override
	public ProcessRole role() {
		return this.role;
	}

	@Override
	public ProcessStart startCause() {
		return this.cause;
	}

	@Override
	public Optional<HubNode> previousNode() {
		return this.cell.previousNode(this.cause);
	}

	@Override
	public boolean isStateRestored() {
		return this.restored;
	}

	@Override
	public ProcessReference self() {
		return this.cell.context.references.apply(id());
	}

	@Override
	public Optional<String> messageKey() {
		synchronized (this.cell) {
			return (this.cell.current() instanceof DurableDelivery delivery) ? Optional.of(delivery.key())
					: Optional.empty();
		}
	}

	@Override
	public int attempt() {
		return (current() instanceof DurableDelivery delivery) ? delivery.attempt() : 1;
	}

	@Override
	public void request(String id, Object message) {
		Assert.notNull(id, "'id' must not be null");
		sendRequest(id, message, null);
	}

	@Override
	public void request(String id, Object message, Duration timeout) {
		Assert.notNull(id, "'id' must not be null");
		Assert.notNull(timeout, "'timeout' must not be null");
		sendRequest(id, message, timeout);
	}

	@Override
	public void request(Object task) {
		sendRequest(null, task, null);
	}

	@Override
	public void request(Object task, Duration timeout) {
		Assert.notNull(timeout, "'timeout' must not be null");
		sendRequest(null, task, timeout);
	}

	@Override
	public void request(String id, Object message, RequestOptions options) {
		Assert.notNull(id, "'id' must not be null");
		sendNamedRequest(id, message, options);
	}

	@Override
	public void request(Object task, RequestOptions options) {
		sendNamedRequest(null, task, options);
	}

	@Override
	public void cancelRequest(String name) {
		Assert.hasText(name, "'name' must not be empty");
		this.cell.context.listener.cancelRequest(StoredSender.forRequest(this), name);
	}

	@Override
	public int openRequests() {
		synchronized (this.cell) {
			return this.cell.persistence().requests().countExpected();
		}
	}

	@Override
	public int openRequests(String name) {
		Assert.hasText(name, "'name' must not be empty");
		synchronized (this.cell) {
			return this.cell.persistence().requests().countExpected(name);
		}
	}

	@Override
	public Optional<RequestInfo> currentRequest() {
		return (current() instanceof DurableDelivery delivery) ? delivery.request() : Optional.empty();
	}

	@Override
	public Instant now() {
		return Instant.ofEpochMilli(this.cell.context.scheduler.sharedTimeMillis());
	}

	private void sendNamedRequest(@Nullable String id, Object message, RequestOptions options) {
		Assert.notNull(message, "The request must not be null");
		Assert.notNull(options, "'options' must not be null");
		this.cell.context.listener.request(StoredSender.forRequest(this), id, message, options.timeout(), options);
	}

	private void sendRequest(@Nullable String id, Object message, @Nullable Duration timeout) {
		Assert.notNull(message, "The request must not be null");
		Assert.isTrue(timeout == null || isPositive(timeout), "'timeout' must be positive");
		this.cell.context.listener.request(StoredSender.forRequest(this), id, message, timeout, null);
	}

	@Override
	public boolean complete(@Nullable Object value) {
		return this.cell.context.listener.complete(StoredSender.forResult(this), value, null);
	}

	@Override
	public boolean completeExceptionally(Throwable exception) {
		Assert.notNull(exception, "'exception' must not be null");
		return this.cell.context.listener.complete(StoredSender.forResult(this), null, exception);
	}

	@Override
	public <T> Optional<T> lastItem(Class<T> type) {
		Assert.notNull(type, "'type' must not be null");
		Envelope current = current();
		return (current != null && current.isCall() && current.message() instanceof StreamCall call
				&& call.lastItem().length > 0)
						? Optional.ofNullable(type.cast(this.cell.context.codec.decode(call.lastItem())))
						: Optional.empty();
	}

	@Override
	public CompletableFuture<Void> callCancelled() {
		Envelope current = current();
		return (current != null) ? current.cancellation() : new CompletableFuture<>();
	}

	private @Nullable Envelope current() {
		synchronized (this.cell) {
			return (this.cell.instance() == this) ? this.cell.current() : null;
		}
	}

	@Override
	public CompletableFuture<Void> checkpoint() {
		if (this.crash instanceof MessageRefusedException refusal) {
			throw refusal;
		}
		HandlerCommit.of(this).map(HandlerCommit::atomic).ifPresent(AtomicHandler::checkCheckpointAllowed);
		return this.cell.persistence().checkpoint(this);
	}

	@Override
	public void remind(String name, When when, Object message) {
		Assert.hasText(name, "'name' must not be empty");
		Assert.notNull(when, "'when' must not be null");
		Assert.notNull(message, "'message' must not be null");
		ReminderScheduler.set(this, name, when, message);
	}

	@Override
	public boolean cancelReminder(String name) {
		Assert.notNull(name, "'name' must not be null");
		return ReminderScheduler.cancel(this, name);
	}

	@Override
	public Map<String, Instant> reminders() {
		return ReminderScheduler.due(this.cell);
	}

	@Override
	public void stop() {
		boolean[] looping = new boolean[1];
		this.cell.change(() -> {
			// The rolledBack flag would cause a new instance to be started, but stop()
			// must end the process, so clear the flag. Keep it if the instance has
			// crashed
			this.rolledBack &= this.crash != null;
			if (this.cell.instance() != this || this.closed) {
				return false;
			}
			this.ended = true;
			close();
			looping[0] = loop() != null;
			return true;
		});
		startLoopTimeout(looping[0]);
	}

	@Override
	public ProcessTimer scheduleOnce(Duration delay, Object message) {
		return schedule(InstanceTimer.Kind.ONCE, delay, Duration.ZERO, message);
	}

	@Override
	public ProcessTimer scheduleAtFixedRate(Duration initialDelay, Duration period, Object message) {
		Assert.isTrue(isPositive(period), "'period' must be positive");
		return schedule(InstanceTimer.Kind.FIXED_RATE, initialDelay, period, message);
	}

	@Override
	public ProcessTimer scheduleWithFixedDelay(Duration initialDelay, Duration delay, Object message) {
		Assert.isTrue(isPositive(delay), "'delay' must be positive");
		return schedule(InstanceTimer.Kind.FIXED_DELAY, initialDelay, delay, message);
	}

	private static boolean isPositive(Duration duration) {
		return !duration.isNegative() && !duration.isZero();
	}

	private ProcessTimer schedule(InstanceTimer.Kind kind, Duration initialDelay, Duration period, Object message) {
		Assert.notNull(message, "'message' must not be null");
		InstanceTimer timer = new InstanceTimer(this, message, kind, period);
		synchronized (this.cell) {
			if (this.closed) {
				this.lostTimers = true;
				recordWork();
				return NO_TIMER;
			}
			if (this.timers == null) {
				this.timers = new ArrayList<>(1);
			}
			Assert.state(this.timers.size() < MAX_TIMERS, () -> this.cell.context.describe(id(),
					"it has %d timers already, which is the maximum".formatted(MAX_TIMERS)));
			this.timers.add(timer);
			recordWork();
		}
		timer.start(initialDelay.isNegative() ? Duration.ZERO : initialDelay);
		return timer;
	}

	void forget(InstanceTimer timer) {
		synchronized (this.cell) {
			if (this.timers != null) {
				this.timers.remove(timer);
			}
		}
	}

	@Override
	public String toString() {
		return this.cell.context.describe(id(), "epoch " + this.epoch);
	}

}
