/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.directory.SlotCommand;
import io.processhub.engine.placement.Loads;
import io.processhub.engine.placement.UnopenedStates;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.store.LostProcesses;
import io.processhub.engine.support.Clearance;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;

/**
 * Repairs inconsistencies that event handling has missed. Takes over or starts processes
 * that have no instance, and stops instances that have no assignment.
 *
 * @since 0.1.0
 */
public final class Sweep {

	private final HubContext context;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Loads loads;

	private final Clearance clearance;

	private final ReconcileTrigger trigger;

	private final UnopenedStates unopened;

	private final Gathering gathering;

	private final LostProcesses lost;

	private final Adoption adoption;

	private final InstanceReview instances;

	private final Runnable whenSwept;

	public Sweep(HubContext context, DirectoryClient directory, Synchronizer synchronizer, Loads loads,
			Clearance clearance, ReconcileTrigger trigger, UnopenedStates unopened, Gathering gathering,
			LostProcesses lost, Adoption adoption, InstanceReview instances, Runnable whenSwept) {
		this.context = context;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.loads = loads;
		this.clearance = clearance;
		this.trigger = trigger;
		this.unopened = unopened;
		this.gathering = gathering;
		this.lost = lost;
		this.adoption = adoption;
		this.instances = instances;
		this.whenSwept = whenSwept;
	}

	/**
	 * Look for processes without an instance, and for instances without an assignment.
	 * @return completes when the corrections have been initiated; fails if the directory
	 * does not respond in time
	 */
	public CompletionStage<Void> sweep() {
		this.unopened.forgetGone();
		if (!this.clearance.mayAct()) {
			return CompletableFuture.completedStage(null);
		}
		return TimeLimit
			.whileItAnswers(this.context, "orphans", sweepOrphans().thenCompose((swept) -> this.instances.review()))
			.thenAccept((swept) -> {
				this.whenSwept.run();
				this.trigger.wake();
			});
	}

	private CompletionStage<Void> sweepOrphans() {
		Cluster cluster = this.loads.takeover();
		if (!this.gathering.isOver(cluster)) {
			return CompletableFuture.completedStage(null);
		}
		Set<String> nodes = new HashSet<>(cluster.members().keySet());
		Set<Integer> slots = this.trigger.takeRequestedSlots();
		slots.addAll(this.synchronizer.slotsToLookAfter(cluster));
		return this.directory.ask(slots, new SlotCommand.ReadOrphans(nodes)).thenAccept((replies) -> {
			// Do not wait for the result, because the store may be slow or unavailable
			this.lost.restoreLost(replies).thenAccept((restored) -> {
				if (restored) {
					this.trigger.sweep();
				}
			});
			this.adoption.adopt(cluster, replies);
		});
	}

}
