/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.cluster.PayloadCodec;
import io.processhub.value.StoredNames;

/**
 * The serialized message of a reminder. For a stored process it is JSON, so that it can
 * be read after a full cluster restart.
 *
 * @param type the class name of the message if it is JSON, otherwise {@code null}
 * @param bytes the serialized message
 */
public record ReminderMessage(@Nullable String type, byte[] bytes) {

	private static final Map<String, Class<?>> SIMPLE = Stream
		.of(String.class, Boolean.class, Character.class, Byte.class, Short.class, Integer.class, Long.class,
				Float.class, Double.class, BigInteger.class, BigDecimal.class)
		.collect(Collectors.toMap(Class::getName, Function.identity()));

	/**
	 * Serialize a message.
	 * @param serializer the JSON serializer, or {@code null} if the process is not stored
	 * @param codec the codec for a process that is not stored
	 */
	public static ReminderMessage of(@Nullable JsonStateSerializer serializer, PayloadCodec codec, Object message) {
		if (serializer == null) {
			return new ReminderMessage(null, codec.encode(message));
		}
		Class<?> messageClass = (message instanceof Enum<?> constant) ? constant.getDeclaringClass()
				: message.getClass();
		return new ReminderMessage(StoredNames.of(messageClass), serializer.write(message, messageClass));
	}

	/**
	 * Deserialize the message of a reminder.
	 * @param serializer the JSON serializer, or {@code null} if none is available
	 * @param codec the codec for a message that is not JSON
	 * @param classes resolves the class of a JSON message by its name
	 * @throws RuntimeException if the message cannot be read
	 */
	public static Object read(Reminder reminder, @Nullable JsonStateSerializer serializer, PayloadCodec codec,
			Function<String, Class<?>> classes) {
		String name = reminder.messageClass();
		Object message;
		if (name == null || serializer == null) {
			message = codec.decode(reminder.message());
		}
		else {
			message = serializer.codec().read(reminder.message(), classOf(name, classes));
		}
		Assert.state(message != null, "A reminder has no message");
		return message;
	}

	/**
	 * Resolve the class of a JSON message by its name.
	 * @param classes resolves the message classes that the process handles
	 */
	public static Class<?> classOf(String name, Function<String, Class<?>> classes) {
		Class<?> simple = SIMPLE.get(name);
		return (simple != null) ? simple : classes.apply(name);
	}

}
