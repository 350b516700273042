/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.support.HubContext;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.WorkStatus;
import io.processhub.store.ListedProcess;
import io.processhub.store.ProcessStore;
import io.processhub.store.SleepRequest;
import io.processhub.store.StoreRefusedException;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;

/**
 * Passivates the rows of processes that this node has claimed from a lost node, without
 * loading their state. As in a takeover, the row gets the epoch of the claim, which
 * fences an instance that is still running behind a network partition.
 * <p>
 * The store locks a row while the decision is made, so the decision covers the last save
 * of that instance. A reply waits for the save that records a timer or a subscriber. If
 * the last save does not say whether there was one, or {@code started} has never been
 * followed by a save, only an activation can show whether the process has work.
 */
public final class RowPassivator {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(200));

	private final HubContext context;

	private final StoreRequests store;

	private final PassivatedProcesses passivated;

	public RowPassivator(HubContext context, StoreRequests store, PassivatedProcesses passivated) {
		this.context = context;
		this.store = store;
		this.passivated = passivated;
	}

	/**
	 * Passivate those of the claimed processes that have no work. Failed requests are
	 * retried.
	 * @param valid tests whether the claims are still worth a retry
	 * @param next continues with each group as soon as the store has replied, so that a
	 * locked row delays only its own process
	 * @return completes when all continuations have completed
	 */
	public CompletionStage<?> passivate(List<ProcessRecord> claimed, BooleanSupplier valid,
			Function<Group, CompletionStage<?>> next) {
		return this.store.<ProcessRecord, String, Boolean>inParts(RequestKind.WRITE, claimed, this::passivate,
				(part) -> {
					boolean failed = part.failure() != null && !(part.failure() instanceof StoreRefusedException);
					CompletionStage<?> done = (failed && valid.getAsBoolean())
							? this.context.retry(BACKOFF,
									() -> passivate(part.entries(), valid, next).thenApply((all) -> true))
							: next.apply(Group.of(part.entries(), Set.copyOf(part.results())));
					return done.thenApply((result) -> List.of());
				});
	}

	private List<String> passivate(ProcessStore store, List<ProcessRecord> claimed) {
		Map<String, ProcessRecord> byId = new LinkedHashMap<>();
		claimed.forEach((record) -> byId.put(record.id(), record));
		return List.copyOf(store.sleepIf(this.context.hubId(), byId.keySet(),
				(row) -> decide(Objects.requireNonNull(byId.get(row.process().id())), row)));
	}

	private @Nullable SleepRequest decide(ProcessRecord claim, ListedProcess row) {
		StoredProcess process = row.process();
		if (process.incarnation() != claim.incarnation() || process.epoch() > claim.epoch()
				|| UnlistedRows.isUnlisted(process)) {
			return null;
		}
		Snapshot book = read(row);
		return (book != null && !mayHaveWork(claim, book.work()))
				? new SleepRequest(claim.id(), claim.epoch(), book.wakeAt()) : null;
	}

	private static @Nullable Snapshot read(ListedProcess row) {
		try {
			return SnapshotFormat.fromColumns(new StoredState(0, null, row.calls()));
		}
		catch (RuntimeException ex) {
			// The activation reports the damage
			return null;
		}
	}

	private boolean mayHaveWork(ProcessRecord process, WorkStatus work) {
		return switch (work) {
			case PRESENT -> true;
			case NONE -> false;
			case UNKNOWN -> type(process).factory().mayActOnStart();
		};
	}

	private ProcessType type(ProcessRecord process) {
		return Objects.requireNonNull(this.context.types().get(process.spec().type()));
	}

	/**
	 * Delete the rows of those passivated processes that have nothing to remember. A row
	 * that remains does no harm, so there is no retry.
	 */
	public CompletionStage<?> forgetBlank(List<ProcessRecord> processes) {
		List<ProcessRecord> candidates = processes.stream()
			.filter((record) -> PassivationRule.hasNothingToRemember(this.context, record.spec(), Snapshot.EMPTY))
			.toList();
		if (candidates.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		return this.store
			.attempt((store) -> store.states(this.context.hubId(), candidates.stream().map(ProcessRecord::id).toList()))
			.thenCompose((states) -> this.passivated.forget(candidates.stream().filter((record) -> {
				StoredState state = states.get(record.id());
				return state != null && PassivationRule.hasNothingToRemember(this.context, record.spec(),
						SnapshotFormat.fromColumns(state));
			}).toList()))
			.exceptionally((failure) -> null);
	}

	/**
	 * The processes for which the store has replied together.
	 *
	 * @param passivated the processes whose rows are passivated
	 * @param others the processes that have to be activated
	 */
	public record Group(List<ProcessRecord> passivated, List<ProcessRecord> others) {

		static Group of(List<ProcessRecord> records, Set<String> passivatedIds) {
			Map<Boolean, List<ProcessRecord>> parts = records.stream()
				.collect(Collectors.partitioningBy((record) -> passivatedIds.contains(record.id())));
			return new Group(parts.getOrDefault(true, List.of()), parts.getOrDefault(false, List.of()));
		}

	}

}
