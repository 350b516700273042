/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.processhub.MessageInfo;

/**
 * Reads from the bodies of durable messages to which requests they belong.
 */
public final class MessageOrigins {

	private static final int MAX_BATCHED_SIZE = 16 * 1024;

	/**
	 * The number of larger bodies that one call reads, each with a query of its own.
	 */
	private static final int MAX_LARGE = 8;

	private MessageOrigins() {
	}

	/**
	 * Return the origins of the requests and outcomes among some messages, by message id.
	 * Blocks.
	 */
	public static Map<Long, Origin> read(MessageTable table, String hub, List<MessageInfo> messages) {
		if (messages.isEmpty()) {
			return Map.of();
		}
		List<Long> ids = messages.stream().map(MessageInfo::id).distinct().toList();
		Map<Long, byte[]> bodies = new HashMap<>(table.store().findBodies(hub, ids, MAX_BATCHED_SIZE));
		for (long id : ids.stream().filter((each) -> !bodies.containsKey(each)).limit(MAX_LARGE).toList()) {
			table.store().find(hub, id).ifPresent((message) -> bodies.put(id, message.body()));
		}
		Map<Long, Origin> origins = new HashMap<>();
		bodies.forEach((id, body) -> {
			WorkflowHeader header = table.serializer().tryParse(body).map(MessageDocument::workflow).orElse(null);
			if (header != null && header.requester() != null) {
				origins.put(id, new Origin(header.requester(), header.requestId(), header.recipient(), roleOf(header)));
			}
		});
		return origins;
	}

	private static Role roleOf(WorkflowHeader header) {
		return switch (header.kind()) {
			case TASK, REQUEST -> Role.REQUEST;
			case TIMEOUT -> Role.TIMEOUT;
			case MISSING -> Role.WATCHDOG;
			default -> header.watchdog() ? Role.WATCHDOG : Role.OUTCOME;
		};
	}

	/**
	 * The request to which a message belongs.
	 */
	public record Origin(String requester, String requestId, String recipient, Role role) {

	}

	/**
	 * The purpose of a message within its request.
	 */
	public enum Role {

		REQUEST, WATCHDOG, TIMEOUT, OUTCOME

	}

}
