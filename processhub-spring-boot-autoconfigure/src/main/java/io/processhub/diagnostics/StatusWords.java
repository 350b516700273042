/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.StoredPage;

/**
 * Parses the statuses that the dashboard and the endpoint accept, ignoring case.
 */
public final class StatusWords {

	private static final int MAX_PAGES = 50;

	private StatusWords() {
	}

	/**
	 * List a page of the messages with a status. The retrying messages are those delayed
	 * ones that have a failed attempt.
	 */
	public static CompletableFuture<StoredPage<MessageInfo>> listMessages(ProcessHubOperations hub, String status,
			@Nullable String process, @Nullable String cursor, int size) {
		MessageQuery query = new MessageQuery(parseMessageStatus(status), process, cursor, size);
		return isRetrying(status) ? listRetrying(hub, query, MAX_PAGES) : hub.messages(query);
	}

	private static CompletableFuture<StoredPage<MessageInfo>> listRetrying(ProcessHubOperations hub, MessageQuery query,
			int pages) {
		return hub.messages(query).thenCompose((page) -> {
			List<MessageInfo> retrying = page.items().stream().filter((message) -> message.attempts() > 0).toList();
			return (retrying.isEmpty() && page.next() != null && pages > 1)
					? listRetrying(hub, query.after(page.next()), pages - 1)
					: CompletableFuture.completedFuture(new StoredPage<>(retrying, page.next()));
		});
	}

	private static MessageStatus parseMessageStatus(String status) {
		return isDead(status) ? MessageStatus.FAILED : switch (normalize(status)) {
			case "waiting" -> MessageStatus.WAITING;
			case "delayed", "retrying" -> MessageStatus.DELAYED;
			case "stuck" -> MessageStatus.STUCK;
			default -> throw invalid(status, "'waiting', 'delayed', 'retrying', 'stuck', 'dead' or 'failed'");
		};
	}

	static boolean isDead(@Nullable String status) {
		return Set.of("dead", "failed").contains(normalize(status));
	}

	static boolean isRetrying(@Nullable String status) {
		return normalize(status).equals("retrying");
	}

	/**
	 * Combine the two parameters that select stored processes by their status.
	 * @return whether the processes are passivated, or {@code null} for any status
	 */
	public static @Nullable Boolean parsePassivated(@Nullable String status, @Nullable Boolean asleep) {
		if (!StringUtils.hasLength(status)) {
			return asleep;
		}
		Assert.isNull(asleep, "Set either 'status' or 'asleep'");
		return switch (normalize(status)) {
			case "active", "awake" -> false;
			case "passivated", "asleep" -> true;
			default -> throw invalid(status, "'active' or 'passivated'");
		};
	}

	private static String normalize(@Nullable String status) {
		return (status != null) ? status.strip().toLowerCase(Locale.ROOT) : "";
	}

	private static IllegalArgumentException invalid(String status, String choices) {
		return new IllegalArgumentException(
				"The value '%s' of 'status' is not valid. Use %s".formatted(status, choices));
	}

}
