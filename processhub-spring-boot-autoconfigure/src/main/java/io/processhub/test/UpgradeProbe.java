/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.processhub.process.EarlierState;
import io.processhub.process.StateUpgrade;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.jackson.SchemaNode;
import io.processhub.store.jackson.ValueSchemas;

/**
 * Calls a {@link StateUpgrade} with empty state to find out as which classes the upgrade
 * reads a version.
 */
final class UpgradeProbe implements EarlierState {

	private static final String EMPTY = "{}\n";

	private final List<Class<?>> classes = new ArrayList<>();

	private final JsonStateSerializer serializer;

	private final int version;

	UpgradeProbe(JsonStateSerializer serializer, int version) {
		this.serializer = serializer;
		this.version = version;
	}

	/**
	 * Return the schema of the data that the upgrade reads.
	 * @throws RuntimeException if the upgrade fails before it reads the state
	 */
	SchemaNode run() {
		try {
			Objects.requireNonNull(this.serializer.upgrade()).upgrade(this);
		}
		catch (RuntimeException ex) {
			// An upgrade need not accept the empty values that it has read
			if (this.classes.isEmpty()) {
				throw ex;
			}
		}
		List<SchemaNode> views = this.classes.stream().map(new ValueSchemas(this.serializer.codec())::of).toList();
		return views.stream()
			.filter((view) -> !view.value().equals("object"))
			.findFirst()
			.orElseGet(() -> new SchemaNode("state", List.of(), "object",
					views.stream().flatMap((view) -> view.children().stream()).toList()));
	}

	@Override
	public int version() {
		return this.version;
	}

	@Override
	public String json() {
		this.classes.add(Object.class);
		return EMPTY;
	}

	@Override
	public <T> T as(Class<T> type) {
		this.classes.add(type);
		return Objects
			.requireNonNull(type.cast(this.serializer.codec().read(EMPTY.getBytes(StandardCharsets.UTF_8), type)));
	}

}
