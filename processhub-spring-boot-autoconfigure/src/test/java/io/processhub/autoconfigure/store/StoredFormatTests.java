/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.DefaultTyping;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.DatabasePopulatorUtils;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.util.Assert;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.store.StoredShop.GetResults;
import io.processhub.autoconfigure.store.StoredShop.Invoice;
import io.processhub.autoconfigure.store.StoredShop.Receipt;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.StoreCodec;
import io.processhub.store.StoredState;
import io.processhub.store.jackson.JacksonStoreCodec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Every form in which processes have ever been stored has a file, which this version must
 * open whole. The files are never changed.
 */
class StoredFormatTests {

	@TempDir
	@SuppressWarnings("NullAway.Init")
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "first, false", "tombstones, false", "first, true", "tombstones, true" })
	void processesRunAgainAsTheyWere(String file, boolean asFields) {
		application(file, asFields ? FieldAccount.class : Account.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> hub.size() == 2);
			ProcessInfo alice = hub.lookup("alice").orElseThrow();
			assertThat(alice.tag()).isEqualTo("vip");
			assertThat(alice.metadata()).isEqualTo(Map.of("plan", "gold"));
			assertThat(hub.<Object>call("alice", new Question()).join()).isEqualTo(new Balance(new BigDecimal("10.25"),
					Instant.parse("2026-12-23T15:00:00Z"), List.of("salary", "tea ☕"))
				.toString());
			assertThat(hub.<Object>call("bob", new Question()).join()).asString().contains("euros=0");
			hub.start(ProcessSpec.of("closed", "account")).join();
			assertThat(hub.<Object>call("closed", new Question()).join()).asString().contains("euros=0");
		});
	}

	@Test
	void messagesAndRemindersAreDeliveredToTheFieldsAsTheyWere() {
		application("messages", SaverProcess.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			ConditionFactory await = Awaitility.await().atMost(Duration.ofSeconds(60));
			// A reminder activates this process
			await.until(() -> hub.storedState("saver-erin").join().orElseThrow().contains("bonus"));
			assertThat(hub.client(Saver.class, "saver-erin").entries()).isEqualTo(amounts("savings=3 bonus=1"));

			Saver carol = hub.client(Saver.class, "saver-carol");
			String booked = "salary=10.25 gift=1 refund=5 dividend=7.50 interest=0.10 fee=-2";
			await.untilAsserted(() -> assertThat(carol.entries()).isEqualTo(amounts(booked)));
			assertThat(carol.reminders()).containsOnlyKeys("renewal", "fee")
				.containsEntry("renewal", Instant.parse("2124-01-01T00:00:00Z"));
			assertThat(hub.messages(MessageQuery.of(MessageStatus.DELAYED)).join().items())
				.extracting(MessageInfo::key, MessageInfo::dueAt)
				.containsExactly(tuple("pension", Instant.parse("2124-01-01T00:00:00Z")));

			// The key of a handled message is still known, and a failed message can be
			// redriven
			hub.send("saver-carol", new Booking("gift", BigDecimal.TEN), SendOptions.durable().key("gift")).join();
			List<MessageInfo> failed = hub.messages(MessageQuery.of(MessageStatus.FAILED)).join().items();
			assertThat(failed).singleElement().extracting(MessageInfo::error).asString().contains("Not covered");
			hub.repeatMessage(failed.get(0).id()).join();
			await.untilAsserted(() -> assertThat(carol.entries()).isEqualTo(amounts(booked + " rent=-20")));

			// A message waits for this process
			hub.start(ProcessSpec.of("dave", "saver")).join().orThrow();
			await.untilAsserted(
					() -> assertThat(hub.client(Saver.class, "dave").entries()).isEqualTo(amounts("welcome=2")));
			assertThat(SaverProcess.keys).containsEntry("rent", "#2").containsEntry("welcome", "#6");
		});
	}

	@Test
	void callWithAKeyGetsItsStoredReply() {
		application("call-reply", SaverProcess.class).run((context) -> {
			Saver saver = context.getBean(ProcessHubOperations.class)
				.reference("saver-fay")
				.withIdempotencyKey("statement")
				.as(Saver.class);
			assertThat(saver.entries()).isEqualTo(amounts("gift=1"));
		});
	}

	@Test
	void openRequestsAndKeyedTasksFinish() {
		application("841127b0", StoredShop.class)
			.withPropertyValues("processhub.cluster.deserialization.allowed-packages=" + getClass().getPackageName())
			.run(StoredFormatTests::assertShopFinishes);
	}

	@Test
	void openRequestsAndKeyedTasksFinishIfTheMapperStoresClassNames() {
		JsonMapper mapper = JsonMapper.builder()
			.activateDefaultTyping(BasicPolymorphicTypeValidator.builder()
				.allowIfSubType("java.")
				.allowIfSubType("io.processhub.")
				.build(), DefaultTyping.NON_FINAL_AND_RECORDS)
			.build();
		application("841127b0-class-names", StoredShop.class)
			.withBean(StoreCodec.class, () -> new JacksonStoreCodec(mapper))
			.run((context) -> {
				assertShopFinishes(context);
				assertThat(results(context.getBean(ProcessHubOperations.class), "order-new")).isEmpty();
				assertThat(new JdbcTemplate(context.getBean(DataSource.class)).queryForObject(
						"SELECT UTF8TOSTRING(SPEC) FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = 'order-new'",
						String.class))
					.contains("io.processhub.engine.store.StoredSpecSerializer$Json");
			});
	}

	private static void assertShopFinishes(ApplicationContext context) {
		ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
		StoredShop shop = context.getBean(StoredShop.class);
		ConditionFactory await = Awaitility.await().atMost(Duration.ofSeconds(60));
		await.untilAsserted(() -> assertThat(results(hub, "order-busy")).containsExactly(
				entry("deposit", new Receipt(2L)), entry("excessive", "declined"), entry("late", "unknown"),
				entry("paid", new BigDecimal("10.50"))));

		// A late reply follows the timeout
		hub.start(ProcessSpec.of("warehouse", "warehouse")).join().orThrow();
		await.untilAsserted(() -> assertThat(results(hub, "order-busy")).containsEntry("late", 3L));
		await.untilAsserted(() -> assertThat(results(hub, "order-idle"))
			.isEqualTo(Map.of("running", new BigDecimal("0.10"), "waiting", 4L)));

		// The replies have cancelled their timeouts, and the key of the delayed task is
		// still known
		hub.submit(new Invoice("globex", 0), SendOptions.durable().key("invoice-4")).join();
		await.untilAsserted(() -> assertThat(messages(hub, MessageStatus.DELAYED)).extracting(MessageInfo::key)
			.containsExactly("invoice-4"));
		hub.repeatMessage(messages(hub, MessageStatus.DELAYED).get(0).id()).join();
		await.untilAsserted(() -> assertThat(shop.invoices).containsExactlyInAnyOrder("invoice-1 acme 1.10",
				"invoice-2 acme 2.20", "invoice-3 globex 3.30", "invoice-4 globex 4.40"));
		await.until(() -> messages(hub, MessageStatus.WAITING).isEmpty());
		assertThat(messages(hub, MessageStatus.FAILED)).isEmpty();
		assertThat(shop.charges).containsExactly("running");
	}

	private static Map<String, Object> results(ProcessHubOperations hub, String id) {
		return hub.<Map<String, Object>>call(id, new GetResults()).join();
	}

	private static List<MessageInfo> messages(ProcessHubOperations hub, MessageStatus status) {
		return hub.messages(MessageQuery.of(status)).join().items();
	}

	@Test
	void projectedProcessKeepsItsFlag() throws IOException {
		byte[] book = HexFormat.of()
			.parseHex(new ClassPathResource("io/processhub/store/projected.hex")
				.getContentAsString(StandardCharsets.US_ASCII)
				.strip());
		Snapshot snapshot = SnapshotFormat.fromColumns(new StoredState(1, null, book));
		assertThat(snapshot.deduplicationTable().isProjected()).isTrue();
		assertThat(SnapshotFormat.toColumns(snapshot).calls()).isEqualTo(book);
	}

	private static Map<String, BigDecimal> amounts(String entries) {
		return Stream.of(entries.split(" "))
			.map((entry) -> entry.split("="))
			.collect(Collectors.toMap((entry) -> entry[0], (entry) -> new BigDecimal(entry[1])));
	}

	private ApplicationContextRunner application(String file, Class<?> process) {
		String url = "jdbc:h2:file:" + this.directory.resolve(file);
		DatabasePopulatorUtils.execute(
				new ResourceDatabasePopulator(false, false, "UTF-8",
						new ClassPathResource("io/processhub/store/" + file + ".sql")),
				new DriverManagerDataSource(url));
		return new LoopbackCluster().application(0)
			.withConfiguration(
					AutoConfigurations.of(ProcessStoreAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withUserConfiguration(process)
			.withPropertyValues("spring.application.name=bank", "processhub.store.type=jdbc",
					"spring.datasource.url=" + url);
	}

	@HubProcess(value = "account", durable = Durability.STORE)
	static class Account implements HandoverAware<Balance> {

		private Balance balance = new Balance(BigDecimal.ZERO, null, new ArrayList<>());

		@OnMessage
		String tell(Question question) {
			return this.balance.toString();
		}

		@Override
		public Balance handoverState() {
			return this.balance;
		}

		@Override
		public void restoreState(@Nullable Balance state) {
			this.balance = (state != null) ? state : this.balance;
		}

	}

	@HubProcess(value = "account", durable = Durability.STORE)
	static class FieldAccount {

		@ProcessState
		private BigDecimal euros = BigDecimal.ZERO;

		@ProcessState
		private @Nullable Instant changed;

		@ProcessState
		private final List<String> notes = new ArrayList<>();

		@OnMessage
		String tell(Question question) {
			return new Balance(this.euros, this.changed, this.notes).toString();
		}

	}

	interface Saver {

		void book(String reason, BigDecimal euros);

		Map<String, BigDecimal> entries();

		Map<String, Instant> reminders();

	}

	@HubProcess(value = "saver", onDemand = "saver-*", idle = "1h", durable = Durability.STORE)
	static class SaverProcess implements Saver {

		static final Map<String, String> keys = new ConcurrentHashMap<>();

		@ProcessState
		private BigDecimal euros = BigDecimal.ZERO;

		@ProcessState
		private final Map<String, BigDecimal> entries = new LinkedHashMap<>();

		private final ProcessContext context;

		SaverProcess(ProcessContext context) {
			this.context = context;
		}

		@OnMessage
		void on(Booking booking) {
			this.context.messageKey().ifPresent((key) -> keys.put(booking.reason(), key));
			book(booking.reason(), booking.euros());
		}

		@Override
		public void book(String reason, BigDecimal euros) {
			Assert.state(this.euros.add(euros).signum() >= 0, "Not covered");
			this.euros = this.euros.add(euros);
			this.entries.merge(reason, euros, BigDecimal::add);
		}

		@Override
		public Map<String, BigDecimal> entries() {
			return new LinkedHashMap<>(this.entries);
		}

		@Override
		public Map<String, Instant> reminders() {
			return new LinkedHashMap<>(this.context.reminders());
		}

	}

	record Booking(String reason, BigDecimal euros) {
	}

	record Balance(BigDecimal euros, @Nullable Instant changed, List<String> notes) {
	}

	record Question() implements Serializable {
	}

}
