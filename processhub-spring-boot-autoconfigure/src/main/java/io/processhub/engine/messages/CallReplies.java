/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

import io.processhub.cluster.PayloadCodec;
import io.processhub.engine.support.HubContext;
import io.processhub.supervisor.KeyedCall;
import io.processhub.supervisor.ReplyEntry;
import io.processhub.supervisor.handler.HandlerMethod;

/**
 * Gives access to the stored replies to calls with idempotency keys. The reads of all
 * processes of this node share a few queries, so that they leave threads and connections
 * for the saves.
 */
public final class CallReplies {

	private static final int MAX_QUERIES = 2;

	private static final int BATCH_SIZE = 128;

	private final HubContext context;

	private final MessageTable table;

	private final PayloadCodec codec;

	private final RequestBatcher<String, Map<String, byte[]>> reads;

	public CallReplies(HubContext context, MessageTable table, PayloadCodec codec) {
		this.context = context;
		this.table = table;
		this.codec = codec;
		this.reads = new RequestBatcher<>(Runnable::run, MAX_QUERIES, BATCH_SIZE, this::query);
	}

	/**
	 * Return the entry for the key of a call.
	 */
	public ReplyEntry entry(String processId, String key, Object message, HandlerMethod method) {
		return new CallReplyEntry(this.context, this.table, this.codec, this::read, processId,
				new KeyedCall(key, message), method);
	}

	private CompletionStage<Optional<byte[]>> read(String key) {
		return this.reads.submit(key).thenApply((bodies) -> Optional.ofNullable(bodies.get(key)));
	}

	private CompletionStage<Map<String, byte[]>> query(List<String> keys) {
		return this.table
			.query((store, hub) -> this.table.store().findCallReplies(hub, keys.stream().distinct().toList()));
	}

}
