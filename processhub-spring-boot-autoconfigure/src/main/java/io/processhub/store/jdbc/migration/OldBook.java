/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The column {@code BOOK} of the releases without a schema version, which kept results
 * and requests as reminders that never fire.
 *
 * <pre>
 * book = replies evicted-calls [settled-calls [reminders [extensions [contexts]]]]
 * </pre>
 *
 * @param calls the sections before the reminders
 * @param entries the reminders
 */
record OldBook(byte[] calls, List<Entry> entries) {

	/**
	 * The due time of a reminder that never fires.
	 */
	static final long NEVER = Instant.parse("2200-01-01T00:00:00.001Z").toEpochMilli();

	/**
	 * Read a book.
	 * @throws RuntimeException if the bytes are damaged
	 */
	static OldBook parse(byte[] bytes) {
		WireReader reader = new WireReader(bytes);
		for (int i = reader.readCount(); i > 0; i--) {
			reader.readLong();
			reader.readOptionalBytes();
			reader.readOptionalString();
			reader.readString();
		}
		reader.readAll(WireReader::readLong);
		for (int i = (reader.remaining() > 0) ? reader.readCount() : 0; i > 0; i--) {
			reader.readLong();
			reader.readAll(WireReader::readInt);
		}
		byte[] calls = Arrays.copyOf(bytes, bytes.length - reader.remaining());
		List<Entry> entries = new ArrayList<>((reader.remaining() > 0) ? reader.readAll(Entry::read) : List.of());
		for (int i = 0, count = (reader.remaining() > 0) ? reader.readCount() : 0; i < count; i++) {
			entries.set(i, entries.get(i).withExtension(reader));
		}
		for (int i = 0, count = (reader.remaining() > 0) ? reader.readCount() : 0; i < count; i++) {
			entries.set(i, entries.get(i).withContext(reader.readStrings()));
		}
		return new OldBook(calls, entries);
	}

	OldBook without(Predicate<Entry> condition) {
		return new OldBook(this.calls, this.entries.stream().filter(condition.negate()).toList());
	}

	/**
	 * Write a book that has had reminders, in the current format.
	 * @return {@code null} if neither calls nor reminders are left
	 */
	byte @Nullable [] toBytes() {
		if (this.entries.isEmpty()) {
			return Arrays.equals(this.calls, new byte[3]) ? null : this.calls;
		}
		WireWriter writer = new WireWriter(128);
		writer.writeAll(this.entries, (to, entry) -> entry.write(to));
		writer.writeAll(this.entries,
				(to, entry) -> to.writeLong(entry.delay()).writeLong(entry.planned()).writeInt(entry.failures()));
		writer.writeAll(this.entries, (to, entry) -> to.writeStrings(entry.context()));
		byte[] reminders = writer.toByteArray();
		byte[] bytes = Arrays.copyOf(this.calls, this.calls.length + reminders.length);
		System.arraycopy(reminders, 0, bytes, this.calls.length, reminders.length);
		return bytes;
	}

	/**
	 * A reminder.
	 */
	record Entry(String name, long due, long period, @Nullable String cron, @Nullable String zone, long maxLateness,
			@Nullable String messageClass, byte[] message, long delay, long planned, int failures,
			Map<String, String> context) {

		private static Entry read(WireReader reader) {
			String name = reader.readString();
			long due = reader.readLong();
			return new Entry(name, due, reader.readLong(), reader.readOptionalString(), reader.readOptionalString(),
					reader.readLong(), reader.readOptionalString(), reader.readBytes(), -1, due, 0, Map.of());
		}

		private Entry withExtension(WireReader reader) {
			return new Entry(this.name, this.due, this.period, this.cron, this.zone, this.maxLateness,
					this.messageClass, this.message, reader.readLong(), reader.readLong(), reader.readInt(),
					this.context);
		}

		private Entry withContext(Map<String, String> context) {
			return new Entry(this.name, this.due, this.period, this.cron, this.zone, this.maxLateness,
					this.messageClass, this.message, this.delay, this.planned, this.failures, context);
		}

		private void write(WireWriter writer) {
			writer.writeString(this.name).writeLong(this.due).writeLong(this.period).writeOptionalString(this.cron);
			writer.writeOptionalString(this.zone).writeLong(this.maxLateness).writeOptionalString(this.messageClass);
			writer.writeBytes(this.message);
		}

	}

}
