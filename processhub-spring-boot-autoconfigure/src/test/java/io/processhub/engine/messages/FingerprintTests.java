/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.processhub.annotation.FormerNames;
import io.processhub.testing.ReferenceCodec;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Fingerprint}.
 */
class FingerprintTests {

	@Test
	void classesOfCollectionsAndTheOrderOfSetsAndMapsDoNotMatter() {
		TreeSet<String> set = new TreeSet<>(Set.of("a", "b"));
		TreeMap<String, Integer> map = new TreeMap<>(Map.of("a", 1, "b", 2));
		assertThat(of(new Approve(List.of(set, map))))
			.isEqualTo(of(new Approve(new LinkedList<>(List.of(set.descendingSet(), map.descendingMap())))));
	}

	@Test
	void differentValuesDiffer() {
		List<Object> cycle = new ArrayList<>();
		cycle.add(cycle);
		assertThat(Stream
			.<Object>of(1, "1", 1.5, List.of("a", "b"), List.of("b", "a"), List.of("ab"), List.of(List.of("a"), "b"),
					List.of(), Map.of("a", "b"), Map.of("b", "a"), new Approve(1), new Approve(2), new Reject(1),
					new byte[] { 1 }, new int[] { 2 }, Optional.of(3), Optional.empty(), TimeUnit.DAYS, TimeUnit.HOURS,
					Instant.EPOCH, Instant.MAX, cycle)
			.map(FingerprintTests::of)).doesNotHaveDuplicates();
	}

	@Test
	void renamesAndNewFieldsWithDefaultValuesDoNotMatter() {
		assertThat(of(new Accept(1, null, 0))).isEqualTo(of(new Approve(1))).isNotEqualTo(of(new Accept(1, null, 1)));
	}

	@Test
	void storedFingerprintsStayValid() {
		assertThat(of(new Approve(
				Map.of(TimeUnit.DAYS, Set.of("a", "b", 2e23), TimeUnit.HOURS, List.of(Instant.EPOCH, BigDecimal.TEN)))))
			.isEqualTo("IkDoTxtbpMK1-pDQSKOV9KchBbWsEj8yyZ0UDUHUXqw");
	}

	private static String of(Object value) {
		return Fingerprint.of(value, new ReferenceCodec());
	}

	record Approve(Object value) {

	}

	record Reject(Object value) {

	}

	@FormerNames("io.processhub.engine.messages.old.FingerprintTests$Approve")
	record Accept(@FormerNames("value") Object content, @Nullable String note, int priority) {

	}

}
