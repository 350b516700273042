/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.support;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import io.processhub.memory.ProcessShare;
import io.processhub.memory.ProcessShare.Reservation;

/**
 * The processes of one type and one batch that wait for room. Guarded by the monitor of
 * the {@link ProcessAdmission}, which runs the returned actions without that monitor.
 *
 * @param <T> the description of a process
 * @param <R> the result for a portion of the processes
 */
final class AdmissionRequest<T, R> {

	private final ProcessAdmission.Batch<T, R> batch;

	private final ProcessShare share;

	private final OptionalLong deadline;

	private final Deque<T> waiting = new ArrayDeque<>();

	private final List<CompletableFuture<R>> portions = new ArrayList<>();

	private final CompletableFuture<List<R>> result = new CompletableFuture<>();

	private long progressAt;

	AdmissionRequest(ProcessAdmission.Batch<T, R> batch, ProcessShare share, OptionalLong deadline, long now) {
		this.batch = batch;
		this.share = share;
		this.deadline = deadline;
		this.progressAt = now;
	}

	void add(T process) {
		this.waiting.add(process);
	}

	int size() {
		return this.waiting.size();
	}

	boolean hasDeadline() {
		return this.deadline.isPresent();
	}

	boolean isExpired(long now) {
		return this.deadline.isPresent() && now - this.deadline.getAsLong() >= 0;
	}

	boolean isBackground() {
		return this.batch.background();
	}

	/**
	 * Return the time at which a process of this request was last admitted.
	 */
	long progressAt() {
		return this.progressAt;
	}

	CompletionStage<List<R>> result() {
		return this.result;
	}

	/**
	 * Reserve room for the next processes.
	 * @return the action that starts them
	 */
	Runnable admit(int room, long now) {
		List<T> portion = new ArrayList<>();
		List<Reservation> reservations = new ArrayList<>();
		while (!this.waiting.isEmpty() && reservations.size() < room) {
			T next = this.waiting.remove();
			Reservation reservation = this.batch.needsRoom().test(next) ? this.share.reserve(this.batch.id(next), now)
					: null;
			if (reservation != null) {
				reservations.add(reservation);
			}
			portion.add(next);
		}
		this.progressAt = now;
		return finish(portion, (admitted) -> this.batch.start(admitted, reservations));
	}

	/**
	 * Remove the processes that no longer need room.
	 * @return the action that passes them on
	 */
	Runnable skipUnneeded() {
		List<T> unneeded = new ArrayList<>();
		this.waiting.removeIf((process) -> !this.batch.needsRoom().test(process) && unneeded.add(process));
		return finish(unneeded, this.batch.start());
	}

	/**
	 * Remove all processes.
	 * @return the action that refuses them
	 */
	Runnable refuse() {
		List<T> refused = List.copyOf(this.waiting);
		this.waiting.clear();
		return finish(refused, this.batch.refuse());
	}

	private Runnable finish(List<T> portion, Function<List<T>, CompletionStage<R>> step) {
		if (portion.isEmpty()) {
			return () -> {
			};
		}
		CompletableFuture<List<T>> released = new CompletableFuture<>();
		this.portions.add(released.thenCompose(step));
		if (this.waiting.isEmpty()) {
			CompletableFuture.allOf(this.portions.toArray(CompletableFuture[]::new)).whenComplete((done, failure) -> {
				if (failure != null) {
					this.result.completeExceptionally(failure);
				}
				else {
					this.result.complete(this.portions.stream().map(CompletableFuture::join).toList());
				}
			});
		}
		return () -> released.complete(portion);
	}

}
