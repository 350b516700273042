/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.diagnostics.Backlog;
import io.processhub.diagnostics.DeadLetters;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.diagnostics.HubReport;
import io.processhub.diagnostics.MessageStatistics;
import io.processhub.diagnostics.NodeReport;
import io.processhub.diagnostics.OperatorAction;
import io.processhub.diagnostics.ProcessLoad;
import io.processhub.diagnostics.ProcessReport;
import io.processhub.diagnostics.RunningAttempts;
import io.processhub.diagnostics.TaskOverview;
import io.processhub.diagnostics.WarningSource;
import io.processhub.engine.backlog.MessageGroups;
import io.processhub.engine.messages.OperatorEntries;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.tasks.TaskDispatcher;
import io.processhub.engine.view.Cluster;
import io.processhub.memory.MemoryBudget;
import io.processhub.memory.ProcessBudget;
import io.processhub.wire.WireReader;
import io.processhub.work.WorkerPool;

/**
 * Collects the load reports of all nodes on demand.
 */
final class ReportCollector implements HubDiagnostics {

	private static final Duration MAX_AGE = Duration.ofSeconds(1);

	private static final Duration MAX_BACKLOG_AGE = Duration.ofSeconds(10);

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final HubParts hub;

	private @Nullable CompletableFuture<List<HubReport.Node>> nodes;

	private long askedAt;

	private volatile WarningSource memberWarnings = List::of;

	ReportCollector(HubParts hub) {
		this.hub = hub;
	}

	void setMemberWarnings(WarningSource memberWarnings) {
		this.memberWarnings = memberWarnings;
	}

	@Override
	public List<String> warnings() {
		return Stream
			.<WarningSource>of(this.memberWarnings, this.hub.separateClusters, this.hub.evictor.warning(),
					this.hub.lostCommits, (this.hub.memberList != null) ? this.hub.memberList::warnings : List::of)
			.flatMap((source) -> source.warnings().stream())
			.toList();
	}

	@Override
	public CompletionStage<HubReport> report() {
		return withBacklog(nodes(), TIMEOUT);
	}

	@Override
	public CompletionStage<TaskOverview> tasks(String name) {
		return new TaskCollector(this.hub).collect(name);
	}

	/**
	 * Collect a report that lists more attempts of tasks, and omits the processes.
	 * @param task the name of a task, or an empty string for all tasks
	 */
	CompletionStage<HubReport> reportOfTasks(String task, Duration timeout) {
		return withBacklog(askAll(task, timeout), timeout);
	}

	private CompletionStage<HubReport> withBacklog(CompletionStage<List<HubReport.Node>> replies, Duration timeout) {
		return replies.thenCombine(backlog(timeout),
				(nodes, backlog) -> new HubReport(this.hub.nodes.cluster().quorum(), this.hub.registry.failed(), nodes,
						backlog.orElse(null)));
	}

	private synchronized CompletionStage<List<HubReport.Node>> nodes() {
		CompletableFuture<List<HubReport.Node>> current = this.nodes;
		if (current == null || (current.isDone() && this.hub.context.now() - this.askedAt >= MAX_AGE.toNanos())) {
			this.askedAt = this.hub.context.now();
			current = askAll(null, TIMEOUT);
			this.nodes = current;
		}
		return current;
	}

	private CompletableFuture<List<HubReport.Node>> askAll(@Nullable String task, Duration timeout) {
		Cluster cluster = this.hub.nodes.cluster();
		List<CompletableFuture<HubReport.Node>> replies = cluster.view()
			.nodes()
			.stream()
			.map((node) -> ask(cluster, node, task, timeout))
			.toList();
		return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
			.thenApply((all) -> replies.stream().map(CompletableFuture::join).toList());
	}

	private CompletableFuture<HubReport.Node> ask(Cluster cluster, HubNode node, @Nullable String task,
			Duration timeout) {
		String member = cluster.member(node.id());
		if (cluster.isHere(node)) {
			return CompletableFuture.completedFuture(new HubReport.Node(node.name(), HubReport.Status.UP, local(task)));
		}
		if (member == null || this.hub.nodes.isSilent(member)) {
			return CompletableFuture.completedFuture(new HubReport.Node(node.name(), HubReport.Status.SUSPECTED, null));
		}
		return this.hub.requests
			.ask(member, MessageKind.REPORT, 64, timeout, (writer) -> writer.writeOptionalString(task))
			.thenApply((reply) -> new HubReport.Node(node.name(), HubReport.Status.UP, NodeReport.readFrom(reply)))
			.exceptionally((failure) -> new HubReport.Node(node.name(), HubReport.Status.UNRESPONSIVE, null));
	}

	/**
	 * Create the load report that another node has requested.
	 */
	NodeReport onRequest(WireReader body) {
		return local(body.readOptionalString());
	}

	private NodeReport local(@Nullable String task) {
		MessageStatistics statistics = this.hub.supervisor.statistics();
		MemoryBudget memory = this.hub.ports.memory();
		ProcessBudget processes = memory.processes();
		return new NodeReport(statistics.window(),
				(this.hub.ports.workers() instanceof WorkerPool pool) ? pool.threads() : 0, memory.used(),
				memory.limit(), processes.used(), processes.isLimited() ? processes.limit() : 0, this.hub.store.lag(),
				this.hub.diagnosis.problems().count(),
				(task != null) ? new ProcessLoad(List.of(), List.of(), List.of()) : this.hub.supervisor.inspect(true),
				statistics.histories(), warnings(), attempts(task));
	}

	private List<RunningAttempts> attempts(@Nullable String task) {
		if (this.hub.durable == null) {
			return List.of();
		}
		TaskDispatcher tasks = this.hub.durable.tasks();
		return (task != null) ? tasks.inspect(task, TaskOverview.maxAttempts(task)) : tasks.inspect("", 1);
	}

	private CompletionStage<Optional<Backlog>> backlog(Duration timeout) {
		if (this.hub.durable == null) {
			return CompletableFuture.completedStage(Optional.empty());
		}
		MessageGroups groups = this.hub.durable.groups();
		return TimeLimit.withTimeout(this.hub.context, groups.count(MAX_BACKLOG_AGE), timeout, groups::last)
			.thenApply(Optional::of);
	}

	@Override
	public DeadLetters deadLetters() {
		return this.hub.messages().deadLetters();
	}

	@Override
	public CompletionStage<ProcessReport.Stored> requests(String processId) {
		return processes().read(processId);
	}

	@Override
	public ProcessInspector processes() {
		return new ProcessInspector(this.hub, (task) -> (task != null) ? askAll(task, TIMEOUT) : nodes());
	}

	@Override
	public CompletionStage<OperatorAction.Entries> journalEntries(OperatorAction action) {
		return (this.hub.durable != null) ? new OperatorEntries(this.hub.durable.workflows()).prepare(action)
				: CompletableFuture.completedStage(OperatorAction.Entries.NONE);
	}

}
