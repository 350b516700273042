/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

/**
 * Tests for {@link ObjectSize}.
 */
class ObjectSizeTests {

	private static final long CEILING = 16 << 20;

	static List<Object> valuesOfAMegabyte() {
		List<String> lines = IntStream.range(0, 1000).mapToObj((index) -> "%1000d".formatted(index)).toList();
		return List.of(new byte[1_000_000], new long[125_000], "x".repeat(1_000_000), ByteBuffer.allocate(1_000_000),
				lines, new LinkedHashSet<>(lines), new Document("title", Optional.of(lines)),
				lines.stream().collect(Collectors.toMap(String::strip, (line) -> line)));
	}

	@ParameterizedTest(name = "[{index}]")
	@MethodSource("valuesOfAMegabyte")
	void sizeFollowsTheContent(Object value) {
		assertThat(ObjectSize.estimate(new Object[] { value }, CEILING)).isCloseTo(1_000_000, withPercentage(15));
		assertThat(ObjectSize.measure(value, CEILING)).isCloseTo(1_000_000, withPercentage(15));
	}

	@Test
	void onlyTheMeasurementFindsAnOutlier() {
		List<Object> values = new ArrayList<>(Collections.nCopies(100, "small"));
		values.add(new byte[1_000_000]);
		assertThat(ObjectSize.estimate(values, CEILING)).isLessThan(10_000);
		assertThat(ObjectSize.measure(values, CEILING)).isGreaterThan(1_000_000);
	}

	@Test
	void cyclesEnd() {
		Link link = new Link();
		link.next = new Object[] { link, link, link };
		assertThat(ObjectSize.estimate(link, CEILING)).isBetween(1L, CEILING);
		assertThat(ObjectSize.measure(link, CEILING)).isBetween(1L, CEILING);
	}

	@Test
	void transientFieldsAndCapturesDoNotCount() {
		Link link = new Link();
		byte[] large = new byte[1_000_000];
		link.cache = large;
		link.next = (Supplier<byte[]>) () -> large;
		assertThat(ObjectSize.estimate(link, CEILING)).isLessThan(100);
	}

	@Test
	void collectionOfALibraryIsNotIterated() {
		AtomicInteger reads = new AtomicInteger();
		ObjectSize.estimate(new AbstractList<String>() {

			@Override
			public String get(int index) {
				return "lazy";
			}

			@Override
			public int size() {
				return reads.incrementAndGet();
			}

		}, CEILING);
		assertThat(reads).hasValue(0);
	}

	record Document(String title, Optional<List<String>> lines) {

	}

	static final class Link {

		@Nullable Object next;

		transient @Nullable Object cache;

	}

}
