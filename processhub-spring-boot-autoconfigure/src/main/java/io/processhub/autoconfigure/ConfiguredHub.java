/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

import io.processhub.context.ManagedHub;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.engine.HubEngine;
import io.processhub.strategy.HubView;
import io.processhub.supervisor.TransactionListener;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.HubScheduler;

/**
 * {@link ManagedHub} that runs a {@link HubEngine} configured from the application's
 * properties, and logs its startup.
 */
final class ConfiguredHub implements ManagedHub {

	private static final Log logger = LogFactory.getLog(ConfiguredHub.class);

	private static final Duration DEFAULT_SHUTDOWN_PHASE = Duration.ofSeconds(30);

	private final HubEngine engine;

	private final ProcessHubTemplate template;

	private final HubScheduler scheduler;

	private final Duration stopTimeout;

	private final String description;

	private volatile boolean acceptsProcesses;

	/**
	 * Create a hub without starting it.
	 * @param properties the properties of the hub, which are only used in the startup log
	 * message
	 * @param stopTimeout how long the hub may spend moving its processes to other nodes
	 * when it stops
	 * @param acceptsProcesses whether the node accepts processes as soon as the hub
	 * starts, rather than after {@link #takeProcesses()}
	 */
	ConfiguredHub(HubEngine engine, HubProperties properties, Map<String, ProcessType> types, HubScheduler scheduler,
			Duration stopTimeout, boolean acceptsProcesses) {
		this.engine = engine;
		this.template = new ProcessHubTemplate(engine);
		this.scheduler = scheduler;
		this.stopTimeout = stopTimeout;
		this.acceptsProcesses = acceptsProcesses;
		this.description = ("%s; distribution %s, redundancy %s, migration %s, synchronization %s, "
				+ "partition-tolerance %s")
			.formatted(describe(types), properties.distribution().strategy(), properties.redundancy().strategy(),
					properties.migration().strategy(), properties.synchronization().strategy(),
					properties.partitionTolerance().strategy());
	}

	private static String describe(Map<String, ProcessType> types) {
		List<String> tasks = types.values()
			.stream()
			.flatMap((type) -> Stream.ofNullable(TaskType.of(type)))
			.map(TaskType::name)
			.sorted()
			.toList();
		return "types " + types.keySet().stream().filter((name) -> !name.startsWith(TaskType.PREFIX)).sorted().toList()
				+ (tasks.isEmpty() ? "" : "; tasks " + tasks);
	}

	// Allow two thirds of Spring's shutdown phase timeout for stop(). The remaining third
	// is for stepAside(), which moves processes to other nodes before any bean is
	// stopped.
	static Duration stopTimeout(Environment environment) {
		Duration phase = Binder.get(environment)
			.bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
			.orElse(DEFAULT_SHUTDOWN_PHASE);
		return phase.multipliedBy(2).dividedBy(3);
	}

	@Override
	public ProcessHubTemplate template() {
		return this.template;
	}

	@Override
	public Optional<HubView> view() {
		return Optional.ofNullable(this.engine.view());
	}

	@Override
	public CompletionStage<Void> start() {
		long startNanos = this.scheduler.nanoTime();
		return this.engine.start(this.acceptsProcesses)
			.thenRun(() -> view().ifPresent((view) -> logStart(view, startNanos)));
	}

	private void logStart(HubView view, long startNanos) {
		int nodes = view.nodes().size();
		logger.info("Hub '%s' started on %s in %d ms: %d %s, %s".formatted(this.engine.hubId(), view.local(),
				(this.scheduler.nanoTime() - startNanos) / 1_000_000, nodes, (nodes == 1) ? "node" : "nodes",
				this.description));
	}

	@Override
	public CompletionStage<Void> takeProcesses() {
		this.acceptsProcesses = true;
		return this.engine.takeProcesses();
	}

	@Override
	public CompletionStage<Void> stepAside() {
		return this.engine.stepAside(this.stopTimeout.dividedBy(2));
	}

	@Override
	public HubDiagnostics diagnostics() {
		return this.engine.diagnostics();
	}

	@Override
	public TransactionListener transactions() {
		return this.engine.transactions();
	}

	@Override
	public CompletionStage<Void> stop() {
		return this.engine.stop(this.stopTimeout);
	}

}
