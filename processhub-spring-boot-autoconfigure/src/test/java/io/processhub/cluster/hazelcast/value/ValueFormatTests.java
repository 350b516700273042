/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.hazelcast.config.Config;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.DecimalNode;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

import io.processhub.MessageSerializationException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.cluster.hazelcast.value.SampleValues.Box;
import io.processhub.cluster.hazelcast.value.SampleValues.Status;
import io.processhub.cluster.hazelcast.value.SampleValues.Tags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the formats of values stay compatible with stored bytes and with older
 * nodes. The classes of {@code 96ec812d} have written {@code 96ec812d.properties}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ValueFormatTests {

	private final PayloadCodec codec = HazelcastClusterCodec.create("hub", SampleValues.ALLOWED, null);

	private final PayloadCodec mixed = this.codec.forHub(() -> true);

	@Test
	void valuesOfTheLastReleaseKeepTheirBytes() throws IOException {
		Properties stored = load("96ec812d");
		SampleValues.released().forEach((name, value) -> {
			byte[] bytes = Base64.getDecoder().decode(stored.getProperty(name));
			assertThat(this.codec.encode(value)).as(name).isEqualTo(bytes);
			assertThat(SampleValues.describe(this.codec.decode(bytes))).isEqualTo(SampleValues.describe(value));
		});
	}

	@Test
	void bytesOfProtocol6Open() throws IOException {
		Properties stored = load("protocol-6");
		SampleValues.protocol6().forEach((name, value) -> {
			// Registers the schemas that a cluster would have
			this.codec.encode(value);
			assertThat(SampleValues.describe(this.codec.decode(Base64.getDecoder().decode(stored.getProperty(name)))))
				.isEqualTo(SampleValues.describe(value));
		});
	}

	@Test
	void formatOfProtocol6IsOnlyUsedWhereItIsNeeded() {
		SampleValues.readableByOlderNodes()
			.forEach(
					(name, value) -> assertThat(this.codec.encode(value)).as(name).isEqualTo(this.mixed.encode(value)));
	}

	static Stream<Arguments> valuesThatOlderNodesChange() {
		Set<String> byLength = new TreeSet<>((first, second) -> first.length() - second.length());
		byLength.addAll(List.of("aa", "b"));
		return Stream.of(Arguments.of("a\ud83d", "a?"), Arguments.of(new Tags(byLength), "Tags[tags=[b, aa]]"),
				Arguments.of(DecimalNode.valueOf(new BigDecimal("0.10000000000000000001")), "0.1"),
				Arguments.of(Collections.synchronizedMap(new TreeMap<>(Map.of("a", 1))), "{a=1}"),
				Arguments.of(new EnumMap<>(Map.of(Status.PAID, new Box(1))), "{PAID=Box[content=1]}"));
	}

	@ParameterizedTest(name = "{index}")
	@MethodSource("valuesThatOlderNodesChange")
	void valueIsSentAsBeforeWhileThereAreOlderNodes(Object value, String received, CapturedOutput output) {
		byte[] bytes = this.mixed.encode(value);
		assertThat(ValueKind.of(bytes[0]).needsProtocol6()).isFalse();
		assertThat(this.codec.decode(bytes)).hasToString(received);
		assertThat(output).contains("may arrive changed");
	}

	@Test
	void valueThatOlderNodesCannotReadIsRefused() {
		assertThatExceptionOfType(MessageSerializationException.class)
			.isThrownBy(() -> this.mixed.encode(new Box(new Timestamp(0))))
			.withMessageContainingAll("'content'", "Upgrade all nodes");
	}

	@Test
	void classIsWrittenByItsPartsUntilAllMembersKnowItsSchema() {
		CompletableFuture<Boolean> replication = new CompletableFuture<>();
		InstanceSerialization serialization = new InstanceSerialization(
				new DefaultSerializationServiceBuilder().build(), new Config(),
				new SharedSchemas((schema) -> replication));
		PayloadCodec waiting = new InstancePayloadCodec("hub", serialization, null);
		Object value = SampleValues.released().get("order");
		byte[] meanwhile = waiting.encode(value);
		assertThat(this.codec.decode(meanwhile)).isEqualTo(value);
		replication.complete(true);
		assertThat(waiting.encode(value)).hasSizeLessThan(meanwhile.length);
	}

	private Properties load(String name) throws IOException {
		return PropertiesLoaderUtils.loadProperties(new ClassPathResource("values/" + name + ".properties"));
	}

}
