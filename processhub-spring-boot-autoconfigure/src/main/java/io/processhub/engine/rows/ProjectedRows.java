/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessError;
import io.processhub.StopResult;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.state.Projection;
import io.processhub.store.JournalStore;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StoredProcess;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Removes the rows of processes together with their projections. A batch request to the
 * store removes the processes that have no projection, and finds the others. Each of
 * those is removed in a transaction of its own.
 */
public final class ProjectedRows {

	private static final Log logger = EscapingLog.of(ProjectedRows.class);

	private final StoredSpecSerializer specs;

	private final RateLimitedLog warnings;

	private final Map<String, ProjectionQueue> queuesByType;

	private final HubContext context;

	private final @Nullable ProcessStore store;

	private final Executor executor;

	private final RemovalListener listener;

	public ProjectedRows(HubContext context, @Nullable ProcessStore store, Executor executor,
			RemovalListener listener) {
		this.listener = listener;
		this.context = context;
		this.store = store;
		this.executor = executor;
		this.specs = new StoredSpecSerializer(context.types());
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
		this.queuesByType = context.types()
			.values()
			.stream()
			.filter((type) -> type.states().projection() != null)
			.collect(Collectors.toMap(ProcessType::name, (type) -> new ProjectionQueue(executor)));
	}

	RemovalListener listener() {
		return this.listener;
	}

	boolean isUsed() {
		return !this.queuesByType.isEmpty();
	}

	ProcessStore store() {
		return Objects.requireNonNull(this.store);
	}

	@Nullable JournalStore journal() {
		return (this.store != null) ? this.store.journal() : null;
	}

	/**
	 * Return the executor for projections, which are application code and may block.
	 */
	Executor executor() {
		return this.executor;
	}

	ProjectionQueue queueOf(ProcessType type) {
		return Objects.requireNonNull(this.queuesByType.get(type.currentName()));
	}

	/**
	 * Begin to remove the rows that {@link ProcessStore#remove} would turn into
	 * tombstones. Blocks.
	 */
	List<Removal> beginRemoval(List<RemoveRequest> requests) {
		Map<String, List<RemoveRequest>> byId = requests.stream()
			.filter((request) -> request.epoch() == 0)
			.collect(Collectors.groupingBy(RemoveRequest::id));
		return beginRemoval(byId.keySet(), (process, passivated) -> byId.getOrDefault(process.id(), List.of())
			.stream()
			.anyMatch(
					(request) -> request.incarnation() == process.incarnation() || process.epoch() < request.below()));
	}

	/**
	 * Find the processes that meet a condition, and remove those without a projection.
	 * Blocks.
	 */
	List<Removal> beginRemoval(Collection<String> ids, BiPredicate<StoredProcess, Boolean> condition) {
		return beginRemoval(ids, condition, false);
	}

	/**
	 * Begin a removal that also deletes the journals of the processes. Blocks.
	 */
	List<Removal> beginExpiry(Collection<String> ids, BiPredicate<StoredProcess, Boolean> condition) {
		return beginRemoval(ids, condition, true);
	}

	private List<Removal> beginRemoval(Collection<String> ids, BiPredicate<StoredProcess, Boolean> condition,
			boolean withJournal) {
		Map<String, Removal> found = new LinkedHashMap<>();
		if (!ids.isEmpty()) {
			removeIf(ids, withJournal, (process, passivated) -> {
				if (!condition.test(process, passivated)) {
					return false;
				}
				Removal removal = removalOf(process, condition, withJournal);
				found.put(process.id(), removal);
				return removal.isDone();
			});
		}
		this.listener.afterRemoval(found.values().stream().filter(Removal::isDone).map(Removal::id).toList());
		return List.copyOf(found.values());
	}

	private List<StoredProcess> removeIf(Collection<String> ids, boolean withJournal,
			BiPredicate<StoredProcess, Boolean> condition) {
		JournalStore journal = withJournal ? journal() : null;
		return (journal != null) ? journal.removeWithJournalIf(this.context.hubId(), ids, condition)
				: store().removeIf(this.context.hubId(), ids, condition);
	}

	private Removal removalOf(StoredProcess process, BiPredicate<StoredProcess, Boolean> condition,
			boolean withJournal) {
		try {
			ProcessType type = typeOf(process);
			return new Removal(process.id(), condition, withJournal,
					(type != null && type.states().projection() != null) ? type : null, null);
		}
		catch (RuntimeException ex) {
			return new Removal(process.id(), condition, withJournal, null, ex);
		}
	}

