/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * The parameters of a PostgreSQL statement that receives each column of a batch as one
 * array. The text of such a statement does not depend on the size of the batch, so the
 * server prepares and plans it only once.
 */
final class ArrayParameters {

	private final List<@Nullable Object> values = new ArrayList<>();

	ArrayParameters value(@Nullable Object value) {
		this.values.add(value);
		return this;
	}

	<T> ArrayParameters texts(List<T> rows, Function<T, @Nullable String> column) {
		return array("text", new String[rows.size()], rows, column);
	}

	<T> ArrayParameters numbers(List<T> rows, Function<T, @Nullable Long> column) {
		return array("int8", new Long[rows.size()], rows, column);
	}

	<T> ArrayParameters binaries(List<T> rows, Function<T, byte @Nullable []> column) {
		return array("bytea", new byte[rows.size()][], rows, column);
	}

	private <T> ArrayParameters array(String type, @Nullable Object[] elements, List<T> rows, Function<T, ?> column) {
		for (int i = 0; i < elements.length; i++) {
			elements[i] = column.apply(rows.get(i));
		}
		return value(new Column(type, elements));
	}

	/**
	 * Return whether an element of a binary array has at least the given number of bytes.
	 */
	boolean hasBinaryOfAtLeast(int size) {
		for (Object value : this.values) {
			if (value instanceof Column column && column.elements() instanceof byte[][] binaries
					&& Arrays.stream(binaries).anyMatch((bytes) -> bytes != null && bytes.length >= size)) {
				return true;
			}
		}
		return false;
	}

	ArrayParameters followedBy(ArrayParameters others) {
		ArrayParameters all = new ArrayParameters();
		all.values.addAll(this.values);
		all.values.addAll(others.values);
		return all;
	}

	void bind(PreparedStatement statement) throws SQLException {
		for (int i = 0; i < this.values.size(); i++) {
			if (this.values.get(i) instanceof Column column) {
				statement.setArray(i + 1, statement.getConnection().createArrayOf(column.type(), column.elements()));
			}
			else {
				statement.setObject(i + 1, this.values.get(i));
			}
		}
	}

	private record Column(String type, @Nullable Object[] elements) {
	}

}
