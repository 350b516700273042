/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.frozen;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StoredPage;
import io.processhub.core.ProcessHubs;
import io.processhub.frozen.Shop.GetStatus;
import io.processhub.frozen.Shop.Status;
import io.processhub.frozen.Shop.Step;
import io.processhub.process.ProcessContext;
import io.processhub.store.jdbc.migration.UpgradePath;
import io.processhub.testing.FreePorts;
import io.processhub.testing.transaction.TestDatabase;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The {@link Shop} on this version and a {@link FrozenDatabase}. No step or task fails or
 * blocks any longer.
 */
final class UpgradedShop implements AutoCloseable {

	static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final ParameterizedTypeReference<Map<String, Object>> JSON = new ParameterizedTypeReference<>() {
	};

	private final ConfigurableApplicationContext context;

	private final RecordingScript script;

	private final RestClient endpoint;

	UpgradedShop(FrozenDatabase frozen, UpgradePath path) {
		int port = FreePorts.next();
		TestDatabase database = frozen.restore(port);
		path.prepare(database.dataSource(), Clock.systemUTC());
		this.context = new SpringApplicationBuilder(Shop.class, Application.class).web(WebApplicationType.SERVLET)
			.properties("spring.application.name=shop", "spring.datasource.url=" + database.url(), path.property(),
					"spring.main.banner-mode=off", "spring.data.jpa.repositories.enabled=false",
					"server.address=127.0.0.1", "server.port=0", "management.endpoints.web.exposure.include=processhub",
					"management.endpoint.processhub.access=unrestricted", "processhub.cluster.name=shop",
					"processhub.cluster.discovery=jdbc", "processhub.cluster.interface=127.0.0.1",
					"processhub.cluster.port=" + port, "processhub.cluster.port-auto-increment=false",
					"processhub.cluster.deserialization.allowed-packages=" + getClass().getPackageName(),
					"processhub.messages.propagate=tenant", "processhub.messages.keep-keys=" + Shop.CENTURY,
					"processhub.hubs.default.durability.keep-removed=" + Shop.CENTURY,
					"processhub.hubs.archive.durability.keep-removed=" + Shop.CENTURY)
			.run();
		this.script = this.context.getBean(RecordingScript.class);
		this.endpoint = RestClient.create("http://127.0.0.1:%s/actuator/processhub/default/"
			.formatted(this.context.getEnvironment().getProperty("local.server.port")));
	}

	static ConditionFactory await() {
		return Awaitility.await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(50));
	}

	static <T> List<T> readAll(Function<@Nullable String, StoredPage<T>> pages) {
		List<T> items = new ArrayList<>();
		String cursor = null;
		do {
			StoredPage<T> page = pages.apply(cursor);
			items.addAll(page.items());
			cursor = page.next();
		}
		while (cursor != null);
		return items;
	}

	ProcessHubOperations hub(String id) {
		return this.context.getBean(ProcessHubs.class).get(id);
	}

	private ProcessHubOperations hub() {
		return hub("default");
	}

	void startDesk(String id) {
		hub().start(ProcessSpec.of(id, "desk")).join().orThrow();
	}

	/**
	 * Call a process with a step that runs an action in the handler.
	 */
	void perform(String id, String step, Consumer<ProcessContext> action) {
		this.script.actions.put(step, action);
		hub().call(id, new Step(step)).join();
	}

	Status status(String id) {
		return hub().call(id, new GetStatus(), Status.class).join();
	}

	List<String> log(String id) {
		return status(id).log();
	}

	/**
	 * Wait until the log of a process has exactly the given entries, in any order, and
	 * the process has neither open requests nor messages.
	 */
	void awaitFinished(String id, String... entries) {
		await().untilAsserted(() -> {
			Status status = status(id);
			assertThat(status.log()).containsExactlyInAnyOrder(entries);
			assertThat(status.openRequests()).isZero();
			assertThat(MessageStatus.values()).allSatisfy((each) -> assertThat(messages(each, id)).isEmpty());
		});
	}

	/**
	 * Wait until each of the given steps or tasks has run once, without activating any
	 * process.
	 */
	void awaitRuns(String... names) {
		await().untilAsserted(() -> assertThat(runs()).containsOnlyOnce(names));
	}

	/**
	 * Return the names of the steps and tasks that have run since the upgrade.
	 */
	List<String> runs() {
		return List.copyOf(this.script.runs);
	}

	/**
	 * Return the suspects of the crash as they were listed while they ran, by name.
	 */
	Map<String, MessageInfo> suspects() {
		return Map.copyOf(this.script.suspects);
	}

	List<MessageInfo> messages(MessageStatus status, String id) {
		return readAll((cursor) -> hub().messages(MessageQuery.of(status).withProcessId(id).after(cursor)).join());
	}

	Map<String, Object> get(String path) {
		return this.endpoint.get().uri(path).retrieve().requiredBody(JSON);
	}

	Map<String, Object> post(String path, Map<String, String> body) {
		return this.endpoint.post()
			.uri(path)
			.contentType(MediaType.APPLICATION_JSON)
			.body(body)
			.retrieve()
			.requiredBody(JSON);
	}

	@Override
	public void close() {
		this.context.close();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(
			excludeName = "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration")
	static class Application {

		@Bean
		RecordingScript script(ObjectProvider<ProcessHubs> hubs) {
			return new RecordingScript(() -> hubs.getObject().get("default"));
		}

	}

	static class RecordingScript implements Shop.Script {

		private final Map<String, Consumer<ProcessContext>> actions = new ConcurrentHashMap<>();

		private final Queue<String> runs = new ConcurrentLinkedQueue<>();

		private final Map<String, MessageInfo> suspects = new ConcurrentHashMap<>();

		private final Supplier<ProcessHubOperations> hub;

		RecordingScript(Supplier<ProcessHubOperations> hub) {
			this.hub = hub;
		}

		@Override
		public void onStep(String name, ProcessContext context) {
			Consumer<ProcessContext> action = this.actions.get(name);
			if (action != null) {
				action.accept(context);
			}
			record(name, context.id());
		}

		@Override
		public void onTask(String name) {
			record(name, "processhub.task:charge:");
		}

		private void record(String name, String recipient) {
			if (name.startsWith("suspect")) {
				this.hub.get()
					.messages(MessageQuery.of(MessageStatus.WAITING).withProcessId(recipient))
					.join()
					.items()
					.stream()
					.filter((message) -> name.replace(' ', '-').equals(message.key()))
					.forEach((message) -> this.suspects.put(name, message));
			}
			this.runs.add(name);
		}

	}

}
