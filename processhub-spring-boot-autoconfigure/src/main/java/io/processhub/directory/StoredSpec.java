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
 * A {@link io.processhub.ProcessSpec} as it is stored and sent: complete, with the
 * argument in its serialized form.
 *
 * @param id the process id
 * @param type the process type
 * @param argument the serialized argument, or {@code null} if there is none
 * @param restart the restart policy
 * @param shutdownTimeout how long the process may take to stop, in milliseconds
 * @param tag the tag, or {@code null} if there is none
 * @param metadata the string pairs
 * @param places where it may run: its {@link #nodes()} and its {@link #labels()}. They
 * are in one list, so that nodes which know no labels pass them on
 * @since 0.1.0
 */
public record StoredSpec(String id, String type, byte @Nullable [] argument, RestartPolicy restart,
		long shutdownTimeout, @Nullable String tag, Map<String, String> metadata, List<String> places) {

	private static final String LABEL = "@label:";

	private static final RestartPolicy[] RESTARTS = RestartPolicy.values();

	/**
	 * Create the spec of a process that may run on any node.
	 * @param id the process id
	 * @param type the process type
	 * @param argument the serialized argument, or {@code null} if there is none
	 * @param restart the restart policy
	 * @param shutdownTimeout how long the process may take to stop, in milliseconds
	 * @param tag the tag, or {@code null} if there is none
	 * @param metadata the string pairs
	 */
	public StoredSpec(String id, String type, byte @Nullable [] argument, RestartPolicy restart, long shutdownTimeout,
			@Nullable String tag, Map<String, String> metadata) {
		this(id, type, argument, restart, shutdownTimeout, tag, metadata, List.of());
	}

	/**
	 * Return the places of a process.
	 * @param nodes the names of its nodes
	 * @param labels the labels that it asks for
	 * @return both in one list
	 */
	public static List<String> places(List<String> nodes, Collection<String> labels) {
		return labels.isEmpty() ? nodes
				: Stream.concat(nodes.stream(), labels.stream().sorted().map((label) -> (LABEL + label).intern()))
					.toList();
	}

	/**
	 * Return the names of the nodes that the process may run on.
	 * @return the names; none if the hub is to choose
	 */
	public List<String> nodes() {
		return this.places.isEmpty() ? this.places
				: this.places.stream().filter((place) -> !place.startsWith(LABEL)).toList();
	}

	/**
	 * Return the {@link Labels} that the process asks for, besides those of its type.
	 * @return the labels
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
	 * @param id the id of the process or of a replica
	 * @return the changed copy
	 */
	public StoredSpec withId(String id) {
		return new StoredSpec(id, this.type, this.argument, this.restart, this.shutdownTimeout, this.tag, this.metadata,
				this.places);
	}

	/**
	 * Return a copy with another argument.
	 * @param argument the serialized argument, or {@code null} for none
	 * @return the changed copy
	 */
	public StoredSpec withArgument(byte @Nullable [] argument) {
		return new StoredSpec(this.id, this.type, argument, this.restart, this.shutdownTimeout, this.tag, this.metadata,
				this.places);
	}

	/**
	 * Return a copy with other metadata.
	 * @param metadata the string pairs
	 * @return the changed copy
	 */
	public StoredSpec withMetadata(Map<String, String> metadata) {
		return new StoredSpec(this.id, this.type, this.argument, this.restart, this.shutdownTimeout, this.tag, metadata,
				this.places);
	}

	/**
	 * Write the spec.
	 * @param writer where to
	 */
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

	/**
	 * Read a spec.
	 * @param reader where from
	 * @return the spec
	 */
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
