/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.processhub.ProcessReference;
import io.processhub.client.ProcessProxy;
import io.processhub.cluster.PayloadCodec;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.value.FieldNames;
import io.processhub.value.RenamedClasses;
import io.processhub.value.StoredNames;

/**
 * A SHA-256 digest of the content of a value, which is the same in every JVM. Serialized
 * bytes are not, because they depend on the classes of collections and on the iteration
 * order of sets and maps. Fields with default values are omitted, so that a class can
 * gain a field. Fingerprints are stored, so this algorithm must not change.
 */
final class Fingerprint {

	/**
	 * The types whose {@code toString()} shows the whole value, for classes of the JDK.
	 */
	private static final List<Class<?>> TEXTUAL = List.of(CharSequence.class, Number.class, Boolean.class,
			Character.class, UUID.class, URI.class, Locale.class, Currency.class, TemporalAccessor.class,
			TemporalAmount.class, ZoneId.class);

	private static final Set<Object> DEFAULTS = Set.of(false, '\0', (byte) 0, (short) 0, 0, 0L, 0f, 0d);

	private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {

		@Override
		protected List<Field> computeValue(Class<?> type) {
			List<Field> fields = new ArrayList<>();
			ReflectionUtils.doWithFields(type, fields::add, Fingerprint::isContent);
			fields.forEach(ReflectionUtils::makeAccessible);
			fields.sort(Comparator.comparing(Fingerprint::nameOf));
			return fields;
		}

	};

	private final PayloadCodec codec;

	/**
	 * The depth of each object that contains the current one, to detect cycles.
	 */
	private final Map<Object, Integer> ancestors = new IdentityHashMap<>();

	private Fingerprint(PayloadCodec codec) {
		this.codec = codec;
	}

	/**
	 * Return the fingerprint of a value.
	 * @param codec serializes the values of the JDK that have no canonical form
	 */
	static String of(Object value, PayloadCodec codec) {
		return Base64.getUrlEncoder().withoutPadding().encodeToString(new Fingerprint(codec).digest(value));
	}

	private byte[] digest(@Nullable Object value) {
		try {
			MessageDigest digest = MessageDigest.getInstance("SHA-256");
			add(digest, value);
			return digest.digest();
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void add(MessageDigest digest, @Nullable Object value) {
		String text = (value != null) ? textOf(value) : null;
		if (value == null) {
			addText(digest, 'n', "");
		}
		else if (text != null) {
			addText(digest, (value instanceof CharSequence) ? 's' : 'v', text);
		}
		else if (value instanceof byte[] bytes) {
			addBytes(digest, 'b', bytes);
		}
		else if (this.ancestors.putIfAbsent(value, this.ancestors.size()) != null) {
			addText(digest, 'c', String.valueOf(this.ancestors.get(value)));
		}
		else {
			addText(digest, '(', "");
			addParts(digest, value);
			addText(digest, ')', "");
			this.ancestors.remove(value);
		}
	}

	private static @Nullable String textOf(Object value) {
		if (value instanceof Double || value instanceof Float) {
			// The decimal form has changed in Java 19
			return Double.toHexString(((Number) value).doubleValue());
		}
		if (value instanceof Date date) {
			return Long.toString(date.getTime());
		}
		if (value instanceof Enum<?> constant) {
			return nameOf(constant.getDeclaringClass()) + "." + nameOf(constant);
		}
		boolean textual = value instanceof ProcessReference || ProcessProxy.of(value) != null
				|| (RenamedClasses.isOfJdk(value.getClass())
						&& TEXTUAL.stream().anyMatch((type) -> type.isInstance(value)));
		return textual ? value.toString() : null;
	}

	private void addParts(MessageDigest digest, Object value) {
		if (value instanceof MethodInvocation invocation) {
			addText(digest, 'm', invocation.method());
			add(digest, invocation.arguments());
		}
		else if (value instanceof Map<?, ?> map) {
			addUnordered(digest, map.entrySet());
		}
		else if (value instanceof Set<?> set) {
			addUnordered(digest, set);
		}
		else if (value instanceof Collection<?> elements) {
			elements.forEach((element) -> add(digest, element));
		}
		else if (value.getClass().isArray()) {
			for (int i = 0; i < Array.getLength(value); i++) {
				add(digest, Array.get(value, i));
			}
		}
		else if (value instanceof Map.Entry<?, ?> entry) {
			add(digest, entry.getKey());
			add(digest, entry.getValue());
		}
		else if (value instanceof Optional<?> optional) {
			add(digest, optional.orElse(null));
		}
		else if (RenamedClasses.isOfJdk(value.getClass())) {
			addBytes(digest, 'j', this.codec.encode(value));
		}
		else {
			addFields(digest, value);
		}
	}

	private void addUnordered(MessageDigest digest, Set<?> elements) {
		elements.stream()
			.map(this::digest)
			.sorted(Arrays::compare)
			.forEach((element) -> addBytes(digest, 'e', element));
	}

	private void addFields(MessageDigest digest, Object value) {
		addText(digest, 't', nameOf(value.getClass()));
		for (Field field : FIELDS.get(value.getClass())) {
			Object content = ReflectionUtils.getField(field, value);
			if (content != null && !(field.getType().isPrimitive() && DEFAULTS.contains(content))) {
				addText(digest, 'f', nameOf(field));
				add(digest, content);
			}
		}
	}

	private static void addText(MessageDigest digest, char tag, String text) {
		addBytes(digest, tag, text.getBytes(StandardCharsets.UTF_8));
	}

	private static void addBytes(MessageDigest digest, char tag, byte[] bytes) {
		digest.update(ByteBuffer.allocate(Character.BYTES + Integer.BYTES).putChar(tag).putInt(bytes.length).flip());
		digest.update(bytes);
	}

	private static boolean isContent(Field field) {
		return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0 && !field.isSynthetic()
				&& !RenamedClasses.isOfJdk(field.getDeclaringClass())
				&& !field.getType().getName().equals("kotlin.Lazy");
	}

	private static String nameOf(Class<?> type) {
		return ClassUtils.getShortName(StoredNames.of(type));
	}

	private static String nameOf(Enum<?> constant) {
		return FieldNames.all(constant).get(0);
	}

	private static String nameOf(Field field) {
		return FieldNames.all(field).get(0);
	}

}
