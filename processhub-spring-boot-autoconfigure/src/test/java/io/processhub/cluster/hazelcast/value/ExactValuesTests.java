/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

import com.hazelcast.config.Config;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.nio.serialization.ByteArraySerializer;
import kotlin.Lazy;
import kotlin.LazyKt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.LinkedCaseInsensitiveMap;

import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.cluster.hazelcast.value.SampleValues.Box;
import io.processhub.cluster.hazelcast.value.SampleValues.Discounted;
import io.processhub.cluster.hazelcast.value.SampleValues.Line;
import io.processhub.cluster.hazelcast.value.SampleValues.Price;
import io.processhub.cluster.hazelcast.value.SampleValues.Priced;
import io.processhub.cluster.hazelcast.value.SampleValues.Request;
import io.processhub.value.ValueComparison;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that values are read back with their class, content and ordering.
 */
@ExtendWith(OutputCaptureExtension.class)
class ExactValuesTests {

	private final PayloadCodec codec = HazelcastClusterCodec.create("hub", SampleValues.ALLOWED, null);

	static Stream<Arguments> values() {
		return Stream.of(SampleValues.released(), SampleValues.readableByOlderNodes(), SampleValues.protocol6())
			.flatMap((values) -> values.entrySet().stream())
			.map((entry) -> Arguments.of(entry.getKey(), entry.getValue()));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("values")
	void valueIsPreserved(String name, Object value) {
		for (Object each : List.of(value, new Box(value), Map.of("a", List.of(value)))) {
			assertThat(SampleValues.describe(copy(each))).isEqualTo(SampleValues.describe(each));
		}
	}

	@Test
	void caseInsensitiveMapOfRecordsFindsItsKeys() {
		Map<String, Line> lines = new LinkedCaseInsensitiveMap<>();
		lines.put("Key", new Line("a", 1, BigDecimal.ONE));
		assertThat(copy(lines).get("KEY")).isEqualTo(lines.get("Key"));
	}

	@Test
	void boundedQueueKeepsItsCapacity() {
		LinkedBlockingQueue<Box> queue = new LinkedBlockingQueue<>(3);
		queue.add(new Box(1));
		assertThat(copy(queue).remainingCapacity()).isEqualTo(2);
	}

	@Test
	void viewOfSortedMapKeepsItsComparator() {
		TreeMap<String, String> map = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		map.putAll(Map.of("A", "1", "z", "2"));
		assertThat(copy(new Request(map.headMap("m"))).headers()).hasSize(1).containsKey("a");
	}

	@Test
	void lambdaComparatorThatTheConstructorOfARecordAppliesIsKept() {
		Ranking ranking = new Ranking(Set.of("aaa", "b"));
		assertThat(ValueComparison.difference(ranking, copy(ranking))).isNull();
	}

	@Test
	void serializableLambdaComparatorIsKept() {
		Set<String> names = new TreeSet<>(
				(Comparator<String> & Serializable) (one, other) -> one.length() - other.length());
		names.add("aa");
		Set<String> copy = copy(names);
		copy.add("b");
		assertThat(copy).containsExactly("b", "aa");
	}

	@Test
	void viewWithALambdaComparatorArrivesInItsPresentOrder(CapturedOutput output) {
		TreeMap<String, Integer> map = new TreeMap<>(Comparator.comparing(String::length));
		map.putAll(Map.of("aa", 1, "b", 2));
		assertThat(copy(map.keySet())).containsExactly("b", "aa");
		assertThat(copy(Collections.unmodifiableMap(map)).keySet()).containsExactly("b", "aa");
		assertThat(output.getAll()).containsOnlyOnce("arrives in its present order");
	}

	@Test
	void enumSetsThatAreReadFromTheCacheAreIndependent() {
		EnumSet<DayOfWeek> days = EnumSet.of(DayOfWeek.MONDAY);
		copy(days).add(DayOfWeek.TUESDAY);
		copy(days).add(DayOfWeek.FRIDAY);
		assertThat(copy(days)).containsExactly(DayOfWeek.MONDAY);
		days.clear();
		assertThat(EnumSet.complementOf(copy(days))).hasSize(7);
		assertThat(EnumSet.complementOf(copy(EnumSet.noneOf(Month.class)))).hasSize(12);
	}

	@Test
	void doubleBraceMapIsSentWithoutItsEnclosingObject() {
		Map<String, String> map = new HashMap<>() {
			{
				put("a", ExactValuesTests.this.codec.getClass().getSimpleName());
			}
		};
		assertThat(copy(new Request(map))).isEqualTo(new Request(map));
	}

	@Test
	void lazyPropertyOfKotlinArrivesWithItsValue() {
		Lazy<Box> lazy = LazyKt.lazy(() -> new Box("a"));
		assertThat(copy(lazy).getValue()).isEqualTo(new Box("a"));
	}

	@Test
	void serializableGraphKeepsItsCycle() {
		SampleValues.Basket basket = new SampleValues.Basket("ann", List.of(new Box(1)));
		basket.add(basket);
		SampleValues.Basket copy = copy(basket);
		assertThat(copy.get(1) == copy).isTrue();
	}

	@Test
	void longChainOfSimpleRecordsIsPreserved() {
		Link chain = new Link(0, null);
		for (int i = 1; i < 200; i++) {
			chain = new Link(i, chain);
		}
		assertThat(Stream.iterate(copy(chain), Objects::nonNull, Link::next).count()).isEqualTo(200);
	}

	@Test
	void serializerOfTheApplicationIsUsedForSubclassesAndFields() {
		Config config = new Config();
		config.getSerializationConfig()
			.addSerializerConfig(
					new SerializerConfig().setTypeClass(Price.class).setImplementation(new PriceSerializer()));
		PayloadCodec configured = new InstancePayloadCodec("hub", config);
		Priced read = (Priced) configured.decode(configured.encode(new Priced(new Discounted(5, 1))));
		assertThat(read.price().amount).isEqualTo(-5);
	}

	@Test
	void sharedMutableObjectIsReportedOnce(CapturedOutput output) {
		List<String> items = new ArrayList<>(List.of("a"));
		Twins copy = copy(new Twins(items, items));
		copy(new Twins(items, items));
		assertThat(copy.first()).isEqualTo(copy.second()).isNotSameAs(copy.second());
		assertThat(output.getAll()).containsOnlyOnce("'first' and 'second' are the same mutable java.util.ArrayList");
	}

	@Test
	void sharedImmutableObjectIsNotReported(CapturedOutput output) {
		List<String> items = List.of("a");
		copy(new Twins(items, items));
		copy(new Box(new Twins(new ArrayList<>(), new java.util.LinkedList<>())));
		assertThat(output).doesNotContain("same mutable");
	}

	@SuppressWarnings("unchecked")
	private <T> T copy(T value) {
		return (T) this.codec.decode(this.codec.encode(value));
	}

	record Ranking(Set<String> names) {

		Ranking {
			Set<String> sorted = new TreeSet<>(Comparator.comparing(String::length));
			sorted.addAll(names);
			names = sorted;
		}

	}

	record Link(int number, @Nullable Link next) {

	}

	record Twins(List<String> first, List<String> second) {

	}

	static class PriceSerializer implements ByteArraySerializer<Price> {

		@Override
		public int getTypeId() {
			return 1;
		}

		@Override
		public byte[] write(Price price) {
			return new byte[] { (byte) -price.amount };
		}

		@Override
		public Price read(byte[] bytes) {
			return new Price(bytes[0]);
		}

	}

}
