/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.support;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.HubPartitionedException;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.Backoff;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * The context that all components of a hub share: the hub id, the process types, the
 * local node, time and random numbers.
 *
 * @param hubId the hub id
 * @param node this node
 * @param types the process types that are available on this node, by name
 * @param directoryTimeout how long to wait for the directory, or for the next step of a
 * migration strategy, before the hub continues without the result
 * @param scheduler provides the clock and timers; tasks on its thread must be short and
 * must not block
 * @param background runs the hub's internal tasks, which do not block
 * @param random the source of random numbers
 */
public record HubContext(String hubId, HubNode node, Map<String, ProcessType> types, Duration directoryTimeout,
		HubScheduler scheduler, Executor background, RandomGenerator random) {

	/**
	 * Return the current time of the monotonic clock, in nanoseconds.
	 */
	public long now() {
		return this.scheduler.nanoTime();
	}

	/**
	 * Run a task on the background executor after a delay.
	 */
	public Cancellable later(Duration delay, Runnable task) {
		return this.scheduler.schedule(delay, () -> this.background.execute(task));
	}

	/**
	 * Run the next round of a heartbeat or a poll on the background executor after a
	 * delay.
	 * @see HubScheduler#housekeeping()
	 */
	public void pollLater(Duration delay, Runnable task) {
		this.scheduler.housekeeping().schedule(delay, () -> this.background.execute(task));
	}

	/**
	 * Run an asynchronous step on the background executor after a delay.
	 * @return completes with the result of the step
	 */
	public <T> CompletableFuture<T> after(Duration delay, Supplier<? extends CompletionStage<T>> step) {
		CompletableFuture<Void> over = new CompletableFuture<>();
		this.scheduler.schedule(delay, () -> over.complete(null));
		return over.thenComposeAsync((waited) -> step.get(), this.background);
	}

	/**
	 * Return the delay before a retry.
	 * @param retries the number of retries so far
	 */
	public Duration delay(Backoff backoff, int retries) {
		return backoff.delay(retries, this.random);
	}

	/**
	 * Return the delay before a retry, for a backoff that does not grow.
	 */
	public Duration delay(Backoff backoff) {
		return delay(backoff, 0);
	}

	/**
	 * Retry an operation in the background after a backoff that does not grow.
	 */
	public void retryLater(Backoff backoff, Runnable task) {
		later(delay(backoff), task);
	}

	/**
	 * Retry an asynchronous step in the background after a backoff that does not grow.
	 * @return completes with the result of the step
	 */
	public <T> CompletableFuture<T> retry(Backoff backoff, Supplier<? extends CompletionStage<T>> step) {
		return after(delay(backoff), step);
	}

	/**
	 * Return the spec to start on demand when a process that does not exist is called.
	 * @return the spec, or {@code null} if no on-demand type matches the id, in which
	 * case the call fails
	 */
	public @Nullable ProcessSpec onDemand(String id) {
		ProcessType found = OnDemand.find(this.types.values(), id);
		return (found != null) ? ProcessSpec.of(id, found.name()) : null;
	}

	/**
	 * Create the exception for a process that does not exist. If the id matches none of
	 * the on-demand patterns, the exception lists them.
	 */
	public ProcessNotFoundException notFoundException(String id) {
		List<String> patterns = this.types.values()
			.stream()
			.filter((type) -> TaskType.of(type) == null)
			.map(ProcessType::onDemand)
			.filter(Objects::nonNull)
			.map(OnDemand::pattern)
			.sorted()
			.toList();
		String hint = (patterns.isEmpty() || onDemand(id) != null) ? ""
				: ", or use an id that matches one of the onDemand patterns " + patterns;
		return new ProcessNotFoundException(this.hubId, id,
				"There is no process '%s' in hub '%s'. Start it first%s".formatted(id, this.hubId, hint));
	}

	/**
	 * Create the exception for an operation that is rejected because there is no quorum.
	 * @param processId the id of the affected process, or {@code null}
	 */
	public HubPartitionedException noQuorumException(@Nullable String processId) {
		return new HubPartitionedException(this.hubId, processId,
				("Hub '%s' has no quorum on this node and rejects operations until enough nodes have returned "
						+ "or the quorum is reset")
					.formatted(this.hubId));
	}

	/**
	 * Return a new random token that identifies a request to the directory.
	 * @return an odd number, and therefore never 0. Even numbers are reserved for
	 * {@link #activationToken()}
	 */
	public long token() {
		return this.random.nextLong() | 1;
	}

	/**
	 * Return a new token for a directory request that activates passivated processes
	 * whose reminders are due. The token is even, unlike all others. After a failover,
	 * the new node of such a process can therefore tell that it was activated rather than
	 * newly started.
	 * @return a random even number other than 0
	 */
	public long activationToken() {
		return (this.random.nextLong() | 2) & ~1L;
	}

	/**
	 * Return whether a token was created by {@link #activationToken()}.
	 * @param token the token of a start request, or the incarnation of a process, which
	 * equals the token of the request that started the process
	 */
	public static boolean isActivationToken(long token) {
		return token != 0 && (token & 1) == 0;
	}

}
