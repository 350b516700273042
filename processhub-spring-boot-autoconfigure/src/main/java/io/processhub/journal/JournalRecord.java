/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.journal;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.processhub.JournalEntry;
import io.processhub.store.StoredJournalEntry;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A {@link JournalEntry} with its persistence format. The body of a row is a version,
 * followed by the components after the time. Later releases may append fields and enum
 * constants without raising the version.
 */
public record JournalRecord(long sequence, Instant time, Kind kind, Outcome outcome, Duration duration, int attempt,
		String name, String node, @Nullable String sender, @Nullable String recipient, @Nullable String requestId,
		@Nullable String requestName, @Nullable String traceId, @Nullable String errorType,
		@Nullable String errorMessage, @Nullable String content) implements JournalEntry {

	private static final int VERSION = 1;

	byte[] toBody() {
		return new WireWriter(160).writeInt(VERSION)
			.writeInt(this.kind.ordinal())
			.writeInt(this.outcome.ordinal())
			.writeLong(TimeUnit.MICROSECONDS.convert(this.duration))
			.writeInt(this.attempt)
			.writeString(this.name)
			.writeString(this.node)
			.writeOptionalString(this.sender)
			.writeOptionalString(this.recipient)
			.writeOptionalString(this.requestId)
			.writeOptionalString(this.requestName)
			.writeOptionalString(this.traceId)
			.writeOptionalString(this.errorType)
			.writeOptionalString(this.errorMessage)
			.writeOptionalString(this.content)
			.toByteArray();
	}

	/**
	 * Decode a row. An unreadable row becomes a placeholder, so that its page still
	 * opens.
	 */
	public static JournalEntry read(StoredJournalEntry row) {
		WireReader reader = new WireReader(row.body());
		try {
			if (reader.readInt() != VERSION) {
				return placeholder(row, "(entry of a later release)");
			}
			return new JournalRecord(row.id(), row.time(), readConstant(reader, Kind.values(), Kind.OTHER),
					readConstant(reader, Outcome.values(), Outcome.UNKNOWN),
					Duration.of(reader.readLong(), ChronoUnit.MICROS), reader.readInt(), reader.readString(),
					reader.readString(), reader.readOptionalString(), reader.readOptionalString(),
					reader.readOptionalString(), reader.readOptionalString(), reader.readOptionalString(),
					reader.readOptionalString(), reader.readOptionalString(), reader.readOptionalString());
		}
		catch (WireException ex) {
			return placeholder(row, "(damaged entry)");
		}
	}

	private static <E> E readConstant(WireReader reader, E[] constants, E fallback) {
		int ordinal = reader.readInt();
		return (ordinal >= 0 && ordinal < constants.length) ? constants[ordinal] : fallback;
	}

	private static JournalEntry placeholder(StoredJournalEntry row, String name) {
		return new JournalRecord(row.id(), row.time(), Kind.OTHER, Outcome.UNKNOWN, Duration.ZERO, 0, name, "", null,
				null, null, null, null, null, null, null);
	}

}
