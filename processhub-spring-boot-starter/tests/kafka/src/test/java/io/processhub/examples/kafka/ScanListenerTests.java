/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

import org.aopalliance.intercept.MethodInterceptor;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ScanListener}, with an embedded broker and the JDBC store.
 */
@Tag("slow")
@Tag("extended")
@SpringBootTest(properties = "spring.application.name=tracking")
@EmbeddedKafka(topics = "scans", partitions = 1, brokerProperties = "group.initial.rebalance.delay.ms=0")
@DirtiesContext
class ScanListenerTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Test
	void redeliveredRecordIsAppliedOnce(@Autowired EmbeddedKafkaBroker broker, @Autowired ProcessHubOperations hub,
			@Autowired KafkaListenerEndpointRegistry listeners, @Autowired Application application) throws Exception {
		Shipment shipment = hub.client(Shipment.class, "shipment-7");
		Map<String, Object> client = Map.of("bootstrap.servers", broker.getBrokersAsString());
		try (Admin admin = Admin.create(client);
				KafkaProducer<String, String> producer = new KafkaProducer<>(client, new StringSerializer(),
						new StringSerializer())) {
			producer.send(new ProducerRecord<>("scans", "7", "Oslo")).get();
			await().atMost(TIMEOUT).until(() -> application.offsets.size() >= 2 && !shipment.route().isEmpty());

			// Rewind the group, as if the consumer had died before it committed
			listeners.stop();
			await().atMost(TIMEOUT)
				.ignoreExceptions()
				.untilAsserted(() -> admin
					.alterConsumerGroupOffsets("tracking",
							Map.of(new TopicPartition("scans", 0), new OffsetAndMetadata(0)))
					.all()
					.get());
			listeners.start();
			producer.send(new ProducerRecord<>("scans", "7", "Bergen")).get();
		}
		await().atMost(TIMEOUT).until(() -> shipment.route().contains("Bergen"));
		assertThat(application.offsets).startsWith(0L, 0L, 0L).endsWith(1L);
		assertThat(shipment.route()).containsExactly("Oslo", "Bergen");
	}

	@Test
	void pageShowsTheSource() throws IOException {
		String page = Files.readString(Path.of("../../../docs/how-to/kafka.md"));
		assertThat(Pattern.compile("(?s)```java\n(.*?)```")
			.matcher(page)
			.results()
			.map((block) -> normalize(block.group(1)))).containsExactly(source(Shipment.class),
					source(ShipmentProcess.class), source(ScanListener.class), source(KafkaRetries.class));
	}

	private static String source(Class<?> type) throws IOException {
		String source = Files.readString(Path.of("src/test/java", type.getName().replace('.', '/') + ".java"));
		return normalize(source.substring(source.indexOf("import ")));
	}

	private static String normalize(String code) {
		return code.replaceAll("\\s+", " ").strip();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableKafka
	@Import({ ShipmentProcess.class, ScanListener.class, KafkaRetries.class })
	static class Application {

		private final List<Long> offsets = new CopyOnWriteArrayList<>();

		@Bean
		ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
				EmbeddedKafkaBroker broker, DefaultErrorHandler errorHandler) {
			ConcurrentKafkaListenerContainerFactory<String, String> factory = new ConcurrentKafkaListenerContainerFactory<>();
			Map<String, Object> consumer = Map.of("bootstrap.servers", broker.getBrokersAsString(), "auto.offset.reset",
					"earliest");
			factory.setConsumerFactory(
					new DefaultKafkaConsumerFactory<>(consumer, new StringDeserializer(), new StringDeserializer()));
			factory.setCommonErrorHandler(errorHandler);
			factory.setContainerCustomizer(
					(container) -> container.getContainerProperties().setAdviceChain(failAfterFirstDelivery()));
			return factory;
		}

		private MethodInterceptor failAfterFirstDelivery() {
			return (invocation) -> {
				if (!invocation.getMethod().getName().equals("onMessage")
						|| !(invocation.getArguments()[0] instanceof ConsumerRecord<?, ?> scan)) {
					return invocation.proceed();
				}
				this.offsets.add(scan.offset());
				Object result = invocation.proceed();
				Assert.state(this.offsets.size() > 1, "Simulated failure after the message was stored");
				return result;
			};
		}

	}

}
