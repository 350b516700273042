/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A message that belongs to a request, as the releases without a schema version stored
 * it. The key of a request with options, and of the messages that took its place, was:
 *
 * <pre>
 * "processhub.request:" hash(requester) ":" hash(name) ":" requestId [":" firstMessageId [":" purpose]]
 * </pre>
 *
 * The first message id was appended when an attempt began.
 *
 * @param id the id of the message
 * @param hub the hub id
 * @param queue the value of {@code PROCESS_ID}
 * @param key the key of the message
 * @param dueAt when the message is due
 * @param attempts the number of failed attempts
 * @param sentAt when the message was sent
 * @param body the body
 * @param json the parsed body
 */
record OldRequestMessage(long id, String hub, String queue, @Nullable String key, @Nullable Long dueAt, int attempts,
		long sentAt, byte[] body, JsonNode json) {

	static final String COLUMNS = "ID, HUB_ID, PROCESS_ID, MESSAGE_KEY, DUE_AT, FAILED_ATTEMPTS, SENT_AT, BODY";

	private static final String WATCHDOG = "watchdog:";

	private static final int FIRST_ID_INDEX = 4;

	static OldRequestMessage of(ResultSet row) throws SQLException {
		byte[] body = row.getBytes(8);
		return new OldRequestMessage(row.getLong(1), row.getString(2), row.getString(3), row.getString(4),
				row.getObject(5, Long.class), row.getInt(6), row.getLong(7), body, parse(body));
	}

	private static JsonNode parse(byte[] body) {
		try {
			return JsonMapper.shared().readTree(body);
		}
		catch (RuntimeException ex) {
			// A damaged message stays in its queue, and becomes a dead letter
			return JsonMapper.shared().missingNode();
		}
	}

	private String header(String name) {
		return this.json.findParents("expected")
			.stream()
			.filter((header) -> header.path("expected").isContainer())
			.flatMap((header) -> strings(header.path(name)))
			.reduce("", (className, value) -> value);
	}

	/**
	 * Return the strings in a node at any depth. The mapper of an application may have
	 * wrapped each value together with the name of its class.
	 */
	private static Stream<String> strings(JsonNode node) {
		return node.isString() ? Stream.of(node.stringValue()) : node.valueStream().flatMap(OldRequestMessage::strings);
	}

	/**
	 * Return whether the message has a requester, which a submitted task has not.
	 */
	boolean hasRequester() {
		return !requester().isEmpty();
	}

	String requester() {
		return header("requester");
	}

	String recipient() {
		return header("recipient");
	}

	String requestId() {
		return header("id").substring(isWatchdog() ? WATCHDOG.length() : 0);
	}

	String className() {
		return header("type");
	}

	boolean isWatchdog() {
		return header("id").startsWith(WATCHDOG);
	}

	/**
	 * Return whether this is the copy of a request that waited for a result.
	 */
	boolean isParked() {
		return this.queue.startsWith("processhub.awaited:");
	}

	/**
	 * Return whether this is a timeout that has not elapsed.
	 */
	boolean isPendingTimeout() {
		return isPending("TIMEOUT");
	}

	/**
	 * Return whether the message only stood for a fact that the request now records.
	 */
	boolean isPlaceholder() {
		return isParked() || isWatchdog() || isPendingTimeout() || isPending("MISSING");
	}

	private boolean isPending(String kind) {
		return header("kind").equals(kind) && this.dueAt != null && this.attempts == 0;
	}

	@Nullable String nameHash() {
		return option("keyPrefix=").map((prefix) -> prefix.split(":")[2]).orElse(null);
	}

	/**
	 * Return the time at which the request is cancelled, if any.
	 */
	@Nullable Long cancelAt() {
		return option("deadline=").map((time) -> Instant.parse(time).toEpochMilli()).orElse(null);
	}

	private Optional<String> option(String prefix) {
		return strings(this.json.findPath("parameters")).filter((parameter) -> parameter.startsWith(prefix))
			.map((parameter) -> parameter.substring(prefix.length()))
			.findFirst();
	}

	private String[] keyParts() {
		return (this.key != null && this.key.startsWith("processhub.request:")) ? this.key.split(":") : new String[0];
	}

	boolean hasBegun() {
		return keyParts().length > FIRST_ID_INDEX;
	}

	/**
	 * Return whether a cancellation that was stored after the request applies to it.
	 * @param cancellations the highest message ids of cancellations, by key prefix
	 */
	boolean isCancelled(Map<String, Long> cancellations) {
		String[] parts = keyParts();
		if (parts.length < FIRST_ID_INDEX) {
			return false;
		}
		long first = hasBegun() ? Long.parseLong(parts[FIRST_ID_INDEX]) : this.id;
		String ofRequester = parts[0] + ":" + parts[1] + ":";
		return Stream.of(ofRequester, ofRequester + parts[2] + ":")
			.anyMatch((prefix) -> first < cancellations.getOrDefault(prefix, 0L));
	}

}
