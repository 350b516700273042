/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.ClassUtils;

import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.testing.CompiledClasses;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SentException}.
 */
@ExtendWith(OutputCaptureExtension.class)
class SentExceptionTests {

	private final PayloadCodec codec = codec(null);

	@Test
	void fieldThatIsRefusedArrivesAsNullWithOneWarning(CapturedOutput output) {
		assertThat(send(List.of(new Thread()))).isNull();
		assertThat(send(List.of(new Thread()))).isNull();
		assertThat(output.getAll()).containsOnlyOnce("whose field 'detail' is null")
			.contains("'detail[0]' (java.lang.Thread)");
	}

	@Test
	void immutableCollectionOfSortedRecordsArrives() {
		Object detail = List.of(new ConcurrentSkipListMap<>(Map.of("a", new Line(1))));
		assertThat(send(detail)).isEqualTo(detail);
	}

	@Test
	void recordInAFieldAndInAListArrives() {
		Line line = new Line(1);
		byte[] bytes = SentException.of(new RejectedException(line, List.of(line)), this.codec, "node").toBytes();
		assertThat(SentException.read(bytes, this.codec, "id")).hasFieldOrPropertyWithValue("detail", line)
			.hasFieldOrPropertyWithValue("lines", List.of(line));
	}

	@Test
	void treeKeepsItsNumbersAndNames() {
		Object detail = JsonNodeFactory.instance.objectNode()
			.set("\ud83d", DecimalNode.valueOf(new BigDecimal("0.10000000000000000001")));
		assertThat(send(detail)).isEqualTo(detail);
	}

	@Test
	void renamedFieldThatIsNotSerializableArrivesInBothReleases(@TempDir Path directory) {
		String source = """
				package com.example.shop;
				class Refusal extends RuntimeException {
					private static final long serialVersionUID = 1;
					%s = java.util.Optional.of("tea");
					public String toString() { return "" + %s; }
				}
				""";
		List<ClassLoader> releases = List
			.of(CompiledClasses.of(directory, source.formatted("Object article", "article")), CompiledClasses.of(
					directory,
					source.formatted("@io.processhub.annotation.FormerNames(\"article\") Object product", "product")));
		for (ClassLoader sender : releases) {
			Throwable thrown = BeanUtils
				.instantiateClass(ClassUtils.resolveClassName("com.example.shop.Refusal", sender), Throwable.class);
			byte[] bytes = SentException.of(thrown, codec(sender), "node").toBytes();
			assertThat(releases).allSatisfy((receiver) -> assertThat(SentException.read(bytes, codec(receiver), "id"))
				.hasToString("Optional[tea]"));
		}
	}

	private static PayloadCodec codec(@Nullable ClassLoader release) {
		return HazelcastClusterCodec.create("hub", List.of("io.processhub.engine.protocol.", "com.example.shop"),
				release);
	}

	private @Nullable Object send(Object detail) {
		byte[] bytes = SentException.of(new RejectedException(detail, List.of()), this.codec, "node").toBytes();
		return ((RejectedException) SentException.read(bytes, this.codec, "id")).detail;
	}

	record Line(int count) {

	}

	static final class RejectedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		final Object detail;

		final List<Line> lines;

		RejectedException(Object detail, List<Line> lines) {
			this.lines = lines;
			this.detail = detail;
		}

	}

}
