/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.WriteQueue;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.ListedMembers;
import io.processhub.engine.view.Nodes;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Sends register commands to other nodes, and executes the commands they send. Each node
 * gets one request at a time, with all commands that have been queued meanwhile.
 * Thread-safe.
 */
final class RegisterChannels {

	static final Duration TIMEOUT = Duration.ofSeconds(2);

	static final int MAX_BATCH_BYTES = 1024 * 1024;

	/**
	 * The time that is added to the timeout of a request for every
	 * {@link #MAX_BATCH_BYTES} bytes that it transfers.
	 */
	private static final Duration TRANSFER_TIME = Duration.ofSeconds(1);

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final RegisterTable table;

	private final Roster roster;

	private final RemovedIncarnations removed;

	/**
	 * The queued commands by node id. A node has an entry while a request is in flight.
	 */
	private final Map<String, WriteQueue<Pending>> queues = new HashMap<>();

	private final Set<String> unresponsive = ConcurrentHashMap.newKeySet();

	RegisterChannels(HubContext context, Nodes nodes, Requests requests, RegisterTable table, Roster roster,
			RemovedIncarnations removed) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.table = table;
		this.roster = roster;
		this.removed = removed;
	}

	/**
	 * Send a command to several nodes, which may include this one.
	 * @return completes with the responses by node id, once every node has replied or
	 * timed out; never fails
	 */
	CompletableFuture<Map<String, Response>> send(Collection<String> nodeIds, RegisterCommand command) {
		Round round = new Round(nodeIds.size());
		for (String node : nodeIds) {
			if (node.equals(this.context.node().id())) {
				ListedMembers listed = this.roster.listed();
				round.add(node, new Response(execute(command), this.roster.report(listed)));
			}
			else {
				enqueue(node, new Pending(command, round));
			}
		}
		return round.result;
	}

	/**
	 * Send a command to all nodes in the view, but do not wait for those whose last
	 * request has timed out.
	 */
	CompletableFuture<Map<String, Response>> broadcast(RegisterCommand command) {
		List<String> awaited = new ArrayList<>();
		for (HubNode node : this.nodes.cluster().view().nodes()) {
			if (this.unresponsive.contains(node.id())) {
				send(List.of(node.id()), command);
			}
			else {
				awaited.add(node.id());
			}
		}
		return send(awaited, command);
	}

	private void enqueue(String node, Pending pending) {
		synchronized (this.queues) {
			WriteQueue<Pending> queue = this.queues.get(node);
			if (queue != null) {
				queue.add(pending.command().id(), pending.command().weight(), pending);
				return;
			}
			this.queues.put(node, new WriteQueue<>());
		}
		request(node, List.of(pending));
	}

	private void request(String node, List<Pending> batch) {
		Cluster cluster = this.nodes.cluster();
		String member = cluster.member(node);
		if (member == null || !cluster.replication().isUsed()) {
			fail(node, batch);
			return;
		}
		int bytes = batch.stream().mapToInt((pending) -> pending.command().weight()).sum();
		Duration timeout = TIMEOUT.plus(TRANSFER_TIME.multipliedBy(bytes / MAX_BATCH_BYTES));
		this.requests
			.ask(member, MessageKind.REGISTER_COMMANDS, Math.min(bytes, MAX_BATCH_BYTES), timeout,
					(writer) -> RegisterCommand.writeAll(writer.writeString(node),
							batch.stream().map(Pending::command).toList()))
			.thenApply((reply) -> read(reply, batch.size()))
			.whenComplete((responses, failure) -> {
				if (failure != null) {
					// Switch to a background thread, because a timeout is reported on the
					// scheduler thread, which must not be held up
					this.context.background().execute(() -> fail(node, batch));
					return;
				}
				this.unresponsive.remove(node);
				requestNext(node);
				for (int i = 0; i < batch.size(); i++) {
					this.table.observeTerm(responses.get(i).reply().promised());
					batch.get(i).round().add(node, responses.get(i));
				}
			});
	}

	private static List<Response> read(WireReader reader, int expected) {
		RosterReport report = reader.readBoolean() ? RosterReport.readFrom(reader) : null;
		List<RegisterReply> replies = RegisterReply.readAll(reader);
		List<Response> responses = replies.stream().map((reply) -> new Response(reply, report)).toList();
		if (responses.size() != expected) {
			throw new WireException("Received " + responses.size() + " replies to " + expected + " register commands");
		}
		return responses;
	}

	private void requestNext(String node) {
		List<Pending> batch;
		synchronized (this.queues) {
			batch = Objects.requireNonNull(this.queues.get(node)).nextBatch(Integer.MAX_VALUE, MAX_BATCH_BYTES);
			if (batch.isEmpty()) {
				this.queues.remove(node);
				return;
			}
		}
		request(node, batch);
	}

	/**
	 * Fail a batch together with the commands that are queued for the same node, so that
	 * no command waits for more than one timeout.
	 */
	private void fail(String node, List<Pending> batch) {
		this.unresponsive.add(node);
		this.unresponsive.removeIf((each) -> this.nodes.cluster().member(each) == null);
		List<Pending> failed = new ArrayList<>(batch);
		synchronized (this.queues) {
			WriteQueue<Pending> queue = Objects.requireNonNull(this.queues.remove(node));
			while (!queue.isEmpty()) {
				failed.addAll(queue.nextBatch(Integer.MAX_VALUE, Integer.MAX_VALUE));
			}
		}
		failed.forEach((pending) -> pending.round().add(node, null));
	}

	/**
	 * Execute the commands that another node has sent.
	 * @return a callback that writes the reply
	 */
	Consumer<WireWriter> execute(WireReader request) {
		// Ignore commands for another node id: a hub that has restarted on the same
		// member is a new node, and must not reply in the name of the old one
		boolean addressed = request.readString().equals(this.context.node().id());
		List<RegisterCommand> commands = RegisterCommand.readAll(request);
		ListedMembers listed = this.roster.listed();
		List<RegisterReply> replies = addressed ? commands.stream().map(this::execute).toList() : List.of();
		boolean acquiring = commands.stream()
			.anyMatch((command) -> command.kind() == RegisterCommand.Kind.PREPARE
					|| command.kind() == RegisterCommand.Kind.PUBLISH);
		RosterReport report = this.roster.report(listed);
		return (writer) -> {
			writer.writeBoolean(acquiring);
			if (acquiring) {
				report.writeTo(writer);
			}
			RegisterReply.writeAll(writer, replies);
		};
	}

	private RegisterReply execute(RegisterCommand command) {
		HolderSet published = command.holders();
		if (published != null && this.removed.reportIfWitnessed(command.id(), published.lastIncarnation())) {
			return RegisterReply.of(false, command.term());
		}
		return this.table.execute(command);
	}

	/**
	 * The response of one node.
	 *
	 * @param reply the reply to the command
	 * @param report how complete the node's knowledge of the registers is; always present
	 * for {@code PREPARE} and {@code PUBLISH}
	 */
	record Response(RegisterReply reply, @Nullable RosterReport report) {
	}

	private record Pending(RegisterCommand command, Round round) {
	}

	/**
	 * Collects the responses to one command.
	 */
	private static final class Round {

		private final CompletableFuture<Map<String, Response>> result = new CompletableFuture<>();

		private final Map<String, Response> responses = new LinkedHashMap<>(4);

		private int outstanding;

		Round(int nodes) {
			this.outstanding = nodes;
		}

		void add(String node, @Nullable Response response) {
			synchronized (this) {
				if (response != null) {
					this.responses.put(node, response);
				}
				if (--this.outstanding > 0) {
					return;
				}
			}
			this.result.complete(this.responses);
		}

	}

}
