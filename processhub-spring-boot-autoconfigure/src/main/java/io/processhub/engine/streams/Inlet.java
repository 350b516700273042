/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.routing.StreamRequest;
import io.processhub.supervisor.MethodCall;

/**
 * The subscriber's end of a subscription. It calls the streaming method, requests as many
 * items as fit into its window, and calls the method again whenever the stream is
 * interrupted. Each call gets a new subscription number, so that late messages of an
 * earlier call are ignored.
 */
final class Inlet implements Delivery.Source {

	private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

	private static final Duration LAST_PAUSE = Duration.ofSeconds(2);

	private final Inlets inlets;

	private final StreamLine line;

	private final StreamRequest request;

	private final Delivery delivery;

	/**
	 * The serialized invocation, which preserves the arguments of the first call.
	 */
	private volatile @Nullable MethodCall method;

	// The following fields are guarded by this object's monitor

	private Stage stage = Stage.BROKEN;

	private long number;

	/**
	 * The reply to the last successful call, or {@code null} if no call has succeeded
	 * yet.
	 */
	private @Nullable Offer offer;

	private long received;

	private long granted;

	private byte[] lastItem = new byte[0];

	private Duration pause = FIRST_PAUSE;

	Inlet(Inlets inlets, StreamLine line, StreamRequest request, Flow.Subscriber<Object> subscriber,
			Executor executor) {
		this.inlets = inlets;
		this.line = line;
		this.request = request;
		this.delivery = new Delivery(subscriber, this, executor);
	}

	Delivery delivery() {
		return this.delivery;
	}

	/**
	 * Call the streaming method if the subscription is disconnected, unless more than a
	 * window of items is still queued for the subscriber.
	 */
	void connect() {
		long call;
		byte[] last;
		boolean first;
		synchronized (this) {
			first = this.offer == null;
			if (this.stage != Stage.BROKEN || (this.offer != null && this.delivery.waiting() > this.offer.window())) {
				return;
			}
			this.stage = Stage.CALLING;
			this.number = this.inlets.renumber(this, this.number);
			call = this.number;
			last = this.lastItem;
		}
		this.inlets.call(this.request, this::method, call, last, first).whenComplete((answer, failure) -> {
			if (failure == null) {
				answered(call, answer);
			}
			else {
				failed(FailureCode.unwrap(failure));
			}
		});
	}

	private MethodCall method() {
		MethodCall known = this.method;
		if (known == null) {
			known = MethodCall.of(this.request.invocation(), this.line.payloads().codec());
			this.method = known;
		}
		return known;
	}

	private void answered(long call, Offer answer) {
		boolean wanted;
		synchronized (this) {
			wanted = this.stage == Stage.CALLING;
			if (wanted) {
				this.stage = Stage.OPEN;
				this.offer = answer;
				this.received = 0;
				this.granted = 0;
			}
		}
		if (!wanted) {
			this.line.unsubscribe(answer.member(), call);
		}
		else if (this.line.isMember(answer.member())) {
			demand(true);
		}
		else {
			breakOff(call, true);
		}
	}

	private void failed(Throwable failure) {
		boolean first;
		synchronized (this) {
			first = this.offer == null;
		}
		if (!first && this.inlets.mayPass(this.request, failure)) {
			connectLater();
		}
		else if (!first && StreamCalls.isGone(this.request, failure)) {
			close();
			this.delivery.end(() -> null);
		}
		else {
			fail(failure);
		}
	}

	private void connectLater() {
		Duration delay;
		synchronized (this) {
			if (this.stage == Stage.CLOSED) {
				return;
			}
			this.stage = Stage.PAUSED;
			delay = this.pause;
			this.pause = Collections.min(List.of(delay.multipliedBy(2), LAST_PAUSE));
		}
		this.line.context().scheduler().schedule(delay, () -> {
			synchronized (this) {
				this.stage = (this.stage == Stage.PAUSED) ? Stage.BROKEN : this.stage;
			}
			this.inlets.execute(this::connect);
		});
	}

