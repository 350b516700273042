/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.logging.EscapingLog;
import io.processhub.logging.SafeLog;

/**
 * The {@link Flow.Subscription} of a subscriber on this node. It delivers queued items as
 * the subscriber requests them, one signal at a time and on threads that may run user
 * code.
 */
final class BufferedSubscription implements Flow.Subscription {

	private static final Log logger = EscapingLog.of(BufferedSubscription.class);

	/**
	 * The maximum number of items that one task delivers before it yields its thread.
	 */
	private static final int MAX_ITEMS_PER_TASK = 64;

	private final Flow.Subscriber<Object> subscriber;

	private final Source source;

	private final Executor executor;

	// The following fields are guarded by this object's monitor

	private final Queue<byte[]> queue = new ArrayDeque<>();

	private long requested;

	/**
	 * Supplies the error to signal after the queued items, or {@code null} for normal
	 * completion. The field itself is {@code null} until the stream ends.
	 */
	private @Nullable Supplier<@Nullable Throwable> end;

	/**
	 * Whether a thread is calling the subscriber. Initially {@code true}, so that nothing
	 * is delivered until {@code onSubscribe} has returned.
	 */
	private boolean signalling = true;

	private boolean terminated;

	BufferedSubscription(Flow.Subscriber<Object> subscriber, Source source, Executor executor) {
		this.subscriber = subscriber;
		this.source = source;
		this.executor = executor;
	}

	/**
	 * Signal {@code onSubscribe} on the calling thread.
	 */
	void begin() {
		this.subscriber.onSubscribe(this);
		endSignalling();
	}

	synchronized int waiting() {
		return this.queue.size();
	}

	/**
	 * Queue items. The caller must then call {@link #signalSoon()} without holding a
	 * lock.
	 */
	synchronized void add(List<byte[]> items) {
		if (!this.terminated && this.end == null) {
			this.queue.addAll(items);
		}
	}

	/**
	 * End the stream after the queued items have been delivered.
	 * @param error supplies the error, or {@code null} for normal completion
	 */
	void end(Supplier<@Nullable Throwable> error) {
		synchronized (this) {
			this.end = (this.end != null) ? this.end : error;
		}
		signalSoon();
	}

	/**
	 * Fail the stream immediately, discarding the queued items.
	 */
	void abort(Throwable error) {
		synchronized (this) {
			this.queue.clear();
			this.end = () -> error;
		}
		this.source.close();
		signalSoon();
	}

	@Override
	public void request(long count) {
		if (count <= 0) {
			abort(new IllegalArgumentException("A subscriber must ask for 1 item or more, not " + count));
			return;
		}
		synchronized (this) {
			this.requested += Math.min(count, Long.MAX_VALUE - this.requested);
		}
		signalSoon();
	}

	@Override
	public void cancel() {
		synchronized (this) {
			this.terminated = true;
			this.queue.clear();
		}
		this.source.close();
	}

	void signalSoon() {
		synchronized (this) {
			boolean due = this.queue.isEmpty() ? this.end != null : this.requested > 0;
			if (this.signalling || this.terminated || !due) {
				return;
			}
			this.signalling = true;
		}
		StreamTransport.execute(this.executor, this::signal);
	}

	private void signal() {
		try {
			for (int i = 0; i < MAX_ITEMS_PER_TASK && signalNext(); i++) {
				this.source.taken();
			}
		}
		catch (RuntimeException | Error ex) {
			cancel();
			SafeLog.warn(logger, "A subscriber has thrown an exception, so its subscription to %s is cancelled"
				.formatted(this.source), ex);
		}
		endSignalling();
	}

	private void endSignalling() {
		synchronized (this) {
			this.signalling = false;
		}
		signalSoon();
	}

	/**
	 * Signal the next item or the end of the stream, if either is due.
	 * @return whether an item was delivered
	 */
	private boolean signalNext() {
		byte[] bytes;
		Supplier<@Nullable Throwable> last;
		synchronized (this) {
			last = (this.queue.isEmpty() && !this.terminated) ? this.end : null;
			this.terminated |= last != null;
			bytes = (this.requested > 0) ? this.queue.poll() : null;
			this.requested -= (bytes != null) ? 1 : 0;
		}
		if (last != null) {
			signalEnd(last.get());
		}
		Object item = (bytes != null) ? read(bytes) : null;
		if (item != null) {
			this.subscriber.onNext(item);
		}
		return item != null;
	}

	private @Nullable Object read(byte[] bytes) {
		try {
			return this.source.read(bytes);
		}
		catch (RuntimeException ex) {
			abort(ex);
			return null;
		}
	}

	private void signalEnd(@Nullable Throwable error) {
		if (error != null) {
			this.subscriber.onError(error);
		}
		else {
			this.subscriber.onComplete();
		}
	}

	/**
	 * The upstream source of the items. Its methods are called without holding a lock.
	 */
	interface Source {

		/**
		 * Deserialize an item.
		 */
		Object read(byte[] item);

		/**
		 * Called after the subscriber has consumed an item.
		 */
		void taken();

		/**
		 * Called when the subscriber wants no more items.
		 */
		void close();

	}

}
