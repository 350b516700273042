/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.io.File;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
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
import java.util.BitSet;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The JDK classes that are stored as a single JSON value. If Jackson's JSON loses
 * information, such as the nanoseconds of a {@code Timestamp}, the exact value is
 * appended as text to the class name in a {@link TypeHints type hint}.
 */
final class Scalars {

	private static final Set<Class<?>> IMMUTABLE = Set.of(String.class, Boolean.class, Character.class, Byte.class,
			Short.class, Integer.class, Long.class, Float.class, Double.class, BigInteger.class, BigDecimal.class,
			UUID.class, URI.class, Currency.class, Instant.class, Duration.class, Period.class, LocalDate.class,
			LocalTime.class, LocalDateTime.class, OffsetTime.class, OffsetDateTime.class, ZonedDateTime.class,
			ZoneOffset.class, Year.class, YearMonth.class, MonthDay.class);

	private static final List<Class<?>> ABSTRACT = List.of(ZoneId.class, Charset.class, Path.class);

	/**
	 * The start of the year 1583, in epoch milliseconds. Jackson's calendar and ISO 8601
	 * agree only for the years 1583 to 9999, so a date outside that range is also stored
	 * as milliseconds in a type hint.
	 */
	private static final long FIRST_DATE = -12_212_553_600_000L;

	private static final long LAST_DATE = 253_402_300_799_999L;

	private static final Map<String, Scalar> BY_NAME = new HashMap<>();

	static {
		Stream
			.concat(IMMUTABLE.stream(),
					Stream.of(ZoneId.class, Charset.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class,
							AtomicBoolean.class, AtomicInteger.class, AtomicLong.class, BitSet.class,
							StringBuilder.class, boolean[].class, byte[].class, char[].class, short[].class,
							int[].class, long[].class, float[].class, double[].class))
			.forEach((type) -> BY_NAME.put(type.getName(), new Scalar(type, (value) -> null, (detail) -> detail)));
		add(Object.class, (lock) -> "new", (detail) -> new Object());
		add(Date.class, Scalars::millisIfRemote, (detail) -> new Date(Long.parseLong(detail)));
		add(java.sql.Date.class, Scalars::millisIfRemote, (detail) -> new java.sql.Date(Long.parseLong(detail)));
		add(Time.class, (time) -> String.valueOf(time.getTime()), (detail) -> new Time(Long.parseLong(detail)));
		add(Timestamp.class, (time) -> (time.getNanos() % 1_000_000 != 0 || millisIfRemote(time) != null)
				? time.toInstant().toString() : null, (detail) -> Timestamp.from(Instant.parse(detail)));
		add(GregorianCalendar.class, Scalars::describe, Scalars::calendar);
		add(Pattern.class, Scalars::describe,
				(detail) -> Pattern.compile(detail.split(" ", 2)[1], Integer.parseInt(detail.split(" ", 2)[0])));
		add(Path.class, (path) -> path.isAbsolute() ? null : path.toString(), Path::of);
		add(File.class,
				(file) -> (file.isAbsolute() && file.getPath().equals(file.getPath().trim())) ? null : file.getPath(),
				File::new);
		add(Locale.class, (locale) -> (isSimple(locale) || !hasExactTag(locale)) ? null : locale.toLanguageTag(),
				Locale::forLanguageTag);
	}

	private Scalars() {
	}

	private static <T> void add(Class<T> type, Function<T, @Nullable String> detail, Function<String, T> parser) {
		BY_NAME.put(type.getName(), new Scalar(type, (value) -> detail.apply(type.cast(value)), parser::apply));
	}

	static @Nullable Scalar named(String name) {
		return BY_NAME.get(name);
	}

	static @Nullable Scalar of(Class<?> type) {
		Scalar scalar = named(type.getName());
		return (scalar != null) ? scalar
				: ABSTRACT.stream()
					.filter((each) -> each.isAssignableFrom(type))
					.findFirst()
					.map((each) -> named(each.getName()))
					.orElse(null);
	}

