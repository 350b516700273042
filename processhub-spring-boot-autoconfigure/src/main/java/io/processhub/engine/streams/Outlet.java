/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicReference;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.annotation.OnOverflow;
import io.processhub.annotation.Overflow;
import io.processhub.logging.SafeLog;
import io.processhub.supervisor.InstanceStreams;
import io.processhub.supervisor.StreamSource;

/**
 * The end of a subscription on the node of the process: subscribes to what the method has
 * returned, and sends the items as far as the subscriber has asked for them. The thread
 * that emits an item serializes it into a buffer, so that later changes do not reach it.
 */
final class Outlet implements Flow.Subscriber<Object>, InstanceStreams.Stream {

	private static final Log logger = LogFactory.getLog(Outlet.class);

	/**
	 * After how many bytes of items a message is sent.
	 */
	private static final int MESSAGE_SIZE = 256 * 1024;

	private final Outlets outlets;

	private final StreamLine line;

	private final Outlets.Key key;

	private final InstanceStreams instance;

	private final boolean readOnly;

	private final boolean savedFirst;

	/**
	 * Whether the source is asked for no more than fits into the buffer.
	 */
	private final boolean paced;

	private final int capacity;

	private final AtomicReference<Flow.@Nullable Subscription> upstream = new AtomicReference<>();

	private volatile boolean cancelled;

	private volatile long heardAt;

	// Guarded by the monitor

	private final ItemBuffer buffer;

	/**
	 * How many items the subscriber can take in all, or -1 until it has said so.
	 */
	private long limit = -1;

	private long sent;

	/**
	 * How many items were sent for which the source has not been asked for others.
	 */
	private int unrequested;

	/**
	 * Whether the instance is gone, so that nothing waits for the subscriber any more.
	 */
	private boolean rushing;

	private boolean asked;

	private boolean flushing;

	private boolean closed;

	Outlet(Outlets outlets, StreamLine line, Outlets.Key key, StreamSource source) {
		this.outlets = outlets;
		this.line = line;
		this.key = key;
		this.instance = source.instance();
		this.readOnly = source.readOnly();
		this.savedFirst = this.instance.isSavedFirst();
		OnOverflow overflow = source.overflow();
		this.paced = overflow == null && !(source.publisher() instanceof SubmissionPublisher);
		this.capacity = (overflow != null) ? overflow.buffer() : OnOverflow.DEFAULT_BUFFER;
		this.buffer = new ItemBuffer(this.capacity, overflow != null && overflow.value() == Overflow.LATEST,
				this.savedFirst);
		this.heardAt = line.context().now();
	}

	int window() {
		return Math.min(this.capacity, Offer.MAX_WINDOW);
	}

	// What the source does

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
			// At once, for a source without an end may not return before
			cancel();
		}
	}

	/**
	 * Return the bytes of an item, or the end of the stream if it cannot be serialized.
	 */
	private Object serialize(Object item) {
		try {
			return this.line.payloads().encode(this.instance.processId(), "item of a stream", item);
		}
		catch (ProcessHubException ex) {
			return StreamEnd.failed(this.line, this.instance.processId(), ex);
		}
	}

	@Override
	public void onError(Throwable error) {
		sourceEnds(StreamEnd.failed(this.line, this.instance.processId(), error));
	}

	@Override
	public void onComplete() {
		sourceEnds(StreamEnd.COMPLETE);
	}

	private void sourceEnds(StreamEnd end) {
		// A loop that tidies up does not know whether the process goes on elsewhere
		if (!this.instance.isLoopEnding()) {
			add(end);
		}
	}

	/**
	 * Put an item or the end into the buffer.
	 * @return whether the stream has ended with it
	 */
	private boolean add(Object item) {
		boolean ended;
		synchronized (this) {
			if (this.closed || this.buffer.hasEnded()) {
				return false;
			}
			this.buffer.add(item);
			ended = this.buffer.hasEnded();
		}
		if (this.savedFirst) {
			this.instance.releaseWhenSafe(this);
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
				subscription.cancel();
			}
		}
		catch (RuntimeException | Error ex) {
			SafeLog.warn(logger, "Hub '%s', process '%s': a stream could not be cancelled".formatted(this.line.hub(),
					this.instance.processId()), ex);
		}
	}

	// What the instance does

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
	public void instanceEnds(boolean safe, boolean forGood) {
		cut(forGood ? StreamEnd.COMPLETE : StreamEnd.BROKEN, safe);
		cancel();
	}

	private void cut(StreamEnd end, boolean safe) {
		synchronized (this) {
			this.buffer.cut(end, safe);
			this.rushing = true;
		}
		flushSoon();
	}

	// What the subscriber does

	/**
	 * Note how many items the subscriber can take in all.
	 * @param asking whether it wants to hear how many were sent
	 */
	void demand(long limit, boolean asking) {
		this.heardAt = this.line.context().now();
		synchronized (this) {
			this.limit = Math.max(this.limit, limit);
			this.asked |= asking;
		}
		flushSoon();
	}

	/**
	 * End the subscription if its subscriber or its instance has gone without a word.
	 * @param lease how long the subscriber may be silent
	 */
	void check(Duration lease) {
		countDropped();
		if (this.line.context().now() - this.heardAt > lease.toNanos()) {
			close();
		}
		else if (this.instance.areAbandoned()) {
			cut(StreamEnd.BROKEN, false);
		}
	}

	/**
	 * End the subscription, and cancel the source between two messages.
	 */
	void close() {
		synchronized (this) {
			if (this.closed) {
				return;
			}
			this.closed = true;
		}
		countDropped();
		this.outlets.remove(this.key, this);
		// It stays with the instance until then, which cancels it if it ends before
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

	// Sending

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
		return !this.closed && this.limit >= 0 && (this.asked || mayGo(this.buffer.peek()));
	}

	private boolean mayGo(@Nullable Object next) {
		return next != null && (this.sent < this.limit || this.rushing || next instanceof StreamEnd);
	}

	private void flush() {
		List<byte[]> items = new ArrayList<>();
		StreamEnd end = null;
		long first;
		int wanted = 0;
		synchronized (this) {
			first = this.sent;
			this.asked = false;
			while (mayGo(this.buffer.peek())) {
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
			this.instance.execute(() -> request(count), this.readOnly);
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
				send(new Items(number, part, null));
				number += part.size();
				part.clear();
				size = 0;
			}
			part.add(item);
			size += item.length;
		}
		send(new Items(number, part, end));
	}

	private void send(Items items) {
		this.line.send(this.key.member(), this.key.subscription(), items.write(this.key.subscription()));
	}

}
