/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ParameterizedTypeReference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Collections and maps come back from the store in their order, and go on with it.
 */
class StoredOrderTests {

	private final JacksonStoreCodec codec = new JacksonStoreCodec();

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8 })
	void orderIsKept(long seed) {
		List<String> words = new Random(seed).ints(20, 0, 1000).distinct().mapToObj((word) -> "w" + word).toList();
		Map<String, Set<String>> map = new LinkedHashMap<>();
		words.forEach((word) -> map.put(word, new LinkedHashSet<>(words)));
		EnumMap<TimeUnit, Integer> units = new EnumMap<>(Map.of(TimeUnit.DAYS, 1, TimeUnit.HOURS, 2));
		Shelf shelf = new Shelf(new LinkedHashSet<>(words), new LinkedHashSet<>(words), map, new LinkedHashMap<>(map),
				new ArrayDeque<>(words), new TreeSet<>(words), new TreeMap<>(map), units,
				Optional.of(new LinkedHashSet<>(words)), new PriorityQueue<>(words));
		assertThat(again(shelf, Shelf.class)).hasToString(shelf.toString());
	}

	@Test
	void containersRemainWhatTheConstructorHasMade() {
		Ranking ranking = new Ranking();
		ranking.scores.putAll(Map.of("ann", 3, "cy", 1));
		ranking.names.addAll(List.of("b", "C"));
		ranking.jobs.addAll(List.of(1, 3));
		ranking.seen.put("a", 1);
		ranking.defaults.remove("first");
		ranking.fixed = List.of("x");
		ranking.none = new ArrayList<>();
		ranking.missing = null;
		Ranking read = again(ranking, Ranking.class);
		read.scores.put("bob", 2);
		read.names.addAll(List.of("a", "B"));
		read.jobs.add(2);
		assertThat(read.scores.keySet()).containsExactly("cy", "bob", "ann");
		assertThat(read.names).containsExactly("a", "b", "C");
		assertThat(Stream.generate(read.jobs::poll).limit(3)).containsExactly(3, 2, 1);
		assertThat(read.seen).isInstanceOf(ConcurrentHashMap.class).isEqualTo(Map.of("a", 1));
		assertThat(read.defaults).containsExactly("second");
		assertThat(read.fixed).containsExactly("x");
		read.none.add("y");
		assertThat(read.missing).isNull();
	}

	@Test
	void recordMaySortAgain() {
		Sorted sorted = new Sorted(new TreeSet<>(Set.of("a", "b")));
		assertThat(again(sorted, Sorted.class).names()).containsExactly("b", "a");
	}

	@ParameterizedTest
	@MethodSource
	void lostOrderIsRefusedWithAMapperOfTheApplication(Object state, Type type, String part) {
		JacksonStoreCodec own = new JacksonStoreCodec(JsonMapper.shared());
		for (int i = 0; i < 4; i++) {
			assertThatIllegalStateException().isThrownBy(() -> own.write(state, type))
				.withMessageStartingWith(part)
				.withMessageContaining("no longer sorted");
		}
	}

	static Stream<Object[]> lostOrderIsRefusedWithAMapperOfTheApplication() {
		TreeMap<String, Integer> reverse = new TreeMap<>(Comparator.reverseOrder());
		TreeSet<String> words = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		return Stream.of(new Object[] { new Scores(reverse, null, null), Scores.class, "Its part 'map'" },
				new Object[] { new Scores(null, List.of(Map.of("a", words)), null), Scores.class,
						"Its part 'nested.0.a'" },
				new Object[] { new Scores(null, null, new PriorityQueue<>()), Scores.class, "Its part 'jobs'" },
				new Object[] { Collections.unmodifiableSortedMap(reverse),
						new ParameterizedTypeReference<SortedMap<String, Integer>>() {
						}.getType(), "It is" });
	}

	private <T> T again(T value, Class<T> type) {
		return type.cast(Objects.requireNonNull(this.codec.read(this.codec.write(value, type), type)));
	}

	record Shelf(Set<String> set, HashSet<String> hashSet, Map<String, Set<String>> map,
			HashMap<String, Set<String>> hashMap, Deque<String> deque, SortedSet<String> sortedSet,
			SortedMap<String, Set<String>> sortedMap, Map<TimeUnit, Integer> units, Optional<Set<String>> optional,
			PriorityQueue<String> queue) {
	}

	record Scores(@Nullable Map<String, Integer> map, @Nullable List<Map<String, Collection<String>>> nested,
			@Nullable Queue<Integer> jobs) {
	}

	record Sorted(SortedSet<String> names) {

		Sorted {
			SortedSet<String> sorted = new TreeSet<>(Comparator.reverseOrder());
			sorted.addAll(names);
			names = sorted;
		}

	}

	static final class Ranking {

		private final Map<String, Integer> scores = new TreeMap<>(Comparator.reverseOrder());

		private Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

		private final Queue<Integer> jobs = new PriorityQueue<>(Comparator.reverseOrder());

		private final Map<String, Integer> seen = new ConcurrentHashMap<>();

		private final List<String> defaults = new ArrayList<>(List.of("first", "second"));

		private List<String> fixed = Collections.emptyList();

		private List<String> none = Collections.emptyList();

		private @Nullable List<String> missing = new ArrayList<>();

		Ranking() {
		}

	}

}
