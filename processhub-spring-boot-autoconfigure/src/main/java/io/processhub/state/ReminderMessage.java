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

/**
 * The message of a reminder as it is kept. If the process is stored, it is JSON, so that
 * it can be read after all nodes were down.
 *
 * @param type the name of the class of a message that is JSON, or {@code null}
 * @param bytes the serialized message
 * @since 0.1.0
 */
public record ReminderMessage(@Nullable String type, byte[] bytes) {

	private static final Map<String, Class<?>> SIMPLE = Stream
		.of(String.class, Boolean.class, Character.class, Byte.class, Short.class, Integer.class, Long.class,
				Float.class, Double.class, BigInteger.class, BigDecimal.class)
		.collect(Collectors.toMap(Class::getName, Function.identity()));

	/**
	 * Return a message as it is kept.
	 * @param form how the process is stored, or {@code null} if it is not
	 * @param codec serializes what is not stored
	 * @param message the message
	 */
	public static ReminderMessage of(@Nullable JsonStateSerializer form, PayloadCodec codec, Object message) {
		if (form == null) {
			return new ReminderMessage(null, codec.encode(message));
		}
		Class<?> messageClass = (message instanceof Enum<?> constant) ? constant.getDeclaringClass()
				: message.getClass();
		return new ReminderMessage(messageClass.getName(), form.write(message, messageClass));
	}

	/**
	 * Return the message of a reminder.
	 * @param reminder the reminder
	 * @param form how to read what was stored, or {@code null} if that is not known
	 * @param codec reads what was not stored
	 * @param classes finds the class of a stored message by its name
	 * @throws RuntimeException if it cannot be read
	 */
	public static Object read(Reminder reminder, @Nullable JsonStateSerializer form, PayloadCodec codec,
			Function<String, Class<?>> classes) {
		String name = reminder.messageClass();
		Object message;
		if (name == null || form == null) {
			message = codec.decode(reminder.message());
		}
		else {
			message = form.codec().read(reminder.message(), classOf(name, classes));
		}
		Assert.state(message != null, "A reminder has no message");
		return message;
	}

	/**
	 * Return the class of a message that was stored.
	 * @param name its name
	 * @param classes finds those that a process handles
	 * @return the class
	 */
	public static Class<?> classOf(String name, Function<String, Class<?>> classes) {
		Class<?> simple = SIMPLE.get(name);
		return (simple != null) ? simple : classes.apply(name);
	}

}
