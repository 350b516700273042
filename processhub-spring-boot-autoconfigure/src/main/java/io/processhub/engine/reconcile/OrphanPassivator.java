/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slots;
import io.processhub.engine.lifecycle.InstanceRemoval;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.rows.RowPassivator;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.time.Backoff;

/**
 * Passivates the orphans that this node has claimed, unless they have work. The row is
 * passivated before the record is removed, so a failure in between leaves an orphan for
 * the next failover.
 */
public final class OrphanPassivator {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(200));

	private final HubContext context;

	private final DirectoryClient directory;

	private final BusyIds busy;

	private final NodeReadiness readiness;

	private final ReconcileTrigger trigger;

	private final RowPassivator rows;

	private final InstanceRemoval removal;

	public OrphanPassivator(HubContext context, DirectoryClient directory, BusyIds busy, NodeReadiness readiness,
			ReconcileTrigger trigger, RowPassivator rows, InstanceRemoval removal) {
		this.context = context;
		this.directory = directory;
		this.busy = busy;
		this.readiness = readiness;
		this.trigger = trigger;
		this.rows = rows;
		this.removal = removal;
	}

	/**
	 * Passivate the processes without work, and activate the others.
	 * @param claimed the records that the directory has just assigned to this node
	 * @param rule tests whether the spec of a process allows the passivation
	 * @return completes when each process has been passivated or activated
	 */
	CompletionStage<?> passivateOrActivate(List<ProcessRecord> claimed, Predicate<ProcessRecord> rule,
			Function<List<ProcessRecord>, CompletionStage<?>> activation) {
		int generation = this.directory.generation();
		BooleanSupplier valid = () -> this.readiness.isRunning() && this.directory.isCurrent(generation);
		// A state in the directory may be newer than the row, and only an activation
		// writes it there
		Map<Boolean, List<ProcessRecord>> passivatable = claimed.stream()
			.collect(Collectors.partitioningBy((record) -> record.handover() == null && rule.test(record)));
		List<ProcessRecord> saved = passivatable.getOrDefault(true, List.of());
		BusyIds.Marks marks = this.busy.markEach(saved.stream().map(ProcessRecord::id).toList());
		CompletionStage<?> passivated = this.rows.passivate(saved, valid, (group) -> {
			CompletionStage<?> activated = activate(valid.getAsBoolean() ? group.others() : List.of(), activation);
			group.others().forEach((record) -> marks.release(record.id()));
			return removeRecords(group.passivated(), valid)
				.thenRun(() -> group.passivated().forEach((record) -> marks.release(record.id())))
				.thenCombine(activated, (removed, started) -> true);
		}).whenComplete((done, failure) -> {
			marks.releaseAll();
			if (failure != null || !valid.getAsBoolean()) {
				this.trigger.sweep();
			}
		});
		return activate(passivatable.getOrDefault(false, List.of()), activation).thenCombine(passivated,
				(started, done) -> true);
	}

	private static CompletionStage<?> activate(List<ProcessRecord> records,
			Function<List<ProcessRecord>, CompletionStage<?>> activation) {
		return records.isEmpty() ? CompletableFuture.completedStage(null) : activation.apply(records);
	}

	private CompletionStage<Void> removeRecords(List<ProcessRecord> records, BooleanSupplier valid) {
		if (!valid.getAsBoolean()) {
			return CompletableFuture.completedStage(null);
		}
		return this.removal.abandon(records).thenAccept((gone) -> {
			this.rows.forgetBlank(records.stream().filter((record) -> gone.contains(record.id())).toList());
			if (gone.size() < records.size()) {
				// A merge has raised the epoch of a claim, so that process has to start
				this.trigger.sweep(records.stream().map((record) -> Slots.of(record.id())).toList());
			}
		}).exceptionallyCompose((failure) -> this.context.retry(BACKOFF, () -> removeRecords(records, valid)));
	}

}
