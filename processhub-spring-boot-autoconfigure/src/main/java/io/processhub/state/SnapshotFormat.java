/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.Arrays;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.store.StateSave;
import io.processhub.store.StoredState;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Converts snapshots to and from bytes. No other class knows the markers that identify
 * the layouts. All layouts are persistence formats that later releases must read.
 *
 * <pre>
 * snapshot    = state                                  without calls and reminders
 *             | 0xB1 book [state] [true]               true: the store has the snapshot
 * state       = value                                  version 1
 *             | 0xB2 version value
 * outage copy = 0xB3 epoch revision [snapshot]
 * book        = deduplication table [reminders [work]]   work: true or false
 * </pre>
 *
 * An outage copy is a snapshot that the directory keeps while the store is unavailable.
 * The store keeps version, value and book in separate columns.
 * <p>
 * A value is JSON if it begins with a printable character, and binary if it begins with a
 * control character. A node that does not save the process type in the store marks its
 * JSON with a leading space. Nodes of the earlier release {@code 96ec812d} do not know
 * that marker, and skip it as white space.
 */
public final class SnapshotFormat {

	private static final int WITH_BOOK = 0xB1;

	private static final int VERSIONED = 0xB2;

	private static final int OUTAGE_COPY = 0xB3;

	private static final byte UNSTORED = ' ';

	/**
	 * The shortest valid encoding of an empty deduplication table without reminders. The
	 * format calls this section the "book".
	 */
	private static final byte[] EMPTY_BOOK = { 0, 0 };

	/**
	 * An empty deduplication table with all three of its sections. The third is optional,
	 * but must be present if reminders follow, because they would otherwise be read as
	 * that section.
	 */
	private static final byte[] EMPTY_TABLE = { 0, 0, 0 };

	private SnapshotFormat() {
	}

	/**
	 * Write a snapshot.
	 * @return the bytes, or {@code null} if the snapshot is empty
	 */
	public static byte @Nullable [] write(Snapshot snapshot) {
		byte[] book = writeBook(snapshot);
		byte[] state = writeState(snapshot.state());
		return (book != null) ? writeWithBook(book, state).toByteArray() : state;
	}

	/**
	 * Write a snapshot with a flag that says that the store already contains this
	 * snapshot or a later one. {@link #read} ignores the flag.
	 */
	public static byte[] writeAsStored(Snapshot snapshot) {
		return writeWithBook(Objects.requireNonNullElse(writeBook(snapshot), EMPTY_BOOK), writeState(snapshot.state()))
			.writeBoolean(true)
			.toByteArray();
	}

	private static WireWriter writeWithBook(byte[] book, byte @Nullable [] state) {
		return new WireWriter(book.length + length(state) + 16).writeByte(WITH_BOOK)
			.writeBytes(book)
			.writeOptionalBytes(state);
	}

	/**
	 * Read a snapshot.
	 * @param bytes the bytes, or {@code null} for an empty snapshot
	 */
	public static Snapshot read(byte @Nullable [] bytes) {
		WireReader reader = readerAfter(WITH_BOOK, bytes);
		if (reader == null) {
			return Snapshot.of(readState(bytes), Reminders.NONE);
		}
		byte[] book = reader.readBytes();
		return readBook(book, readState(reader.readOptionalBytes()));
	}

	/**
	 * Return whether bytes were written by {@link #writeAsStored}.
	 */
	public static boolean isStored(byte @Nullable [] bytes) {
		WireReader reader = readerAfter(WITH_BOOK, bytes);
		if (reader == null) {
			return false;
		}
		reader.readBytes();
		reader.readOptionalBytes();
		return reader.remaining() > 0 && reader.readBoolean();
	}

	/**
	 * Convert a snapshot to the columns of the store.
	 */
	public static StoredState toColumns(Snapshot snapshot) {
		EncodedState state = snapshot.state();
		return (state != null) ? new StoredState(state.version(), state.bytes(), writeBook(snapshot))
				: new StoredState(1, null, writeBook(snapshot));
	}

	/**
	 * Convert the columns of the store to a snapshot.
	 */
	public static Snapshot fromColumns(StoredState columns) {
		byte[] value = columns.state();
		return readBook(columns.calls(), (value != null) ? state(columns.version(), value) : null);
	}

	/**
	 * Convert the columns of the store to the bytes of a snapshot. The deduplication
	 * table and the reminders are not parsed, so that a damaged row fails only when its
	 * own process starts.
	 */
	public static byte @Nullable [] write(StoredState columns) {
		byte[] value = columns.state();
		byte[] state = (value != null) ? writeState(state(columns.version(), value)) : null;
		byte[] book = columns.calls();
		return (book != null) ? writeWithBook(book, state).toByteArray() : state;
	}

