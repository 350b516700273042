/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessCallException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.support.HubContext;
import io.processhub.observation.HubMonitor;
import io.processhub.work.AdaptiveSpinWait;

/**
 * Tracks the in-flight calls of this node, which are waiting for a reply from another
 * thread or node, and completes each with its reply or a timeout.
 */
public final class CallTable {

	private static final Duration SWEEP_INTERVAL = Duration.ofMillis(20);

	/**
	 * The number of in-flight calls above which a caller parks at once instead of
	 * spinning (busy-waiting) for a remote reply. Under such load, replies arrive in
	 * batches and too late for spinning to help.
	 */
	private static final int MAX_CALLS_FOR_SPINNING = Runtime.getRuntime().availableProcessors();

	private static final int LOCAL_SPINS = 50;

	/**
	 * The number of spins for a remote reply, enough for a round trip of about 100
	 * microseconds.
	 */
	private static final int REMOTE_SPINS = 200;

	private final AdaptiveSpinWait localSpinWait = new AdaptiveSpinWait(LOCAL_SPINS);

	private final AdaptiveSpinWait remoteSpinWait = new AdaptiveSpinWait(REMOTE_SPINS);

	private final HubContext context;

	private final PayloadSerializer payloads;

	private final HubMonitor monitor;

	private final DeliveryErrors errors;

	private final AtomicLong correlations;

	private final Map<Long, PendingCall> pending = new ConcurrentHashMap<>();

	private final AtomicBoolean sweeping = new AtomicBoolean();

	/**
	 * All calls with a lower correlation id have completed.
	 */
	private volatile long settledBelow = Long.MIN_VALUE;

	private volatile long correlationAtLastSweep = Long.MIN_VALUE;

	public CallTable(HubContext context, PayloadSerializer payloads, HubMonitor monitor, DeliveryErrors errors) {
		this.context = context;
		this.payloads = payloads;
		this.monitor = monitor;
		this.errors = errors;
		// Start at a random value, so that late replies to a hub that previously ran on
		// this member do not match new calls
		this.correlations = new AtomicLong(context.random().nextLong() >>> 2);
	}

	public int size() {
		return this.pending.size();
	}

	@Nullable PendingCall get(long correlation) {
		return this.pending.get(correlation);
	}

	/**
	 * Return the calls that are still waiting for a reply.
	 */
	Collection<PendingCall> all() {
		return this.pending.values();
	}

	/**
	 * Spin briefly for the reply to a call before the waiting thread parks.
	 */
	void spinForReply(PendingCall call) {
		if (call.hasReply()) {
			return;
		}
		if (call.member() == null) {
			this.localSpinWait.await(call::hasReply);
		}
		else if (size() <= MAX_CALLS_FOR_SPINNING) {
			this.remoteSpinWait.await(call::hasReply);
		}
	}

	public void replied(Frame frame) {
		PendingCall call = this.pending.get(frame.correlation());
		if (call == null) {
			return;
		}
		if (frame.body().readBoolean()) {
			replied(call, new SerializedReply(frame.body().readBytes(), null));
			return;
		}
		ProcessHubException failure = FailureCode.read(this.context.hubId(), call.processId(), frame.body());
		if (failure instanceof ProcessCallException thrown && frame.body().remaining() > 0) {
			replied(call, new SerializedReply(frame.body().readBytes(), thrown));
		}
		else if (failure instanceof ProcessNotFoundException && frame.body().readBoolean()) {
			// The handler has thrown the exception, so the called process is not missing
			call.failWithoutRetry(failure);
		}
		else {
			call.fail(failure);
		}
	}

	private void replied(PendingCall call, SerializedReply reply) {
		if (this.pending.remove(call.correlation(), call)) {
			call.replied(reply);
		}
	}

	/**
	 * Deserialize the exception that a remote handler threw, and record the call as
	 * failed in the metrics.
	 * @param known the failure without its cause, as read from the reply frame
	 * @param thrown the serialized exception
	 * @return the exception with which the call fails
	 */
	ProcessCallException read(PendingCall call, ProcessCallException known, byte[] thrown) {
		ProcessCallException failure = FailureCode.withCause(known, call.processId(), thrown,
				this.payloads.codec().withExceptions(call.declaredExceptions()));
		report(call, failure);
		return failure;
	}

	/**
	 * Deserialize the reply to a call, and record the outcome in the metrics.
	 * @throws ProcessHubException if the reply cannot be deserialized or is not of the
	 * type that the caller expects
	 */
	@Nullable Object read(PendingCall call, byte[] reply) {
		try {
			Object value = call.check(this.payloads.decode(call.processId(), "answer", reply));
			report(call, null);
			return value;
		}
		catch (RuntimeException | Error ex) {
			ProcessHubException failure = FailureCode.typed(this.context.hubId(), call.processId(), ex);
			report(call, failure);
			throw failure;
		}
	}

	/**
	 * Stop tracking a call.
	 * @param call the call, which may never have been tracked
	 * @param failure the failure of the call, or {@code null} if it succeeded
	 */
	void ended(PendingCall call, @Nullable ProcessHubException failure) {
		if (call.correlation() != 0 && this.pending.remove(call.correlation()) != null) {
			report(call, failure);
		}
	}

	private void report(PendingCall call, @Nullable ProcessHubException failure) {
		this.monitor.called(call.member() != null, failure,
				Duration.ofNanos(this.context.scheduler().nanosSince(call.waitingSince())));
	}

	void track(PendingCall call) {
		synchronized (call) {
			if (call.correlation() == 0) {
				call.waitFor(this.correlations.incrementAndGet(), this.context.scheduler().stamp());
				this.pending.put(call.correlation(), call);
			}
		}
		if (call.hasReply()) {
			this.pending.remove(call.correlation());
		}
		sweepLater();
	}

	private void sweepLater() {
		if (this.sweeping.compareAndSet(false, true)) {
			this.context.scheduler().schedule(SWEEP_INTERVAL, this::sweep);
		}
	}

	/**
	 * Return the correlation id below which no call is waiting for a reply any more.
	 */
	long settledBelow() {
		return this.settledBelow;
	}

	private void sweep() {
		try {
			failOverdueCalls();
		}
		finally {
			this.sweeping.set(false);
			if (!this.pending.isEmpty()) {
				sweepLater();
			}
		}
	}

	private void failOverdueCalls() {
		long now = this.context.scheduler().nanoTime();
		// A call gets its correlation id shortly before it is added to the table. To
		// avoid reporting such a call as completed, advance settledBelow no further than
		// the value that the id counter had at the previous sweep
		long[] oldest = { this.correlationAtLastSweep };
		this.correlationAtLastSweep = this.correlations.get();
		this.pending.forEach((correlation, call) -> {
			oldest[0] = Math.min(oldest[0], correlation);
			if (call.hasReply()) {
				this.pending.remove(correlation);
			}
			else if (now - call.deadline() > 0) {
				call.fail(this.errors.timedOut(call.processId(), call.creation()));
			}
		});
		this.settledBelow = oldest[0];
	}

}
