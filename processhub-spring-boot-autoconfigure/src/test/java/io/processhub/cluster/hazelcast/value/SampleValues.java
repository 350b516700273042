/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.File;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.LocalDate;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;
import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.ReflectionUtils;

/**
 * Values for the tests of the codec, by name. Stored bytes refer to the names of the
 * values and of their classes.
 */
final class SampleValues {

	static final List<String> ALLOWED = List.of(SampleValues.class.getPackageName() + ".");

	private static final Line LINE = new Line("a", 3, new BigDecimal("1.50"));

	private static final String LONE_SURROGATE = "a\ud83d";

	private SampleValues() {
	}

	/**
	 * Return values that the release {@code 96ec812d} preserves.
	 */
	static Map<String, Object> released() {
		Map<String, Object> values = new LinkedHashMap<>();
		values.put("text", "a\ud83d\ude00");
		values.put("texts", new String[] { "a", null });
		values.put("order", new Order("o", Status.PAID, LocalDate.EPOCH, List.of(LINE, LINE), Map.of("k", 1L)));
		values.put("subclass", new Priced(new Discounted(1000, 300)));
		values.put("record-key", Map.of(LINE, List.of(Optional.of(Duration.ZERO))));
		values.put("decimal", Map.of("a", new BigDecimal("0.10000000000000000001")));
		values.put("sorted", sorted(new TreeSet<>(Comparator.reverseOrder())));
		values.put("queue", sorted(new PriorityQueue<>(Comparator.reverseOrder())));
		values.put("pattern", Pattern.compile("a", Pattern.CASE_INSENSITIVE));
		values.put("tree", JsonMapper.shared().readTree("{\"a\":[1,2.5,null,4000000000]}"));
		values.put("list-subclass", new Basket("ann", List.of("a")));
		values.put("shadowed-field", new Shadowing());
		values.put("serializable-record", new Named("a"));
		values.put("multi-value-map", new LinkedMultiValueMap<>(Map.of("a", List.of(LINE))));
		return values;
	}

	/**
	 * Return values that {@code 96ec812d} changes or refuses as a sender, but reads.
	 */
	static Map<String, Object> readableByOlderNodes() {
		Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		headers.put("Accept", "text");
		Map<String, String> springHeaders = new LinkedCaseInsensitiveMap<>(Locale.ROOT);
		springHeaders.putAll(headers);

		Map<String, Object> values = new LinkedHashMap<>();
		values.put("case-insensitive", new Request(headers));
		values.put("spring-case-insensitive", new Request(springHeaders));
		values.put("concurrent", new Request(new ConcurrentHashMap<>(headers)));
		values.put("tree-set", new Tags(new TreeSet<>(List.of("b", "a"))));
		values.put("linked-list",
				new Order("o", Status.PAID, LocalDate.EPOCH, new LinkedList<>(List.of(LINE)), Map.of()));
		values.put("covariant-array", new Prices(new Discounted[] { new Discounted(2, 1) }));
		values.put("enum-set", new Box(EnumSet.of(Status.PAID)));

		values.put("inherited-fields", new Invoice(7, "a"));
		values.put("page", new PageImpl<>(List.of(LINE), PageRequest.of(1, 1, Sort.by("sku").descending()), 9));
		values.put("slice", new SliceImpl<>(List.of(LINE), Pageable.unpaged(Sort.by("sku")), true));
		values.put("sort", Sort.by(Sort.Order.desc("a").ignoreCase().nullsLast()));
		return values;
	}

	/**
	 * Return values that need protocol 6.
	 */
	static Map<String, Object> protocol6() {
		Timestamp timestamp = new Timestamp(-1500);
		timestamp.setNanos(123_456_789);
		ObjectNode tree = JsonMapper.shared().createObjectNode();
		tree.put("price", new BigDecimal("0.100000000000000000010")).put("long", 1L).put("float", 0.1f);
		tree.putArray("more")
			.add(new byte[] { 1 })
			.add(BigInteger.ONE)
			.add((short) 1)
			.add(Double.NaN)
			.addNull()
			.addPOJO(LINE);
		Calendar calendar = new GregorianCalendar(TimeZone.getTimeZone("Asia/Tokyo"), Locale.JAPAN);
		calendar.setTimeInMillis(0);
		Set<String> concurrentSet = ConcurrentHashMap.newKeySet();
		concurrentSet.add("a");
		Map<String, Object> values = new LinkedHashMap<>();
		values.put("lone-surrogate", new Line(LONE_SURROGATE, 1, BigDecimal.ONE));
		values.put("lone-surrogates", new String[] { LONE_SURROGATE, "\ude00\ud83d" });
		values.put("sql-times", List.of(timestamp, new java.sql.Date(5), new Time(6)));
		values.put("paths", List.of(Path.of("a/../b"), new File("c"), StandardCharsets.UTF_16));
		values.put("exact-tree", tree);
		values.put("list-subclass-of-records", new Basket("ann", List.of(LINE, timestamp)));
		values.put("calendar", calendar);
		values.put("enum-map", new EnumMap<>(Map.of(Status.PAID, LINE)));
		values.put("sorted-wrapper", Collections.unmodifiableSortedMap(new TreeMap<>(Map.of("a", LINE))));
		values.put("deque", new ConcurrentLinkedDeque<>(List.of(LINE)));
		values.put("blocking-queue", new LinkedBlockingQueue<>(List.of(LINE)));
		values.put("reference", new AtomicReference<>(LINE));
		values.put("entry", new AbstractMap.SimpleEntry<>("a", LINE));
		values.put("concurrent-set", new Box(List.of(concurrentSet, timestamp)));
		values.put("synchronized-map", Collections.synchronizedMap(new TreeMap<>(Map.of("a", LINE))));
		return values;
	}

