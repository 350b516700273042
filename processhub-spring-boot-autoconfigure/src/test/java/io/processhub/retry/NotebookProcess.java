/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;

/**
 * The implementations of {@link Notebook}.
 */
abstract class NotebookProcess implements Notebook {

	@Autowired
	private ProcessContext context;

	@Autowired
	private NotebookApplication application;

	abstract List<String> entries();

	@OnMessage
	@Nullable Object on(Add message) throws IOException {
		entries().add(message.entry());
		return this.application.run(message.entry(), this.context);
	}

	@OnMessage(readOnly = true)
	@Nullable Object on(Inspect message) throws IOException {
		return this.application.run(message.entry(), this.context);
	}

	@Override
	public List<String> add(String entry) throws IOException {
		on(new Add(entry));
		return List.copyOf(entries());
	}

	@Override
	public Mono<Integer> addReactively(String entry) {
		return Mono.fromCallable(() -> add(entry).size());
	}

	@Override
	public void check(String entry) throws IOException {
		this.application.run(entry, this.context);
	}

	@Override
	public Flux<String> watch() {
		return Flux.empty();
	}

	@Override
	@OnMessage(readOnly = true)
	public View view() {
		return new View(List.copyOf(entries()), Set.copyOf(this.context.reminders().keySet()));
	}

	abstract static class WithFields extends NotebookProcess {

		@ProcessState
		private final List<String> entries = new ArrayList<>();

		@Override
		List<String> entries() {
			return this.entries;
		}

	}

	@HubProcess(value = "plain", onDemand = "plain*", idle = "1m", durable = Durability.STORE, maxConcurrency = "1",
			atomic = false)
	static class Plain extends WithFields {

	}

	@HubProcess(value = "stored", onDemand = "stored*", durable = Durability.STORE, atomic = true)
	static class Stored extends WithFields {

		@OnReply
		void onReply(Add request) throws IOException {
			add("reply to " + request.entry());
		}

	}

	@HubProcess(value = "replicated", onDemand = "replicated*", durable = Durability.CLUSTER, atomic = true)
	static class Replicated extends WithFields {

	}

	@HubProcess(value = "copied", onDemand = "copied*", atomic = true, durable = Durability.PERIODIC)
	static class Copied extends WithFields {

	}

	@HubProcess(value = "handover", onDemand = "handover*", restart = RestartPolicy.TEMPORARY, atomic = true,
			durable = Durability.PERIODIC, onError = ErrorPolicy.CONTINUE)
	static class WithHandover extends NotebookProcess implements HandoverAware<List<String>> {

		private final List<String> entries = new ArrayList<>();

		@Override
		List<String> entries() {
			return this.entries;
		}

		@Override
		public List<String> handoverState() {
			return this.entries;
		}

		@Override
		public void restoreState(List<String> state) {
			this.entries.addAll(state);
		}

	}

	@HubProcess(value = "projected", onDemand = "projected*", durable = Durability.STORE, atomic = true)
	static class Projected extends WithFields {

	}

}