	/**
	 * Grant credit to the node of the process for the free part of the window.
	 * @param asking whether to send the credit even if it has barely changed, and to
	 * request the number of items sent so far
	 */
	void demand(boolean asking) {
		String member;
		long call;
		long limit;
		synchronized (this) {
			if (this.stage != Stage.OPEN || this.offer == null) {
				return;
			}
			limit = Math.max(this.granted, this.received + this.offer.window() - this.delivery.waiting());
			if (!asking && limit - this.granted < Math.max(1, this.offer.window() / 2)) {
				return;
			}
			this.granted = limit;
			member = this.offer.member();
			call = this.number;
		}
		this.line.send(member, call, Frame.begin(MessageKind.DEMAND, call, 12).writeLong(limit).writeBoolean(asking));
	}

	/**
	 * Queue received items for the subscriber, or resubscribe if earlier items were lost.
	 * @return whether the items belong to the currently open stream
	 */
	boolean receive(String member, long call, Items items) {
		boolean complete;
		synchronized (this) {
			if (this.stage != Stage.OPEN || this.number != call || this.offer == null
					|| !this.offer.member().equals(member)) {
				return false;
			}
			complete = items.first() == this.received;
			if (complete) {
				this.pause = FIRST_PAUSE;
				this.received += items.items().size();
				this.lastItem = items.items().isEmpty() ? this.lastItem : items.items().get(items.items().size() - 1);
				this.delivery.add(items.items());
			}
		}
		StreamEnd end = items.end();
		if (!complete || (end != null && end.kind() == StreamEnd.Kind.BROKEN)) {
			breakOff(call, !complete);
		}
		else if (end != null) {
			close(false);
			this.delivery.end(() -> end.error(this.line, this.request.processId()));
		}
		this.delivery.signalSoon();
		return true;
	}

	/**
	 * Resubscribe if the items come from a member that no longer runs the hub.
	 */
	void left(Predicate<String> isGone) {
		long call;
		synchronized (this) {
			if (this.stage != Stage.OPEN || this.offer == null || !isGone.test(this.offer.member())) {
				return;
			}
			call = this.number;
		}
		breakOff(call, false);
	}

	/**
	 * Abandon the current stream, and call the method again.
	 * @param unexpected whether messages were lost, in which case the call is made after
	 * a backoff because the loss may recur
	 */
	private void breakOff(long call, boolean unexpected) {
		String member;
		synchronized (this) {
			if (this.stage != Stage.OPEN || this.number != call || this.offer == null) {
				return;
			}
			this.stage = unexpected ? Stage.PAUSED : Stage.BROKEN;
			member = this.offer.member();
		}
		if (unexpected) {
			this.line.unsubscribe(member, call);
			connectLater();
		}
		else {
			this.inlets.execute(this::connect);
		}
	}

	@Override
	public Object read(byte[] item) {
		return Objects.requireNonNull(this.line.payloads().decode(this.request.processId(), "item of a stream", item),
				"An item must not be null");
	}

	@Override
	public void taken() {
		demand(false);
		connect();
	}

	@Override
	public void close() {
		close(true);
	}

	/**
	 * Close the subscription.
	 * @param telling whether to notify the node of the process, which is unnecessary if
	 * that node has ended the stream
	 */
	private void close(boolean telling) {
		Offer open;
		long call;
		synchronized (this) {
			open = (this.stage == Stage.OPEN) ? this.offer : null;
			this.stage = Stage.CLOSED;
			call = this.number;
		}
		this.inlets.remove(call);
		if (open != null && telling) {
			this.line.unsubscribe(open.member(), call);
		}
	}

	/**
	 * Fail the stream after the items already received, unless it has ended.
	 */
	void fail(Throwable error) {
		close();
		this.delivery.end(() -> error);
	}

	@Override
	public String toString() {
		return "process '%s' of hub '%s'".formatted(this.request.processId(), this.line.hub());
	}

	/**
	 * The connection state of a subscription.
	 */
	private enum Stage {

		/** No stream is open, and the method has to be called. */
		BROKEN,

		/** The method will be called after a backoff. */
		PAUSED,

		/** The call of the method is in flight. */
		CALLING,

		/** The stream is open and receives items. */
		OPEN,

		/** The subscription has ended. */
		CLOSED

	}

}
