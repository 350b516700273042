/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.HexFormat;

import org.springframework.util.Assert;

/**
 * Identifies a set of messages, so that any node can verify that an operation covers
 * exactly the dead letters that an operator has seen. The highest id alone would not
 * suffice, because an older message keeps its id when it becomes a dead letter.
 *
 * @param count the number of messages
 * @param lastId the highest message id
 * @param hash the sum of the hashes of the ids
 * @param summary the hash of all ids of the summary that has counted the messages, or 0
 */
public record SelectionDigest(long count, long lastId, long hash, long summary) {

	/**
	 * The digest of no messages.
	 */
	public static final SelectionDigest EMPTY = new SelectionDigest(0, 0, 0, 0);

	public static SelectionDigest of(long id) {
		// The finalizer of SplitMix64
		long hash = (id ^ (id >>> 30)) * 0xbf58476d1ce4e5b9L;
		hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
		return new SelectionDigest(1, id, hash ^ (hash >>> 31), 0);
	}

	static SelectionDigest parse(String text) {
		Assert.isTrue(text.matches("\\d{1,18}-\\d{1,19}(-[0-9a-f]{16}){2}"),
				"'confirm' must be the value that 'dead-letters' returns for the same filter");
		String[] parts = text.split("-");
		return new SelectionDigest(Long.parseLong(parts[0]), Long.parseLong(parts[1]),
				HexFormat.fromHexDigitsToLong(parts[2]), HexFormat.fromHexDigitsToLong(parts[3]));
	}

	public SelectionDigest plus(SelectionDigest other) {
		return new SelectionDigest(this.count + other.count, Math.max(this.lastId, other.lastId),
				this.hash + other.hash, 0);
	}

	public SelectionDigest withSummary(long summary) {
		return new SelectionDigest(this.count, this.lastId, this.hash, summary);
	}

	@Override
	public String toString() {
		return this.count + "-" + this.lastId + "-" + HexFormat.of().toHexDigits(this.hash) + "-"
				+ HexFormat.of().toHexDigits(this.summary);
	}

}
