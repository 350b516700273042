/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;

/**
 * A {@link Viewer} that sends events to a browser page through a servlet container.
 * <p>
 * Only one thread writes at a time: a thread that finds another one writing increments
 * {@link #demand} and returns, and the writing thread does the additional work. Only the
 * callbacks that end the request wait for a write, see {@link #detach()}.
 */
final class ServletViewer implements Viewer, WriteListener, AsyncListener {

	private static final long DETACH_TIMEOUT_SECONDS = 5;

	private final String hub;

	private final AsyncContext request;

	private final ServletOutputStream output;

	private final Queue<byte[]> waiting = new ConcurrentLinkedQueue<>();

	private final AtomicInteger waitingCount = new AtomicInteger();

	/**
	 * The number of {@link #write()} calls that have not been processed yet. The thread
	 * that raises it from zero does the writing.
	 */
	private final AtomicInteger demand = new AtomicInteger();

	/**
	 * Held by the writing thread while that thread calls the container.
	 */
	private final Lock writing = new ReentrantLock();

	private volatile boolean ready;

	private volatile boolean ended;

	private volatile boolean completed;

	private boolean flushed = true;

	ServletViewer(String hub, AsyncContext request) throws IOException {
		this.hub = hub;
		this.request = request;
		this.output = request.getResponse().getOutputStream();
	}

	/**
	 * Register for the container's notification that the stream is writable.
	 */
	void open() {
		try {
			this.request.addListener(this);
			this.output.setWriteListener(this);
		}
		catch (IllegalStateException ex) {
			// The request has already been completed, so close this viewer
			end();
		}
	}

	@Override
	public String hub() {
		return this.hub;
	}

	@Override
	public boolean isClosed() {
		return this.ended;
	}

	@Override
	public void send(byte[] message) {
		if (this.waitingCount.incrementAndGet() > MAX_QUEUED_EVENTS) {
			end();
			return;
		}
		this.waiting.add(message);
		write();
	}

	@Override
	public void end() {
		this.ended = true;
		write();
	}

	@Override
	public void onWritePossible() {
		this.ready = true;
		write();
	}

	@Override
	public void onError(Throwable error) {
		end();
	}

	@Override
	public void onError(AsyncEvent event) {
		detach();
		// Unless the request is completed during this callback, the container passes
		// the disconnect to the error page of the application
		complete();
	}

	@Override
	public void onComplete(AsyncEvent event) {
		detach();
	}

	@Override
	public void onTimeout(AsyncEvent event) {
		detach();
	}

	@Override
	public void onStartAsync(AsyncEvent event) {
	}

	/**
	 * Stop using the request, and wait for a write that is in progress. Tomcat reports a
	 * disconnect on another thread before the failed write has returned, and reuses the
	 * response after the callback. The rest of that write would then mark an unrelated
	 * request of the application as failed. The wait has a timeout, because the container
	 * holds its own locks during a callback and the writing thread may need one of them.
	 */
	private void detach() {
		this.completed = true;
		this.ended = true;
		try {
			if (this.writing.tryLock(DETACH_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
				this.writing.unlock();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void write() {
		int demand = this.demand.incrementAndGet();
		if (demand > 1) {
			return;
		}
		while (demand > 0) {
			this.writing.lock();
			try {
				writeOrComplete();
			}
			finally {
				this.writing.unlock();
			}
			demand = this.demand.addAndGet(-demand);
		}
	}

	private void writeOrComplete() {
		try {
			writeWaiting();
		}
		catch (IOException | RuntimeException ex) {
			// End the stream, because the browser has disconnected. Tomcat may report
			// a disconnect with a NullPointerException instead of an IOException.
			this.ended = true;
		}
		if (this.ended && !this.completed) {
			this.completed = true;
			complete();
		}
	}

	private void writeWaiting() throws IOException {
		while (!this.ended && this.ready && this.output.isReady()) {
			byte[] message = this.waiting.poll();
			if (message != null) {
				this.waitingCount.decrementAndGet();
				this.flushed = false;
				this.output.write(message);
			}
			else if (!this.flushed) {
				this.flushed = true;
				this.output.flush();
			}
			else {
				return;
			}
		}
	}

	private void complete() {
		try {
			this.request.complete();
		}
		catch (IllegalStateException ex) {
			// The container has already completed the request
		}
	}

}
