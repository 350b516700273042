/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicReference;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.annotation.OnOverflow;
import io.processhub.annotation.Overflow;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.SafeLog;
import io.processhub.memory.MemoryBudget;
import io.processhub.supervisor.InstanceStreams;
import io.processhub.supervisor.StreamSource;

/**
 * The process's end of a subscription. It subscribes to the publisher that the streaming
 * method has returned (the source), and sends only as many items as the subscriber has
 * granted credit for. The thread that emits an item serializes it into a buffer, so that
 * later modifications of the item are not visible to the subscriber.
 */
final class Outlet implements Flow.Subscriber<Object>, InstanceStreams.Stream {

	private static final Log logger = EscapingLog.of(Outlet.class);

	/**
	 * The number of bytes above which items are split across several messages.
	 */
	private static final int MESSAGE_SIZE = 256 * 1024;

	private final Outlets outlets;

	private final StreamTransport transport;

	private final Outlets.Key key;

	private final InstanceStreams instance;

	private final Executor inContext;

	private final boolean readOnly;

	private final boolean savedFirst;

	/**
	 * Whether backpressure is applied to the source by requesting only as many items as
	 * fit into the buffer.
	 */
	private final boolean paced;

	private final int capacity;

	private final AtomicReference<Flow.@Nullable Subscription> upstream = new AtomicReference<>();

	private volatile boolean cancelled;

	private volatile long lastDemandAt;

	// The following fields are guarded by this object's monitor

	private final ItemBuffer buffer;

	/**
	 * The total number of items that the subscriber has granted credit for, or -1 before
	 * its first grant.
	 */
	private long limit = -1;

	private long sent;

	/**
	 * The number of items sent since more were last requested from the source. The next
	 * request asks for that many.
	 */
	private int unrequested;

	/**
	 * Whether the instance is gone, in which case the remaining items are sent without
	 * waiting for credit.
	 */
	private boolean ignoringCredit;

	/**
	 * Whether the emitted items are a {@linkplain ReplayAllowance replay}.
	 */
	private boolean replaying;

	private boolean countRequested;

	private boolean flushing;

	private boolean closed;

	Outlet(Outlets outlets, StreamTransport transport, Outlets.Key key, StreamSource source, MemoryBudget memory) {
		this.outlets = outlets;
		this.transport = transport;
		this.key = key;
		this.instance = source.instance();
		this.inContext = source.inContext();
		this.readOnly = source.readOnly();
		this.savedFirst = this.instance.gatesItems();
		OnOverflow overflow = source.overflow();
		this.paced = overflow == null && !(source.publisher() instanceof SubmissionPublisher);
		this.capacity = (overflow != null) ? overflow.buffer() : OnOverflow.DEFAULT_BUFFER;
		this.buffer = new ItemBuffer(this.capacity, overflow != null && overflow.value() == Overflow.LATEST,
				this.savedFirst, memory);
		this.lastDemandAt = now();
	}

	private long now() {
		return this.transport.context().scheduler().housekeeping().nanoTime();
	}

	int window() {
		return Math.min(this.capacity, StreamOpenReply.MAX_WINDOW);
	}

	void subscribeTo(Flow.Publisher<?> source) {
		setReplaying(!this.paced);
		try {
			source.subscribe(this);
		}
		finally {
			setReplaying(false);
		}
	}

	private synchronized void setReplaying(boolean replaying) {
		this.replaying = replaying;
	}

	// Signals from the source publisher

	@Override
	public void onSubscribe(Flow.Subscription subscription) {
		if (!this.upstream.compareAndSet(null, subscription)) {
			subscription.cancel();
		}
		else if (this.cancelled) {
			cancel();
		}
		else {
			request(this.paced ? this.capacity : Long.MAX_VALUE);
		}
	}

	@Override
	public void onNext(Object item) {
		Objects.requireNonNull(item, "'item' must not be null");
		if (!this.cancelled && add(serialize(item))) {
			// Cancel on this thread, because an infinite synchronous source does not
			// return until it is cancelled
			cancel();
		}
	}

	/**
	 * Return the serialized item, or a {@link StreamEnd} with the failure if the item
	 * cannot be serialized.
	 */
	private Object serialize(Object item) {
		try {
			return this.transport.payloads().encode(this.instance.processId(), "item of a stream", item);
		}
		catch (ProcessHubException ex) {
			return StreamEnd.failed(this.transport, this.instance.processId(), ex);
		}
	}

	@Override
	public void onError(Throwable error) {
		sourceEnds(StreamEnd.failed(this.transport, this.instance.processId(), error));
	}

	@Override
	public void onComplete() {
		sourceEnds(StreamEnd.COMPLETE);
	}

	private void sourceEnds(StreamEnd end) {
		// A background process may end its publisher just because it is being stopped. Do
		// not pass that on, because the process may continue on another node, where the
		// subscriber reopens the stream
		if (!this.instance.isLoopEnding()) {
			add(end);
		}
	}

	/**
	 * Add an item or the end marker to the buffer.
	 * @return whether this call has ended the stream
	 */
	private boolean add(Object item) {
		boolean ended;
		synchronized (this) {
			if (this.closed || this.buffer.hasEnded()) {
				return false;
			}
			if (this.replaying && item instanceof byte[] bytes) {
				this.buffer.allowReplay(bytes);
			}
			this.buffer.add(item);
			ended = this.buffer.hasEnded();
		}
		if (this.savedFirst) {
			this.instance.releaseWhenPersisted(this);
		}
		else {
			flushSoon();
		}
		return ended;
	}

