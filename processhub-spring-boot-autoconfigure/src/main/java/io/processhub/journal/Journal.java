/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.journal;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

import io.processhub.JournalEntry.Kind;
import io.processhub.state.JournalSettings;
import io.processhub.store.StoreCodec;
import io.processhub.time.HubScheduler;

/**
 * Creates the entries that this node adds to the journal of one process.
 *
 * @param processId the id of the process
 * @param settings the settings of its type
 * @param node the name of this node
 * @param scheduler the source of time
 * @param codec the codec for the contents of messages
 */
public record Journal(String processId, JournalSettings settings, String node, HubScheduler scheduler,
		StoreCodec codec) {

	/**
	 * Begin an entry at the current time.
	 */
	public EntryBuilder entry(Kind kind, String name) {
		return new EntryBuilder(this, kind, name);
	}

	/**
	 * Return a value as JSON. A value that the codec refuses is replaced by its class
	 * name, because the journal must not make a call fail.
	 */
	public String toJson(@Nullable Object value, Type type) {
		if (value == null) {
			return "null";
		}
		try {
			return new String(this.codec.write(value, type), StandardCharsets.UTF_8).strip();
		}
		catch (RuntimeException | LinkageError | StackOverflowError ex) {
			return "\"(" + value.getClass().getName() + ")\"";
		}
	}

}
