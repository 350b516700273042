/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.processhub.HubNode;
import io.processhub.ProcessUnavailableException;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.lifecycle.ReturnedProcesses;
import io.processhub.engine.lifecycle.RunRequests;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Sends the requests of a move to the target node, and records which states that node
 * cannot read.
 */
public final class MoveRequests {

	/**
	 * How long to wait for a reply after the target's own time limit has passed.
	 */
	private static final Duration GRACE = Duration.ofSeconds(1);

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final RunRequests runs;

	private final UnreadableStates unreadable;

	public MoveRequests(HubContext context, Nodes nodes, Requests requests, RunRequests runs,
			UnreadableStates unreadable) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.runs = runs;
		this.unreadable = unreadable;
	}

	/**
	 * Ask a node to create instances for processes that are about to move there.
	 * @param types the names of the process types, by process id
	 * @return the reasons for the processes that could not be prepared, by process id
	 */
	CompletionStage<Map<String, String>> prepare(HubNode target, Duration timeout, Map<String, String> types) {
		PrepareRequest request = new PrepareRequest(timeout.multipliedBy(3).dividedBy(4), timeout, types);
		return ask(target, MessageKind.PREPARE, request.size(), timeout, request::writeTo)
			.thenApply(WireReader::readStrings)
			.exceptionally((failure) -> {
				Map<String, String> reasons = new HashMap<>();
				types.keySet().forEach((id) -> reasons.put(id, FailureCode.unwrap(failure).getMessage()));
				return reasons;
			});
	}

	/**
	 * Ask a node to run processes that the directory has assigned to it.
	 * @param trace the trace context to propagate
	 * @return a stage that completes when the processes run there, with the processes
	 * that the node has returned
	 */
	CompletionStage<ReturnedProcesses> run(HubNode target, Collection<ProcessRecord> records,
			Map<String, String> trace) {
		String member = this.nodes.cluster().member(target.id());
		return (member != null)
				? this.runs.send(member, records, trace).thenApply((back) -> recordUnreadable(target, back))
				: CompletableFuture.completedStage(ReturnedProcesses.NONE);
	}

	/**
	 * Ask a node to run processes on trial while this node keeps their old instances.
	 * @return a stage that completes when the processes run there, with the processes
	 * that the node has returned
	 */
	CompletionStage<ReturnedProcesses> handOver(HubNode target, HandoverRequest request) {
		Duration limit = request.confirm() ? request.trial().plus(GRACE) : request.trial();
		return ask(target, MessageKind.HANDOVER, request.size(), limit, request::writeTo)
			.thenApply((reply) -> recordUnreadable(target, ReturnedProcesses.readFrom(reply)));
	}

	private CompletionStage<WireReader> ask(HubNode target, MessageKind kind, int size, Duration timeout,
			Consumer<WireWriter> body) {
		String member = this.nodes.cluster().member(target.id());
		return (member != null) ? this.requests.ask(member, kind, size, timeout, body) : CompletableFuture
			.failedStage(new ProcessUnavailableException(this.context.hubId(), null, "its new node is gone"));
	}

	/**
	 * Record the processes whose state the target cannot read.
	 */
	private ReturnedProcesses recordUnreadable(HubNode target, ReturnedProcesses back) {
		Map<String, String> unreadable = new HashMap<>(back.reasons());
		unreadable.keySet().retainAll(back.unreadable());
		this.unreadable.refuse(target.id(), unreadable);
		return back;
	}

}