	/**
	 * Write an outage copy: a snapshot that the directory keeps because the store is
	 * unavailable.
	 * @param epoch the epoch under which this node took ownership of the process in the
	 * store
	 * @param revision the revision that the snapshot is to have in the store
	 * @param base the {@linkplain StateSave#base() base} of the snapshot
	 */
	public static byte[] writeOutageCopy(Snapshot snapshot, long epoch, long revision, long base) {
		byte[] bytes = write(snapshot);
		return new WireWriter(length(bytes) + 32).writeByte(OUTAGE_COPY)
			.writeLong(epoch)
			.writeLong(revision)
			.writeOptionalBytes(bytes)
			.writeLong(base)
			.toByteArray();
	}

	/**
	 * Read a snapshot that the directory has kept while the store was unavailable (see
	 * {@link #writeOutageCopy}).
	 * @param id the process id
	 * @return the save that the store has missed, or {@code null} if the bytes have
	 * another format
	 */
	public static @Nullable StateSave readOutageCopy(String id, byte @Nullable [] bytes) {
		WireReader reader = readerAfter(OUTAGE_COPY, bytes);
		return (reader != null) ? new StateSave(id, reader.readLong(), reader.readLong(),
				toColumns(read(reader.readOptionalBytes())), reader.readLong()) : null;
	}

	/**
	 * Return whether a serialized start argument is JSON or binary.
	 */
	public static EncodedState.Encoding encodingOf(byte[] value) {
		return (value.length > 0 && value[0] >= ' ') ? EncodedState.Encoding.JSON : EncodedState.Encoding.BINARY;
	}

	private static byte @Nullable [] writeState(@Nullable EncodedState state) {
		if (state == null) {
			return null;
		}
		byte[] value = (state.encoding() == EncodedState.Encoding.UNSTORED_JSON)
				? concat(new byte[] { UNSTORED }, state.bytes()) : state.bytes();
		return (state.version() == 1) ? value
				: new WireWriter(value.length + 9).writeByte(VERSIONED)
					.writeInt(state.version())
					.writeBytes(value)
					.toByteArray();
	}

	private static @Nullable EncodedState readState(byte @Nullable [] bytes) {
		if (bytes == null) {
			return null;
		}
		WireReader reader = readerAfter(VERSIONED, bytes);
		return (reader != null) ? state(reader.readInt(), reader.readBytes()) : state(1, bytes);
	}

	private static EncodedState state(int version, byte[] value) {
		if (value.length > 0 && value[0] == UNSTORED) {
			return new EncodedState(EncodedState.Encoding.UNSTORED_JSON, version,
					Arrays.copyOfRange(value, 1, value.length));
		}
		return new EncodedState(encodingOf(value), version, value);
	}

	private static byte @Nullable [] writeBook(Snapshot snapshot) {
		boolean withWork = snapshot.work() != WorkStatus.UNKNOWN;
		if (snapshot.reminders().isEmpty() && !withWork) {
			return snapshot.handledCalls();
		}
		WireWriter writer = new WireWriter(128);
		snapshot.reminders().writeTo(writer, withWork);
		if (withWork) {
			writer.writeBoolean(snapshot.work() == WorkStatus.PRESENT);
		}
		return concat(Objects.requireNonNullElse(snapshot.handledCalls(), EMPTY_TABLE), writer.toByteArray());
	}

	private static byte[] concat(byte[] first, byte[] second) {
		byte[] both = Arrays.copyOf(first, first.length + second.length);
		System.arraycopy(second, 0, both, first.length, second.length);
		return both;
	}

	private static Snapshot readBook(byte @Nullable [] book, @Nullable EncodedState state) {
		if (book == null) {
			return Snapshot.of(state, Reminders.NONE);
		}
		WireReader reader = new WireReader(book);
		CallDeduplicationTable calls = CallDeduplicationTable.readFrom(reader);
		Reminders reminders = (reader.remaining() > 0) ? Reminders.readFrom(reader) : Reminders.NONE;
		Snapshot snapshot = Snapshot.of(state, calls, reminders);
		return (reader.remaining() > 0) ? snapshot.withWork(reader.readBoolean() ? WorkStatus.PRESENT : WorkStatus.NONE)
				: snapshot;
	}

	/**
	 * Return a reader that is positioned after a marker, or {@code null} if the bytes do
	 * not begin with that marker.
	 */
	private static @Nullable WireReader readerAfter(int marker, byte @Nullable [] bytes) {
		if (bytes == null || bytes.length == 0 || (bytes[0] & 0xFF) != marker) {
			return null;
		}
		WireReader reader = new WireReader(bytes);
		reader.readByte();
		return reader;
	}

	private static int length(byte @Nullable [] bytes) {
		return (bytes != null) ? bytes.length : 0;
	}

}
