/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

import io.processhub.ProcessError;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.lifecycle.ProcessCommands;
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.rows.PassivatedProcesses.Due;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.PeriodicTask;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;

/**
 * Activates passivated processes whose reminders are due. The same poll removes the
 * processes that {@code ensure} has stopped, at the end of their retention.
 * <p>
 * The nodes of the processes set the pace: they let an activation wait for room, and
 * refuse it after a few seconds. A refused process moves to the end of the due rows, so
 * that the backlog of one type or node does not block the others.
 */
public final class ReminderActivator {

	private static final int BATCH = 500;

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final Duration INTERVAL_WITHOUT_REMINDERS = Duration.ofSeconds(30);

	/**
	 * The processes whose activation is in progress. The store lists each as due until
	 * its node has taken its row.
	 */
	private final Set<Passivation> activating = ConcurrentHashMap.newKeySet();

	private final HubContext context;

	private final Nodes nodes;

	private final NodeReadiness readiness;

	private final ProcessCommands commands;

	private final PassivatedProcesses sleeping;

	private final AtomicBoolean moreDue = new AtomicBoolean();

	public ReminderActivator(HubContext context, Nodes nodes, NodeReadiness readiness, ProcessCommands commands,
			PassivatedProcesses sleeping) {
		this.context = context;
		this.nodes = nodes;
		this.readiness = readiness;
		this.commands = commands;
		this.sleeping = sleeping;
	}

	/**
	 * Start polling the store for due reminders, until the hub stops.
	 */
	public void start() {
		if (this.sleeping.isEnabled()) {
			Duration interval = this.sleeping.hasOnDemandTypes() ? INTERVAL : INTERVAL_WITHOUT_REMINDERS;
			new PeriodicTask(this.context, this.readiness, "activate processes whose reminders are due",
					() -> activateDue().thenAccept(this.moreDue::set))
				.start(() -> this.moreDue.getAndSet(false) ? Duration.ZERO : interval);
		}
	}

	/**
	 * Activate one batch of processes whose reminders are due. Only one node does this:
	 * the first eligible node in the cluster view. A node is eligible if it accepts
	 * processes, has one of the stored process types that can be passivated, and can
	 * reach the store.
	 * @return whether more processes may be due
	 */
	private CompletionStage<Boolean> activateDue() {
		if (!this.readiness.mayAct() || !this.nodes.cluster().isFirstWithStoreOf(this.sleeping.types())) {
			return CompletableFuture.completedStage(false);
		}
		Set<Passivation> skipped = Set.copyOf(this.activating);
		return this.sleeping.due(BATCH + skipped.size()).thenCompose((found) -> {
			List<Due> due = found.items()
				.stream()
				.filter((each) -> !skipped.contains(Passivation.of(each)))
				.limit(BATCH)
				.toList();
			// Wait for a full batch so that starts do not pile up, but not for long,
			// because a start may hang
			CompletionStage<Boolean> activated = activate(due).thenApply((done) -> true);
			return (found.more() && !due.isEmpty() && this.sleeping.hasOnDemandTypes())
					? TimeLimit.withTimeout(this.context, activated, INTERVAL, () -> true)
					: CompletableFuture.completedStage(false);
		});
	}

	private CompletionStage<?> activate(List<Due> due) {
		if (due.isEmpty() || !this.sleeping.hasOnDemandTypes()) {
			return CompletableFuture.completedStage(null);
		}
		List<StoredSpec> specs = due.stream().map(Due::spec).toList();
		CompletionStage<StartResult> result = this.commands.activate(specs,
				this.context.now() + StartOptions.defaults().timeout().toNanos());
		due.forEach((each) -> this.activating.add(Passivation.of(each)));
		return result.thenCompose((started) -> postponeRest(due, started))
			.whenComplete((done, failure) -> due.forEach((each) -> this.activating.remove(Passivation.of(each))));
	}

	private CompletionStage<?> postponeRest(List<Due> due, StartResult result) {
		Set<String> started = result.ids();
		Set<String> withoutRoom = result.errors()
			.stream()
			.filter((error) -> error.reason() == ProcessError.Reason.OVERLOADED)
			.map(ProcessError::id)
			.collect(Collectors.toSet());
		return this.sleeping.postpone(due.stream().filter((each) -> !started.contains(each.spec().id())).toList(),
				withoutRoom);
	}

	/**
	 * Identifies one passivation, because a process may be passivated and due again
	 * before its batch has ended.
	 */
	private record Passivation(String id, long epoch) {

		static Passivation of(Due due) {
			return new Passivation(due.spec().id(), due.epoch());
		}

	}

}
