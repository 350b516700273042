/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import io.processhub.directory.Slot;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Copies slots as the cluster does, by way of their binary form.
 */
public final class SlotCopies {

	private SlotCopies() {
	}

	public static Slot of(Slot slot) {
		WireWriter writer = new WireWriter(256);
		slot.writeTo(writer);
		return Slot.readFrom(new WireReader(writer.toByteArray()));
	}

}
