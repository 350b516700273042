/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.registry;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.WireFields;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A change of the directory, in the form in which nodes send it to each other.
 *
 * @param id the id of the process or of a replica
 * @param revision the revision of the change
 * @param record the record after the change, or {@code null} if it was removed
 * @param incarnation the incarnation that was permanently removed, or 0 if there is none
 * or it is unknown
 */
public record RegistryChange(String id, long revision, @Nullable ProcessRecord record, long incarnation) {

	/**
	 * Return a change that adds or updates the given record. The handover state of the
	 * record is left out.
	 */
	public static RegistryChange of(ProcessRecord record) {
		return new RegistryChange(record.id(), record.revision(), record.withoutHandover(), 0);
	}

	/**
	 * Return a change that removes a record from the registry without marking its process
	 * as permanently removed.
	 */
	public static RegistryChange removal(String id, long revision) {
		return removal(id, revision, 0);
	}

	/**
	 * Return a change that removes a record and marks the given incarnation of its
	 * process as permanently removed.
	 */
	public static RegistryChange removal(String id, long revision, long incarnation) {
		return new RegistryChange(id, revision, null, incarnation);
	}

	public void writeTo(WireWriter writer) {
		writer.writeBoolean(this.record != null);
		if (this.record != null) {
			this.record.writeTo(writer);
		}
		else {
			writer.writeString(this.id).writeLong(this.revision).writeLong(this.incarnation);
		}
	}

	public static RegistryChange readFrom(WireReader reader) {
		return reader.readBoolean() ? of(ProcessRecord.readFrom(reader))
				: removal(WireFields.readId(reader), WireFields.readRevision(reader), reader.readLong());
	}

}
