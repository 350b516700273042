/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.io.File;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;

import io.processhub.value.Draw.Codec;

/**
 * The shapes of the JDK and of libraries that have no type parameters.
 */
final class LeafShapes {

	static final Shape STRING = sortable(String.class, LeafShapes::text);

	static final List<Shape> PRIMITIVES = List.of(Shape.of("int", 0, (draw) -> (int) whole(draw)),
			Shape.of("long", 0, LeafShapes::whole), Shape.of("short", 0, (draw) -> (short) whole(draw)),
			Shape.of("byte", 0, (draw) -> (byte) whole(draw)), Shape.of("double", 0, LeafShapes::fraction),
			Shape.of("float", 0, (draw) -> (float) fraction(draw)), Shape.of("char", 0, LeafShapes::character),
			Shape.of("boolean", 0, (draw) -> draw.oneIn(2)));

	private static final List<Shape> NUMBERS = List.of(sortable(Integer.class, (draw) -> (int) whole(draw)),
			sortable(Long.class, LeafShapes::whole), sortable(Short.class, (draw) -> (short) whole(draw)),
			sortable(Byte.class, (draw) -> (byte) whole(draw)), sortable(Double.class, LeafShapes::fraction),
			sortable(Float.class, (draw) -> (float) fraction(draw)), sortable(BigDecimal.class, LeafShapes::decimal),
			sortable(BigInteger.class, (draw) -> BigInteger.valueOf(whole(draw)).pow(draw.oneOf(1, 3))));

	private static final List<Shape> TEMPORALS = List.of(sortable(Instant.class, LeafShapes::instant),
			sortable(LocalDate.class, (draw) -> zoned(draw).toLocalDate()),
			sortable(LocalTime.class, (draw) -> zoned(draw).toLocalTime()),
			sortable(LocalDateTime.class, (draw) -> zoned(draw).toLocalDateTime()),
			sortable(OffsetDateTime.class, (draw) -> zoned(draw).toOffsetDateTime()),
			sortable(OffsetTime.class, (draw) -> zoned(draw).toOffsetDateTime().toOffsetTime()),
			sortable(ZonedDateTime.class, LeafShapes::zoned), sortable(Year.class, (draw) -> Year.from(zoned(draw))),
			sortable(YearMonth.class, (draw) -> YearMonth.from(zoned(draw))));

	/**
	 * A timestamp never has the time of another date, because their {@code equals} is not
	 * symmetric.
	 */
	private static final List<Shape> DATES = List.of(
			sortable(Timestamp.class, (draw) -> Timestamp.from(instant(draw).plusSeconds(7))),
			sortable(java.sql.Date.class, (draw) -> new java.sql.Date(instant(draw).toEpochMilli())),
			sortable(Time.class, (draw) -> new Time(instant(draw).toEpochMilli())),
			leaf(Date.class, (draw) -> Date.from(instant(draw))));

