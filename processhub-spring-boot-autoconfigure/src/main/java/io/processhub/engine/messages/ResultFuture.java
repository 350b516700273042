/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

import io.processhub.CallTimeoutException;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessCallException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.engine.routing.CallContext;
import io.processhub.engine.routing.CallFuture;
import io.processhub.logging.ErrorText;
import io.processhub.state.ProcessResult;
import io.processhub.state.StoreFailures;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * The future of a caller that waits for the result of a process.
 */
final class ResultFuture extends CallFuture<@Nullable Object> {

	private final CompletableFuture<Void> ended = new CompletableFuture<>();

	private final @Nullable ClassLoader loader = ClassUtils.getDefaultClassLoader();

	private final String hub;

	private final DurableMessageSerializer serializer;

	private final String processId;

	private final Class<?> type;

	private final Duration timeout;

	/**
	 * Whether the process may be about to start if it has no row.
	 */
	private final boolean mayAppear;

	/**
	 * Whether passivation can delete the row of the process. A missing row then shows a
	 * stop only after an announcement.
	 */
	private final boolean rowIsOptional;

	private final AtomicInteger announcements = new AtomicInteger();

	private volatile int announcementsBeforeRead;

	private volatile int announcementsHandled;

	private volatile boolean seen;

	private volatile boolean expired;

	/**
	 * Whether the current read has begun after the timeout.
	 */
	private volatile boolean lastRead;

	ResultFuture(CallContext calls, DurableMessageSerializer serializer, String processId, Class<?> type,
			Duration timeout, boolean mayAppear, boolean rowIsOptional) {
		super(calls);
		this.hub = calls.hubId();
		this.serializer = serializer;
		this.processId = processId;
		this.type = type;
		this.timeout = timeout;
		this.mayAppear = mayAppear;
		this.rowIsOptional = rowIsOptional;
	}

	String processId() {
		return this.processId;
	}

	/**
	 * Return a stage that completes when no further read is needed.
	 */
	CompletionStage<Void> ended() {
		return this.ended;
	}

	void expire() {
		this.expired = true;
	}

	void onAnnounced() {
		this.announcements.incrementAndGet();
	}

	void beforeRead() {
		this.announcementsBeforeRead = this.announcements.get();
		this.lastRead = this.expired;
	}

	void onRead(boolean hasRow, @Nullable ProcessResult result) {
		boolean announced = this.announcementsBeforeRead != this.announcementsHandled;
		this.announcementsHandled = this.announcementsBeforeRead;
		boolean exists = hasRow || (this.rowIsOptional && this.seen && !announced);
		if (result != null) {
			deliver(result);
		}
		else if (!exists && (this.seen || this.lastRead || !this.mayAppear)) {
			fail(new ProcessNotFoundException(this.hub, this.processId, describe(this.seen
					? "was deleted while a caller waited for its result"
					: "does not exist. Stopping a process also deletes its result, so let a workflow expire instead")));
		}
		else if (this.lastRead) {
			fail(new CallTimeoutException(this.hub, this.processId,
					describe("has not completed within " + this.timeout)));
		}
		this.seen = exists;
	}

	private void deliver(ProcessResult result) {
		if (result.failed()) {
			String exceptionType = result.types().get(0);
			fail(new ProcessCallException(this.hub, this.processId, exceptionType,
					describe("has completed with " + exceptionType + ": " + result.text()), null));
		}
		else if (this.ended.complete(null)) {
			// Deserialization runs application code, which must not block a thread of the
			// engine
			defaultExecutor().execute(() -> deserialize(result));
		}
	}

	private void deserialize(ProcessResult result) {
		try {
			succeed(this.serializer.readResult(result, this.type,
					(this.type.getClassLoader() != null) ? this.type.getClassLoader() : this.loader));
		}
		catch (Throwable ex) {
			end(new MessageSerializationException(this.hub, this.processId,
					describe("has a result that cannot be read. " + ErrorText.message(ex)), ex));
		}
	}

	void onStoreTimeout() {
		fail(new CallTimeoutException(this.hub, this.processId,
				describe("may have completed, but the process store has not responded in time")));
	}

	void onUnreadable(Throwable cause) {
		fail(StoreFailures.toException(this.hub, this.processId,
				describe("cannot be read from the process store: " + ErrorText.rootMessage(cause)), cause));
	}

	void fail(ProcessHubException failure) {
		this.ended.complete(null);
		end(failure);
	}

	private String describe(String predicate) {
		return "Process '%s' of hub '%s' %s".formatted(this.processId, this.hub, predicate);
	}

	@Override
	public boolean beginToWait(ProcessSupervisor supervisor) {
		return this.expired || !supervisor.callers().isCurrentProcess(this.processId);
	}

	@Override
	public boolean complete(@Nullable Object value) {
		this.ended.complete(null);
		return super.complete(value);
	}

	@Override
	public boolean completeExceptionally(Throwable error) {
		this.ended.complete(null);
		return super.completeExceptionally(error);
	}

	@Override
	public boolean cancel(boolean mayInterrupt) {
		this.ended.complete(null);
		return super.cancel(mayInterrupt);
	}

}
