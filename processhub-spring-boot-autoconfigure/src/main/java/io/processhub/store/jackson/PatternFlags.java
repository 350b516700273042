/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Finds the flags that a {@link Pattern} was compiled with. {@link Pattern#flags()} also
 * reflects embedded flags, which apply to only a part of the expression.
 */
final class PatternFlags {

	private PatternFlags() {
	}

	static int of(Pattern pattern) {
		if (!pattern.pattern().contains("(?")) {
			return pattern.flags();
		}
		ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
		try (ObjectOutputStream output = new WithoutExpression(bytes)) {
			output.writeObject(pattern);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		// The serialized form ends with the flags (an int) and the expression, which has
		// been replaced by a one-byte null. Read the int before that last byte
		return ByteBuffer.wrap(bytes.toByteArray()).getInt(bytes.size() - Integer.BYTES - 1);
	}

	/**
	 * Serializes a pattern with {@code null}, which takes one byte, in place of its
	 * expression, so that the flags are at a fixed offset from the end.
	 */
	private static final class WithoutExpression extends ObjectOutputStream {

		WithoutExpression(ByteArrayOutputStream bytes) throws IOException {
			super(bytes);
			enableReplaceObject(true);
		}

		@Override
		protected @Nullable Object replaceObject(Object value) {
			return (value instanceof Pattern) ? value : null;
		}

	}

}
