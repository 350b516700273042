/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.RestartPolicy;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A {@link io.processhub.ProcessSpec} in the form in which it is stored and sent, with
 * all defaults resolved and the argument serialized.
 *
 * @param id the process id
 * @param type the process type
 * @param argument the serialized argument, or {@code null} if there is none
 * @param restart the restart policy
 * @param shutdownTimeout how long the process may take to stop, in milliseconds
 * @param tag the tag, or {@code null} if there is none
 * @param metadata the metadata
 * @param places the placement constraints, {@link #nodes()} and {@link #labels()}. They
 * share one list, which is part of the persistence format
 */
public record StoredSpec(String id, String type, byte @Nullable [] argument, RestartPolicy restart,
		long shutdownTimeout, @Nullable String tag, Map<String, String> metadata, List<String> places) {

	private static final String LABEL = "@label:";

	private static final RestartPolicy[] RESTARTS = RestartPolicy.values();

	/**
	 * Create the spec of a process that may run on any node.
	 */
	public StoredSpec(String id, String type, byte @Nullable [] argument, RestartPolicy restart, long shutdownTimeout,
			@Nullable String tag, Map<String, String> metadata) {
		this(id, type, argument, restart, shutdownTimeout, tag, metadata, List.of());
	}

	/**
	 * Combine node names and required labels into one list of placement constraints.
	 */
	public static List<String> places(List<String> nodes, Collection<String> labels) {
		return labels.isEmpty() ? nodes
				: Stream.concat(nodes.stream(), labels.stream().sorted().map((label) -> (LABEL + label).intern()))
					.toList();
	}

	/**
	 * Return the names of the nodes that the process may run on, or an empty list if the
	 * hub chooses the node.
	 */
	public List<String> nodes() {
		return this.places.isEmpty() ? this.places
				: this.places.stream().filter((place) -> !place.startsWith(LABEL)).toList();
	}

	/**
	 * Return the {@link Labels} that the process requires in addition to those of its
	 * type.
	 */
	public List<String> labels() {
		return this.places.isEmpty() ? this.places
				: this.places.stream()
					.filter((place) -> place.startsWith(LABEL))
					.map((place) -> place.substring(LABEL.length()))
					.toList();
	}

	/**
	 * Return a copy for another replica of the process.
	 */
	public StoredSpec withId(String id) {
		return new StoredSpec(id, this.type, this.argument, this.restart, this.shutdownTimeout, this.tag, this.metadata,
				this.places);
	}

	public StoredSpec withArgument(byte @Nullable [] argument) {
		return new StoredSpec(this.id, this.type, argument, this.restart, this.shutdownTimeout, this.tag, this.metadata,
				this.places);
	}

	public StoredSpec withMetadata(Map<String, String> metadata) {
		return new StoredSpec(this.id, this.type, this.argument, this.restart, this.shutdownTimeout, this.tag, metadata,
				this.places);
	}

	public void writeTo(WireWriter writer) {
		writer.writeString(this.id);
		writer.writeString(this.type);
		writer.writeOptionalBytes(this.argument);
		writer.writeByte(this.restart.ordinal());
		writer.writeLong(this.shutdownTimeout);
		writer.writeOptionalString(this.tag);
		writer.writeStrings(this.metadata);
		writer.writeAll(this.places, WireWriter::writeString);
	}

	public static StoredSpec readFrom(WireReader reader) {
		return new StoredSpec(WireFields.readId(reader), WireFields.readName(reader), reader.readOptionalBytes(),
				reader.readEnum(RESTARTS), readTimeout(reader), internOptional(reader.readOptionalString()),
				reader.readStrings(), List.copyOf(reader.readAll(WireFields::readName)));
	}

	private static long readTimeout(WireReader reader) {
		long timeout = reader.readLong();
		if (timeout < 0) {
			throw new WireException("Timeout " + timeout + " is negative");
		}
		return timeout;
	}

	private static @Nullable String internOptional(@Nullable String text) {
		return (text != null) ? text.intern() : null;
	}

}
