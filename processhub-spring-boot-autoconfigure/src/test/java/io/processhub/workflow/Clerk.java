/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.annotation.Redelivery;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;

/**
 * A process that logs its messages, replies and failures in its state, and runs the
 * {@link Steps step} with the name of each entry.
 */
abstract class Clerk {

	@ProcessState
	final List<String> log = new ArrayList<>();

	@Autowired
	private Steps steps;

	private void log(String entry, ProcessContext context) throws Exception {
		this.log.add(entry);
		this.steps.run(entry, context);
	}

	@OnMessage
	@Redelivery(maxAttempts = 3, initialDelay = "${test.backoff:10s}", multiplier = 3, noRetryFor = Declined.class)
	Receipt work(Work work, ProcessContext context) throws Exception {
		log(work.name(), context);
		return new Receipt(work.name());
	}

	@OnMessage
	Object note(String entry, ProcessContext context) throws Exception {
		log(entry, context);
		return context.messageKey().isPresent() ? Thread.currentThread() : "noted";
	}

	@OnMessage
	CompletableFuture<List<Receipt>> later(Later later) {
		this.log.add(later.name());
		return CompletableFuture.supplyAsync(() -> List.of(new Receipt(later.name())));
	}

	@OnMessage
	@Redelivery(noRetryFor = Declined.class)
	Mono<Receipt> reactive(Reactive reactive, ProcessContext context) {
		return Mono.fromCallable(() -> work(new Work(reactive.name()), context));
	}

	@OnMessage
	Flux<Receipt> stream(Streamed streamed) {
		return Flux.just(new Receipt(streamed.name())).doOnComplete(() -> this.log.add(streamed.name()));
	}

	@OnMessage
	Flux<Receipt> drain(Drained drained) {
		return stream(new Streamed(drained.name()));
	}

	@OnMessage
	List<String> read(Read read) {
		return List.copyOf(this.log);
	}

	@OnReply
	void replied(Request request, Receipt reply, ProcessContext context) throws Exception {
		log("reply " + reply.name(), context);
	}

	@OnReply
	void replied(Later request, List<Receipt> replies) {
		this.log.add("replies " + replies.get(0).name());
	}

	@OnReply
	void drained(Drained request) {
		this.log.add("drained " + request.name());
	}

	@OnFailure
	void failed(Request request, RequestFailure failure, ProcessContext context) throws Exception {
		if (failure.isCancelled()) {
			log((failure.isOutcomeUnknown() ? "aborted " : "prevented ") + request.name(), context);
			return;
		}
		log((failure.isOutcomeUnknown() ? "unknown "
				: failure.isCausedBy(Declined.class) ? "declined " : "failed " + failure.attempts() + " times ")
				+ request.name(), context);
	}

	interface Request {

		String name();

	}

	record Work(String name) implements Request {
	}

	record FutureWork(String name) implements Request {

	}

	record Reactive(String name) implements Request {
	}

	record Streamed(String name) implements Request {
	}

	record Drained(String name) {
	}

	record Later(String name) {
	}

	record Read() {
	}

	record Receipt(String name) {
	}

	static class Declined extends RuntimeException {

	}

	@HubProcess(value = "stored", onDemand = "stored-*", durable = Durability.STORE, idle = "1m")
	static class Stored extends Clerk {

	}

	@Transactional
	@HubProcess(value = "atomic", onDemand = "atomic-*", durable = Durability.STORE, atomic = false)
	static class Atomic extends Clerk {

		@OnMessage
		CompletableFuture<Receipt> workAsFuture(FutureWork work, ProcessContext context) {
			try {
				return CompletableFuture.completedFuture(work(new Work(work.name()), context));
			}
			catch (Exception ex) {
				return CompletableFuture.failedFuture(ex);
			}
		}

		@Override
		Receipt work(Work work, ProcessContext context) throws Exception {
			return super.work(work, context);
		}

		@Override
		Mono<Receipt> reactive(Reactive reactive, ProcessContext context) {
			return super.reactive(reactive, context);
		}

		@Override
		void replied(Request request, Receipt reply, ProcessContext context) throws Exception {
			super.replied(request, reply, context);
		}

	}

	@HubProcess(value = "listed", onDemand = "listed-*", durable = Durability.STORE, restart = RestartPolicy.TRANSIENT,
			idle = "${test.idle:1m}", expireAfter = "90d", atomic = false)
	static class Listed extends Clerk {

		@Override
		@Transactional
		Mono<Receipt> reactive(Reactive reactive, ProcessContext context) {
			return super.reactive(reactive, context);
		}

	}

	@HubProcess(value = "plain", onDemand = "plain-*", durable = Durability.NONE)
	static class Plain {

		@Autowired
		private Steps steps;

		@OnMessage
		@Redelivery(maxAttempts = 3, initialDelay = "10s", multiplier = 3, noRetryFor = Declined.class)
		Receipt work(Work work, ProcessContext context) throws Exception {
			this.steps.run(work.name(), context);
			return new Receipt(work.name());
		}

	}

}