	private static Collection<Integer> sorted(Collection<Integer> collection) {
		collection.addAll(List.of(1, 3, 2));
		return collection;
	}

	/**
	 * Describe everything about a value that has to be preserved.
	 */
	static String describe(@Nullable Object value) {
		if (value == null) {
			return "null";
		}
		Class<?> type = value.getClass();
		if (value instanceof JsonNode node) {
			return type.getSimpleName()
					+ (node.isContainer() ? node.propertyNames() + describeAll(node.valueStream().toList())
							: node.isPojo() ? "" : node.toString());
		}
		StringBuilder text = new StringBuilder(className(value));
		for (Class<?> each = type; !type.isEnum()
				&& each.getClassLoader() == SampleValues.class.getClassLoader(); each = each.getSuperclass()) {
			for (Field field : each.getDeclaredFields()) {
				if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0 && !(value instanceof Map)) {
					ReflectionUtils.makeAccessible(field);
					text.append(" ")
						.append(field.getName())
						.append("=")
						.append(describe(ReflectionUtils.getField(field, value)));
				}
			}
		}
		return "<" + text + " " + content(value) + ">";
	}

	private static String className(Object value) {
		String name = value.getClass().getName();
		boolean plain = name
			.matches("java\\.util\\.(ImmutableCollections.*|(Arrays.)?ArrayList|(Linked)?Hash(Set|Map))");
		return !plain ? name : (value instanceof Map) ? "Map" : (value instanceof Set) ? "Set" : "List";
	}

	private static String content(Object value) {
		if (value instanceof Map<?, ?> map) {
			return comparator(value) + describeAll(map.keySet()) + describeAll(map.values());
		}
		if (value instanceof Collection<?> collection) {
			return comparator(value) + describeAll(collection);
		}
		if (value instanceof Object[] array) {
			return describeAll(Arrays.asList(array));
		}
		if (value instanceof Calendar calendar) {
			return calendar.getTimeInMillis() + calendar.getTimeZone().getID();
		}
		if (value instanceof Pattern pattern) {
			return pattern.pattern() + pattern.flags();
		}
		return (value instanceof Enum || value.getClass().getName().startsWith("java.")
				|| value.getClass().getName().startsWith("sun.")) ? value.toString() : "";
	}

	private static String comparator(Object value) {
		Comparator<?> comparator = (value instanceof java.util.SortedMap<?, ?> map) ? map.comparator()
				: (value instanceof java.util.SortedSet<?> set) ? set.comparator()
						: (value instanceof PriorityQueue<?> queue) ? queue.comparator() : null;
		return (comparator != null) ? comparator.getClass().getName() : "";
	}

	private static String describeAll(Collection<?> values) {
		return values.stream().map(SampleValues::describe).toList().toString();
	}

	enum Status {

		CHECKING, PAID

	}

	record Line(String sku, int count, BigDecimal price) {

	}

	record Order(String id, Status status, LocalDate day, List<Line> lines, Map<String, Long> totals) {

	}

	record Request(Map<String, String> headers) {

	}

	record Tags(Set<String> tags) {

	}

	record Box(@Nullable Object content) {

	}

	record Named(String name) implements Serializable {

	}

	record Priced(Price price) {

	}

	record Prices(Price[] prices) {

	}

	static class Price {

		final int amount;

		Price(int amount) {
			this.amount = amount;
		}

	}

	static class Discounted extends Price {

		final int discount;

		Discounted(int amount, int discount) {
			super(amount);
			this.discount = discount;
		}

	}

	static class Shadowing extends Price {

		final int amount;

		Shadowing() {
			super(1);
			this.amount = 2;
		}

	}

	static class Invoice extends Price implements Serializable {

		private static final long serialVersionUID = 1L;

		final String number;

		Invoice(int amount, String number) {
			super(amount);
			this.number = number;
		}

	}

	static class Basket extends ArrayList<Object> {

		private static final long serialVersionUID = 1L;

		final String owner;

		Basket(String owner, List<?> items) {
			super(items);
			this.owner = owner;
		}

	}

}
