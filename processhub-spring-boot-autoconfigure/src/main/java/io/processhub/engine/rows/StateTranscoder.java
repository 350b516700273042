/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.PayloadCodec;
import io.processhub.directory.StoredSpec;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.state.EncodedState;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.Reminder;
import io.processhub.state.ReminderMessage;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.StateSerializer;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Converts process state between two formats: JSON, used by nodes that persist the
 * process type in the store, and binary, used by nodes that do not. A cluster has both
 * kinds of nodes during a rolling deployment that changes {@code durable}. All methods
 * serialize application objects, and can therefore run application code.
 *
 * @param codec the codec for the binary format
 */
public record StateTranscoder(PayloadCodec codec) {

	private static final Log logger = EscapingLog.of(StateTranscoder.class);

	/**
	 * Convert the snapshot of a stored process to a form that every node can read. The
	 * result is flagged as already stored, so that a node which stores the type ignores
	 * it and reads the row instead.
	 * @param type the type of the process
	 * @param bytes the serialized snapshot, or {@code null}
	 * @return the converted snapshot, or the given one if it cannot be converted
	 */
	public byte @Nullable [] share(ProcessType type, byte @Nullable [] bytes) {
		if (bytes == null) {
			return null;
		}
		try {
			Snapshot snapshot = SnapshotFormat.read(bytes);
			StateSerializer serializer = type.serializer(this.codec);
			EncodedState state = snapshot.state();
			return SnapshotFormat
				.writeAsStored(snapshot.withState((state != null) ? serializer.toUnstored(state) : null)
					.withReminders(convert(snapshot.reminders(), type,
							(message) -> new ReminderMessage(null, this.codec.encode(message)))));
		}
		catch (RuntimeException | LinkageError ex) {
			// Return the unconverted bytes. A node that cannot read them refuses to start
			// the process and reports the error
			return bytes;
		}
	}

	/**
	 * Convert a snapshot to JSON if it was handed over by a node that does not persist
	 * the process type in the store. That node has not updated the row of the process, so
	 * the snapshot is newer than the row.
	 * @param type the type of the process
	 * @param bytes the serialized snapshot that was handed over, or {@code null}
	 * @return the snapshot to store, or {@code null} if the state in the row must be used
	 * @throws UnreadableStateException if this node cannot read or store the snapshot
	 */
	public @Nullable Snapshot unstored(ProcessType type, byte @Nullable [] bytes) {
		Snapshot snapshot = SnapshotFormat.read(bytes);
		if (!type.isStored() || SnapshotFormat.isStored(bytes) || isFromStoringNode(snapshot)) {
			return null;
		}
		try {
			StateSerializer serializer = type.serializer(this.codec);
			EncodedState state = snapshot.state();
			Object value = (state != null) ? serializer.decode(state) : null;
			Snapshot converted = snapshot
				.withReminders(convert(snapshot.reminders(), type, serializer::encodeReminderMessage));
			if (state == null || value == null) {
				return converted.reminders().isEmpty() ? null : converted.withState(null);
			}
			return converted.withState(serializer.toStored(state, value));
		}
		catch (RuntimeException | LinkageError ex) {
			throw new UnreadableStateException(ErrorText.of(ex), ex);
		}
	}

	/**
	 * Return whether a snapshot was written by a node that stores the type. This is
	 * recognized from the encoding of the state or, if there is no state, of the
	 * reminders.
	 */
	private static boolean isFromStoringNode(Snapshot snapshot) {
		EncodedState state = snapshot.state();
		return (state != null) ? state.encoding() == EncodedState.Encoding.JSON
				: snapshot.reminders().byName().values().stream().anyMatch((each) -> each.messageClass() != null);
	}

	private Reminders convert(Reminders reminders, ProcessType type, Function<Object, ReminderMessage> encoder) {
		Map<String, Reminder> converted = new LinkedHashMap<>();
		reminders.byName().forEach((name, reminder) -> {
			try {
				converted.put(name, reminder.withMessage(encoder.apply(type.readMessage(reminder, this.codec))));
			}
			catch (RuntimeException | LinkageError ex) {
				// A failed reminder may be unreadable, which must not keep its process
				// from starting
				if (reminder.error() == null) {
					throw ex;
				}
				converted.put(name, reminder);
			}
		});
		return new Reminders(converted);
	}

	/**
	 * Convert the argument of a spec to JSON. The argument is binary if the process was
	 * started while some nodes did not store the type.
	 * @param type the type of the process
	 * @param spec the spec
	 * @return the spec, without an argument if this node cannot read it
	 */
	public StoredSpec stored(ProcessType type, StoredSpec spec) {
		byte[] argument = spec.argument();
		JsonStateSerializer json = type.states().storeSerializer();
		if (argument == null || json == null || SnapshotFormat.encodingOf(argument) == EncodedState.Encoding.JSON) {
			return spec;
		}
		try {
			Object value = this.codec.decode(argument);
			return spec.withArgument((value == null) ? null : json.supportsArgument(value) ? json.writeArgument(value)
					: json.codec().write(value, value.getClass()));
		}
		catch (RuntimeException | LinkageError ex) {
			logger.error("Process '%s' is stored without its argument, which cannot be converted to JSON: %s"
				.formatted(spec.id(), ErrorText.of(ex)));
			return spec.withArgument(null);
		}
	}

}