	private void request(long count) {
		Flow.Subscription subscription = this.upstream.get();
		try {
			if (subscription != null && !this.cancelled) {
				subscription.request(count);
			}
		}
		catch (RuntimeException | Error ex) {
			onError(ex);
		}
	}

	private void cancel() {
		this.cancelled = true;
		Flow.Subscription subscription = this.upstream.getAndSet(null);
		try {
			if (subscription != null) {
				this.inContext.execute(subscription::cancel);
			}
		}
		catch (RuntimeException | Error ex) {
			SafeLog.warn(logger, "Hub '%s', process '%s': a stream could not be cancelled"
				.formatted(this.transport.hub(), this.instance.processId()), ex);
		}
	}

	// Callbacks from the process instance (InstanceStreams.Stream)

	@Override
	public synchronized Runnable mark() {
		long mark = this.buffer.mark();
		return () -> release(mark);
	}

	private void release(long mark) {
		boolean overflown;
		synchronized (this) {
			boolean open = !this.buffer.hasEnded();
			this.buffer.release(mark);
			overflown = open && this.buffer.hasEnded();
		}
		if (overflown) {
			this.instance.execute(this::cancel, this.readOnly);
		}
		flushSoon();
	}

	@Override
	public void instanceEnds(boolean safe, boolean permanently) {
		terminate(permanently ? StreamEnd.COMPLETE : StreamEnd.BROKEN, safe);
		cancel();
	}

	private void terminate(StreamEnd end, boolean safe) {
		synchronized (this) {
			this.buffer.terminate(end, safe);
			this.ignoringCredit = true;
		}
		flushSoon();
	}

	// Credit, heartbeats and cancellation from the subscriber

	/**
	 * Update the total number of items that the subscriber has granted credit for.
	 * @param heartbeat whether the subscriber requests the number of items sent so far
	 */
	void demand(long limit, boolean heartbeat) {
		this.lastDemandAt = now();
		synchronized (this) {
			this.limit = Math.max(this.limit, limit);
			this.countRequested |= heartbeat;
		}
		flushSoon();
	}

	/**
	 * End the subscription if its subscriber or its instance has disappeared without
	 * notice.
	 * @param lease how long the subscriber may go without sending a heartbeat
	 */
	void check(Duration lease) {
		countDropped();
		if (now() - this.lastDemandAt > lease.toNanos()) {
			close();
		}
		else if (this.instance.areAbandoned()) {
			terminate(StreamEnd.BROKEN, false);
		}
	}

	/**
	 * End the subscription. The source is cancelled by a task in the mailbox of the
	 * instance, so that this happens between two messages.
	 */
	void close() {
		synchronized (this) {
			if (this.closed) {
				return;
			}
			this.closed = true;
			this.buffer.discard();
		}
		countDropped();
		this.outlets.remove(this.key, this);
		// Keep the stream registered with the instance until the task has run. If the
		// instance ends first, it then still cancels the source
		this.instance.execute(() -> {
			cancel();
			this.instance.remove(this);
		}, this.readOnly);
	}

	private void countDropped() {
		long dropped;
		synchronized (this) {
			dropped = this.buffer.takeDropped();
		}
		this.outlets.dropped(dropped);
	}

	// Sending buffered items to the subscriber's node

	private void flushSoon() {
		synchronized (this) {
			if (this.flushing || !isDue()) {
				return;
			}
			this.flushing = true;
		}
		this.outlets.execute(this::flush);
	}

	private boolean isDue() {
		return !this.closed && this.limit >= 0 && (this.countRequested || maySend(this.buffer.peek()));
	}

	private boolean maySend(@Nullable Object next) {
		return next != null && (this.sent < this.limit || this.ignoringCredit || next instanceof StreamEnd);
	}

	private void flush() {
		List<byte[]> items = new ArrayList<>();
		StreamEnd end = null;
		long first;
		int wanted = 0;
		synchronized (this) {
			first = this.sent;
			this.countRequested = false;
			while (maySend(this.buffer.peek())) {
				Object next = this.buffer.remove();
				if (next instanceof StreamEnd last) {
					end = last;
				}
				else {
					items.add((byte[]) next);
					this.sent++;
				}
			}
			if (this.paced && !this.buffer.hasEnded()) {
				this.unrequested += items.size();
				wanted = (this.unrequested >= this.capacity / 2) ? this.unrequested : 0;
				this.unrequested -= wanted;
			}
		}
		if (wanted > 0) {
			int count = wanted;
			this.instance.execute(() -> this.inContext.execute(() -> request(count)), this.readOnly);
		}
		send(first, items, end);
		if (end != null) {
			close();
		}
		synchronized (this) {
			this.flushing = false;
		}
		flushSoon();
	}

	private void send(long first, List<byte[]> items, @Nullable StreamEnd end) {
		long number = first;
		List<byte[]> part = new ArrayList<>(items.size());
		int size = 0;
		for (byte[] item : items) {
			if (size + item.length > MESSAGE_SIZE && !part.isEmpty()) {
				send(new ItemBatch(number, part, null));
				number += part.size();
				part.clear();
				size = 0;
			}
			part.add(item);
			size += item.length;
		}
		send(new ItemBatch(number, part, end));
	}

	private void send(ItemBatch items) {
		this.transport.send(this.key.member(), this.key.subscription(), items.write(this.key.subscription()));
	}

}
