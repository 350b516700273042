/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.File;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.TimeZone;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.processhub.value.ValueRefusedException;

/**
 * Converts a JDK type to a simpler value and back, if the type has neither readable
 * fields nor an allowed serialized form. The names of the constants are part of the wire
 * format.
 */
enum ValueAdapter {

	/**
	 * A string with an unpaired surrogate, which UTF-8 cannot represent.
	 */
	CHARS(String.class, (value) -> ((String) value).toCharArray(), (chars) -> new String((char[]) chars)),

	SQL_TIMESTAMP(Timestamp.class, ValueAdapter::fromTimestamp, ValueAdapter::toTimestamp),

	SQL_DATE(Date.class, (value) -> ((Date) value).getTime(), (millis) -> new Date((Long) millis)),

	SQL_TIME(Time.class, (value) -> ((Time) value).getTime(), (millis) -> new Time((Long) millis)),

	PATH(Path.class, ValueAdapter::fromPath, (path) -> Path.of((String) path)),

	FILE(File.class, Object::toString, (path) -> new File((String) path)),

	CHARSET(Charset.class, Object::toString, (name) -> Charset.forName((String) name)),

	TIME_ZONE(TimeZone.class, ValueAdapter::fromTimeZone, (id) -> TimeZone.getTimeZone((String) id)),

	/**
	 * An object that only serves as a lock.
	 */
	LOCK(Object.class, (value) -> true, (ignored) -> new Object());

	private static final ValueAdapter[] ADAPTERS = values();

	private final Class<?> type;

	private final UnaryOperator<Object> writer;

	private final UnaryOperator<Object> reader;

	ValueAdapter(Class<?> type, UnaryOperator<Object> writer, UnaryOperator<Object> reader) {
		this.type = type;
		this.writer = writer;
		this.reader = reader;
	}

	static @Nullable ValueAdapter of(Class<?> type) {
		for (ValueAdapter adapter : ADAPTERS) {
			if (adapter.type == type
					|| (Modifier.isAbstract(adapter.type.getModifiers()) && adapter.type.isAssignableFrom(type))) {
				return adapter;
			}
		}
		return null;
	}

	/**
	 * Return whether UTF-8 represents a string exactly.
	 */
	static boolean isWellFormed(String text) {
		for (int i = 0; i < text.length(); i++) {
			char each = text.charAt(i);
			if (Character.isSurrogate(each)
					&& (++i == text.length() || !Character.isSurrogatePair(each, text.charAt(i)))) {
				return false;
			}
		}
		return true;
	}

	Object simplify(Object value) {
		return this.writer.apply(value);
	}

	Object restore(Object simple) {
		return this.reader.apply(simple);
	}

	private static Object fromTimestamp(Object value) {
		Timestamp timestamp = (Timestamp) value;
		return new long[] { timestamp.getTime(), timestamp.getNanos() };
	}

	private static Object toTimestamp(Object simple) {
		long[] parts = (long[]) simple;
		Timestamp timestamp = new Timestamp(parts[0]);
		timestamp.setNanos((int) parts[1]);
		return timestamp;
	}

	private static Object fromTimeZone(Object value) {
		String id = ((TimeZone) value).getID();
		if (!TimeZone.getTimeZone(id).equals(value)) {
			throw new ValueRefusedException(value.getClass(), "its rules are not those of its id", "Use a ZoneId");
		}
		return id;
	}

	private static Object fromPath(Object value) {
		if (!((Path) value).getFileSystem().equals(FileSystems.getDefault())) {
			throw new ValueRefusedException(value.getClass(),
					"it is a path of another file system than the default one", "Use its URI");
		}
		return value.toString();
	}

}
