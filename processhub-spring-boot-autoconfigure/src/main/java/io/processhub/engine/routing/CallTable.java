/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessCallException;
import io.processhub.ProcessHubException;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.support.HubContext;
import io.processhub.observation.HubMonitor;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.work.Lookout;

/**
 * Tracks the calls of this node that wait for an answer from another thread or node, and
 * completes each with its answer or its timeout.
 *
 * @since 0.1.0
 */
public final class CallTable {

	private static final Duration SWEEP_INTERVAL = Duration.ofMillis(20);

	/**
	 * With more calls in progress than this, answers of other nodes come in batches, and
	 * too late to look out for.
	 */
	private static final int MANY = Runtime.getRuntime().availableProcessors();

	private static final int LOCAL_LOOKS = 50;

	/**
	 * Enough for a round trip of about 100 microseconds.
	 */
	private static final int REMOTE_LOOKS = 200;

	private final Lookout forLocalAnswers = new Lookout(LOCAL_LOOKS);

	private final Lookout forRemoteAnswers = new Lookout(REMOTE_LOOKS);

	private final HubContext context;

	private final PayloadSerializer payloads;

	private final HubMonitor monitor;

	private final DeliveryErrors errors;

	private final AtomicLong correlations;

	private final Map<Long, PendingCall> pending = new ConcurrentHashMap<>();

	private final AtomicBoolean sweeping = new AtomicBoolean();

	/**
	 * Calls below this have ended.
	 */
	private volatile long settledBelow = Long.MIN_VALUE;

	private volatile long lastSeen = Long.MIN_VALUE;

	public CallTable(HubContext context, PayloadSerializer payloads, HubMonitor monitor, DeliveryErrors errors) {
		this.context = context;
		this.payloads = payloads;
		this.monitor = monitor;
		this.errors = errors;
		// Answers to a hub that ran on this member before must not fit
		this.correlations = new AtomicLong(context.random().nextLong() >>> 2);
	}

	public int size() {
		return this.pending.size();
	}

	@Nullable PendingCall get(long correlation) {
		return this.pending.get(correlation);
	}

	/**
	 * Return the calls that have no answer yet.
	 */
	Collection<PendingCall> all() {
		return this.pending.values();
	}

	/**
	 * Wait a moment for the answer to a call, before the thread sleeps.
	 */
	void lookOut(PendingCall call) {
		if (call.isAnswered()) {
			return;
		}
		if (call.member() == null) {
			this.forLocalAnswers.await(call::isAnswered);
		}
		else if (size() <= MANY) {
			this.forRemoteAnswers.await(call::isAnswered);
		}
	}

	public void replied(Frame frame) {
		PendingCall call = this.pending.get(frame.correlation());
		if (call == null) {
			return;
		}
		if (frame.body().readBoolean()) {
			replied(call, new SentAnswer(frame.body().readBytes(), null));
			return;
		}
		ProcessHubException failure = FailureCode.read(this.context.hubId(), call.processId(), frame.body());
		if (failure instanceof ProcessCallException thrown && frame.body().remaining() > 0) {
			replied(call, new SentAnswer(frame.body().readBytes(), thrown));
		}
		else {
			call.fail(failure);
		}
	}

	private void replied(PendingCall call, SentAnswer answer) {
		if (this.pending.remove(call.correlation(), call)) {
			call.replied(answer);
		}
	}

	/**
	 * Read the exception of a handler, with which a call ends.
	 * @param known what is known without it
	 * @param thrown what was sent
	 * @return the failure of the call
	 */
	ProcessCallException read(PendingCall call, ProcessCallException known, byte[] thrown) {
		List<Class<?>> declared = (call.message() instanceof MethodInvocation invocation)
				? invocation.declaredExceptions() : List.of();
		ProcessCallException failure = FailureCode.withCause(known, call.processId(), thrown,
				this.payloads.codec().withExceptions(declared));
		report(call, failure);
		return failure;
	}

	/**
	 * Read the answer to a call, which ends with it.
	 * @param answer what was sent
	 * @return the answer
	 * @throws ProcessHubException if it is none that the caller expects, or cannot be
	 * read
	 */
	@Nullable Object read(PendingCall call, byte[] answer) {
		try {
			Object value = call.check(this.payloads.decode(call.processId(), "answer", answer));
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
	 * @param call the call, which may not have been tracked
	 * @param failure why there is no answer, or {@code null} if there is one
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
		if (call.isAnswered()) {
			this.pending.remove(call.correlation());
		}
		if (this.sweeping.compareAndSet(false, true)) {
			this.context.scheduler().schedule(SWEEP_INTERVAL, this::sweep);
		}
	}

	/**
	 * Return below which correlation no call waits for an answer any more.
	 */
	long settledBelow() {
		return this.settledBelow;
	}

	private void sweep() {
		long now = this.context.scheduler().nanoTime();
		// What has a number since the last time may not be in the table yet
		long[] oldest = { this.lastSeen };
		this.lastSeen = this.correlations.get();
		this.pending.forEach((correlation, call) -> {
			oldest[0] = Math.min(oldest[0], correlation);
			if (call.isAnswered()) {
				this.pending.remove(correlation);
			}
			else if (now - call.deadline() > 0) {
				call.fail(this.errors.timedOut(call.processId(), call.creation()));
			}
		});
		this.settledBelow = oldest[0];
		this.sweeping.set(false);
		if (!this.pending.isEmpty() && this.sweeping.compareAndSet(false, true)) {
			this.context.scheduler().schedule(SWEEP_INTERVAL, this::sweep);
		}
	}

}
