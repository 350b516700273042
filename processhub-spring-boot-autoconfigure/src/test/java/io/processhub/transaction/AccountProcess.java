/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.transaction.Account.Book;
import io.processhub.transaction.Account.Note;
import io.processhub.transaction.Account.Objection;
import io.processhub.transaction.Account.View;

/**
 * The implementations of {@link Account}.
 */
abstract class AccountProcess implements Account {

	@ProcessState
	private final List<String> entries = new ArrayList<>();

	@ProcessState
	private int count;

	private final Script script;

	private final Script.Handler handler;

	AccountProcess(ProcessContext context, BeanFactory beans) {
		this.script = beans.getBean(Script.class);
		this.handler = new Script.Handler(context, beans);
	}

	void add(String entry) throws Objection {
		this.entries.add(entry);
		this.count++;
		this.script.run(entry, this.handler);
	}

	@Override
	@Transactional(readOnly = true)
	public void inspect(String entry) throws Objection {
		add(entry);
	}

	@Override
	public void note(String entry) throws Objection {
		add(entry);
	}

	@OnMessage
	void on(Note message) throws Objection {
		add(message.entry());
	}

	@OnMessage
	@Transactional
	CompletableFuture<Void> on(BookLater message) throws Objection {
		this.script.run(message.entry(), this.handler);
		return this.script.later(() -> {
			this.entries.add(message.entry());
			this.count++;
		});
	}

	@OnMessage
	@Transactional
	Mono<Integer> on(BookWithMono message) {
		return Mono.fromCallable(() -> {
			add(message.entry());
			return this.count;
		});
	}

	@OnMessage
	@Transactional
	Flux<Integer> on(BookWithFlux message) {
		return on(new BookWithMono(message.entry())).flux();
	}

	@OnMessage
	@Transactional
	Object on(BookWithReceipt message) throws Objection {
		add(message.entry());
		String receipt = "receipt for " + message.entry();
		return message.mutable() ? new ArrayList<>(List.of(receipt)) : receipt;
	}

	@OnMessage(readOnly = true)
	@Transactional
	void on(Audit message) throws Objection {
		this.script.run(message.entry(), this.handler);
	}

	@Override
	@OnMessage(readOnly = true)
	public View view() {
		return new View(List.copyOf(this.entries), this.count, Set.copyOf(this.handler.context().reminders().keySet()));
	}

	/**
	 * Declares its transactions on methods.
	 */
	@HubProcess(value = "method", onDemand = "method-*", durable = Durability.STORE, atomic = false)
	static class OnMethod extends AccountProcess {

		OnMethod(ProcessContext context, BeanFactory beans) {
			super(context, beans);
		}

		@Override
		@Transactional
		public void book(String entry) throws Objection {
			add(entry);
		}

		@OnMessage
		@Transactional
		void on(Book message) throws Objection {
			add(message.entry());
		}

	}

	/**
	 * Declares its transactions on the class, which does not affect inherited methods.
	 */
	@Transactional
	@HubProcess(value = "class", onDemand = "class-*", durable = Durability.STORE, atomic = false)
	static class OnClass extends AccountProcess {

		OnClass(ProcessContext context, BeanFactory beans) {
			super(context, beans);
		}

		@Override
		public void book(String entry) throws Objection {
			add(entry);
		}

		@OnMessage
		void on(Book message) throws Objection {
			add(message.entry());
		}

	}

	/**
	 * Rolls back after any exception.
	 */
	@HubProcess(value = "atomic", onDemand = "atomic-*", durable = Durability.STORE, atomic = true)
	static class Atomic extends OnMethod {

		Atomic(ProcessContext context, BeanFactory beans) {
			super(context, beans);
		}

	}

	/**
	 * May run on the thread of its caller.
	 */
	@HubProcess(value = "inline", onDemand = "inline-*", durable = Durability.STORE, callerRuns = true, atomic = false)
	static class CallerRuns extends OnMethod {

		CallerRuns(ProcessContext context, BeanFactory beans) {
			super(context, beans);
		}

		@OnMessage
		boolean on(Account.NoteIfOn message) throws Objection {
			boolean matches = Thread.currentThread().getName().equals(message.thread());
			if (message.entry() != null && (matches || message.thread() == null)) {
				add(message.entry());
			}
			return matches;
		}

	}

}
