/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.StoredQuery;
import io.processhub.process.ProcessContext;
import io.processhub.process.StateProjection;
import io.processhub.store.ProcessStore;
import io.processhub.store.RunRecord;
import io.processhub.store.RunUpdate;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.workflow.Clerk.Read;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Job;

/**
 * Base class for the tests with the in-memory store, in manual time.
 */
@ProcessHubTest(properties = { "processhub.messages.retry.max-attempts=2", "processhub.messages.propagate=tenant" })
@ContextConfiguration(classes = AbstractWorkflowTests.Application.class)
abstract class AbstractWorkflowTests {

	static final SendOptions DURABLE = SendOptions.durable();

	static final String REQUESTER = "stored-requester";

	@Autowired
	ProcessHubOperations hub;

	@Autowired
	ProcessHubTester tester;

	@Autowired
	ManualTime time;

	@Autowired
	Steps steps;

	@Autowired
	Rows rows;

	@BeforeEach
	void clear() {
		this.steps.clear();
		this.rows.byId.clear();
	}

	/**
	 * Run code in a handler of a process, which logs "ask".
	 */
	void ask(String id, Consumer<ProcessContext> handler) {
		askWithoutWaiting(id, handler);
		this.tester.awaitQuiet();
	}

	void askWithoutWaiting(String id, Consumer<ProcessContext> handler) {
		this.steps.once("ask", (run) -> handler.accept(run.context()));
		this.hub.call(id, "ask").join();
	}

	/**
	 * Make a request to a process, or to the recipient "task".
	 */
	void request(String recipient, String name) {
		ask(REQUESTER, recipient.equals("task") ? (context) -> context.request(new Job(name))
				: (context) -> context.request(recipient, new Work(name)));
	}

	List<String> log(String id) {
		this.tester.awaitQuiet();
		return this.hub.<List<String>>call(id, new Read()).join();
	}

	List<MessageInfo> messages() {
		this.tester.awaitQuiet();
		return Stream.of(MessageStatus.values())
			.flatMap((status) -> this.hub.messages(MessageQuery.of(status)).join().items().stream())
			.toList();
	}

	boolean isStored(String id) {
		return !this.hub.stored(StoredQuery.all().withIdPrefix(id)).join().items().isEmpty();
	}

	/**
	 * Record that the only message has lost all its runs, and let a node crash.
	 */
	void loseAllRuns(ProcessStore store) {
		store.messages().updateRuns("default", List.of(new RunUpdate(messages().get(0).id(), 0, new RunRecord(3, 0))));
		this.tester.startNode("crashing").kill();
	}

	void advance(long seconds) {
		this.time.advance(Duration.ofSeconds(seconds));
	}

	static class Rows implements StateProjection<Clerk.Listed> {

		final Map<String, List<String>> byId = new ConcurrentHashMap<>();

		@Autowired
		private Steps steps;

		@Override
		public void update(String id, Clerk.Listed process) {
			this.steps.run("update " + id);
			this.byId.put(id, List.copyOf(process.log));
		}

		@Override
		public void remove(String id) {
			this.steps.run("remove " + id);
			this.byId.remove(id);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@Import({ Steps.class, Clerk.Stored.class, Clerk.Listed.class, Clerk.Plain.class, Jobs.class, Rows.class })
	static class Application {

	}

}
