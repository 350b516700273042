/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.processhub.store.NamedValues;

/**
 * A value as the default codec stores it: the JSON, followed by flags that are encoded as
 * white space. Earlier releases and SQL functions ignore that white space.
 * <p>
 * The flags are, in this order:
 * <ul>
 * <li>a carriage return if there are {@link TypeHints}</li>
 * <li>a tab if enums were written by name although their {@code toString()} differs</li>
 * <li>a space if the JSON is an object of {@link NamedValues}</li>
 * <li>a line feed, which every release but the first writes</li>
 * </ul>
 * <p>
 * The hints are the last member of the JSON object, named {@code @types}. If no member
 * can be added to the JSON, they precede the flags instead, with each byte encoded as
 * four characters of white space.
 *
 * @param json the JSON without the hints; white space may follow it
 * @param hints the JSON of the hints, or {@code null} if there are none
 * @param hintsAsMember whether the hints are a member of the JSON
 * @param enumNames whether enums were written by name rather than with {@code toString()}
 * @param named whether the JSON is an object of {@link NamedValues}
 * @param firstRelease whether the first release wrote the JSON, and therefore applied
 * formatting annotations that are now ignored
 */
record StoredDocument(byte[] json, byte @Nullable [] hints, boolean hintsAsMember, boolean enumNames, boolean named,
		boolean firstRelease) {

	static final byte NAMED = ' ';

	private static final byte HINTED = '\r';

	private static final byte ENUM_NAMES = '\t';

	private static final byte END = '\n';

	private static final String DIGITS = " \t\n\r";

	private static final byte[] MEMBER = "\"@types\":{".getBytes(StandardCharsets.US_ASCII);

	/**
	 * Return whether a member holds hints or a type id rather than a field.
	 */
	static boolean isMetadata(String member) {
		return member.startsWith("@");
	}

	byte[] toBytes() {
		// Collect only the hints and flags in this buffer, so that the JSON, which may be
		// large, is copied only once
		ByteArrayOutputStream out = new ByteArrayOutputStream(4);
		int length = this.json.length;
		if (this.hints != null && this.hintsAsMember) {
			length--;
			if (this.json.length > 2) {
				out.write(',');
			}
			out.write(MEMBER, 0, MEMBER.length - 1);
			out.writeBytes(this.hints);
			out.write('}');
		}
		else if (this.hints != null) {
			encode(this.hints, out);
		}
		flag(this.hints != null, HINTED, out);
		flag(this.enumNames, ENUM_NAMES, out);
		flag(this.named, NAMED, out);
		out.write(END);
		byte[] bytes = Arrays.copyOf(this.json, length + out.size());
		System.arraycopy(out.toByteArray(), 0, bytes, length, out.size());
		return bytes;
	}

	private static void flag(boolean set, byte flag, ByteArrayOutputStream out) {
		if (set) {
			out.write(flag);
		}
	}

	private static void encode(byte[] hints, ByteArrayOutputStream out) {
		for (byte each : hints) {
			for (int shift = 6; shift >= 0; shift -= 2) {
				out.write(DIGITS.charAt((each >> shift) & 3));
			}
		}
	}

	static StoredDocument parse(byte[] bytes) {
		int end = bytes.length;
		boolean ended = endsWith(bytes, end, END);
		end -= ended ? 1 : 0;
		boolean named = endsWith(bytes, end, NAMED);
		end -= named ? 1 : 0;
		boolean enumNames = ended && endsWith(bytes, end, ENUM_NAMES);
		end -= enumNames ? 1 : 0;
		if (!ended || !endsWith(bytes, end, HINTED)) {
			return new StoredDocument(bytes, null, false, enumNames, named, !ended);
		}
		int start = --end;
		while (start > 0 && DIGITS.indexOf(bytes[start - 1]) >= 0) {
			start--;
		}
		if (start < end) {
			return new StoredDocument(bytes, decode(bytes, start, end), false, enumNames, named, false);
		}
		int member = findMember(bytes, end);
		if (member < 0) {
			// There are no hints, so the carriage return is not a flag but part of a CRLF
			// line ending that an editor has written
			return new StoredDocument(bytes, null, false, enumNames, named, false);
		}
		byte[] json = Arrays.copyOf(bytes, (bytes[member - 1] == ',') ? member : member + 1);
		json[json.length - 1] = '}';
		return new StoredDocument(json, Arrays.copyOfRange(bytes, member + MEMBER.length - 1, end - 1), true, enumNames,
				named, false);
	}

	private static boolean endsWith(byte[] bytes, int end, byte flag) {
		return end > 0 && bytes[end - 1] == flag;
	}

	private static byte[] decode(byte[] bytes, int start, int end) {
		byte[] hints = new byte[(end - start) / 4];
		for (int i = 0; i < hints.length * 4; i++) {
			hints[i / 4] = (byte) (hints[i / 4] << 2 | DIGITS.indexOf(bytes[start + i]));
		}
		return hints;
	}

	private static int findMember(byte[] bytes, int end) {
		int start = end - MEMBER.length;
		while (start > 0 && !Arrays.equals(bytes, start, start + MEMBER.length, MEMBER, 0, MEMBER.length)) {
			start--;
		}
		return (start > 0) ? start : -1;
	}

}
