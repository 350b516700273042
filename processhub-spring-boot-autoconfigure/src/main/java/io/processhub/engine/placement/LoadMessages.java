/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.placement;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

import io.processhub.directory.WireFields;
import io.processhub.strategy.LoadSample;
import io.processhub.strategy.NodeLoad;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Reads and writes the messages about load. Fractions are sent in thousandths.
 */
public final class LoadMessages {

	private static final int WHOLE = 1000;

	private LoadMessages() {
	}

	public static void write(LoadSample sample, WireWriter writer) {
		writer.writeInt(thousandths(sample.cpu())).writeInt(thousandths(sample.heap()));
		writer.writeInt(sample.queue()).writeInt(sample.processes());
	}

	public static LoadSample readSample(WireReader reader) {
		return new LoadSample(readPart(reader, 0), readPart(reader, 0), WireFields.readNumber(reader),
				WireFields.readNumber(reader));
	}

	public static void write(Map<String, NodeLoad> loads, WireWriter writer) {
		writer.writeAll(loads.entrySet(),
				(to, load) -> to.writeString(load.getKey())
					.writeInt(thousandths(load.getValue().capacity()))
					.writeInt(load.getValue().processes()));
	}

	public static Map<String, NodeLoad> readLoads(WireReader reader) {
		Map<String, NodeLoad> loads = new HashMap<>();
		int count = reader.readCount();
		for (int i = 0; i < count; i++) {
			loads.put(WireFields.readName(reader), new NodeLoad(readPart(reader, 1), WireFields.readNumber(reader)));
		}
		return Collections.unmodifiableMap(loads);
	}

	/**
	 * Round a capacity to the precision in which it is sent, so that all nodes calculate
	 * with the same value.
	 */
	static double round(double capacity) {
		return Math.min(WHOLE, Math.max(1, thousandths(capacity))) / (double) WHOLE;
	}

	private static int thousandths(double part) {
		return (int) Math.round(part * WHOLE);
	}

	private static double readPart(WireReader reader, int least) {
		int part = reader.readInt();
		if (part < least || part > WHOLE) {
			throw new WireException("Fraction (in thousandths) " + part + " is not between " + least + " and " + WHOLE);
		}
		return part / (double) WHOLE;
	}

}
