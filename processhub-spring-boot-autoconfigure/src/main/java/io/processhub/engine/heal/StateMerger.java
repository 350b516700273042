/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.heal;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.apache.commons.logging.Log;

import io.processhub.CallTimeoutException;
import io.processhub.HubNotRunningException;
import io.processhub.HubPartitionedException;
import io.processhub.MailboxFullException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessUnavailableException;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.replication.ReplicatedStates;
import io.processhub.engine.routing.MessageSender;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.registry.Registry;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.StateOffer;
import io.processhub.supervisor.UnmergedState;
import io.processhub.time.Backoff;

/**
 * Resolves split-brain conflicts. If both sides of a network partition ran a process and
 * the instance on this node was stopped, this class offers its state to the surviving
 * instance for merging.
 */
public final class StateMerger {

	private static final Log logger = EscapingLog.of(StateMerger.class);

	/**
	 * How long to keep trying to deliver the state to the surviving instance. That
	 * instance may be migrating, because the partition has only just healed.
	 */
	private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(1);

	/**
	 * How long to wait for a reply before an idempotent offer is repeated. The time
	 * doubles with each attempt, so that an offer gets through a long mailbox.
	 */
	private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(15);

	/**
	 * The maximum number of attempts that end without a result. The limit is low, because
	 * a merged state that cannot be saved crashes the surviving instance each time.
	 */
	private static final int MAX_ATTEMPTS = 3;

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(200));

	/**
	 * The maximum number of states that are being sent to surviving instances at the same
	 * time.
	 */
	private static final int MAX_IN_FLIGHT = 64;

	/**
	 * The time after which a delivery no longer counts against {@link #MAX_IN_FLIGHT}, so
	 * that instances that hang do not delay the merges of other processes.
	 */
	private static final Duration SLOW_THRESHOLD = Duration.ofSeconds(1);

	private final HubContext context;

	private final Registry registry;

	private final ProcessSupervisor supervisor;

	private final MessageSender sender;

	private final NodeReadiness readiness;

	private final Rejoin rejoin;

	private final ReplicatedStates replicated;

	private final Executor workers;

	private final RateLimitedLog warnings;

	private final Deque<Offer> waiting = new ArrayDeque<>();

	private int inFlight;

	private final AtomicInteger undelivered = new AtomicInteger();

	private final AtomicLong sequence = new AtomicLong();

	public StateMerger(HubContext context, Registry registry, ProcessSupervisor supervisor, MessageSender sender,
			NodeReadiness readiness, Rejoin rejoin, ReplicatedStates replicated, Executor workers) {
		this.context = context;
		this.registry = registry;
		this.supervisor = supervisor;
		this.sender = sender;
		this.readiness = readiness;
		this.rejoin = rejoin;
		this.replicated = replicated;
		this.workers = workers;
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Return whether no state is currently being sent to a surviving instance.
	 */
	public boolean isIdle() {
		return this.undelivered.get() == 0;
	}

	/**
	 * Call {@link #review(String)} for all stopped instances whose state has not been
	 * merged yet. Does nothing while this node has no quorum or a stale view, or the hub
	 * is not running.
	 */
	public void review() {
		this.supervisor.states().unmergedStates().forEach(this::review);
	}

	/**
	 * Decide what to do with the state of a stopped instance. The state is kept if the
	 * process is going to resume on this node. Otherwise it is sent to the surviving
	 * instance if it can be merged, and discarded if not.
	 */
	public void review(String id) {
		UnmergedState left = this.supervisor.states().unmergedStates().get(id);
		if (left != null && this.readiness.mayAct()) {
			review(id, left);
		}
	}

	private void review(String id, UnmergedState left) {
		String instance = ReplicaId.of(id, left.assignment().replica());
		ProcessRecord record = this.registry.get(instance);
		ProcessRecord assigned = (record != null) ? record : this.rejoin.missingRecord(instance);
		if (assigned != null && InstanceCheck.isContinued(left.assignment(), assigned)) {
			// The instance that left this unmerged state still has its assignment. Keep
			// the state, because the process resumes with it when it restarts on this
			// node
			return;
		}
		// Do not send the state of a replicated process type for merging. Such state
		// never diverges during a network partition, so a merge would apply the same
		// changes twice
		if (this.supervisor.states().removeUnmergedState(id, left) && record != null && left.mergeable()
				&& !this.replicated.isReplicated(record.spec().type())) {
			offer(new Offer(id, left.assignment().replica(), message(left.state()), new CompletableFuture<>()));
		}
	}

	private StateOffer message(byte[] state) {
		String name = this.context.node().id() + ":" + this.sequence.incrementAndGet();
		long hash = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
		return new StateOffer(hash | Long.MIN_VALUE, state);
	}

	private void offer(Offer offer) {
		this.undelivered.incrementAndGet();
		synchronized (this) {
			if (this.inFlight == MAX_IN_FLIGHT) {
				this.waiting.add(offer);
				return;
			}
			this.inFlight++;
		}
		begin(offer);
	}

	private void begin(Offer offer) {
		TimeLimit.withTimeout(this.context, offer.ended(), SLOW_THRESHOLD, () -> null).thenRun(this::next);
		this.workers.execute(() -> deliver(offer, this.context.now() + DELIVERY_TIMEOUT.toNanos(), 0));
	}

	/**
	 * Send an offer, and retry after a transient failure.
	 * @param attempts the number of earlier attempts that have ended without a result
	 */
	private void deliver(Offer offer, long deadline, int attempts) {
		Duration timeout = ATTEMPT_TIMEOUT.multipliedBy(1L << attempts);
		this.sender.call(offer.id(), offer.replica(), offer.message(), null, timeout).whenComplete((nothing, error) -> {
			if (error != null) {
				Throwable failure = FailureCode.unwrap(error);
				int made = attempts + (offer.isWithoutResult(failure) ? 1 : 0);
				if (offer.isRetryableAfter(failure) && made < MAX_ATTEMPTS && this.context.now() - deadline < 0) {
					this.context.scheduler()
						.schedule(this.context.delay(BACKOFF),
								() -> this.workers.execute(() -> deliver(offer, deadline, made)));
					return;
				}
				warn(offer, failure, made > 0 || failure instanceof HubPartitionedException
						|| failure instanceof HubNotRunningException);
			}
			this.undelivered.decrementAndGet();
			offer.ended().complete(null);
		});
	}

	private void warn(Offer offer, Throwable failure, boolean uncertain) {
		String result = uncertain ? "may not have been merged into the other instance"
				: "could not be merged into the other instance, and is lost";
		this.warnings.warn(() -> "Hub '%s', process '%s': the state of its instance on %s %s: %s"
			.formatted(this.context.hubId(), offer.id(), this.context.node(), result, ErrorText.message(failure)));
	}

	private void next() {
		Offer next;
		synchronized (this) {
			next = this.waiting.poll();
			if (next == null) {
				this.inFlight--;
				return;
			}
		}
		begin(next);
	}

	/**
	 * The state of a stopped instance that is to be sent to the surviving instance for
	 * merging.
	 */
	private record Offer(String id, int replica, StateOffer message, CompletableFuture<Void> ended) {

		boolean isRetryableAfter(Throwable failure) {
			return is(MailboxFullException.class, failure) || isWithoutResult(failure)
					|| is(HubPartitionedException.class, failure);
		}

		boolean isWithoutResult(Throwable failure) {
			return is(CallTimeoutException.class, failure) || is(ProcessUnavailableException.class, failure);
		}

		/**
		 * Return whether the delivery has failed with an exception of the given type. A
		 * failure that names another process was thrown by {@code mergeState}.
		 */
		private boolean is(Class<? extends ProcessHubException> type, Throwable failure) {
			return type.isInstance(failure) && this.id.equals(type.cast(failure).getProcessId());
		}

	}

}