	static boolean isImmutable(Class<?> type) {
		return type.isPrimitive() || IMMUTABLE.contains(type);
	}

	/**
	 * Return whether a declared type is a supertype of any scalar class.
	 */
	static boolean anyIs(Class<?> declared) {
		return BY_NAME.values().stream().anyMatch((scalar) -> declared.isAssignableFrom(scalar.type()));
	}

	/**
	 * Return whether a value that is declared as one of its supertypes needs no type
	 * hint, because Jackson chooses the same class by default. An example is a
	 * {@code String} in a field of type {@code Object}.
	 */
	static boolean isNatural(Object value, Class<?> declared) {
		if (declared == Object.class || declared == Serializable.class || declared == Number.class) {
			return value instanceof String || value instanceof Boolean || isNatural(value);
		}
		return (declared == CharSequence.class && value instanceof String) || declared == ZoneId.class;
	}

	/**
	 * Return whether a value is a number whose class a JSON parser infers from its text.
	 * For example, a small {@code Long} is not, because it is parsed as an
	 * {@code Integer}.
	 */
	static boolean isNatural(Object value) {
		return value instanceof Integer || (value instanceof Double number && Double.isFinite(number))
				|| (value instanceof Long whole && whole != whole.intValue())
				|| (value instanceof BigInteger big && big.bitLength() >= Long.SIZE);
	}

	private static @Nullable String millisIfRemote(Date date) {
		return (date.getTime() < FIRST_DATE || date.getTime() > LAST_DATE) ? String.valueOf(date.getTime()) : null;
	}

	/**
	 * Return whether a value may not be restored exactly even with a type hint, such as a
	 * calendar with a custom time zone.
	 */
	static boolean isIrregular(Object value) {
		if (value instanceof Calendar calendar) {
			return !TimeZone.getTimeZone(calendar.getTimeZone().getID()).equals(calendar.getTimeZone());
		}
		if (value instanceof Locale locale) {
			return !hasExactTag(locale) || !locale.getVariant().isEmpty();
		}
		return value instanceof Path path && path.getFileSystem() != Path.of("").getFileSystem();
	}

	private static boolean isSimple(Locale locale) {
		return !locale.getLanguage().isEmpty() && locale.getScript().isEmpty() && !locale.hasExtensions();
	}

	private static boolean hasExactTag(Locale locale) {
		return Locale.forLanguageTag(locale.toLanguageTag()).equals(locale);
	}

	private static @Nullable String describe(Pattern pattern) {
		int flags = PatternFlags.of(pattern);
		return (flags != 0 || pattern.pattern().isBlank()) ? flags + " " + pattern : null;
	}

	private static String describe(GregorianCalendar calendar) {
		return calendar.getTimeInMillis() + " " + calendar.getTimeZone().getID() + " " + calendar.getFirstDayOfWeek()
				+ " " + calendar.getMinimalDaysInFirstWeek() + " " + calendar.isLenient() + " "
				+ calendar.getGregorianChange().getTime();
	}

	private static GregorianCalendar calendar(String detail) {
		String[] parts = detail.split(" ");
		GregorianCalendar calendar = new GregorianCalendar(TimeZone.getTimeZone(parts[1]));
		calendar.setFirstDayOfWeek(Integer.parseInt(parts[2]));
		calendar.setMinimalDaysInFirstWeek(Integer.parseInt(parts[3]));
		calendar.setLenient(Boolean.parseBoolean(parts[4]));
		calendar.setGregorianChange(new Date(Long.parseLong(parts[5])));
		calendar.setTimeInMillis(Long.parseLong(parts[0]));
		return calendar;
	}

	/**
	 * A class that is stored as a single JSON value.
	 *
	 * @param type the public class of the values
	 * @param detail returns the exact value as text, or {@code null} if the JSON is exact
	 * @param parser reads that text
	 */
	record Scalar(Class<?> type, Function<Object, @Nullable String> detail, Function<String, Object> parser) {
	}

}
