/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessUnavailableException;
import io.processhub.engine.lifecycle.DirectoryReports;
import io.processhub.engine.move.Mover;
import io.processhub.engine.placement.StateDiagnosis;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.reconcile.Reconciler;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.engine.view.Nodes;
import io.processhub.time.Durations;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Has nodes do what a user wants of them, this one or others: take no processes, take
 * them again, or move them to where they belong.
 *
 * @since 0.1.0
 */
public final class NodeCommands {

	private static final Duration INTERVAL = Duration.ofMillis(200);

	/**
	 * When a node is asked again that is still rebalancing.
	 */
	private static final Duration ASK_AGAIN = Duration.ofMillis(500);

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	/**
	 * After how long a node says that it is not ready yet.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final DirectoryReports reports;

	private final Mover mover;

	private final StateDiagnosis diagnosis;

	private final BusyIds busy;

	private final Reconciler reconciler;

	private final ReconcileTrigger trigger;

	private final Duration rebalanceTimeout;

	/**
	 * How often this node has begun to take processes: a deadline holds until the next
	 * time.
	 */
	private int drains;

	public NodeCommands(HubContext context, Nodes nodes, Requests requests, DirectoryReports reports, Mover mover,
			StateDiagnosis diagnosis, BusyIds busy, Reconciler reconciler, ReconcileTrigger trigger,
			Duration rebalanceTimeout) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.reports = reports;
		this.mover = mover;
		this.diagnosis = diagnosis;
		this.busy = busy;
		this.reconciler = reconciler;
		this.trigger = trigger;
		this.rebalanceTimeout = rebalanceTimeout;
	}

	/**
	 * Move all processes from a node, and let it take none.
	 * @param node the id or the name of the node, or {@code null} for this one
	 * @param deadline after how long processes move although they want to stay, or
	 * {@code null} for never
	 * @return completes when none is left there; fails if the node takes processes again
	 * before, or keeps processes because of their state
	 */
	public CompletionStage<Void> drain(@Nullable String node, @Nullable Duration deadline) {
		return ask(find(node), Wish.DRAIN, deadline);
	}

	/**
	 * Let a node take processes again.
	 * @param node the id or the name of the node, or {@code null} for this one
	 * @return completes when all other nodes know it
	 */
	public CompletionStage<Void> undrain(@Nullable String node) {
		return ask(find(node), Wish.UNDRAIN, null);
	}

	/**
	 * Move the processes on all nodes to where they belong.
	 * @return completes when every node has done so, or has left; fails then if processes
	 * have stayed because of their state
	 */
	public CompletionStage<Void> rebalance() {
		List<CompletableFuture<Optional<String>>> rounds = new ArrayList<>();
		rounds.add(rebalanceHere());
		this.nodes.cluster().others().forEach((node) -> rounds.add(rebalance(node)));
		rounds.replaceAll((round) -> round.exceptionally((failure) -> Optional.empty()));
		return CompletableFuture.allOf(rounds.toArray(CompletableFuture[]::new)).thenRun(() -> {
			List<String> blocked = rounds.stream().flatMap((round) -> round.join().stream()).toList();
			if (!blocked.isEmpty()) {
				throw unavailable(String.join("\n", blocked));
			}
		});
	}

	/**
	 * Move the processes of this node because another node asks for it.
	 * @return writes why processes have stayed, which an older node ignores
	 */
	public CompletionStage<Consumer<WireWriter>> rebalanceRequested() {
		return rebalanceHere().thenApply((blocked) -> (writer) -> blocked.ifPresent(writer::writeString));
	}

	private CompletableFuture<Optional<String>> rebalanceHere() {
		this.mover.retryBlocked();
		return this.reconciler.rebalance()
			.thenCompose((moved) -> retryWaiting())
			.thenApply((done) -> Optional.ofNullable(whyBlocked()));
	}

	/**
	 * Start the processes again whose state no node could read.
	 */
	private CompletionStage<Void> retryWaiting() {
		Set<String> waiting = this.diagnosis.waiting();
		return waiting.isEmpty() ? CompletableFuture.completedStage(null)
				: this.trigger.sweep().thenCompose((swept) -> whenIdle(waiting));
	}

	private CompletionStage<Void> whenIdle(Set<String> processes) {
		return (this.reconciler.isRunning() && processes.stream().anyMatch(this.busy::contains))
				? this.context.after(INTERVAL, () -> whenIdle(processes)) : CompletableFuture.completedStage(null);
	}

	/**
	 * Ask a node to move its processes, again and again for as long as that takes.
	 */
	private CompletableFuture<Optional<String>> rebalance(HubNode node) {
		String member = this.nodes.cluster().member(node.id());
		if (member == null || !this.reconciler.isRunning()) {
			return CompletableFuture.completedFuture(Optional.empty());
		}
		return this.requests.ask(member, MessageKind.REBALANCE, 16, this.rebalanceTimeout, (writer) -> {
		})
			.thenApply((answer) -> Optional.ofNullable(readBlocked(answer)))
			.exceptionallyCompose((failure) -> this.context.after(ASK_AGAIN, () -> rebalance(node)));
	}

	/**
	 * Describe the processes that have stayed on this node because of their state.
	 * @return the description, or {@code null} if there are none
	 */
	private @Nullable String whyBlocked() {
		NavigableMap<String, String> reasons = new TreeMap<>(this.diagnosis.unreadableElsewhere());
		reasons.putAll(this.mover.blocked());
		if (reasons.isEmpty()) {
			return null;
		}
		return "Node %s of hub '%s' keeps %d processes because their state cannot be handed over. The first is '%s': %s"
			.formatted(this.context.node().name(), this.context.hubId(), reasons.size(), reasons.firstKey(),
					reasons.firstEntry().getValue());
	}

	private static @Nullable String readBlocked(WireReader answer) {
		return (answer.remaining() > 0) ? answer.readString() : null;
	}

	private HubNode find(@Nullable String node) {
		if (node == null) {
			return this.context.node();
		}
		List<HubNode> current = this.nodes.cluster().view().nodes();
		return Cluster.find(current, node)
			.orElseThrow(() -> new IllegalArgumentException("Hub '%s' has no node '%s', but only %s"
				.formatted(this.context.hubId(), node, current.stream().map(HubNode::name).toList())));
	}

	private CompletionStage<Void> ask(HubNode node, Wish wish, @Nullable Duration deadline) {
		Cluster cluster = this.nodes.cluster();
		if (cluster.isHere(node)) {
			return fulfil(wish, deadline).thenCompose((report) -> proceed(node, report));
		}
		String member = cluster.member(node.id());
		if (member == null) {
			return (wish != Wish.UNDRAIN) ? CompletableFuture.completedStage(null) : CompletableFuture
				.failedStage(unavailable("Node %s of hub '%s' has left".formatted(node.name(), this.context.hubId())));
		}
		return this.requests.ask(member, MessageKind.DRAIN, 16, TIMEOUT, (writer) -> {
			writer.writeByte(wish.ordinal());
			if (deadline != null) {
				writer.writeLong(Durations.bounded(deadline).toMillis());
			}
		}).thenCompose((answer) -> proceed(node, new Report(answer.readEnum(Progress.values()), readBlocked(answer))));
	}

	private CompletionStage<Void> proceed(HubNode node, Report report) {
		if (report.blocked() != null) {
			return CompletableFuture.failedStage(unavailable(report.blocked()));
		}
		return switch (report.progress()) {
			case DONE -> CompletableFuture.completedStage(null);
			case MOVING -> this.context.after(INTERVAL, () -> ask(node, Wish.GO_ON, null));
			case GIVEN_UP -> CompletableFuture.failedStage(unavailable(
					("Node %s of hub '%s' takes processes again: no other node does, or the hub has stopped there, or "
							+ "'undrain' was called")
						.formatted(node.name(), this.context.hubId())));
		};
	}

	private ProcessUnavailableException unavailable(String why) {
		return new ProcessUnavailableException(this.context.hubId(), null, why);
	}

	/**
	 * Do what another node asks for.
	 * @param request the wish as it was sent
	 * @return writes how far it is
	 */
	public CompletionStage<Consumer<WireWriter>> requested(WireReader request) {
		Wish wish = request.readEnum(Wish.values());
		return fulfil(wish, (request.remaining() > 0) ? Duration.ofMillis(request.readLong()) : null)
			.thenApply((report) -> report::writeTo);
	}

	private CompletionStage<Report> fulfil(Wish wish, @Nullable Duration deadline) {
		return switch (wish) {
			case DRAIN -> drainHere(deadline).thenCompose((announced) -> this.reports.flush())
				.thenCompose((flushed) -> continueHere());
			case GO_ON -> continueHere();
			case UNDRAIN -> undrain().thenApply((progress) -> new Report(progress, null));
		};
	}

	private CompletionStage<?> drainHere(@Nullable Duration deadline) {
		this.mover.retryBlocked();
		CompletionStage<?> announced = this.nodes.drain();
		if (deadline != null) {
			int drain = drains();
			this.context.later(Durations.bounded(deadline), () -> hurry(drain));
		}
		return announced;
	}

	private synchronized int drains() {
		return this.drains;
	}

	private void hurry(int drain) {
		boolean drained = this.nodes.isDrained();
		synchronized (this) {
			if (drained && drain == this.drains) {
				this.mover.overdue(true);
			}
		}
		this.trigger.wake();
	}

	/**
	 * Forget the deadline of a drain when this node takes processes again.
	 */
	public synchronized void clusterChanged(Cluster before, Cluster after) {
		if (after.takesHere() && !before.takesHere()) {
			this.drains++;
			this.mover.overdue(false);
		}
	}

	/**
	 * Move what can be moved now.
	 */
	private CompletionStage<Report> continueHere() {
		return TimeLimit.bound(this.context, this.trigger.wake(), PATIENCE, () -> null)
			.thenApply((ended) -> this.nodes.isDrained() ? progress() : new Report(Progress.GIVEN_UP, null));
	}

	private Report progress() {
		if (this.mover.hasMisplaced() || !this.busy.isEmpty()) {
			return new Report(Progress.MOVING, null);
		}
		String blocked = whyBlocked();
		return new Report((blocked != null) ? Progress.GIVEN_UP : Progress.DONE, blocked);
	}

	private CompletionStage<Progress> undrain() {
		if (!this.nodes.isDrained()) {
			return CompletableFuture.completedStage(Progress.DONE);
		}
		return this.nodes.become(Status.UP).thenApply((announced) -> {
			this.trigger.sweep();
			return Progress.DONE;
		});
	}

	/**
	 * What is asked of a node.
	 */
	private enum Wish {

		DRAIN, GO_ON, UNDRAIN

	}

	/**
	 * The reply of a node to a command.
	 *
	 * @param progress how far the node is
	 * @param blocked why the node keeps processes, or {@code null}. An older node ignores
	 * it, and fails the drain without a reason
	 */
	private record Report(Progress progress, @Nullable String blocked) {

		void writeTo(WireWriter writer) {
			writer.writeByte(this.progress.ordinal());
			if (this.blocked != null) {
				writer.writeString(this.blocked);
			}
		}

	}

	/**
	 * How far a node is.
	 */
	private enum Progress {

		DONE, MOVING, GIVEN_UP

	}

}
