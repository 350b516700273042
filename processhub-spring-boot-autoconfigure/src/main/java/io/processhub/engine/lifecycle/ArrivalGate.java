/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

import io.processhub.ProcessUnavailableException;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ProcessAdmission;
import io.processhub.registry.Registry;
import io.processhub.supervisor.BatchListener;
import io.processhub.supervisor.StartFunction;
import io.processhub.supervisor.definition.Activation;

/**
 * Starts processes that are not stored, and that a failover or a migration has assigned
 * to this node, as the node has room for their instances. The state of a process that
 * waits stays in the directory or in its register.
 */
final class ArrivalGate {

	private final HubContext context;

	private final Registry registry;

	private final BusyIds busy;

	private final ProcessAdmission admission;

	ArrivalGate(HubContext context, Registry registry, BusyIds busy, ProcessAdmission admission) {
		this.context = context;
		this.registry = registry;
		this.busy = busy;
		this.admission = admission;
	}

	/**
	 * Pass the activations to {@code start}, in portions if they do not all fit. A
	 * process is marked as busy while it waits, because the reconciler would otherwise
	 * consider it missing.
	 * @return completes with the failures by process id
	 */
	CompletionStage<Map<String, Throwable>> start(List<Activation> activations, StartFunction start,
			BatchListener<Throwable> listener) {
		if (!this.admission.isLimited()) {
			return start.start(activations, listener);
		}
		this.busy.mark(ids(activations));
		AtomicBoolean waited = new AtomicBoolean();
		ProcessAdmission.Batch<Activation, Map<String, Throwable>> batch = new ProcessAdmission.Batch<>(
				Activation::spec, this::isAssigned,
				(portion) -> finish(portion, (each) -> !waited.get() || isAssigned(each), start, listener),
				(portion) -> finish(portion, (each) -> false, start, listener), true);
		CompletionStage<List<Map<String, Throwable>>> portions = this.admission.admit(activations, batch);
		waited.set(true);
		return portions.thenApply((all) -> {
			Map<String, Throwable> failures = new HashMap<>();
			all.forEach(failures::putAll);
			return failures;
		});
	}

	private CompletionStage<Map<String, Throwable>> finish(List<Activation> portion, Predicate<Activation> wanted,
			StartFunction start, BatchListener<Throwable> listener) {
		try {
			List<Activation> ready = new ArrayList<>();
			Map<String, Throwable> failures = new HashMap<>();
			for (Activation activation : portion) {
				if (wanted.test(activation)) {
					ready.add(activation);
				}
				else {
					failures.put(activation.spec().id(), unwanted(activation.spec().id()));
				}
			}
			failures.forEach(listener::finished);
			return ready.isEmpty() ? CompletableFuture.completedStage(failures)
					: start.start(ready, listener).thenApply((failed) -> {
						failures.putAll(failed);
						return failures;
					});
		}
		finally {
			this.busy.unmark(ids(portion));
		}
	}

	private boolean isAssigned(Activation activation) {
		ProcessRecord known = this.registry.on(this.context.node().id(), activation.spec().id());
		return known != null && (known.epoch() == activation.epoch() || known.token() == activation.token());
	}

	private ProcessUnavailableException unwanted(String id) {
		return new ProcessUnavailableException(this.context.hubId(), id,
				"Process '%s' of hub '%s' was stopped or moved while it waited for memory".formatted(id,
						this.context.hubId()));
	}

	private static List<String> ids(List<Activation> activations) {
		return activations.stream().map((each) -> each.spec().id()).toList();
	}

}
