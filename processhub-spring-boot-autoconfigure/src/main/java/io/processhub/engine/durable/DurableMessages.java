/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.durable;

import java.util.concurrent.CompletionStage;

/**
 * The parts of a hub on this node that deal with durable messages, from its start to its
 * stop.
 *
 * @param table the messages in the store
 * @param sender sends them
 * @param writer commits those that are part of nothing else
 * @param reader hands them to the processes of this node
 * @param results records what has become of them
 * @param poller finds those that nobody has given notice of
 * @param backlog shows them
 * @param groups counts them
 * @since 0.1.0
 */
public record DurableMessages(MessageTable table, DurableSender sender, MessageWriter writer, MessageReader reader,
		MessageResults results, MessagePoller poller, MessageBacklog backlog, MessageGroups groups) {

	public void start() {
		this.poller.start();
	}

	/**
	 * Wait until the store knows what this node has sent and handled.
	 * @return completes then, or when that was given up
	 */
	public CompletionStage<Void> flush() {
		return this.writer.flush().thenCompose((stored) -> this.results.flush());
	}

	public void close() {
		this.table.close();
		this.writer.close();
	}

}
