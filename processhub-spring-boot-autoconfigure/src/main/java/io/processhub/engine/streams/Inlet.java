/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.time.Duration;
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
import io.processhub.time.Backoff;

/**
 * The subscriber's end of a subscription. It calls the streaming method, and calls it
 * again whenever the stream is interrupted. It requests as many items as fit into its
 * <em>window</em>, the maximum number of items that may be in flight or queued on this
 * node. Each call gets a new subscription number, so that late messages of an earlier
 * call are ignored.
 */
final class Inlet implements BufferedSubscription.Source {

	private static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(50), Duration.ofSeconds(2));

	private final Inlets inlets;

	private final StreamTransport transport;

	private final StreamRequest request;

	private final BufferedSubscription delivery;

	/**
	 * The serialized invocation, which is cached so that a repeated call has the same
	 * arguments as the first.
	 */
	private volatile @Nullable MethodCall method;

	// The following fields are guarded by this object's monitor

	private Stage stage = Stage.DISCONNECTED;

	private long number;

	/**
	 * The reply to the last successful call, or {@code null} if no call has succeeded
	 * yet.
	 */
	private @Nullable StreamOpenReply openReply;

	private long received;

	private long granted;

	private byte[] lastItem = new byte[0];

	private int retries;

	Inlet(Inlets inlets, StreamTransport transport, StreamRequest request, Flow.Subscriber<Object> subscriber,
			Executor executor) {
		this.inlets = inlets;
		this.transport = transport;
		this.request = request;
		this.delivery = new BufferedSubscription(subscriber, this, executor);
	}

	BufferedSubscription delivery() {
		return this.delivery;
	}

	synchronized boolean isConnecting() {
		return this.stage == Stage.CALLING || this.stage == Stage.BACKING_OFF;
	}

	/**
	 * Call the streaming method to open the stream, if the subscription is disconnected.
	 * Does nothing while more items from the previous stream are queued for the
	 * subscriber than the window allows in flight.
	 */
	void connect() {
		long call;
		byte[] last;
		boolean first;
		synchronized (this) {
			first = this.openReply == null;
			if (this.stage != Stage.DISCONNECTED
					|| (this.openReply != null && this.delivery.waiting() > this.openReply.window())) {
				return;
			}
			this.stage = Stage.CALLING;
			this.number = this.inlets.renumber(this, this.number);
			call = this.number;
			last = this.lastItem;
		}
		this.inlets.call(this.request, this::method, call, last, first).whenComplete((reply, failure) -> {
			if (failure == null) {
				opened(call, reply);
			}
			else {
				failed(FailureCode.unwrap(failure));
			}
		});
	}

	private MethodCall method() {
		MethodCall known = this.method;
		if (known == null) {
			known = MethodCall.of(this.request.invocation(), this.transport.payloads().codec());
			this.method = known;
		}
		return known;
	}

	private void opened(long call, StreamOpenReply reply) {
		boolean wanted;
		synchronized (this) {
			wanted = this.stage == Stage.CALLING;
			if (wanted) {
				this.stage = Stage.OPEN;
				this.openReply = reply;
				this.received = 0;
				this.granted = 0;
			}
		}
		if (!wanted) {
			this.transport.unsubscribe(reply.member(), call);
		}
		else if (this.transport.isMember(reply.member())) {
			demand(true);
		}
		else {
			reconnect(call, true);
		}
	}

	private void failed(Throwable failure) {
		boolean first;
		synchronized (this) {
			first = this.openReply == null;
		}
		if (!first && this.inlets.isTransient(this.request, failure)) {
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
			this.stage = Stage.BACKING_OFF;
			delay = this.transport.context().delay(BACKOFF, this.retries++);
		}
		this.transport.context().scheduler().schedule(delay, () -> {
			synchronized (this) {
				this.stage = (this.stage == Stage.BACKING_OFF) ? Stage.DISCONNECTED : this.stage;
			}
			this.inlets.execute(this::connect);
		});
	}

	/**
	 * Grant credit to the node of the process, which means raising the total number of
	 * items that it may send. The new limit fills up the window. It is only sent if it
	 * has grown by at least half a window.
	 * @param heartbeat whether this is a heartbeat, which is sent in any case and asks
	 * for the number of items sent so far
	 */
	void demand(boolean heartbeat) {
		String member;
		long call;
		long limit;
		synchronized (this) {
			if (this.stage != Stage.OPEN || this.openReply == null) {
				return;
			}
			limit = Math.max(this.granted, this.received + this.openReply.window() - this.delivery.waiting());
			if (!heartbeat && limit - this.granted < Math.max(1, this.openReply.window() / 2)) {
				return;
			}
			this.granted = limit;
			member = this.openReply.member();
			call = this.number;
		}
		this.transport.send(member, call,
				Frame.begin(MessageKind.DEMAND, call, 12).writeLong(limit).writeBoolean(heartbeat));
	}

	/**
	 * Queue received items for the subscriber, or resubscribe if earlier items were lost.
	 * @return whether the items belong to the currently open stream
	 */
	boolean receive(String member, long call, ItemBatch items) {
		boolean complete;
		synchronized (this) {
			if (this.stage != Stage.OPEN || this.number != call || this.openReply == null
					|| !this.openReply.member().equals(member)) {
				return false;
			}
			complete = items.first() == this.received;
			if (complete) {
				this.retries = 0;
				this.received += items.items().size();
				this.lastItem = items.items().isEmpty() ? this.lastItem : items.items().getLast();
				this.delivery.add(items.items());
			}
		}
		StreamEnd end = items.end();
		if (!complete || (end != null && end.kind() == StreamEnd.Kind.BROKEN)) {
			reconnect(call, !complete);
		}
		else if (end != null) {
			close(false);
			this.delivery.end(() -> end.error(this.transport, this.request.processId()));
		}
		this.delivery.signalSoon();
		return true;
	}

	/**
	 * Resubscribe if the items come from a member that no longer runs the hub.
	 */
	void membersLeft(Predicate<String> isGone) {
		long call;
		synchronized (this) {
			if (this.stage != Stage.OPEN || this.openReply == null || !isGone.test(this.openReply.member())) {
				return;
			}
			call = this.number;
		}
		reconnect(call, false);
	}

	/**
	 * Abandon the current stream, and call the method again.
	 * @param unexpected whether messages were lost, in which case the call is made after
	 * a backoff because the loss may recur
	 */
	private void reconnect(long call, boolean unexpected) {
		String member;
		synchronized (this) {
			if (this.stage != Stage.OPEN || this.number != call || this.openReply == null) {
				return;
			}
			this.stage = unexpected ? Stage.BACKING_OFF : Stage.DISCONNECTED;
			member = this.openReply.member();
		}
		if (unexpected) {
			this.transport.unsubscribe(member, call);
			connectLater();
		}
		else {
			this.inlets.execute(this::connect);
		}
	}

	@Override
	public Object read(byte[] item) {
		return Objects.requireNonNull(
				this.transport.payloads().decode(this.request.processId(), "item of a stream", item),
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
	 * @param notifying whether to notify the node of the process, which is unnecessary if
	 * that node has ended the stream
	 */
	private void close(boolean notifying) {
		StreamOpenReply open;
		long call;
		synchronized (this) {
			open = (this.stage == Stage.OPEN) ? this.openReply : null;
			this.stage = Stage.CLOSED;
			call = this.number;
		}
		this.inlets.remove(call);
		if (open != null && notifying) {
			this.transport.unsubscribe(open.member(), call);
		}
	}

	/**
	 * Fail the stream once the items already received have been delivered, unless the
	 * stream has already ended.
	 */
	void fail(Throwable error) {
		close();
		this.delivery.end(() -> error);
	}

	@Override
	public String toString() {
		return "process '%s' of hub '%s'".formatted(this.request.processId(), this.transport.hub());
	}

	/**
	 * The connection state of a subscription.
	 */
	private enum Stage {

		/** No stream is open, and the method has to be called. */
		DISCONNECTED,

		/** The method will be called after a backoff. */
		BACKING_OFF,

		/** The call of the method is in flight. */
		CALLING,

		/** The stream is open and receives items. */
		OPEN,

		/** The subscription has ended. */
		CLOSED

	}

}
