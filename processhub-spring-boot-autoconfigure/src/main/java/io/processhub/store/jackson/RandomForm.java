/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;

/**
 * The stored form of a {@link Random}, from which a generator is restored that continues
 * the same sequence. These fields have no getters, so they are read from the end of the
 * documented Java serialization of {@code Random}.
 *
 * @param seed the current seed
 * @param nextNextGaussian the second value of the last pair of Gaussian numbers
 * @param haveNextNextGaussian whether that value has yet to be returned
 */
record RandomForm(long seed, double nextNextGaussian, boolean haveNextNextGaussian) {

	/**
	 * The number of bytes at the end of a serialized {@code Random} that hold its three
	 * fields and the one-byte end marker.
	 */
	private static final int TAIL = 1 + Double.BYTES + Long.BYTES + 1;

	static Surrogate surrogate() {
		return new Surrogate(Random.class, List.of(Random.class), RandomForm.class, (random) -> of((Random) random),
				(form) -> ((RandomForm) form).toRandom());
	}

	private static RandomForm of(Random random) {
		ByteBuffer fields = tail(serialize(random));
		boolean pending = fields.get() != 0;
		double gaussian = fields.getDouble();
		return new RandomForm(fields.getLong(), gaussian, pending);
	}

	private Random toRandom() {
		// Patch the fields into the serialized form of a new Random. Deserializing that
		// is safe, because stored data cannot put a class name into the stream
		byte[] stream = serialize(new Random(0));
		tail(stream).put((byte) (this.haveNextNextGaussian ? 1 : 0))
			.putDouble(this.nextNextGaussian)
			.putLong(this.seed);
		try (ObjectInputStream input = new ObjectInputStream(new ByteArrayInputStream(stream))) {
			return (Random) input.readObject();
		}
		catch (IOException | ClassNotFoundException ex) {
			throw new IllegalStateException("The stored Random cannot be restored", ex);
		}
	}

	private static ByteBuffer tail(byte[] stream) {
		return ByteBuffer.wrap(stream, stream.length - TAIL, TAIL);
	}

	private static byte[] serialize(Random random) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
		try (ObjectOutputStream output = new ObjectOutputStream(bytes)) {
			output.writeObject(random);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return bytes.toByteArray();
	}

}
