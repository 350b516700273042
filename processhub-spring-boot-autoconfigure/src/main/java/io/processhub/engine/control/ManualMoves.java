/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessState;
import io.processhub.ProcessUnavailableException;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.WireFields;
import io.processhub.engine.move.Mover;
import io.processhub.engine.placement.Pins;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.records.AbsenceCheck;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.time.Backoff;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Moves individual processes to nodes that a user has chosen. The process is first pinned
 * on the target node, so that it stays there, and is then moved by its current node.
 */
public final class ManualMoves {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(100));

	private final HubContext context;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final AbsenceCheck absence;

	private final Nodes nodes;

	private final Requests requests;

	private final NodeReadiness readiness;

	private final UnreadableStates unreadable;

	private final Pins pins;

	private final Mover mover;

	private final Duration timeout;

	public ManualMoves(HubContext context, Registry registry, Synchronizer synchronizer, AbsenceCheck absence,
			Nodes nodes, Requests requests, NodeReadiness readiness, UnreadableStates unreadable, Pins pins,
			Mover mover, Duration timeout) {
		this.context = context;
		this.registry = registry;
		this.synchronizer = synchronizer;
		this.absence = absence;
		this.nodes = nodes;
		this.requests = requests;
		this.readiness = readiness;
		this.unreadable = unreadable;
		this.pins = pins;
		this.mover = mover;
		this.timeout = timeout;
	}

	/**
	 * Move a process.
	 * @param node the id or the name of the target node
	 * @return a stage that completes when the process is on the target node, and fails if
	 * it could not be moved
	 */
	public CompletionStage<Void> move(String id, String node) {
		long deadline = this.context.now() + this.timeout.toNanos();
		return this.readiness.whenViewCurrent(this.timeout)
			.thenCompose((certain) -> TimeLimit.withDirectoryDeadline(this.context,
					this.synchronizer.learn(List.of(id)), deadline))
			.thenCompose((learned) -> learned.isEmpty() ? this.absence.awaitAbsent(List.of(id), deadline)
					: CompletableFuture.completedStage(null))
			.thenCompose((confirmed) -> move(id, target(id, node), deadline));
	}

	private HubNode target(String id, String node) {
		List<HubNode> targets = this.nodes.cluster().view().targets();
		return Cluster.find(targets, node)
			.orElseThrow(() -> refusal(id, "There is no node '%s' that takes processes, but only %s".formatted(node,
					targets.stream().map(HubNode::name).toList())));
	}

	private ProcessHubException refusal(String id, String why) {
		return new ProcessUnavailableException(this.context.hubId(), id,
				"Process '%s' of hub '%s' was not moved. %s".formatted(id, this.context.hubId(), why));
	}

	private CompletionStage<Void> move(String id, HubNode target, long deadline) {
		Cluster cluster = this.nodes.cluster();
		ProcessRecord process = this.registry.get(id);
		if (process == null) {
			throw new ProcessNotFoundException(this.context.hubId(), id,
					"There is no process '%s' in hub '%s'".formatted(id, this.context.hubId()));
		}
		if (process.state() == ProcessState.FAILED) {
			throw refusal(id, "It is FAILED and is not running on any node. Start it again");
		}
		if (cluster.target(process.spec(), target::equals) == null) {
			throw refusal(id,
					"It may not run on node %s, or the node lacks its type or its labels".formatted(target.name()));
		}
		if (cluster.topology().lacksStore(target, process.spec().type())) {
			throw refusal(id, "Node %s cannot reach the process store".formatted(target.name()));
		}
		if (this.unreadable.isRefusedBy(target, id)) {
			throw refusal(id, "Node %s cannot read its state".formatted(target.name()));
		}
		return pin(cluster, id, target, deadline).thenCompose((pinned) -> process.node().equals(target.id())
				? CompletableFuture.completedStage(MoveOutcome.MOVED) : requestMove(cluster, process, target, deadline))
			.thenCompose((outcome) -> {
				if (outcome.reason() != null) {
					throw refusal(id, "The move was aborted: " + outcome.reason());
				}
				return outcome.moved() ? CompletableFuture.completedStage(null) : retry(id, target, deadline);
			});
	}

	private CompletionStage<Void> retry(String id, HubNode target, long deadline) {
		if (this.context.now() + BACKOFF.maxDelay().toNanos() > deadline) {
			throw refusal(id, "It was busy (starting, moving or being taken over) until the timeout of %d ms"
				.formatted(this.timeout.toMillis()));
		}
		return this.context.retry(BACKOFF, () -> move(id, target, deadline));
	}

	private CompletionStage<?> pin(Cluster cluster, String id, HubNode target, long deadline) {
		if (cluster.isHere(target)) {
			this.pins.pin(id);
			return CompletableFuture.completedStage(null);
		}
		return ask(cluster, target.id(), MessageKind.PIN, deadline, (writer) -> writer.writeString(id));
	}

	private CompletionStage<MoveOutcome> requestMove(Cluster cluster, ProcessRecord process, HubNode target,
			long deadline) {
		if (process.node().equals(this.context.node().id())) {
			return moveFromHere(process.id(), target);
		}
		if (cluster.member(process.node()) == null) {
			// The node of the process has left, so retry after the failover
			return CompletableFuture.completedStage(MoveOutcome.RETRY);
		}
		return ask(cluster, process.node(), MessageKind.MOVE, deadline,
				(writer) -> writer.writeString(process.id()).writeString(target.id()))
			.thenApply(MoveOutcome::readFrom);
	}

	private CompletionStage<WireReader> ask(Cluster cluster, String node, MessageKind kind, long deadline,
			Consumer<WireWriter> body) {
		String member = cluster.member(node);
		Duration left = TimeLimit.remaining(this.context, deadline);
		if (member == null || left.isNegative() || left.isZero()) {
			return CompletableFuture.failedStage(new ProcessUnavailableException(this.context.hubId(), null,
					"Node %s of hub '%s' has left".formatted(this.nodes.node(node), this.context.hubId())));
		}
		return this.requests.ask(member, kind, 64, left, body);
	}

	/**
	 * Handle a request to pin a process that is about to move to this node.
	 */
	public void pinned(WireReader request) {
		this.pins.pin(WireFields.readProcess(request));
	}

	/**
	 * Handle a request from another node to move a process away from this node.
	 * @return a callback that writes the outcome to the reply
	 */
	public CompletionStage<Consumer<WireWriter>> requested(WireReader request) {
		String id = WireFields.readProcess(request);
		String node = WireFields.readName(request);
		HubNode target = this.nodes.cluster()
			.view()
			.targets()
			.stream()
			.filter((each) -> each.id().equals(node))
			.findFirst()
			.orElse(null);
		CompletionStage<MoveOutcome> moved = (target != null) ? moveFromHere(id, target)
				: CompletableFuture.completedStage(MoveOutcome.RETRY);
		return moved.thenApply((outcome) -> outcome::writeTo);
	}

	private CompletionStage<MoveOutcome> moveFromHere(String id, HubNode target) {
		return this.mover.move(id, target).thenApply((reason) -> MoveOutcome.of(reason, isOn(id, target)));
	}

	private boolean isOn(String id, HubNode target) {
		ProcessRecord process = this.registry.get(id);
		return process != null && process.node().equals(target.id());
	}

	/**
	 * The outcome of a move attempt.
	 *
	 * @param moved whether the process is on the target node
	 * @param reason why the move was aborted, or {@code null} if it succeeded or can be
	 * retried
	 */
	private record MoveOutcome(boolean moved, @Nullable String reason) {

		static final MoveOutcome MOVED = new MoveOutcome(true, null);

		static final MoveOutcome RETRY = new MoveOutcome(false, null);

		static MoveOutcome of(Optional<String> reason, boolean moved) {
			return moved ? MOVED : new MoveOutcome(false, reason.orElse(null));
		}

		void writeTo(WireWriter writer) {
			writer.writeBoolean(this.moved).writeOptionalString(this.reason);
		}

		static MoveOutcome readFrom(WireReader reader) {
			return new MoveOutcome(reader.readBoolean(), reader.readOptionalString());
		}

	}

}
