/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;

import org.springframework.util.Assert;

import io.processhub.HubNode;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.view.Cluster;
import io.processhub.logging.EscapingLog;

/**
 * Completes a deployment that has changed or removed static processes. The oldest node
 * that declares a process applies its settings, so a rolling deployment or a rollback
 * takes effect when the last node of the previous release has left.
 */
final class StaticProcessReconciler {

	private static final Log logger = EscapingLog.of(StaticProcessReconciler.class);

	/**
	 * The ids that any node has declared, until their removal has been reported.
	 */
	private final Set<String> declared = ConcurrentHashMap.newKeySet();

	/**
	 * The ids whose settings this node has applied or is applying.
	 */
	private final Set<String> applied = ConcurrentHashMap.newKeySet();

	private final Set<String> reportedFailures = ConcurrentHashMap.newKeySet();

	private final HubParts hub;

	StaticProcessReconciler(HubParts hub) {
		this.hub = hub;
	}

	void run() {
		Cluster cluster = this.hub.nodes.cluster();
		Map<String, HubNode> oldest = this.hub.nodes.staticProcesses();
		this.declared.addAll(oldest.keySet());
		if (!cluster.complete() || !cluster.quorum() || cluster.undecided()) {
			return;
		}
		reportRemoved(oldest.keySet(), cluster);
		for (ProcessSpec spec : this.hub.settings.processes()) {
			ProcessRecord existing = this.hub.registry.get(spec.id());
			if (!this.hub.context.node().equals(oldest.get(spec.id()))) {
				this.applied.remove(spec.id());
			}
			else if (existing != null && existing.state() != ProcessState.FAILED
					&& this.hub.staticProcesses.isUpdatable(spec, existing.spec()) && this.applied.add(spec.id())) {
				update(spec, existing.spec());
			}
		}
	}

	private void reportRemoved(Set<String> current, Cluster cluster) {
		Set<String> removed = new TreeSet<>();
		for (String id : this.declared) {
			ProcessRecord existing = this.hub.registry.get(id);
			// A process without a node may only be waiting for the node that declares it
			if (!current.contains(id) && existing != null && cluster.member(existing.node()) != null
					&& this.declared.remove(id)) {
				removed.add(id);
			}
		}
		if (!removed.isEmpty()) {
			logger.warn(("Hub '%s' still has the static processes %s, which no node declares any more. "
					+ "If they are obsolete, call hub.stop(id), which deletes their state")
				.formatted(this.hub.context.hubId(), removed));
		}
	}

	private void update(ProcessSpec spec, StoredSpec existing) {
		CompletableFuture.completedStage(null)
			.thenCompose(
					(nothing) -> this.hub.staticProcesses.findUpdate(spec, this.hub.settings.childMapping(), existing))
			.thenCompose((wanted) -> wanted.map(this::restart).orElseGet(() -> CompletableFuture.completedStage(null)))
			.exceptionally((failure) -> {
				this.applied.remove(spec.id());
				if (this.reportedFailures.add(spec.id())) {
					logger
						.warn("Hub '%s' could not apply the settings of the static process '%s', and keeps retrying: %s"
							.formatted(this.hub.context.hubId(), spec.id(), FailureCode.unwrap(failure).getMessage()));
				}
				return null;
			});
	}

	private CompletionStage<Void> restart(StoredSpec wanted) {
		return this.hub.sets.restart(wanted, this.hub.settings.migrationBaseTimeout()).thenAccept((restarted) -> {
			Assert.state(restarted, "The process could not be restarted in time");
			logger.info("Hub '%s' restarted the static process '%s' with its changed settings"
				.formatted(this.hub.context.hubId(), wanted.id()));
		});
	}

}
