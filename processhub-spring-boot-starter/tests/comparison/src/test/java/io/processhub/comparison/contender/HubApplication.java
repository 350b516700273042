/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;

import org.awaitility.Awaitility;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import io.processhub.ProcessHubOperations;
import io.processhub.comparison.load.CartLoads;
import io.processhub.comparison.load.Carts;
import io.processhub.comparison.load.FanOutLoads;
import io.processhub.comparison.load.FanOuts;
import io.processhub.comparison.load.LoadContext;
import io.processhub.comparison.load.TaskLoads;
import io.processhub.comparison.load.Tasks;
import io.processhub.comparison.load.WorkflowLoads;
import io.processhub.comparison.load.Workflows;

/**
 * A node of ProcessHub, with the settings in {@code application.properties}.
 */
@EnableAutoConfiguration
@Import({ LoadContext.class, CartLoads.class, WorkflowLoads.class, FanOutLoads.class, TaskLoads.class, HubTasks.class,
		Completions.class, CartProcess.Plain.class, CartProcess.Atomic.class, CartProcess.Audited.class,
		OrderProcess.class, FanOutProcess.class })
class HubApplication implements Carts, Workflows, FanOuts, Tasks {

	private final ProcessHubOperations hub;

	private final HubTasks tasks;

	private final Completions completions;

	HubApplication(ProcessHubOperations hub, HubTasks tasks, Completions completions) {
		this.hub = hub;
		this.tasks = tasks;
		this.completions = completions;
	}

	@Bean
	ApplicationRunner awaitCompleteCluster(@Value("${comparison.nodes}") int nodes) {
		return (arguments) -> Awaitility.await("all nodes")
			.atMost(Duration.ofMinutes(3))
			.until(() -> this.hub.nodes().stream().filter(this.hub::takesProcesses).count() == nodes);
	}

	@Override
	public long change(String id, int lines) {
		return this.hub.client(CartOperations.class, id).change(lines);
	}

	@Override
	public long run(String id, long input) {
		return complete(id, new OrderProcess.Place(input, false));
	}

	@Override
	public long runWithTimeouts(String id, long input) {
		return complete(id, new OrderProcess.Place(input, true));
	}

	@Override
	public long fanOut(String id, int size, boolean paced) {
		return complete(id, new FanOutProcess.Begin(size, paced));
	}

	private long complete(String id, Object firstMessage) {
		CompletableFuture<Void> completion = this.completions.expect(id);
		this.hub.call(id, firstMessage).join();
		completion.join();
		// The hub holds back this reply until the change of the last handler is committed
		return this.hub.call(id, new Completions.GetResult(), Long.class).join();
	}

	@Override
	public void onExecution(IntConsumer body) {
		this.tasks.onExecution(body);
	}

	@Override
	public void submit(List<Job> jobs) {
		jobs.stream().map(this.hub::submit).toList().forEach(CompletableFuture::join);
	}

	@Override
	public String cartsQuery() {
		return "SELECT process_id, convert_from(state, 'UTF8') FROM processhub_process WHERE process_id ~ '^(cart|atomic|audited)-'";
	}

	@Override
	public String resultsQuery() {
		return """
				SELECT SUM((convert_from(state, 'UTF8')::json ->> 'value')::bigint)
				FROM processhub_process WHERE process_id LIKE 'workflow-%'""";
	}

	@Override
	public String backlogQuery() {
		// Rows in later phases only keep the keys of handled messages
		return "SELECT COUNT(*) FROM processhub_message WHERE phase < 3";
	}

}
