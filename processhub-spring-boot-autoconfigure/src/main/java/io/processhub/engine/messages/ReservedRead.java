/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.store.MessageStore.Slice;
import io.processhub.store.QueueRead;
import io.processhub.store.StoredMessage;

/**
 * A read that excludes all other reads for its process until it has ended.
 *
 * @param end receives the messages, or {@code null} if the read was not made
 */
public record ReservedRead(QueueRead read, Consumer<@Nullable Slice<StoredMessage>> end) {

	/**
	 * The maximum number of processes in one query.
	 */
	public static final int MAX_PROCESSES = 256;

	private static final int MAX_MESSAGES = 1024;

	/**
	 * Return the reads for one query, with limits that bound the size of its result.
	 */
	static List<QueueRead> toQuery(List<ReservedRead> reads) {
		return reads.stream()
			.map(ReservedRead::read)
			.map((read) -> new QueueRead(read.processId(), read.after(),
					Math.min(read.limit(), MAX_MESSAGES / reads.size())))
			.toList();
	}

	void complete(Map<String, Slice<StoredMessage>> queues) {
		this.end.accept(queues.getOrDefault(this.read.processId(), new Slice<>(List.of(), false)));
	}

	void cancel() {
		this.end.accept(null);
	}

}
