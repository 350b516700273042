/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.HubNode;
import io.processhub.ProcessUnavailableException;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.time.Backoff;
import io.processhub.wire.WireWriter;

/**
 * Confirms with a round trip that this node reaches a quorum. The cluster view does not
 * prove that, because an isolated node keeps its quorum until the heartbeats time out.
 */
final class QuorumCheck {

	private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(100));

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	QuorumCheck(HubContext context, Nodes nodes, Requests requests) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
	}

	/**
	 * Ask the other nodes until a quorum replies.
	 * @param deadline the deadline on the monotonic clock
	 * @return fails at the deadline, or if this node loses its quorum
	 */
	CompletionStage<Void> confirm(long deadline) {
		Cluster cluster = this.nodes.cluster();
		if (!cluster.quorum()) {
			return CompletableFuture.failedStage(this.context.noQuorumException(null));
		}
		return TimeLimit
			.withTimeout(this.context, ask(cluster), TimeLimit.remaining(this.context, deadline), () -> false)
			.thenCompose((confirmed) -> confirmed ? CompletableFuture.completedStage(null) : retry(deadline));
	}

	private CompletionStage<Void> retry(long deadline) {
		if (this.context.now() - deadline >= 0) {
			return CompletableFuture.failedStage(new ProcessUnavailableException(this.context.hubId(), null,
					"Too few nodes of hub '%s' have replied in time to confirm the quorum"
						.formatted(this.context.hubId())));
		}
		return this.context.retry(BACKOFF, () -> confirm(deadline));
	}

	private CompletionStage<Boolean> ask(Cluster cluster) {
		CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
		Set<String> replied = ConcurrentHashMap.newKeySet();
		List<CompletableFuture<?>> replies = new ArrayList<>();
		count(this.context.node(), replied, confirmed);
		for (HubNode node : cluster.others()) {
			String member = cluster.member(node.id());
			if (member != null) {
				// Use a FIND request with an empty list of ids as the ping
				replies.add(this.requests
					.ask(member, MessageKind.FIND, 1, PEER_TIMEOUT,
							(writer) -> writer.writeAll(List.<String>of(), WireWriter::writeString))
					.thenRunAsync(() -> count(node, replied, confirmed), this.context.background()));
			}
		}
		CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
			.whenComplete((all, failure) -> confirmed.complete(false));
		return confirmed;
	}

	private void count(HubNode node, Set<String> replied, CompletableFuture<Boolean> confirmed) {
		replied.add(node.id());
		if (this.nodes.isQuorum(replied)) {
			confirmed.complete(true);
		}
	}

}
