/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

import io.processhub.store.NamedValues;

/**
 * Classes such as applications keep in their states.
 */
final class Samples {

	private Samples() {
	}

	static Type type(Class<?> raw, Class<?>... arguments) {
		return (arguments.length == 0) ? raw : ResolvableType.forClassWithGenerics(raw, arguments).getType();
	}

	static NamedValues field(Type type) {
		return new NamedValues(Samples.class, Map.of("part", type), Map.of());
	}

	static NamedValues.Values holding(@Nullable Object part) {
		NamedValues.Values values = new NamedValues.Values();
		values.put("part", part);
		return values;
	}

	@SafeVarargs
	static <E, C extends Collection<E>> C with(C collection, E... elements) {
		for (E element : elements) {
			collection.add(element);
		}
		return collection;
	}

	static <K, V, M extends Map<K, V>> M put(M map, @Nullable K key, @Nullable V value) {
		map.put(key, value);
		return map;
	}

	enum Status {

		CHECKING("In progress"), PAID("In progress"), OPEN("CLOSED"), CLOSED("Done") {
		};

		private final String label;

		Status(String label) {
			this.label = label;
		}

		@Override
		public String toString() {
			return this.label;
		}

	}

	enum ByLength implements Comparator<String> {

		INSTANCE;

		@Override
		public int compare(String one, String other) {
			return Integer.compare(one.length(), other.length());
		}

	}

	static class Ticket {

		int cents = 1000;

	}

	static final class Reduced extends Ticket {

		int percent = 30;

		Object note = 7L;

	}

	record Sku(String code) {
	}

	record Seat(int row, Object label) {
	}

	record Box<T>(T content) {
	}

	sealed interface Payment permits Cash, Card {

	}

	record Cash(BigDecimal amount) implements Payment {
	}

	record Card(String number) implements Payment {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(value = Circle.class, name = "circle"))
	interface Shape {

	}

	record Circle(Number radius) implements Shape {
	}

	record Square(int side) implements Shape {
	}

	/**
	 * A class as Lombok's {@code @Value @Builder} generates it.
	 */
	static final class Line {

		private final String name;

		private final List<Object> extras;

		Line(String name, List<Object> extras) {
			this.name = name;
			this.extras = extras;
		}

		@Override
		public String toString() {
			return this.name + this.extras;
		}

	}

	static final class Tags extends ArrayList<String> {

		private static final long serialVersionUID = 1L;

		int version;

	}

}
