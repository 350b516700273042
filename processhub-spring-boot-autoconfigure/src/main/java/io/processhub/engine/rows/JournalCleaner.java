/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.PeriodicTask;
import io.processhub.engine.view.Nodes;
import io.processhub.store.JournalStore;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Deletes journal entries that have expired or are erased. Each batch is a separate
 * request to the store, so a large deletion does not delay saves.
 */
public final class JournalCleaner {

	private static final Duration INTERVAL = Duration.ofMinutes(1);

	private final HubContext context;

	private final Nodes nodes;

	private final NodeReadiness readiness;

	private final StoreRequests requests;

	private final @Nullable JournalStore journal;

	private final List<String> journaledTypes;

	public JournalCleaner(HubContext context, Nodes nodes, NodeReadiness readiness, StoreRequests requests) {
		this.context = context;
		this.nodes = nodes;
		this.readiness = readiness;
		this.requests = requests;
		this.journal = requests.projected().journal();
		this.journaledTypes = context.types()
			.values()
			.stream()
			.filter((type) -> type.states().journal() != null)
			.map(ProcessType::name)
			.toList();
	}

	public void start() {
		if (!this.journaledTypes.isEmpty()) {
			new PeriodicTask(this.context, this.readiness, "delete expired journal entries",
					() -> this.nodes.cluster().isFirstWithStoreOf(this.journaledTypes) ? deleteExpired()
							: CompletableFuture.completedStage(null))
				.start(INTERVAL);
		}
	}

	/**
	 * Delete the expired entries of an application whose journals have been switched off.
	 */
	public void deleteLeftovers() {
		if (this.journaledTypes.isEmpty()) {
			deleteExpired();
		}
	}

	private CompletionStage<Void> deleteExpired() {
		Instant now = Instant.ofEpochMilli(this.context.scheduler().sharedTimeMillis());
		return inBatches((journal) -> this.requests
			.attempt((store) -> journal.deleteExpired(now) && this.readiness.isRunning()));
	}

	/**
	 * Delete the journals of processes, whether or not their types still have one.
	 */
	public CompletionStage<Void> erase(List<String> ids) {
		return inBatches((journal) -> this.requests.forCaller((store) -> journal.delete(this.context.hubId(), ids)));
	}

	private CompletionStage<Void> inBatches(Function<JournalStore, CompletionStage<Boolean>> batch) {
		if (this.journal == null) {
			return CompletableFuture.completedStage(null);
		}
		return batch.apply(this.journal)
			.thenCompose((more) -> more ? inBatches(batch) : CompletableFuture.completedStage(null));
	}

}
