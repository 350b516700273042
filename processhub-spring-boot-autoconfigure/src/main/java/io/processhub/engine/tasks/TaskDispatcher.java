/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.diagnostics.RunningAttempts;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.messages.LostRuns;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.supervisor.TransactionListener;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Passes events and requests to the {@linkplain TaskType queues} and the workers of this
 * node.
 */
public final class TaskDispatcher {

	/**
	 * How long a shutdown waits for the attempts that it has interrupted.
	 */
	private static final Duration INTERRUPT_GRACE_PERIOD = Duration.ofSeconds(5);

	/**
	 * The usual time between the assignment of a queue and its start. The poller covers a
	 * slower start.
	 */
	private static final Duration START_DELAY = Duration.ofMillis(25);

	private final Map<String, TaskQueues> queuesByTask = new HashMap<>();

	private final TaskEnvironment environment;

	private final TaskCluster cluster;

	private final TaskPauses pauses;

	private final Duration shutdownTimeout;

	public TaskDispatcher(TaskEnvironment environment, TaskCluster cluster, LostRuns lostRuns,
			Duration shutdownTimeout) {
		this.cluster = cluster;
		this.shutdownTimeout = shutdownTimeout;
		this.pauses = new TaskPauses(this.queuesByTask.keySet(), environment, cluster, this::advanceAll);
		this.environment = environment;
		environment.context()
			.types()
			.values()
			.stream()
			.map(TaskType::of)
			.filter(Objects::nonNull)
			.forEach((task) -> this.queuesByTask.put(task.name(),
					new TaskQueues(task, environment, cluster, this.pauses, lostRuns)));
	}

	public void start() {
		if (!this.queuesByTask.isEmpty()) {
			this.pauses.invalidate();
		}
	}

	public void advanceAll() {
		this.queuesByTask.values().forEach(TaskQueues::advanceAll);
	}

	public TaskPauses pauses() {
		return this.pauses;
	}

	/**
	 * Return the attempts that are running on this node.
	 * @param name the current or a former name of a task, or an empty string for all
	 * tasks
	 * @param listed how many attempts of each task to describe
	 */
	public List<RunningAttempts> inspect(String name, int listed) {
		return this.queuesByTask.values()
			.stream()
			.filter((queues) -> name.isEmpty() || queues.type.names().all().contains(name))
			.map((queues) -> queues.runner.inspect(listed))
			.toList();
	}

	/**
	 * Return the current name for each current or former name of the tasks of this node.
	 */
	public Map<String, String> currentNames() {
		Map<String, String> names = new HashMap<>();
		this.queuesByTask.forEach((name, queues) -> names.put(name, queues.type.names().current()));
		return names;
	}

	private @Nullable TaskQueues queuesOf(String processId) {
		String name = TaskType.nameOf(processId);
		return (name != null) ? this.queuesByTask.get(name) : null;
	}

	/**
	 * Read the waiting tasks of a process, if the process is a queue.
	 * @return whether the process is a queue
	 */
	public boolean onTasksWaiting(String processId) {
		TaskQueues queues = queuesOf(processId);
		if (queues != null) {
			queues.onTasksWaiting(processId);
		}
		return queues != null;
	}

	/**
	 * Return the listener for the transactions of the task that the calling thread is
	 * running, if any.
	 */
	public @Nullable TransactionListener transactions() {
		TransactionListener task = this.queuesByTask.isEmpty() ? null : this.environment.current().get();
		// A handler with callerRuns can run on the thread of a task
		return (task != null && !this.environment.supervisor().callers().hasCurrentProcess()) ? task : null;
	}

	/**
	 * Handle the request of a queue on another node.
	 * @param dispatcher the dispatcher of this node, or {@code null} if the node has no
	 * store
	 * @return writes the reply
	 */
	public static Consumer<WireWriter> onGrant(@Nullable TaskDispatcher dispatcher, String member, WireReader body) {
		GrantRequest request = GrantRequest.readFrom(body);
		TaskQueues queues = (dispatcher != null) ? dispatcher.queuesOf(request.queue()) : null;
		if (queues == null) {
			return WorkerReport.NONE::writeTo;
		}
		synchronized (queues) {
			return queues.worker.onRequest(member, request)::writeTo;
		}
	}

	public void onAttemptsChanged(String member, String queueId) {
		TaskQueues queues = queuesOf(queueId);
		String node = this.cluster.nodes().cluster().nodeOn(member);
		if (queues != null && node != null) {
			queues.ifBusy(queueId, (queue) -> queue.requestReport(node));
		}
	}

	public void clusterChanged(Cluster before, Cluster after) {
		if (this.queuesByTask.isEmpty() || before.members().equals(after.members())
				|| !this.cluster.readiness().isRunning()) {
			return;
		}
		// A node may have stored a pause during a partition or just before its crash
		this.pauses.invalidate();
		List<String> joined = this.cluster.peers().stream().filter((node) -> before.member(node) == null).toList();
		this.environment.context()
			.background()
			.execute(() -> this.queuesByTask.values().forEach((queues) -> queues.onNodesChanged(joined)));
	}

	public void registryChanged(@Nullable ProcessRecord before, @Nullable ProcessRecord after) {
		TaskQueues queues = (after != null) ? queuesOf(after.id()) : null;
		if (after == null || queues == null || (before != null && before.node().equals(after.node()))) {
			return;
		}
		HubContext context = this.environment.context();
		if (before != null && after.node().equals(context.node().id())) {
			context.later(START_DELAY, () -> queues.onTasksWaiting(after.id()));
		}
		else {
			context.background().execute(() -> queues.locked(() -> queues.worker.announce(after.id(), after.node())));
		}
	}

	/**
	 * Wait for the attempts that are running on this node, and interrupt those that
	 * exceed their shutdown timeout.
	 */
	public CompletionStage<Void> drain() {
		HubContext context = this.environment.context();
		return CompletableFuture.allOf(this.queuesByTask.values().stream().map((queues) -> {
			ProcessType type = Objects.requireNonNull(context.types().get(queues.type.typeName()));
			Duration timeout = Objects.requireNonNullElse(type.shutdownTimeout(), this.shutdownTimeout);
			return TimeLimit
				.withTimeout(context, queues.drain(timeout), timeout.plus(INTERRUPT_GRACE_PERIOD), () -> null)
				.toCompletableFuture();
		}).toArray(CompletableFuture[]::new));
	}

	/**
	 * Start no further attempts, and {@linkplain #drain() wait} for the running ones.
	 */
	public CompletionStage<Void> shutDown() {
		this.queuesByTask.values().forEach(TaskQueues::close);
		return drain();
	}

	/**
	 * Return the message id of the task whose code is running on the calling thread.
	 */
	public @Nullable Long currentMessageId() {
		return this.environment.currentMessageId().get();
	}

}
