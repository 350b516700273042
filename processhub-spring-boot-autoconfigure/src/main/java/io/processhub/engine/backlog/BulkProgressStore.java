/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

import io.processhub.diagnostics.BulkProgress;
import io.processhub.diagnostics.BulkProgress.Status;
import io.processhub.diagnostics.BulkRequest;
import io.processhub.engine.messages.MessageTable;
import io.processhub.store.NewMessage;
import io.processhub.store.Replacement;

/**
 * Shares the progress of bulk operations, the requests to stop them, and the ids that
 * summaries have counted between nodes. The entries have the form of replies to calls,
 * which the store deletes when they expire. This node also keeps its own progress in
 * memory, in case the store has failed . The methods block.
 */
final class BulkProgressStore implements Replacement {

	private static final String OWNER = "processhub.bulk";

	private static final String PROGRESS = NewMessage.CALL_REPLY_NAME + ":bulk:";

	private static final String STOP = NewMessage.CALL_REPLY_NAME + ":bulk-stop:";

	private static final String INDEX = NewMessage.CALL_REPLY_NAME + ":bulk-index";

	private static final String COUNTED = NewMessage.CALL_REPLY_NAME + ":bulk-counted:";

	private static final Duration COUNTED_RETENTION = Duration.ofMinutes(30);

	private static final int MAX_COUNTED_BYTES = 1_000_000;

	private static final Duration RETENTION = Duration.ofDays(1);

	private static final int MAX_LOCAL_ENTRIES = 200;

	private final Map<String, String> local = new LinkedHashMap<>();

	private final String hub;

	private final MessageTable table;

	BulkProgressStore(String hub, MessageTable table) {
		this.hub = hub;
		this.table = table;
	}

	void save(BulkProgress progress) {
		write(PROGRESS + progress.id(),
				progress.action() + " " + progress.status() + " " + progress.total() + " " + progress.changed() + " "
						+ progress.updatedAt() + ((progress.reason() != null) ? " " + progress.reason() : ""),
				progress.updatedAt());
	}

	Optional<BulkProgress> find(String id) {
		return read(PROGRESS + id).map((text) -> text.split(" ", 6))
			.map((fields) -> new BulkProgress(id, BulkRequest.Action.valueOf(fields[0]), Status.valueOf(fields[1]),
					Long.parseLong(fields[2]), Long.parseLong(fields[3]), Instant.parse(fields[4]),
					(fields.length > 5) ? fields[5] : null));
	}

	/**
	 * Return the ids of the operations that may be active.
	 */
	List<String> findIndex() {
		return readShared(INDEX).map((text) -> List.of(text.split(" "))).orElse(List.of());
	}

	void saveIndex(List<String> ids, Instant now) {
		write(INDEX, String.join(" ", ids), now);
	}

	void requestStop(String id, Instant now) {
		write(STOP + id, "stop", now);
	}

	boolean isStopRequested(String id) {
		return read(STOP + id).isPresent();
	}

	/**
	 * Save the ids that a summary has counted, as their differences in base 36.
	 */
	void saveCounted(long summary, long[] sortedIds, Instant now) {
		StringBuilder text = new StringBuilder();
		long previous = 0;
		for (long id : sortedIds) {
			text.append(Long.toString(id - previous, Character.MAX_RADIX)).append(' ');
			previous = id;
		}
		if (!text.isEmpty() && text.length() <= MAX_COUNTED_BYTES) {
			share(COUNTED + summary, text.toString(), now, COUNTED_RETENTION);
		}
	}

	/**
	 * Return a test of whether a summary may have counted an id. Every id passes if the
	 * ids of the summary are unknown.
	 */
	LongPredicate findCounted(long summary) {
		return read(COUNTED + summary).<LongPredicate>map((text) -> {
			long[] ids = Arrays.stream(text.split(" "))
				.mapToLong((each) -> Long.parseLong(each, Character.MAX_RADIX))
				.toArray();
			for (int i = 1; i < ids.length; i++) {
				ids[i] += ids[i - 1];
			}
			return (id) -> Arrays.binarySearch(ids, id) >= 0;
		}).orElse((id) -> true);
	}

	private void write(String key, String text, Instant now) {
		synchronized (this.local) {
			this.local.remove(key);
			this.local.put(key, text);
			if (this.local.size() > MAX_LOCAL_ENTRIES) {
				this.local.remove(this.local.keySet().iterator().next());
			}
		}
		share(key, text, now, RETENTION);
	}

	private void share(String key, String text, Instant now, Duration retention) {
		NewMessage entry = new NewMessage(OWNER, key, NewMessage.CALL_REPLY_NAME, text.getBytes(StandardCharsets.UTF_8),
				now, now.plus(retention));
		this.table.store().prepareReplacement(entry, this);
		this.table.store().add(this.hub, List.of(entry));
	}

	private Optional<String> read(String key) {
		synchronized (this.local) {
			if (this.local.containsKey(key)) {
				return Optional.ofNullable(this.local.get(key));
			}
		}
		return readShared(key);
	}

	private Optional<String> readShared(String key) {
		return Optional.ofNullable(this.table.store().findCallReplies(this.hub, List.of(key)).get(key))
			.map((body) -> new String(body, StandardCharsets.UTF_8));
	}

	@Override
	public boolean spares(long id) {
		return false;
	}

	@Override
	public void onDeleted(long id) {
	}

}
