/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

import io.processhub.diagnostics.WarningSource;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.PeriodicTask;
import io.processhub.engine.support.ProcessAdmission;
import io.processhub.memory.EvictionCandidate;
import io.processhub.memory.ProcessBudget;
import io.processhub.supervisor.ProcessMemory;

/**
 * Passivates the processes of this hub that the node's {@link ProcessBudget} selects,
 * before their idle time has elapsed.
 */
public final class MemoryEvictor implements ProcessBudget.Tenant {

	/**
	 * The interval for noticing a full heap, and processes that have become evictable.
	 */
	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private final HubContext context;

	private final NodeReadiness readiness;

	private final ProcessMemory memory;

	private final ProcessAdmission admission;

	private final IdlePassivator passivator;

	private final MemoryWarning warning;

	private final LongAdder evicted = new LongAdder();

	public MemoryEvictor(HubContext context, NodeReadiness readiness, ProcessMemory memory, ProcessAdmission admission,
			IdlePassivator passivator) {
		this.context = context;
		this.readiness = readiness;
		this.memory = memory;
		this.admission = admission;
		this.passivator = passivator;
		this.warning = new MemoryWarning(context, memory, admission);
	}

	public void start() {
		if (this.memory.budget().isLimited()) {
			this.memory.budget().add(this);
			new PeriodicTask(this.context, this.readiness, "check the memory of its processes", () -> {
				if (this.passivator.isAbleToPassivate()) {
					this.admission.releaseStalled();
				}
				usageChanged();
				this.warning.update();
				return CompletableFuture.completedStage(null);
			}).start(INTERVAL);
		}
	}

	/**
	 * Withdraw the hub from the budget, and refuse the processes that wait for room.
	 */
	public void stop() {
		this.memory.budget().remove(this);
		this.admission.close();
		this.memory.close();
	}

	/**
	 * Return the number of processes that have been passivated to make room.
	 */
	public long evicted() {
		return this.evicted.sum();
	}

	public WarningSource warning() {
		return this.warning;
	}

	@Override
	public void usageChanged() {
		this.admission.trigger();
	}

	@Override
	public List<EvictionCandidate> findCandidates() {
		return this.passivator.isAbleToPassivate() ? this.memory.findEvictionCandidates() : List.of();
	}

	@Override
	public void evict(List<EvictionCandidate> candidates, Consumer<EvictionCandidate> listener) {
		Map<String, EvictionCandidate> unused = new LinkedHashMap<>();
		for (EvictionCandidate candidate : candidates) {
			if (!this.memory.isStillUnused(candidate) || unused.putIfAbsent(candidate.id(), candidate) != null) {
				listener.accept(candidate);
			}
		}
		this.passivator.passivateEarly(List.copyOf(unused.keySet()), (id) -> {
			if (!this.memory.contains(id)) {
				this.evicted.increment();
			}
			listener.accept(Objects.requireNonNull(unused.get(id)));
		});
	}

}
