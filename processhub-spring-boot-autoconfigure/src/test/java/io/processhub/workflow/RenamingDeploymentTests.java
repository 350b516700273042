/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.util.ClassUtils;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.StoredQuery;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.testing.CompiledClasses;
import io.processhub.testing.transaction.TestDatabase;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Deploys a release that renames a field, messages, a reply, a client, a task and a
 * process type, and rolls it back. Neither release has the classes of the other.
 */
@Tag("integration")
@Tag("database")
class RenamingDeploymentTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final List<String> IDS = List.of("cart-1", "cart-2");

	private static final String FIRST_RELEASE = """
			package com.example.shop;

			import java.time.Duration;
			import java.util.*;
			import java.util.function.*;
			import io.processhub.*;
			import io.processhub.annotation.*;
			import io.processhub.annotation.ProcessState;
			import io.processhub.process.*;

			sealed interface Line { String text(); }
			/*Article*/ record Article(String text) implements Line { }
			/*Order*/ record Order(Line line) { }
			/*Bill*/ record Bill(String text) { }
			/*Slip*/ record Slip(String text) { }

			interface Event { String text(); }
			/*Nudge*/ record Nudge(String text) implements Event { }

			/*Basket*/ interface Basket {
				/*put*/ void put(Article article);
			}

			/*basket*/ @HubProcess(value = "basket", onDemand = "cart-*", durable = Durability.STORE)
			class Shopping implements Basket {
				/*entries*/ @ProcessState List<Line> entries = new ArrayList<>();

				public void put(Article article) { entries.add(article); }

				@OnMessage void on(Order order, ProcessContext context) {
					entries.add(order.line());
					context.request(new Bill(order.line().text()));
					context.remind(order.line().text(), When.every(Duration.ofSeconds(1)), new Nudge(order.line().text()));
				}

				@OnReply void on(Bill bill, Slip slip) { put(new Article(slip.text() + " paid")); }

				@OnMessage void on(Event event, ProcessContext context) {
					if (list("").contains(event.text() + " paid") && context.cancelReminder(event.text())) {
						put(new Article(event.text() + " reminded"));
					}
				}

				@OnMessage(readOnly = true) List<String> list(String query) {
					return entries.stream().map(Line::text).toList();
				}
			}

			class Payments {
				@HubTask Slip run(Bill bill) { return new Slip(bill.text()); }
			}

			record Customer(ProcessHubOperations hub) implements BiConsumer<String, String> {
				public void accept(String id, String label) {
					SendOptions later = SendOptions.durable().after(Duration.ofHours(1));
					hub.client(Basket.class, id).put(new Article(label + " client"));
					hub.sender(Basket.class, id, later).put(new Article(label + " sender"));
					hub.call(id, new Nudge("none")).join();
					hub.call(id, new Order(new Article(label + " call"))).join();
					hub.send(id, new Order(new Article(label + " message")), later).join();
				}
			}
			""";

	private static final Map<String, String> NEW_NAMES = Map.of("Article", "Item", "Order", "Purchase", "Bill",
			"Charge", "Slip", "Receipt", "Nudge", "FollowUp", "Basket", "Cart", "put", "add", "basket", "cart",
			"entries", "lines");

	private final TestDatabase database = TransactionSetup.POSTGRESQL_JDBC.createDatabase();

	private final LoopbackCluster cluster = new LoopbackCluster(3);

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	private final List<String> expected = new ArrayList<>();

	@AfterEach
	void close() {
		this.nodes.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void workInProgressSurvivesTheDeploymentAndItsRollback(@TempDir Path directory) {
		ClassLoader firstRelease = CompiledClasses.of(directory, FIRST_RELEASE);
		ConfigurableApplicationContext original = start(firstRelease);
		hub(original).tasks("Bill").pause().join();
		beginWork(original, "before");

		ConfigurableApplicationContext renamed = start(CompiledClasses.of(directory, secondRelease()));
		workSideBySide(original, renamed, "deployment");
		original.close();
		finishWork(hub(renamed), "Charge");

		hub(renamed).tasks("Charge").pause().join();
		beginWork(renamed, "after");
		hub(renamed).call("cart-3", "list").join();
		assertThat(hub(renamed).stored(StoredQuery.all().withType("cart")).join().items()).hasSize(3);

		ConfigurableApplicationContext rolledBack = start(firstRelease);
		workSideBySide(renamed, rolledBack, "rollback");
		renamed.close();
		finishWork(hub(rolledBack), "Bill");
		assertThat(hub(rolledBack).<List<String>>call("cart-3", "list").join()).isEmpty();
	}

	private static String secondRelease() {
		String source = FIRST_RELEASE;
		for (Map.Entry<String, String> name : NEW_NAMES.entrySet()) {
			source = source.replaceAll("\\b" + name.getKey() + "\\b", name.getValue())
				.replace("/*" + name.getValue() + "*/", "@FormerNames(\"" + name.getKey() + "\")");
		}
		return source;
	}

	private void workSideBySide(ConfigurableApplicationContext leaving, ConfigurableApplicationContext joining,
			String label) {
		hub(joining).move(IDS.get(0), hub(leaving).localNode()).join();
		hub(joining).move(IDS.get(1), hub(joining).localNode()).join();
		beginWork(leaving, label + " leaving");
		beginWork(joining, label + " joining");
	}

	@SuppressWarnings("unchecked")
	private void beginWork(ConfigurableApplicationContext node, String label) {
		IDS.forEach((id) -> node.getBean("customer", BiConsumer.class).accept(id, label));
		Stream
			.of("client", "sender", "call", "call paid", "call reminded", "message", "message paid", "message reminded")
			.forEach((step) -> this.expected.add(label + " " + step));
	}

	private void finishWork(ProcessHubOperations hub, String task) {
		assertThat(hub.tasks(task).isPaused().join()).isTrue();
		hub.tasks(task).resume().join();
		hub.messages(MessageQuery.of(MessageStatus.DELAYED))
			.join()
			.items()
			.forEach((message) -> this.database.jdbc()
				.update("UPDATE PROCESSHUB_MESSAGE SET DUE_AT = 1 WHERE ID = ?", message.id()));
		await().atMost(TIMEOUT)
			.untilAsserted(() -> IDS.forEach((id) -> assertThat(hub.<List<String>>call(id, "list").join())
				.containsExactlyInAnyOrderElementsOf(this.expected)));
	}

	private ConfigurableApplicationContext start(ClassLoader release) {
		AnnotationConfigApplicationContext node = new AnnotationConfigApplicationContext();
		node.setClassLoader(release);
		TestPropertyValues.of(this.cluster.properties(this.nodes.size()))
			.and(this.database.properties())
			.and("processhub.messages.retry.max-attempts=1", "processhub.hubs.default.call-timeout=30s")
			.applyTo(node);
		node.register(DataSourceAutoConfiguration.class, ProcessStoreAutoConfiguration.class,
				ProcessHubAutoConfiguration.class);
		Stream.of("Shopping", "Payments", "Customer")
			.forEach((name) -> node.register(ClassUtils.resolveClassName("com.example.shop." + name, release)));
		this.nodes.add(node);
		node.refresh();
		return node;
	}

	private static ProcessHubOperations hub(ConfigurableApplicationContext node) {
		return node.getBean(ProcessHubOperations.class);
	}

}
