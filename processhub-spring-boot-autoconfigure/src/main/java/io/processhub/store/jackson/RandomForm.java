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
 * The stored form of a {@link Random}, which continues with the same numbers. The JDK
 * reveals these fields only as the end of the documented serialized form.
 *
 * @param seed the present seed
 * @param nextNextGaussian the second value of the last pair of Gaussian numbers
 * @param haveNextNextGaussian whether that value has yet to be returned
 */
record RandomForm(long seed, double nextNextGaussian, boolean haveNextNextGaussian) {

	/**
	 * The size of the three fields and of the marker that ends the stream.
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
		// The stream is created here, so stored data cannot name a class in it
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
