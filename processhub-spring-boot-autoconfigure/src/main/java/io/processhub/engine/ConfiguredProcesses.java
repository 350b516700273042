/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import org.apache.commons.logging.Log;

import io.processhub.ProcessError;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.logging.EscapingLog;
import io.processhub.time.Backoff;

/**
 * Starts the processes that are listed in the configuration of the hub (cluster
 * singletons). These processes have no caller that could retry a failed start, so the hub
 * retries it: a process that fails while starting is restarted as after a crash, and a
 * start that no node could accept is repeated until the process runs.
 */
final class ConfiguredProcesses {

	private static final Log logger = EscapingLog.of(ConfiguredProcesses.class);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(2));

	private final HubParts hub;

	private final BooleanSupplier up;

	private final StaticProcessReconciler reconciler;

	/**
	 * The processes whose start must be retried. Each value is what
	 * {@code Registry.removed(id)} returned when the start failed: the most recently
	 * removed incarnation of the id, or 0. If that value changes, the process has been
	 * started and stopped in the meantime, so the start is not retried.
	 */
	private final Map<ProcessSpec, Long> missing = new ConcurrentHashMap<>();

	ConfiguredProcesses(HubParts hub, BooleanSupplier up) {
		this.hub = hub;
		this.up = up;
		this.reconciler = new StaticProcessReconciler(hub);
	}

	/**
	 * Start the configured processes that this node is responsible for.
	 * @return completes when the processes are running or the first attempt has failed
	 */
	CompletionStage<Void> start() {
		List<ProcessSpec> processes = this.hub.settings.processes().stream().filter(this::isForThisNode).toList();
		this.hub.staticProcesses.check(processes, this.hub.settings.childMapping());
		return start(processes, false).thenRun(this::reconcile);
	}

	/**
	 * Apply the changes that a deployment has made to the configured processes.
	 */
	void reconcile() {
		if (this.up.getAsBoolean()) {
			this.reconciler.run();
		}
	}

	/**
	 * Retry the processes whose start has failed, unless another node has started them in
	 * the meantime.
	 */
	void startMissing() {
		if (!this.up.getAsBoolean()) {
			return;
		}
		this.missing.entrySet().removeIf((entry) -> {
			String id = entry.getKey().id();
			return this.hub.registry.get(id) != null || this.hub.registry.removed(id) != entry.getValue();
		});
		List<ProcessSpec> retry = this.missing.keySet().stream().sorted(Comparator.comparing(ProcessSpec::id)).toList();
		retry.forEach(this.missing::remove);
		start(retry, true);
	}

	private CompletionStage<Void> start(Collection<ProcessSpec> processes, boolean retry) {
		if (processes.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		if (!this.hub.nodes.cluster().quorum()) {
			// Processes cannot start without a quorum. Mark them as missing, so that
			// startMissing() starts them when the quorum is restored
			processes.forEach(this::markMissing);
			return CompletableFuture.completedStage(null);
		}
		StartOptions options = StartOptions.defaults()
			.withCheckExisting(false)
			.withChildMapping(this.hub.settings.childMapping())
			.withDisableLogging(retry);
		return CompletableFuture.completedStage(null)
			.thenCompose((nothing) -> this.hub.commands.startWithRetries(processes, options))
			.handle((result, failure) -> {
				if (failure != null && !retry) {
					logger.warn("Hub '%s' could not start its processes: %s".formatted(this.hub.context.hubId(),
							FailureCode.unwrap(failure).getMessage()));
				}
				List<ProcessSpec> failed = (failure != null) ? List.copyOf(processes) : failed(processes, result);
				if (!failed.isEmpty()) {
					failed.forEach(this::markMissing);
					retryLater();
				}
				return null;
			});
	}

	private static List<ProcessSpec> failed(Collection<ProcessSpec> processes, StartResult result) {
		// NOT_FOUND means that the process has started, and has been stopped since
		List<String> ids = result.errors()
			.stream()
			.filter((error) -> error.reason() != ProcessError.Reason.NOT_FOUND)
			.map(ProcessError::id)
			.toList();
		return processes.stream().filter((process) -> ids.contains(process.id())).toList();
	}

	private void markMissing(ProcessSpec process) {
		this.missing.put(process, this.hub.registry.removed(process.id()));
	}

	private void retryLater() {
		this.hub.context.retryLater(BACKOFF, this::startMissing);
	}

	/**
	 * Return whether this node is responsible for starting a configured process. By
	 * default every node is. If the process is placed manually ({@code childMapping}),
	 * only the nodes listed for it are.
	 */
	private boolean isForThisNode(ProcessSpec process) {
		List<String> nodes = this.hub.settings.childMapping().get(process.id());
		return nodes == null || nodes.contains(this.hub.context.node().name());
	}

}
