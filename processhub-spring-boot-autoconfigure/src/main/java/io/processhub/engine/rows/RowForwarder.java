/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.processhub.ProcessError;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.ErrorText;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Forwards a write to a node that can write the rows, if this node does not store the
 * process type. The type is needed to serialize a spec and to remove a projection.
 */
public final class RowForwarder {

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final MessageKind kind;

	private final Write write;

	RowForwarder(HubContext context, Nodes nodes, Requests requests, MessageKind kind, Write write) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.kind = kind;
		this.write = write;
	}

	/**
	 * Forward the records whose types another node stores.
	 * @return completes with the errors of the processes whose writes are not confirmed
	 */
	CompletionStage<List<ProcessError>> forward(List<ProcessRecord> records, Duration timeout) {
		long deadline = this.context.now() + timeout.toNanos();
		Map<List<String>, List<ProcessRecord>> groups = records.stream()
			.collect(Collectors.groupingBy(this::receivers));
		groups.remove(List.<String>of());
		CompletionStage<List<ProcessError>> errors = CompletableFuture.completedStage(List.of());
		for (Map.Entry<List<String>, List<ProcessRecord>> group : groups.entrySet()) {
			errors = errors.thenCombine(forward(group.getValue(), group.getKey(), deadline), Lists::concat);
		}
		return errors;
	}

	/**
	 * Return the members that can write the row of a process. The owner comes first,
	 * because processes fail over from a node that is silent or cannot reach the store.
	 */
	private List<String> receivers(ProcessRecord record) {
		return this.nodes.cluster()
			.members()
			.entrySet()
			.stream()
			.filter((node) -> this.nodes.stores(node.getKey(), record.spec().type()))
			.sorted(Comparator.comparing((node) -> !node.getKey().equals(record.node())))
			.map(Map.Entry::getValue)
			.toList();
	}

	/**
	 * Ask the first member, and the next one if that member leaves before the deadline.
	 */
	private CompletionStage<List<ProcessError>> forward(List<ProcessRecord> records, List<String> members,
			long deadline) {
		return this.requests
			.ask(members.get(0), this.kind, records.size() * 128, TimeLimit.remaining(this.context, deadline),
					(request) -> request.writeAll(records, (to, record) -> record.withoutHandover().writeTo(to)))
			.thenApply((reply) -> reply.readAll(RowForwarder::readError))
			.exceptionallyCompose((failure) -> (members.size() > 1 && this.context.now() - deadline < 0)
					? forward(records, members.subList(1, members.size()), deadline)
					: CompletableFuture.completedStage(this.write.errors(records,
							"the store or the writing node is unavailable. " + ErrorText.rootMessage(failure))));
	}

	/**
	 * Handle the request of another node.
	 */
	public CompletionStage<Consumer<WireWriter>> requested(WireReader request) {
		List<ProcessRecord> records = request.readAll(ProcessRecord::readFrom);
		return this.write.apply(records)
			.exceptionally((failure) -> this.write.errors(records, ErrorText.rootMessage(failure)))
			.thenApply((errors) -> (reply) -> reply.writeAll(errors,
					(to, error) -> to.writeString(error.id()).writeString(error.message())));
	}

	private static ProcessError readError(WireReader reply) {
		return new ProcessError(reply.readString(), null, ProcessError.Reason.UNAVAILABLE, reply.readString());
	}

	/**
	 * A write to the rows of processes.
	 */
	interface Write {

		/**
		 * Write the rows on this node.
		 * @return completes with the errors of individual processes
		 */
		CompletionStage<List<ProcessError>> apply(List<ProcessRecord> records);

		/**
		 * Return the errors that report an unconfirmed write.
		 */
		List<ProcessError> errors(List<ProcessRecord> records, String reason);

	}

}
