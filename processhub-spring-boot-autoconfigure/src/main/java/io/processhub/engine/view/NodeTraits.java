/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.Collection;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.Labels;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The attributes of a node that affect process placement.
 *
 * @param zone the zone of the node, or {@code null} if it is unknown
 * @param labels the labels of the node, by name
 * @param typesWithoutStore the stored process types that the node currently cannot run,
 * because it cannot reach the store while other nodes can
 */
public record NodeTraits(@Nullable String zone, Map<String, String> labels, List<String> typesWithoutStore) {

	/**
	 * The traits of a node that has not announced any.
	 */
	public static final NodeTraits NONE = new NodeTraits(null, Map.of());

	public NodeTraits {
		labels = Map.copyOf(labels);
		typesWithoutStore = List.copyOf(typesWithoutStore);
	}

	public NodeTraits(@Nullable String zone, Map<String, String> labels) {
		this(zone, labels, List.of());
	}

	NodeTraits withTypesWithoutStore(List<String> types) {
		return new NodeTraits(this.zone, this.labels, types);
	}

	boolean has(Collection<String> wanted) {
		return Labels.areSatisfiedBy(wanted, this.labels);
	}

	void writeTo(WireWriter writer) {
		writer.writeOptionalString(this.zone)
			.writeStrings(this.labels)
			.writeAll(this.typesWithoutStore, WireWriter::writeString);
	}

	static NodeTraits readFrom(WireReader reader) {
		return new NodeTraits(reader.readOptionalString(), reader.readStrings(),
				reader.readAll(WireReader::readString));
	}

}
