/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The processes that a node could not run and has returned to their previous node.
 *
 * @param reasons the reasons by process id
 * @param unreadable the ids of the processes whose state the node cannot read, which
 * should therefore not be sent there again
 */
public record ReturnedProcesses(Map<String, String> reasons, Set<String> unreadable) {

	public static final ReturnedProcesses NONE = new ReturnedProcesses(Map.of(), Set.of());

	public void writeTo(WireWriter writer) {
		writer.writeStrings(this.reasons).writeAll(this.unreadable, WireWriter::writeString);
	}

	public static ReturnedProcesses readFrom(WireReader reader) {
		return new ReturnedProcesses(reader.readStrings(), new TreeSet<>(reader.readAll(WireReader::readString)));
	}

}