	private static final List<Shape> OTHERS = List.of(STRING, STRING, STRING,
			sortable(Boolean.class, (draw) -> draw.oneIn(2)), sortable(Character.class, LeafShapes::character),
			sortable(UUID.class, (draw) -> new UUID(whole(draw), whole(draw))),
			sortable(Duration.class, (draw) -> Duration.ofSeconds(whole(draw), draw.oneOf(0, 1, 999_000_000))),
			sortable(MonthDay.class, (draw) -> MonthDay.from(zoned(draw))),
			leaf(Period.class, (draw) -> Period.of(draw.oneOf(0, -1), draw.oneOf(0, 14), draw.oneOf(0, 45))),
			leaf(ZoneId.class, LeafShapes::zone),
			leaf(URI.class, (draw) -> URI.create(draw.oneOf("", "a/../b", "file:/a%20b?c#d", "urn:x:y"))),
			leaf(Locale.class,
					(draw) -> Locale.forLanguageTag(
							draw.oneOf("", "de", "pt-BR", "zh-Hant-TW", "th-u-nu-thai", "und-CH", "de-CH-1996"))),
			leaf(Currency.class, (draw) -> Currency.getInstance(draw.oneOf("EUR", "JPY"))),
			leaf(Calendar.class, LeafShapes::calendar),
			leaf(Pattern.class,
					(draw) -> Pattern.compile(draw.oneOf("", " ", "a+ b", " a", "(?i)ab", "a(?i)b"),
							draw.oneOf(0, Pattern.DOTALL))),
			leaf(Path.class, (draw) -> Path.of(path(draw))), leaf(File.class, (draw) -> new File(path(draw))),
			leaf(Random.class, LeafShapes::random),
			leaf(BitSet.class, (draw) -> BitSet.valueOf(new long[] { whole(draw) })),
			leaf(AtomicLong.class, (draw) -> new AtomicLong(whole(draw))),
			leaf(OptionalInt.class, (draw) -> draw.oneOf(OptionalInt.empty(), OptionalInt.of((int) whole(draw)))),
			leaf(OptionalLong.class, (draw) -> draw.oneOf(OptionalLong.empty(), OptionalLong.of(whole(draw)))),
			leaf(OptionalDouble.class, (draw) -> draw.oneOf(OptionalDouble.empty(), OptionalDouble.of(fraction(draw)))),
			leaf(byte[].class, (draw) -> draw.oneOf(new byte[0], new byte[] { -1, (byte) whole(draw) })),
			leaf(char[].class, (draw) -> text(draw).toCharArray()),
			leaf(long[].class, (draw) -> new long[] { whole(draw), whole(draw) }),
			leaf(float[].class, (draw) -> new float[] { (float) fraction(draw) }),
			leaf(double[].class, (draw) -> new double[] { fraction(draw), fraction(draw) }),
			leaf(JsonNode.class, (draw) -> tree(draw, 2)), leaf(Sort.class, LeafShapes::sort),
			leaf(Pageable.class, (draw) -> draw.oneOf(Pageable.unpaged(), PageRequest.of(2, 5, sort(draw)))),
			new Shape(DayOfWeek.class.getName(), 0, true, (draw) -> DayOfWeek.class,
					(draw) -> draw.oneOf(DayOfWeek.values())),
			leaf(Number.class, (draw) -> draw.of(draw.oneOf(NUMBERS))),
			leaf(Temporal.class, (draw) -> draw.of(draw.oneOf(TEMPORALS))),
			leaf(Date.class, (draw) -> draw.of(draw.oneOf(DATES))),
			leaf(CharSequence.class, (draw) -> draw.oneIn(3) ? new StringBuilder(text(draw)) : text(draw)));

	static final List<Shape> ALL = Stream.of(NUMBERS, TEMPORALS, DATES, OTHERS).flatMap(List::stream).toList();

	private LeafShapes() {
	}

	private static Shape leaf(Class<?> type, Function<Draw, Object> values) {
		return Shape.of(type.getCanonicalName(), 0, values);
	}

	private static Shape sortable(Class<?> type, Function<Draw, Object> values) {
		return new Shape(type.getCanonicalName(), 0, true, null, values);
	}

	/**
	 * Return a value that the manual lists as refused by at least one codec.
	 */
	static Object refusable(Draw draw) {
		return switch (draw.random.nextInt(4)) {
			case 0 -> draw.refusable((Supplier<String>) () -> "lambda", Codec.values());
			case 1 -> draw.refusable(Stream.of(1).iterator(), Codec.values());
			case 2 -> draw
				.refusable(Proxy.newProxyInstance(LeafShapes.class.getClassLoader(), new Class<?>[] { Runnable.class },
						(proxy, method, arguments) -> method.getName().equals("equals")
								? (Object) (proxy == arguments[0])
								: method.getName().equals("hashCode") ? (Object) 1 : "proxy"),
						Codec.values());
			default -> draw.refusable(new Object() {
				@SuppressWarnings("unused")
				private int count = 1;

			}, Codec.STORED);
		};
	}

	private static String text(Draw draw) {
		return draw.oneIn(2) ? draw.oneOf("a", "B", "key", "Key") + draw.random.nextInt(20)
				: draw.oneOf("", " ", " a ", "null", "1", "1.0", "NaN", "true", "@types", "\"@types\":{", "~0/~k1",
						"{\"a\":1}", "a.b[0]", "\0\t\r\n", "\u00e4\u20ac\ud83d\ude00", "\ud83d", "a\ude00b", "\\uD83D",
						"2020-01-01");
	}

