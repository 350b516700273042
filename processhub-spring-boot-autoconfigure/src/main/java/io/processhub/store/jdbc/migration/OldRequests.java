/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.processhub.store.jdbc.migration.OldBook.Entry;
import io.processhub.wire.WireReader;

/**
 * The requests in an {@link OldBook}. An open request had a reminder of its own. Above
 * 1,000 reminders, one reminder held a bitmap of the last 62 bits of the ids instead, and
 * the real {@code STATE_VERSION}. A request that waited for the result of the process had
 * a reminder too.
 */
final class OldRequests {

	static final OldRequests NONE = new OldRequests(new OldBook(new byte[0], List.of()));

	private static final String OPEN = "processhub.request:";

	private static final String NUMBERED = "processhub.requests";

	private static final String WAITING = "processhub.result:";

	private static final long NUMBER_BITS = -1L >>> 2;

	private final Map<String, Entry> listed = new LinkedHashMap<>();

	private final Set<String> waiting = new HashSet<>();

	private final Map<Long, Long> openWords = new HashMap<>();

	private final Map<Long, Long> reportedWords = new HashMap<>();

	private @Nullable Entry numbered;

	private final OldBook book;

	OldRequests(OldBook book) {
		this.book = book;
		for (Entry entry : book.entries()) {
			if (isOpen(entry)) {
				this.listed.put(entry.name().substring(OPEN.length()), entry);
			}
			else if (isWaiting(entry)) {
				this.waiting.add(entry.name().substring(WAITING.length()));
			}
			else if (isNumbered(entry)) {
				this.numbered = entry;
				WireReader reader = new WireReader(entry.message());
				reader.readLong();
				readWords(reader, this.openWords);
				readWords(reader, this.reportedWords);
			}
		}
	}

	// An application may have given its own reminders the same names

	private static boolean isOpen(Entry entry) {
		return entry.name().startsWith(OPEN) && entry.due() == OldBook.NEVER
				&& entry.context().containsKey("recipient");
	}

	private static boolean isWaiting(Entry entry) {
		return entry.name().startsWith(WAITING) && entry.due() == OldBook.NEVER && entry.context().containsKey("body");
	}

	private static boolean isNumbered(Entry entry) {
		return entry.name().equals(NUMBERED) && entry.due() == OldBook.NEVER
				&& byte[].class.getName().equals(entry.messageClass());
	}

	/**
	 * Read a bitmap that consists of runs of equal words.
	 */
	private static void readWords(WireReader reader, Map<Long, Long> words) {
		long end = 0;
		for (int runs = reader.readCount(); runs > 0; runs--) {
			long start = end + reader.readLong();
			end = start + reader.readLong();
			long bits = reader.readLong();
			for (long index = start; index < end; index++) {
				words.put(index, bits);
			}
		}
	}

	private static boolean contains(Map<Long, Long> words, String id) {
		if (words.isEmpty()) {
			return false;
		}
		long number = UUID.fromString(id).getLeastSignificantBits() & NUMBER_BITS;
		return (words.getOrDefault(number / Long.SIZE, 0L) & (1L << (number % Long.SIZE))) != 0;
	}

	boolean isOpen(String id) {
		return this.listed.containsKey(id) || contains(this.openWords, id);
	}

	boolean isFailureReported(String id) {
		Entry entry = this.listed.get(id);
		return (entry != null) ? entry.failures() > 0 : contains(this.reportedWords, id);
	}

	boolean waitsForResult(String id) {
		return this.waiting.contains(id);
	}

	/**
	 * Return the reminders of the requests that are not numbered, by request id.
	 */
	Map<String, Entry> listed() {
		return this.listed;
	}

	boolean isEmpty() {
		return this.listed.isEmpty() && this.waiting.isEmpty() && this.numbered == null;
	}

	/**
	 * Return the version that {@code STATE_VERSION} hides.
	 * @return 0 if the process has no state, or {@code null} if the column is right
	 */
	@Nullable Integer hiddenVersion() {
		return (this.numbered != null) ? Integer.valueOf(this.numbered.context().getOrDefault("version", "0")) : null;
	}

	OldBook remainder() {
		return this.book.without((entry) -> isOpen(entry) || isWaiting(entry) || isNumbered(entry));
	}

}