	/**
	 * Try once to finish a removal. A process whose projection fails is kept.
	 * @return the removed process, or the error of its projection; fails if the store is
	 * unavailable
	 */
	CompletionStage<StopResult> finish(Removal removal) {
		ProcessType type = removal.projectedType();
		if (type == null) {
			return CompletableFuture.completedStage((removal.unreadable() != null)
					? failed(removal.id(), removal.unreadable()) : removed(Set.of(removal.id())));
		}
		return queueOf(type).submit(removal.id(), () -> remove(type, removal)).whenCompleteAsync((result, failure) -> {
			if (failure != null) {
				warn(ErrorText.withRoot(FailureCode.unwrap(failure)));
			}
		}, this.context.background());
	}

	/**
	 * Finish removals for a periodic scan, which finds the failed ones again.
	 * @return completes when the scan may continue
	 */
	CompletionStage<Void> finishInBackground(List<Removal> removals) {
		removals.stream()
			.filter((removal) -> removal.projectedType() == null
					|| !queueOf(removal.projectedType()).contains(removal.id()))
			.forEach(this::finish);
		return CompletableFuture.allOf(removals.stream()
			.map(Removal::projectedType)
			.filter(Objects::nonNull)
			.map((type) -> queueOf(type).whenStarted().toCompletableFuture())
			.toArray(CompletableFuture[]::new));
	}

	private StopResult remove(ProcessType type, Removal removal) {
		Projection projection = Objects.requireNonNull(type.states().projection());
		Set<String> found = new HashSet<>();
		try {
			projection.inTransaction(() -> {
				removeIf(List.of(removal.id()), removal.withJournal(),
						removal.condition().and((process, passivated) -> hasType(process, type)))
					.forEach((process) -> found.add(process.id()));
				found.forEach(projection.rows()::remove);
			});
			this.listener.afterRemoval(found);
			return removed(found);
		}
		catch (RuntimeException | Error ex) {
			if (found.isEmpty()) {
				throw ex;
			}
			return failed(removal.id(), ex);
		}
	}

	private StopResult removed(Set<String> ids) {
		return new StopResult(this.context.hubId(), ids, List.of());
	}

	private StopResult failed(String id, Throwable cause) {
		String text = "The projection of process '%s' could not be removed: %s".formatted(id,
				ErrorText.withRoot(cause));
		warn(text);
		return new StopResult(this.context.hubId(), Set.of(),
				List.of(new ProcessError(id, null, ProcessError.Reason.UNAVAILABLE, text)));
	}

	private void warn(String reason) {
		this.warnings
			.warn(() -> "Hub '%s' could not remove stored processes: %s".formatted(this.context.hubId(), reason));
	}

	/**
	 * Return whether a row belongs to a type. A row with an unreadable spec belongs to
	 * none, so that it does not abort a scan.
	 */
	boolean hasType(StoredProcess process, ProcessType type) {
		try {
			return type.names().all().contains(specOf(process).type());
		}
		catch (RuntimeException ex) {
			warnSkipped(process.id(), "spec", ex);
			return false;
		}
	}

	void warnSkipped(String id, String unreadablePart, RuntimeException failure) {
		this.warnings.warn(() -> "Hub '%s' skips the stored process '%s', because its %s cannot be read: %s"
			.formatted(this.context.hubId(), id, unreadablePart, ErrorText.withRoot(failure)));
	}

	private @Nullable ProcessType typeOf(StoredProcess process) {
		return this.context.types().get(specOf(process).type());
	}

	StoredSpec specOf(StoredProcess process) {
		return this.specs.read(process.id(), process.spec());
	}

	/**
	 * A process that has met the condition for its removal.
	 *
	 * @param id the process id
	 * @param condition the condition, which the transaction of the projection checks
	 * again
	 * @param withJournal whether the journal of the process is deleted too
	 * @param projectedType the type of the process, if the type has a projection
	 * @param unreadable the reason why the type is unknown, if any
	 */
	record Removal(String id, BiPredicate<StoredProcess, Boolean> condition, boolean withJournal,
			@Nullable ProcessType projectedType, @Nullable RuntimeException unreadable) {

		boolean isDone() {
			return this.projectedType == null && this.unreadable == null;
		}

	}

}