	private static char character(Draw draw) {
		return draw.oneOf('a', 'Z', '0', ' ', '\0', '\t', '\u20ac', '\ud83d', '\uffff');
	}

	private static long whole(Draw draw) {
		return draw.oneOf(0L, -1L, (long) draw.random.nextInt(100), (long) draw.random.nextInt(),
				draw.random.nextLong(), Long.MIN_VALUE, Long.MAX_VALUE, (long) Integer.MIN_VALUE,
				Integer.MAX_VALUE + 1L);
	}

	private static double fraction(Draw draw) {
		return draw.oneOf(0.0, -0.0, 1.0, 0.1, 1e22, Double.NaN, Double.NEGATIVE_INFINITY, Double.MIN_VALUE,
				Double.MAX_VALUE, draw.random.nextGaussian(), Double.longBitsToDouble(draw.random.nextLong()),
				(double) Float.intBitsToFloat(draw.random.nextInt()));
	}

	private static BigDecimal decimal(Draw draw) {
		return new BigDecimal(BigInteger.valueOf(whole(draw)).pow(draw.oneOf(1, 1, 2)),
				draw.oneOf(0, 2, 2, 25, -3, 400));
	}

	private static Instant instant(Draw draw) {
		// The last one falls into an hour that occurs twice in Berlin
		long seconds = draw.oneOf(0L, -1L, (long) draw.random.nextInt(), draw.random.nextInt() * 200L, 1_603_589_400L);
		return Instant.ofEpochSecond(seconds, draw.oneOf(0, 120_000_000, 123_456_000, 1));
	}

	private static ZoneId zone(Draw draw) {
		return draw.oneOf(ZoneOffset.UTC, ZoneOffset.ofTotalSeconds(-3723), ZoneId.of("UTC"), ZoneId.of("GMT+02:00"),
				ZoneId.of("Europe/Berlin"));
	}

	private static ZonedDateTime zoned(Draw draw) {
		return instant(draw).atZone(zone(draw));
	}

	private static Calendar calendar(Draw draw) {
		Calendar calendar = new GregorianCalendar(TimeZone.getTimeZone(draw.oneOf("UTC", "Asia/Tokyo", "GMT+02:00")),
				draw.oneOf(Locale.US, Locale.GERMANY));
		calendar.setTimeInMillis(instant(draw).toEpochMilli());
		return calendar;
	}

	private static String path(Draw draw) {
		return draw.oneOf("", "a/b", "../a", "/a b/c%20", "/a/../b", "/a ", "/", "c:x");
	}

	private static Random random(Draw draw) {
		Random random = new Random(whole(draw));
		if (draw.oneIn(2)) {
			random.nextGaussian();
		}
		return random;
	}

	private static Sort sort(Draw draw) {
		return draw.oneOf(Sort.unsorted(), Sort.by("a"),
				Sort.by(Sort.Order.desc("b").ignoreCase().nullsLast(), Sort.Order.asc("c")));
	}

	private static JsonNode tree(Draw draw, int levels) {
		JsonNodeFactory nodes = JsonNodeFactory.instance;
		if (levels > 0 && draw.oneIn(2)) {
			ObjectNode object = nodes.objectNode();
			ArrayNode array = nodes.arrayNode();
			for (int i = draw.random.nextInt(4); i > 0; i--) {
				JsonNode child = tree(draw, levels - 1);
				object.set(text(draw), child);
				array.add(child);
			}
			return draw.oneOf(object, array);
		}
		return draw.oneOf(nodes.nullNode(), nodes.booleanNode(true), nodes.stringNode(text(draw)),
				nodes.numberNode(whole(draw)), nodes.numberNode((int) whole(draw)), nodes.numberNode((short) 1),
				nodes.numberNode(fraction(draw)), nodes.numberNode((float) fraction(draw)),
				DecimalNode.valueOf(decimal(draw)), nodes.numberNode(BigInteger.valueOf(whole(draw))),
				nodes.binaryNode(new byte[] { 1 }));
	}

}
