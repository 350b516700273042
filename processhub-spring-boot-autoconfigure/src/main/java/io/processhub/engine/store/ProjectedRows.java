/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessError;
import io.processhub.StopResult;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.RateLimitedLog;
import io.processhub.state.Projection;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StoredProcess;
import io.processhub.store.WorkflowProcessStore;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Removes the rows of processes together with their projections, in transactions of the
 * application.
 */
public final class ProjectedRows {

	private static final Log logger = LogFactory.getLog(ProjectedRows.class);

	private static final int BATCH = 100;

	private final StoredSpecSerializer specs;

	private final RateLimitedLog warnings;

	/**
	 * Any projection of the hub. All of them use the same transaction manager.
	 */
	private final @Nullable Projection any;

	private final HubContext context;

	private final @Nullable ProcessStore store;

	private final Executor executor;

	public ProjectedRows(HubContext context, @Nullable ProcessStore store, Executor executor) {
		this.context = context;
		this.store = store;
		this.executor = executor;
		this.specs = new StoredSpecSerializer(context.types());
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
		this.any = context.types()
			.values()
			.stream()
			.map((type) -> type.states().projection())
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	boolean isUsed() {
		return this.any != null;
	}

	WorkflowProcessStore store() {
		return (WorkflowProcessStore) Objects.requireNonNull(this.store);
	}

	/**
	 * Return the executor for projections, which are application code and may block.
	 */
	Executor executor() {
		return this.executor;
	}

	/**
	 * Remove the rows that {@link ProcessStore#remove} would turn into tombstones.
	 */
	CompletionStage<StopResult> remove(List<RemoveRequest> requests) {
		Map<String, List<RemoveRequest>> byId = requests.stream()
			.filter((request) -> request.epoch() == 0)
			.collect(Collectors.groupingBy(RemoveRequest::id));
		return removeIf(byId.keySet(), (process, passivated) -> byId.getOrDefault(process.id(), List.of())
			.stream()
			.anyMatch(
					(request) -> request.incarnation() == process.incarnation() || process.epoch() < request.below()));
	}

	/**
	 * Try once to remove the processes that meet a condition. A process whose projection
	 * fails is kept, and does not affect the others.
	 * @return the removed processes, and an error for each failed projection; fails if
	 * the store is unavailable
	 */
	CompletionStage<StopResult> removeIf(Collection<String> ids, BiPredicate<StoredProcess, Boolean> condition) {
		List<String> sorted = ids.stream().sorted().toList();
		if (sorted.isEmpty()) {
			return CompletableFuture.completedStage(new StopResult(this.context.hubId(), Set.of(), List.of()));
		}
		return CompletableFuture.supplyAsync(() -> {
			Set<String> removed = new HashSet<>();
			List<ProcessError> failures = new ArrayList<>();
			for (int from = 0; from < sorted.size(); from += BATCH) {
				removeBatch(sorted.subList(from, Math.min(from + BATCH, sorted.size())), condition, removed, failures);
			}
			return new StopResult(this.context.hubId(), removed, failures);
		}, this.executor).whenCompleteAsync((result, failure) -> {
			if (failure != null || !result.errors().isEmpty()) {
				this.warnings.warn(() -> "Hub '%s' could not remove stored processes: %s"
					.formatted(this.context.hubId(), (failure != null) ? ErrorText.withRoot(FailureCode.unwrap(failure))
							: result.errors().get(0).message()));
			}
		}, this.context.background());
	}

	private void removeBatch(List<String> ids, BiPredicate<StoredProcess, Boolean> condition, Set<String> removed,
			List<ProcessError> failures) {
		List<StoredProcess> found = new ArrayList<>();
		Consumer<Runnable> transactions = (this.any != null) ? this.any.transactions() : Runnable::run;
		try {
			transactions.accept(() -> {
				found.addAll(store().removeIf(this.context.hubId(), ids, condition));
				found.forEach(this::removeProjection);
			});
			found.forEach((process) -> removed.add(process.id()));
		}
		catch (RuntimeException ex) {
			if (found.isEmpty()) {
				throw ex;
			}
			if (found.size() > 1) {
				found.forEach((process) -> removeBatch(List.of(process.id()), condition, removed, failures));
			}
			else {
				String id = found.get(0).id();
				failures.add(new ProcessError(id, null, ProcessError.Reason.UNAVAILABLE,
						"The projection of process '%s' could not be removed: %s".formatted(id,
								ErrorText.withRoot(ex))));
			}
		}
	}

	private void removeProjection(StoredProcess process) {
		ProcessType type = typeOf(process);
		Projection projection = (type != null) ? type.states().projection() : null;
		if (projection != null) {
			projection.rows().remove(process.id());
		}
	}

	/**
	 * Return whether a row belongs to a type. A row with an unreadable spec belongs to
	 * none, so that it does not abort a scan.
	 */
	boolean hasType(StoredProcess process, ProcessType type) {
		try {
			return typeOf(process) == type;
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

}
