/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.lifecycle.InstanceRemoval;
import io.processhub.engine.routing.Router;
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.rows.PassivationRule;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.writer.FailoverStateWriter;
import io.processhub.registry.Registry;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.SleepRequest;
import io.processhub.supervisor.CapturedState;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Passivates the suspended processes of a leaving or draining node, unless they have
 * work. A process with waiting messages migrates instead, which keeps those messages in
 * order. So does every process that cannot be passivated promptly.
 */
public final class DeparturePassivator {

	private static final Duration STORE_TIMEOUT = Duration.ofSeconds(2);

	private final HubContext context;

	private final Registry registry;

	private final ProcessSupervisor supervisor;

	private final Router router;

	private final PassivationRule rule;

	private final StoredProcesses stored;

	private final PassivatedProcesses rows;

	private final FailoverStateWriter copies;

	private final InstanceRemoval removal;

	public DeparturePassivator(HubContext context, Registry registry, ProcessSupervisor supervisor, Router router,
			PassivationRule rule, StoredProcesses stored, PassivatedProcesses rows, FailoverStateWriter copies,
			InstanceRemoval removal) {
		this.context = context;
		this.registry = registry;
		this.supervisor = supervisor;
		this.router = router;
		this.rule = rule;
		this.stored = stored;
		this.rows = rows;
		this.copies = copies;
		this.removal = removal;
	}

	/**
	 * Passivate those of the given processes that have no work. The row of another
	 * process may be left passivated, until its next instance takes it.
	 * @return completes with the ids of the processes that are gone from this node and
	 * from the directory; never fails
	 */
	CompletionStage<Set<String>> passivate(Map<String, CapturedState> suspended) {
		Map<String, CapturedState> states = new LinkedHashMap<>(suspended);
		states.entrySet().removeIf((each) -> hasWork(each.getKey(), each.getValue()));
		List<ProcessRecord> records = (states.isEmpty() || !this.stored.isStoreResponsive()) ? List.of()
				: states.keySet()
					.stream()
					.map(this.registry::get)
					.filter(Objects::nonNull)
					.filter(this.rule.current())
					.filter((record) -> Objects.requireNonNull(states.get(record.id())).epoch() == record.epoch())
					.toList();
		if (records.isEmpty()) {
			return CompletableFuture.completedStage(Set.of());
		}
		List<SleepRequest> requests = records.stream()
			.map((record) -> new SleepRequest(record.id(), record.epoch(),
					Objects.requireNonNull(states.get(record.id())).wakeAt()))
			.toList();
		return TimeLimit.withTimeout(this.context, this.rows.passivate(requests), STORE_TIMEOUT, Set::<String>of)
			.thenCompose((passivated) -> this.removal.abandon(records.stream()
				.filter((record) -> passivated.contains(record.id()) && !hasMessages(record.id()))
				.toList()))
			.exceptionally((failure) -> Set.of())
			.thenCompose((gone) -> {
				gone.forEach(this.router::reroute);
				return forgetBlank(records.stream().filter((record) -> gone.contains(record.id())).toList(), states)
					.thenApply((done) -> gone);
			});
	}

	private boolean hasWork(String id, CapturedState process) {
		CapturedState.Stored summary = process.stored();
		return summary == null || summary.hasWork() || hasMessages(id) || this.copies.isStoreBehind(id);
	}

	private boolean hasMessages(String id) {
		return this.supervisor.isSuspendedWithMessages(id, 0);
	}

	private CompletionStage<?> forgetBlank(List<ProcessRecord> records, Map<String, CapturedState> states) {
		List<ProcessRecord> blank = records.stream()
			.filter((record) -> PassivationRule.hasNothingToRemember(this.context, record.spec(),
					SnapshotFormat.read(Objects.requireNonNull(states.get(record.id())).state())))
			.toList();
		return TimeLimit.withTimeout(this.context, this.rows.forget(blank), STORE_TIMEOUT, () -> null);
	}

}
