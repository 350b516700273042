/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.processhub.cluster.PayloadCodec;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.supervisor.handler.DeclaredCollections;
import io.processhub.value.FieldNames;
import io.processhub.value.ValueRefusedException;

/**
 * The fields of an exception whose values Java serialization cannot fully transfer, such
 * as a list of records. These values are serialized separately with the message codec. If
 * that fails too, the field is {@code null} at the receiver.
 *
 * @param serialized the serialized values by the oldest name of their field
 * @param values the original values, compared by identity
 */
record ExceptionFields(Map<String, byte[]> serialized, Set<Object> values) {

	private static final Log logger = EscapingLog.of(ExceptionFields.class);

	private static final ClassValue<Set<String>> WARNED = new ClassValue<>() {

		@Override
		protected Set<String> computeValue(Class<?> type) {
			return ConcurrentHashMap.newKeySet();
		}

	};

	/**
	 * Use the codec to serialize those fields of an exception that Java serialization
	 * cannot handle.
	 * @param all whether to use the codec for every field value other than strings and
	 * boxed primitives. This is the fallback after the first attempt to serialize the
	 * exception has failed
	 */
	static ExceptionFields of(Throwable thrown, PayloadCodec codec, boolean all) {
		Map<String, byte[]> serialized = new HashMap<>();
		Set<Object> values = Collections.newSetFromMap(new IdentityHashMap<>());
		for (Field field : fields(thrown.getClass())) {
			Object value = get(field, thrown);
			if (value != null && (!isSerializable(value) || (all && !isSimple(value)))) {
				values.add(value);
				try {
					serialized.put(FieldNames.all(field).get(0), codec.encode(value));
				}
				catch (RuntimeException | Error ex) {
					warnOnce(field, ex);
				}
			}
		}
		return new ExceptionFields(serialized, values);
	}

	private static void warnOnce(Field field, Throwable failure) {
		if (WARNED.get(field.getDeclaringClass()).add(field.getName())) {
			ValueRefusedException refusal = ValueRefusedException.find(failure);
			logger.warn("Callers on other nodes get a %s whose field '%s' is null: %s".formatted(
					field.getDeclaringClass().getName(), field.getName(),
					ErrorText.message((refusal != null) ? refusal.inField(field.getName()) : failure)));
		}
	}

	private static List<Field> fields(Class<?> type) {
		List<Field> fields = new ArrayList<>();
		for (Class<?> each = type; each != null && each.getClassLoader() != null; each = each.getSuperclass()) {
			for (Field field : each.getDeclaredFields()) {
				if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())
						&& field.trySetAccessible()) {
					fields.add(field);
				}
			}
		}
		return fields;
	}

	private static @Nullable Object get(Field field, Throwable thrown) {
		try {
			return field.get(thrown);
		}
		catch (IllegalAccessException ex) {
			return null;
		}
	}

	private static boolean isSimple(Object value) {
		return value instanceof String || ClassUtils.isPrimitiveWrapper(value.getClass());
	}

	static boolean isSerializable(Object value) {
		try (StrictStream stream = new StrictStream()) {
			stream.writeObject(value);
			return true;
		}
		catch (IOException | RuntimeException | StackOverflowError ex) {
			return false;
		}
	}

	/**
	 * Prepare a copy of an exception for sending. Set the fields whose values this record
	 * has serialized separately to {@code null}. Reset the other fields to the values of
	 * the original exception, because copying it may have changed them.
	 */
	void prepare(Throwable thrown, Object copy) {
		for (Field field : fields(thrown.getClass())) {
			if (field.getDeclaringClass().isInstance(copy)) {
				Object value = get(field, thrown);
				ReflectionUtils.setField(field, copy, this.values.contains(value) ? null : value);
			}
		}
	}

	boolean contains(Object value) {
		return this.values.contains(value);
	}

	/**
	 * Set the separately received field values on a deserialized exception.
	 */
	static void set(Throwable thrown, byte[] serialized, PayloadCodec codec) {
		if (codec.decode(serialized) instanceof Map<?, ?> values) {
			for (Field field : fields(thrown.getClass())) {
				String name = FieldNames.all(field).stream().filter(values::containsKey).findFirst().orElse(null);
				if (name != null && values.get(name) instanceof byte[] value) {
					try {
						field.set(thrown,
								DeclaredCollections.convert(codec.decode(value), ResolvableType.forField(field)));
					}
					catch (IllegalAccessException | RuntimeException ex) {
						// Skip the field rather than lose the whole exception
					}
				}
			}
		}
	}

	/**
	 * Rejects values that Java serialization would not transfer intact: nested
	 * exceptions, which would lose their stack trace, and Jackson trees.
	 */
	private static final class StrictStream extends ObjectOutputStream {

		StrictStream() throws IOException {
			super(OutputStream.nullOutputStream());
			enableReplaceObject(true);
		}

		@Override
		protected Object replaceObject(Object value) throws IOException {
			if (value instanceof Throwable) {
				throw new IOException("The value contains an exception");
			}
			if (value.getClass().getName().startsWith("tools.jackson.databind.node.")) {
				throw new IOException("The value contains a Jackson tree, whose serialized form is lossy");
			}
			return value;
		}

	}

}
