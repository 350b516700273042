/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.RateLimitedLog;
import io.processhub.time.Backoff;

/**
 * Lets the store decide whether an attempt of a request with options may begin. The
 * thread of the attempt asks directly before it runs user code, so that no queue lies
 * between the decision and the attempt. Concurrent attempts share a commit. Thread-safe.
 */
final class RequestAdmission {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(250));

	private final Queue<Attempt> waiting = new ConcurrentLinkedQueue<>();

	/**
	 * Held during a commit. The lock is fair, so that admitted attempts pass before the
	 * next commit begins.
	 */
	private final Lock lock = new ReentrantLock(true);

	private final HubContext context;

	private final MessageTable table;

	private final RequestResolver resolver;

	private final RateLimitedLog warnings;

	RequestAdmission(HubContext context, MessageTable table, RequestResolver resolver, RateLimitedLog warnings) {
		this.context = context;
		this.table = table;
		this.resolver = resolver;
		this.warnings = warnings;
	}

	/**
	 * Begin an attempt. Blocks.
	 * @return {@code null} if the attempt is admitted, otherwise a stage that completes
	 * when the queue may be read again
	 */
	@Nullable CompletionStage<?> begin(long id, MessageDocument request) {
		if (request.deadline().filter((deadline) -> !this.table.now().isBefore(deadline)).isPresent()) {
			return backOffIfWaiting(id, this.resolver.trigger());
		}
		Attempt attempt = new Attempt(id, request.header().id(), new CompletableFuture<>());
		this.waiting.add(attempt);
		this.lock.lock();
		try {
			if (!attempt.admitted().isDone()) {
				decide(Stream.generate(this.waiting::poll).takeWhile(Objects::nonNull).toList());
			}
		}
		finally {
			this.lock.unlock();
		}
		return attempt.admitted().getNow(false) ? null : backOffIfWaiting(id, this.resolver.trigger());
	}

	private void decide(List<Attempt> batch) {
		try {
			Set<Long> admitted = this.table.store()
				.beginRequests(this.context.hubId(), batch.stream()
					.collect(Collectors.toMap(Attempt::id, Attempt::requestId, (first, second) -> first)));
			batch.forEach((attempt) -> attempt.admitted().complete(admitted.contains(attempt.id())));
		}
		catch (Throwable ex) {
			batch.forEach((attempt) -> attempt.admitted().complete(false));
			this.warnings.warn(() -> "Hub '%s' postpones requests, because the store has not recorded their start: %s"
				.formatted(this.context.hubId(), ErrorText.withRoot(ex)));
		}
	}

	private CompletionStage<?> backOffIfWaiting(long id, CompletionStage<?> cancellation) {
		CompletionStage<Boolean> done = CompletableFuture.completedStage(true);
		return cancellation
			.thenCompose((applied) -> this.table
				.query((store, hub) -> this.table.store().findExisting(hub, List.of(id)).isEmpty()))
			.exceptionally((failure) -> this.table.isClosed())
			.thenCompose((gone) -> gone ? done : this.context.retry(BACKOFF, () -> done));
	}

	private record Attempt(long id, String requestId, CompletableFuture<Boolean> admitted) {
	}

}
