/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.PayloadCodec;
import io.processhub.store.StoreCodec;

/**
 * The serialized state of a process. Two states are equal if they have the same version
 * and the same bytes.
 *
 * @param encoding how the state was serialized
 * @param version the {@code stateVersion} of the process class, at least 1. A node with a
 * lower version refuses the state, because it would drop the fields that it does not know
 * @param bytes the serialized state, which must not be modified
 */
public record EncodedState(Encoding encoding, int version, byte[] bytes) {

	public EncodedState {
		version = Math.max(1, version);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof EncodedState that && this.version == that.version
				&& Arrays.equals(this.bytes, that.bytes);
	}

	@Override
	public int hashCode() {
		return 31 * this.version + Arrays.hashCode(this.bytes);
	}

	/**
	 * The ways in which a value can be serialized.
	 */
	public enum Encoding {

		/**
		 * Written by the {@link PayloadCodec}, like a message between nodes.
		 */
		BINARY,

		/**
		 * Written by the {@link StoreCodec}, for the store.
		 */
		JSON,

		/**
		 * Written by the {@link StoreCodec} on a node where the process type is not
		 * configured to be saved in the database. Such state is newer than the database
		 * row of the process, so a node that does use the database must prefer it to the
		 * row.
		 */
		UNSTORED_JSON

	}

}
