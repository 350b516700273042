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
import io.processhub.time.Backoff;
import io.processhub.time.Durations;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Executes the drain, undrain and rebalance commands of a user, on this node or on other
 * nodes.
 */
public final class NodeCommands {

	private static final Duration INTERVAL = Duration.ofMillis(200);

	/**
	 * The delay before a rebalance request that failed or timed out is sent again.
	 */
	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(500));

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	/**
	 * How long a draining node waits for its reconciler before it reports its progress.
	 */
	private static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(5);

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
	 * Incremented whenever this node accepts processes again, which invalidates the
	 * deadline of the previous drain.
	 */
	private int drainGeneration;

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
	 * Move all processes away from a node, and stop it from accepting new ones.
	 * @param node the id or the name of the node, or {@code null} for this node
	 * @param deadline the time after which processes are moved even if they decline, or
	 * {@code null} to wait indefinitely
	 * @return a stage that completes when the node is empty; fails if the node accepts
	 * processes again before that, or keeps processes whose state cannot be handed over
	 */
	public CompletionStage<Void> drain(@Nullable String node, @Nullable Duration deadline) {
		return ask(find(node), DrainCommand.DRAIN, deadline);
	}

	/**
	 * Let a drained node accept processes again.
	 * @param node the id or the name of the node, or {@code null} for this node
	 * @return a stage that completes when all other nodes have been notified
	 */
	public CompletionStage<Void> undrain(@Nullable String node) {
		return ask(find(node), DrainCommand.UNDRAIN, null);
	}

	/**
	 * Move the processes of all nodes to the nodes that the distribution strategy
	 * chooses.
	 * @return a stage that completes when every node has finished or left; fails at that
	 * point if processes have stayed because their state cannot be handed over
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
	 * Handle a request from another node to rebalance the processes of this node.
	 * @return a callback that writes the reply, which contains the reason if processes
	 * could not be moved
	 */
	public CompletionStage<Consumer<WireWriter>> rebalanceRequested() {
		return rebalanceHere().thenApply((blocked) -> (writer) -> writer.writeOptionalString(blocked.orElse(null)));
	}

	private CompletableFuture<Optional<String>> rebalanceHere() {
		this.mover.retryBlocked();
		return this.reconciler.rebalance()
			.thenCompose((moved) -> retryWaiting())
			.thenApply((done) -> Optional.ofNullable(whyBlocked()));
	}

	/**
	 * Retry the start of processes whose state no node could read.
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
	 * Ask a node to rebalance its processes, and retry until it replies or leaves.
	 */
	private CompletableFuture<Optional<String>> rebalance(HubNode node) {
		String member = this.nodes.cluster().member(node.id());
		if (member == null || !this.reconciler.isRunning()) {
			return CompletableFuture.completedFuture(Optional.empty());
		}
		return this.requests.ask(member, MessageKind.REBALANCE, 16, this.rebalanceTimeout, (writer) -> {
		})
			.thenApply((reply) -> Optional.ofNullable(reply.readOptionalString()))
			.exceptionallyCompose((failure) -> this.context.retry(BACKOFF, () -> rebalance(node)));
	}

	/**
	 * Describe the processes that cannot move off this node because their state cannot be
	 * handed over.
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

	private HubNode find(@Nullable String node) {
		if (node == null) {
			return this.context.node();
		}
		List<HubNode> current = this.nodes.cluster().view().nodes();
		return Cluster.find(current, node)
			.orElseThrow(() -> new IllegalArgumentException("Hub '%s' has no node '%s', but only %s"
				.formatted(this.context.hubId(), node, current.stream().map(HubNode::name).toList())));
	}

	private CompletionStage<Void> ask(HubNode node, DrainCommand command, @Nullable Duration deadline) {
		Cluster cluster = this.nodes.cluster();
		if (cluster.isHere(node)) {
			return execute(command, deadline).thenCompose((report) -> proceed(node, report));
		}
		String member = cluster.member(node.id());
		if (member == null) {
			return (command != DrainCommand.UNDRAIN) ? CompletableFuture.completedStage(null) : CompletableFuture
				.failedStage(unavailable("Node %s of hub '%s' has left".formatted(node.name(), this.context.hubId())));
		}
		return this.requests.ask(member, MessageKind.DRAIN, 16, TIMEOUT, (writer) -> {
			writer.writeByte(command.ordinal()).writeBoolean(deadline != null);
			if (deadline != null) {
				writer.writeLong(Durations.bounded(deadline).toMillis());
			}
		})
			.thenCompose((reply) -> proceed(node,
					new Report(reply.readEnum(Progress.values()), reply.readOptionalString())));
	}

	private CompletionStage<Void> proceed(HubNode node, Report report) {
		if (report.blocked() != null) {
			return CompletableFuture.failedStage(unavailable(report.blocked()));
		}
		return switch (report.progress()) {
			case DONE -> CompletableFuture.completedStage(null);
			case MOVING -> this.context.after(INTERVAL, () -> ask(node, DrainCommand.POLL, null));
			case ABORTED -> CompletableFuture.failedStage(unavailable(
					("Node %s of hub '%s' takes processes again: no other node does, or the hub has stopped there, or "
							+ "'undrain' was called")
						.formatted(node.name(), this.context.hubId())));
		};
	}

	private ProcessUnavailableException unavailable(String why) {
		return new ProcessUnavailableException(this.context.hubId(), null, why);
	}

	/**
	 * Handle a drain or undrain request from another node.
	 * @return a callback that writes the progress to the reply
	 */
	public CompletionStage<Consumer<WireWriter>> requested(WireReader request) {
		DrainCommand command = request.readEnum(DrainCommand.values());
		return execute(command, request.readBoolean() ? Duration.ofMillis(request.readLong()) : null)
			.thenApply((report) -> report::writeTo);
	}

	private CompletionStage<Report> execute(DrainCommand command, @Nullable Duration deadline) {
		return switch (command) {
			case DRAIN -> drainHere(deadline).thenCompose((announced) -> this.reports.flush())
				.thenCompose((flushed) -> continueDrain());
			case POLL -> continueDrain();
			case UNDRAIN -> undrain().thenApply((progress) -> new Report(progress, null));
		};
	}

	private CompletionStage<?> drainHere(@Nullable Duration deadline) {
		this.mover.retryBlocked();
		CompletionStage<?> announced = this.nodes.drain();
		if (deadline != null) {
			int drain = drainGeneration();
			this.context.later(Durations.bounded(deadline), () -> expireDeadline(drain));
		}
		return announced;
	}

	private synchronized int drainGeneration() {
		return this.drainGeneration;
	}

	private void expireDeadline(int drain) {
		boolean drained = this.nodes.isDrained();
		synchronized (this) {
			if (drained && drain == this.drainGeneration) {
				this.mover.overdue(true);
			}
		}
		this.trigger.reconcileNow();
	}

	/**
	 * Cancel the deadline of a drain when this node accepts processes again.
	 */
	public synchronized void clusterChanged(Cluster before, Cluster after) {
		if (after.acceptsProcessesHere() && !before.acceptsProcessesHere()) {
			this.drainGeneration++;
			this.mover.overdue(false);
		}
	}

	/**
	 * Trigger the moves that are possible now, and report the progress of the drain.
	 */
	private CompletionStage<Report> continueDrain() {
		return TimeLimit.withTimeout(this.context, this.trigger.reconcileNow(), PROGRESS_TIMEOUT, () -> null)
			.thenApply((ended) -> this.nodes.isDrained() ? progress() : new Report(Progress.ABORTED, null));
	}

	private Report progress() {
		if (this.mover.hasMisplaced() || !this.busy.isEmpty()) {
			return new Report(Progress.MOVING, null);
		}
		String blocked = whyBlocked();
		return new Report((blocked != null) ? Progress.ABORTED : Progress.DONE, blocked);
	}

	private CompletionStage<Progress> undrain() {
		if (!this.nodes.isDrained()) {
			return CompletableFuture.completedStage(Progress.DONE);
		}
		return this.nodes.changeStatus(Status.UP).thenApply((announced) -> {
			this.trigger.sweep();
			return Progress.DONE;
		});
	}

	/**
	 * The command in a drain request: begin a drain, poll its progress, or undrain.
	 */
	private enum DrainCommand {

		DRAIN, POLL, UNDRAIN

	}

	/**
	 * The reply of a node to a drain command.
	 *
	 * @param progress the progress of the command
	 * @param blocked why processes cannot be moved off the node, or {@code null}
	 */
	private record Report(Progress progress, @Nullable String blocked) {

		void writeTo(WireWriter writer) {
			writer.writeByte(this.progress.ordinal()).writeOptionalString(this.blocked);
		}

	}

	/**
	 * The progress of a drain or undrain.
	 */
	private enum Progress {

		DONE, MOVING, ABORTED

	}

}
