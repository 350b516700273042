/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.events.Observer;
import io.processhub.engine.lifecycle.Activator;
import io.processhub.engine.lifecycle.PartialReply;
import io.processhub.engine.lifecycle.PreviousNodes;
import io.processhub.engine.lifecycle.ProcessRedirector;
import io.processhub.engine.lifecycle.ReturnedProcesses;
import io.processhub.engine.protocol.TraceFields;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.CompletionGroups;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.ErrorText;
import io.processhub.observation.HubObservation;
import io.processhub.registry.Registry;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.BatchListener;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;

/**
 * Runs the processes that other nodes move to this node. In a hot swap, they run <em>on
 * trial</em>: the sender keeps the old instances, and gets back every process that fails
 * to start here. In other moves, a process is returned to the sender only if this node
 * cannot read its state.
 */
public final class IncomingProcesses {

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Nodes nodes;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final Observer observer;

	private final ProcessRedirector redirector;

	private final Activator activator;

	private final ProcessReturner returner;

	public IncomingProcesses(HubContext context, Registry registry, DirectoryClient directory, Nodes nodes,
			BusyIds busy, ProcessSupervisor supervisor, Observer observer, ProcessRedirector redirector,
			Activator activator, ProcessReturner returner) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.nodes = nodes;
		this.busy = busy;
		this.supervisor = supervisor;
		this.observer = observer;
		this.redirector = redirector;
		this.activator = activator;
		this.returner = returner;
	}

	/**
	 * Create instances for processes that are about to move to this node.
	 * @param request the serialized {@link PrepareRequest}
	 * @return the failure reasons by process id
	 */
	public CompletionStage<Map<String, String>> prepare(WireReader request, Consumer<PartialReply> partialReplies) {
		PrepareRequest received = PrepareRequest.readFrom(request);
		Map<String, ProcessType> types = new HashMap<>();
		Map<String, String> failed = new HashMap<>();
		received.types().forEach((id, name) -> {
			ProcessType type = this.context.types().get(name);
			if (type != null) {
				types.put(id, type);
			}
			else {
				failed.put(id, "there is no process type '%s' on %s".formatted(name, this.context.node()));
			}
		});
		return CompletionGroups.<Throwable>run(this.context, types.keySet(),
				(listener) -> this.supervisor.prepare(types, received.limit(), received.retention(), listener),
				(group) -> {
					Map<String, String> reasons = new HashMap<>();
					group.results().forEach((id, failure) -> reasons.put(id, ErrorText.of(failure)));
					failed.putAll(reasons);
					if (!group.last()) {
						partialReplies.accept(new PartialReply(group.ids(), new ReturnedProcesses(reasons, Set.of())));
					}
					return CompletableFuture.completedStage(null);
				})
			.thenApply((all) -> failed);
	}

	/**
	 * Run processes that another node has handed over while it keeps their old instances
	 * as a fallback. A process that fails to start is assigned back to that node.
	 * @param member the sending member
	 * @param request the serialized {@link HandoverRequest}
	 * @return the processes that failed to start and were returned
	 */
	public CompletionStage<ReturnedProcesses> take(String member, WireReader request,
			Consumer<PartialReply> partialReplies) {
		HandoverRequest received = HandoverRequest.readFrom(request);
		if (!member.equals(this.nodes.cluster().member(received.from()))) {
			throw new WireException("Processes are handed over by " + received.from() + ", which is another member");
		}
		HubObservation taking = this.observer.handover(received.records(), received.trace());
		return assigned(received.records())
			.thenCompose((records) -> run(records,
					(listener) -> this.activator.activateOnTrial(records, (record) -> received.from(), received.trial(),
							received.confirm(), received.retention(), listener),
					(finished, failures) -> this.returner.returnTo(received.from(), finished, failures),
					partialReplies))
			.whenComplete((back, failure) -> Observer.end(taking, received.records().size(),
					(back != null) ? back.reasons() : null, failure));
	}

	/**
	 * Run processes that another node has assigned to this node. Records that name a
	 * different node are ignored. A process that is not in the registry runs only if the
	 * directory confirms the assignment, because the process may have been stopped since
	 * the request was sent.
	 * @param member the sending member
	 * @return a stage that completes when the processes run here. Its result lists the
	 * processes that were returned to the sender because this node cannot read their
	 * state
	 */
	public CompletionStage<ReturnedProcesses> requested(String member, WireReader request,
			Consumer<PartialReply> partialReplies) {
		List<ProcessRecord> requested = request.readAll(ProcessRecord::readFrom);
		HubObservation taking = this.observer.handover(requested, TraceFields.read(request));
		return assigned(requested).thenCompose((records) -> run(records,
				(listener) -> this.activator.activateMoved(records, sentBy(member), listener)
					.whenComplete((failures, failure) -> Observer.end(taking, requested.size(), failures, failure)),
				(finished, failures) -> returnToSender(member, finished, UnreadableStateException.filter(failures)),
				partialReplies));
	}

	/**
	 * Return the sender as the previous node, except of a replica that it has just added.
	 */
	private PreviousNodes sentBy(String member) {
		String sender = this.nodes.cluster().nodeOn(member);
		return (record) -> {
			ProcessRecord known = this.registry.get(record.id());
			return (record.replicaNumber() == 0 || (known != null && known.node().equals(sender))) ? sender : null;
		};
	}

	/**
	 * Start processes, and report each group to the sender as soon as its processes run
	 * here or have been returned.
	 * @param returnFailed receives the records and the failures of a group
	 */
	private CompletionStage<ReturnedProcesses> run(List<ProcessRecord> records,
			Function<BatchListener<Throwable>, CompletionStage<Map<String, Throwable>>> start,
			BiFunction<List<ProcessRecord>, Map<String, Throwable>, CompletionStage<ReturnedProcesses>> returnFailed,
			Consumer<PartialReply> partialReplies) {
		List<String> ids = records.stream().map(ProcessRecord::process).toList();
		// Mark the processes as busy, so that the reconciler does not start one here
		// while it is being returned to the sender
		BusyIds.Marks marks = this.busy.markEach(ids);
		ReturnedProcesses all = new ReturnedProcesses(new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet());
		return CompletionGroups.run(this.context, ids, start, (group) -> {
			List<ProcessRecord> finished = records.stream()
				.filter((record) -> group.ids().contains(record.process()))
				.toList();
			return returnFailed.apply(finished, group.results())
				.whenComplete((returned, failure) -> group.ids().forEach(marks::release))
				.thenAccept((returned) -> {
					all.reasons().putAll(returned.reasons());
					all.unreadable().addAll(returned.unreadable());
					if (!group.last()) {
						partialReplies.accept(new PartialReply(group.ids(), returned));
					}
				});
		}).whenComplete((done, failure) -> marks.releaseAll()).thenApply((done) -> all);
	}

	private CompletionStage<ReturnedProcesses> returnToSender(String member, List<ProcessRecord> records,
			Map<String, Throwable> unreadable) {
		Cluster cluster = this.nodes.cluster();
		String node = cluster.nodeOn(member);
		if (unreadable.isEmpty() || node == null) {
			this.redirector.redirect(records, unreadable);
			return CompletableFuture.completedStage(ReturnedProcesses.NONE);
		}
		return this.returner.returnTo(node, records, unreadable);
	}

	/**
	 * Return those of the received records that are really assigned to this node. A
	 * record that is not in the registry is verified in the directory.
	 */
	CompletionStage<List<ProcessRecord>> assigned(Collection<ProcessRecord> records) {
		List<ProcessRecord> known = new ArrayList<>();
		Map<String, ProcessRecord> doubtful = new LinkedHashMap<>();
		for (ProcessRecord record : records) {
			if (!record.node().equals(this.context.node().id())) {
				continue;
			}
			if (this.registry.get(record.id()) != null) {
				known.add(record);
			}
			else {
				doubtful.put(record.id(), record);
			}
		}
		if (doubtful.isEmpty()) {
			return CompletableFuture.completedStage(known);
		}
		return this.directory.read(doubtful.keySet()).thenApply((replies) -> {
			doubtful.forEach((id, record) -> {
				DirectoryClient.RecordReply reply = replies.get(id);
				ProcessRecord current = (reply != null) ? reply.outcome().present() : null;
				if (current != null && current.epoch() == record.epoch() && current.state() == ProcessState.RUNNING) {
					known.add(record);
				}
			});
			return known;
		});
	}

}
