/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.MessageInfo;
import io.processhub.ProcessUnavailableException;
import io.processhub.diagnostics.HubReport;
import io.processhub.diagnostics.MessageReport;
import io.processhub.diagnostics.ProcessInspection;
import io.processhub.diagnostics.ProcessReport;
import io.processhub.engine.backlog.MessageInspector;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.TimeLimit;
import io.processhub.supervisor.definition.TaskType;

/**
 * Creates the report of a process from the registry, the store and the load reports of
 * the nodes.
 */
final class ProcessInspector implements ProcessInspection {

	private static final Duration STORE_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration NODE_TIMEOUT = Duration.ofMillis(500);

	private final HubParts hub;

	/**
	 * Collects the attempts of a task, those of all tasks for an empty name, or the load
	 * of the processes for {@code null}.
	 */
	private final Function<@Nullable String, CompletionStage<List<HubReport.Node>>> nodes;

	ProcessInspector(HubParts hub, Function<@Nullable String, CompletionStage<List<HubReport.Node>>> nodes) {
		this.hub = hub;
		this.nodes = nodes;
	}

	@Override
	public CompletionStage<ProcessReport> inspect(String id) {
		Assert.hasLength(id, "Name the process to inspect: 'inspect/<id>'");
		CompletionStage<List<HubReport.Node>> loads = collect(null);
		return withStoreTimeout(read(id))
			.handle((stored, failure) -> loads.thenCombine(collectAttempts(stored),
					(nodes, runners) -> report(id, stored, failure,
							Stream.concat(nodes.stream(), runners.stream()).toList())))
			.thenCompose(Function.identity());
	}

	private CompletionStage<List<HubReport.Node>> collectAttempts(ProcessReport.@Nullable Stored stored) {
		List<String> tasks = Objects.requireNonNullElse(stored, ProcessReport.Stored.NOTHING)
			.requests()
			.stream()
			.filter((request) -> request.message() != null
					&& request.message().status() == MessageReport.Status.WAITING)
			.flatMap((request) -> Stream.ofNullable(TaskType.nameOf(request.request().recipient())))
			.distinct()
			.toList();
		return tasks.isEmpty() ? CompletableFuture.completedStage(List.of())
				: collect((tasks.size() == 1) ? tasks.get(0) : "");
	}

	private CompletionStage<List<HubReport.Node>> collect(@Nullable String task) {
		return TimeLimit.withTimeout(this.hub.context, this.nodes.apply(task), NODE_TIMEOUT, List::of);
	}

	private ProcessReport report(String id, ProcessReport.@Nullable Stored stored, @Nullable Throwable failure,
			List<HubReport.Node> nodes) {
		List<String> warnings = new ArrayList<>();
		if (failure != null) {
			warnings.add("The result, reminders, requests and messages are missing: "
					+ FailureCode.unwrap(failure).getMessage());
		}
		if (nodes.isEmpty() || nodes.stream().anyMatch((node) -> node.report() == null)) {
			warnings.add("A node has not responded, so running handlers and attempts may be missing");
		}
		return new ProcessReport(id, Instant.ofEpochMilli(this.hub.context.scheduler().sharedTimeMillis()),
				this.hub.lookup.find(id), stored, nodes, warnings);
	}

	CompletionStage<ProcessReport.Stored> read(String id) {
		CompletionStage<ProcessReport.Stored> row = this.hub.catalog.inspect(id);
		return (this.hub.durable != null && id.indexOf(0) < 0)
				? row.thenCompose((stored) -> messages().addMessages(id, stored)) : row;
	}

	@Override
	public CompletionStage<List<String>> findPassivated(String prefix) {
		return withStoreTimeout(this.hub.catalog.findPassivated(prefix));
	}

	@Override
	public CompletionStage<List<MessageReport>> explain(List<MessageInfo> messages) {
		return messages().explain(messages);
	}

	private MessageInspector messages() {
		return new MessageInspector(this.hub.messages().table(), this.hub.messages().notifier());
	}

	private <T> CompletionStage<T> withStoreTimeout(CompletionStage<T> query) {
		return TimeLimit.withTimeout(this.hub.context, query, STORE_TIMEOUT, () -> {
			throw new ProcessUnavailableException(this.hub.context.hubId(), null,
					"The database has not responded in time");
		});
	}

}
