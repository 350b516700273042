/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.Assert;

import io.processhub.annotation.Durability;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

/**
 * A process that notes what it gets, and does what the test has prepared for it.
 */
interface Journal {

	void note(String entry);

	void noteAll(List<Entry> entries, int times, @Nullable Instant at);

	void noteAny(Object anything);

	void book(String entry);

	List<String> entries();

	record Entry(String text) {
	}

	/**
	 * What handlers do after they have noted an entry.
	 */
	final class Script {

		private final Map<String, Consumer<ProcessContext>> actions = new ConcurrentHashMap<>();

		void on(String entry, Consumer<ProcessContext> action) {
			this.actions.put(entry, action);
		}

		void forget(String entry) {
			this.actions.remove(entry);
		}

		void failOn(String entry, int times) {
			AtomicInteger left = new AtomicInteger(times);
			on(entry, (context) -> Assert.state(left.getAndDecrement() <= 0, "Not now: " + entry));
		}

	}

	abstract class Base implements Journal {

		@ProcessState
		private final List<String> entries = new ArrayList<>();

		private final Script script;

		private final ProcessContext context;

		Base(Script script, ProcessContext context) {
			this.script = script;
			this.context = context;
		}

		@Override
		@OnMessage
		public void note(String entry) {
			this.entries.add(entry);
			peek(new Entry(entry));
		}

		@OnMessage(readOnly = true)
		void peek(Entry entry) {
			Optional.ofNullable(this.script.actions.get(entry.text()))
				.ifPresent((action) -> action.accept(this.context));
		}

		@Override
		public void noteAll(List<Entry> entries, int times, @Nullable Instant at) {
			entries.forEach((entry) -> note(entry.text().repeat(times) + " " + at));
		}

		@Override
		public void noteAny(Object anything) {
			note(anything.toString());
		}

		@Override
		@Transactional
		public void book(String entry) {
			note(entry);
		}

		@Override
		@OnMessage(readOnly = true)
		public List<String> entries() {
			return List.copyOf(this.entries);
		}

	}

	@HubProcess(value = "stored", onDemand = "stored-*", idle = "1m", durable = Durability.STORE,
			onError = ErrorPolicy.CONTINUE)
	class Stored extends Base {

		Stored(Script script, ProcessContext context) {
			super(script, context);
		}

	}

	@HubProcess(value = "copied", onDemand = "copied-*", durable = Durability.PERIODIC, atomic = false)
	class Copied extends Base {

		Copied(Script script, ProcessContext context) {
			super(script, context);
		}

	}

}
