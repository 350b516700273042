/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.time.Backoff;

/**
 * The exclusive right of one activation of a process to write the process's
 * <em>register</em>, which is its state as replicated on a set of nodes, the
 * <em>holders</em>. The lease has no time limit: it lasts until another activation
 * acquires the register.
 * <p>
 * Writes and ownership checks are batched. Only one round trip to the holders is in
 * flight at a time, and it serves all requests that were made before it began.
 * Thread-safe.
 */
final class StateLease {

	/**
	 * The backoff between attempts to acquire a register. The wide jitter keeps two
	 * competing nodes from preempting each other indefinitely.
	 */
	static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(4), Duration.ofMillis(512)).withJitter(0.5);

	private final HubContext context;

	private final RegisterAcquirer acquirer;

	private final ProcessRecord process;

	private final long session;

	private final Consumer<StateLease> whenSuperseded;

	private List<Request> requests = new ArrayList<>(1);

	private @Nullable HolderSet holders;

	private boolean renewalNeeded;

	private byte @Nullable [] state;

	private long sequence;

	private long replicatedSequence;

	private boolean busy;

	private boolean renewing;

	private Status status = Status.OPEN;

	private int failures;

	/**
	 * Create a lease that has not acquired the register yet.
	 * @param process the record with the epoch and the token of the activation
	 * @param whenSuperseded called when another activation has acquired the register
	 */
	StateLease(HubContext context, RegisterAcquirer acquirer, ProcessRecord process,
			Consumer<StateLease> whenSuperseded) {
		this.context = context;
		this.acquirer = acquirer;
		this.process = process;
		this.session = context.token();
		this.whenSuperseded = whenSuperseded;
	}

	String id() {
		return this.process.id();
	}

	String type() {
		return this.process.spec().type();
	}

	long token() {
		return this.process.token();
	}

	long session() {
		return this.session;
	}

	/**
	 * Make one attempt to acquire the register, and read its state, for an instance that
	 * is about to start. The attempt fails if an instance with a higher epoch has
	 * acquired the register before, so that a fencing token does not decrease.
	 * @param fallback the state to use if the register is empty
	 * @return completes with the newest copy in the register. If the register was empty,
	 * the copy has the fallback state and session 0
	 */
	CompletionStage<StateCopy> acquire(byte @Nullable [] fallback) {
		return this.acquirer.prepare(id(), this.process)
			.thenApply(this::checkEpoch)
			.thenCompose((promises) -> this.acquirer.read(promises).thenCompose((newest) -> {
				StateCopy found = (newest != null) ? newest : StateCopy.of(promises.term(), 0, 0, fallback);
				StateCopy own = StateCopy.of(promises.term(), this.session, 0, found.state());
				return this.acquirer.install(promises, this.process, own).thenApply((installed) -> {
					synchronized (this) {
						this.holders = installed;
						this.state = found.state();
					}
					return found;
				});
			}));
	}

	private RegisterAcquirer.Promises checkEpoch(RegisterAcquirer.Promises promises) {
		if (promises.epoch() > this.process.epoch()) {
			throw new OutdatedEpochException(this.context.hubId(), id(), promises.epoch());
		}
		return promises;
	}

	/**
	 * Replicate a state to all nodes that hold a copy of the register.
	 * @param alive returns whether the instance still waits for the result
	 * @return completes when all holders have the state; never completes if another
	 * activation has acquired the register
	 */
	CompletionStage<Void> write(byte @Nullable [] state, BooleanSupplier alive) {
		stage(state);
		return confirm(alive);
	}

	/**
	 * Set the state to send to the holders in the next round trip, without starting one.
	 * @return the sequence number of the state
	 */
	synchronized long stage(byte @Nullable [] state) {
		this.state = state;
		return ++this.sequence;
	}

	/**
	 * Check with all holders that no other activation has acquired the register. Also
	 * sends them the staged state if they do not have it yet.
	 * @param alive returns whether the caller still waits for the result
	 * @return completes when all holders have confirmed the lease; never completes if
	 * another activation has acquired the register
	 */
	CompletionStage<Void> confirm(BooleanSupplier alive) {
		Request request = new Request(alive, new CompletableFuture<>());
		Status current;
		synchronized (this) {
			current = this.status;
			if (current == Status.OPEN) {
				this.requests.add(request);
				if (this.busy) {
					return request.done();
				}
				this.busy = true;
			}
		}
		switch (current) {
			case OPEN -> run();
			case SUPERSEDED -> this.whenSuperseded.accept(this);
			case UNREPLICATED -> request.done().complete(null);
		}
		return request.done();
	}

	/**
	 * Acquire the register again, so that the nodes that hold its copies are chosen anew.
	 * @param alive returns whether the caller still waits for the result
	 */
	CompletionStage<Void> renew(BooleanSupplier alive) {
		synchronized (this) {
			if (this.holders == null) {
				// Skip the renewal, because the first acquisition is still in progress
				// and the state is not known yet
				return CompletableFuture.completedStage(null);
			}
			this.renewalNeeded = true;
			this.renewing = true;
		}
		return confirm(alive);
	}

	synchronized boolean isFailing() {
		return this.failures > 1 && !this.requests.isEmpty();
	}

	synchronized boolean isRenewing() {
		return this.renewing;
	}

	/**
	 * Stop using the register.
	 * @param completing {@code true} to complete the pending requests successfully,
	 * because the type is no longer replicated; {@code false} to leave them incomplete,
	 * because the lease is superseded
	 */
	void close(boolean completing) {
		List<Request> pending;
		synchronized (this) {
			this.status = completing ? Status.UNREPLICATED : Status.SUPERSEDED;
			pending = List.copyOf(this.requests);
			this.requests.clear();
		}
		if (completing) {
			pending.forEach((request) -> request.done().complete(null));
		}
	}

	private void run() {
		List<Request> served;
		HolderSet current;
		StateCopy copy;
		boolean written;
		synchronized (this) {
			if (this.requests.isEmpty()) {
				this.renewing = false;
				this.busy = false;
				return;
			}
			served = List.copyOf(this.requests);
			current = this.renewalNeeded ? null : this.holders;
			this.renewalNeeded = false;
			copy = StateCopy.of((current != null) ? current.term() : 0, this.session, this.sequence, this.state);
			written = this.sequence == this.replicatedSequence;
		}
		CompletionStage<HolderSet> operation = (current == null) ? reacquire(copy)
				: this.acquirer
					.sendToAll(current,
							written ? RegisterCommand.confirm(id(), current.term()) : RegisterCommand.write(id(), copy))
					.thenApply((accepted) -> current);
		operation.whenComplete((holders, failure) -> {
			if (failure == null) {
				succeeded(served, holders, copy);
			}
			else {
				failed(served, failure);
			}
		});
	}

	private CompletionStage<HolderSet> reacquire(StateCopy copy) {
		return this.acquirer.prepare(id(), this.process).thenCompose((promises) -> {
			StateCopy newest = promises.newest();
			if (newest != null && newest.session() != this.session) {
				throw new RegisterException(RegisterException.Reason.SUPERSEDED, "another instance has started");
			}
			return this.acquirer.install(promises, this.process, copy);
		});
	}

	private void succeeded(List<Request> served, HolderSet holders, StateCopy copy) {
		boolean more;
		synchronized (this) {
			this.holders = holders;
			this.replicatedSequence = copy.sequence();
			this.failures = 0;
			this.requests.removeAll(served);
			more = !this.requests.isEmpty();
			this.busy = more;
			this.renewing &= this.renewalNeeded;
		}
		served.forEach((request) -> request.done().complete(null));
		if (more) {
			this.context.background().execute(this::run);
		}
	}

	private void failed(List<Request> served, Throwable failure) {
		if (RegisterException.reasonOf(failure) == RegisterException.Reason.SUPERSEDED) {
			close(false);
			this.whenSuperseded.accept(this);
			return;
		}
		List<Request> abandoned = served.stream().filter((request) -> !request.alive().getAsBoolean()).toList();
		int attempts;
		synchronized (this) {
			this.requests.removeAll(abandoned);
			this.renewalNeeded = true;
			attempts = ++this.failures;
		}
		this.context.later(this.context.delay(BACKOFF, attempts - 1), this::run);
	}

	private record Request(BooleanSupplier alive, CompletableFuture<Void> done) {
	}

	private enum Status {

		OPEN, SUPERSEDED, UNREPLICATED

	}

}
