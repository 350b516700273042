/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.processhub.ProcessError;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.lifecycle.ProcessCommands;
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.rows.StoreRequests;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;

/**
 * Decides what happens to a process that has waiting messages but is not running. The
 * outcome of a request must not create a process: it activates a passivated requester,
 * and is deleted if the requester has been stopped.
 */
public final class AbsentRecipients {

	private static final int PROCESSES_PER_READ = 16;

	private static final int MAX_REPORTED = 10_000;

	/**
	 * The ids of the undeliverable requests that have been logged.
	 */
	private final Set<Long> reported = ConcurrentHashMap.newKeySet();

	private final Queue<Lookup> waiting = new ConcurrentLinkedQueue<>();

	private final CoalescingTask lookupTask;

	private final HubContext context;

	private final MessageTable table;

	private final WorkflowMessages messages;

	private final StoreRequests store;

	private final PassivatedProcesses passivated;

	private final ProcessCommands commands;

	private final MessageReader reader;

	public AbsentRecipients(HubContext context, WorkflowMessages messages, StoreRequests store,
			PassivatedProcesses passivated, ProcessCommands commands, MessageReader reader) {
		this.context = context;
		this.messages = messages;
		this.table = messages.table();
		this.store = store;
		this.passivated = passivated;
		this.commands = commands;
		this.reader = reader;
		this.lookupTask = new CoalescingTask(context.background(), "Examining recipients", this::examineNext);
	}

	/**
	 * Return whether a process may have made requests, which only stored processes can.
	 */
	boolean mayBeRequester(String id) {
		return TaskType.nameOf(id) == null && this.context.types().values().stream().anyMatch(ProcessType::isStored);
	}

	/**
	 * Deal with the outcomes at the head of the queue of a process.
	 * @return whether the next message is of another kind, and may therefore create the
	 * process; fails if the process could not be activated
	 */
	CompletionStage<Boolean> examine(String id) {
		Lookup lookup = new Lookup(id, new CompletableFuture<>());
		this.waiting.add(lookup);
		this.lookupTask.trigger();
		return lookup.result();
	}

	/**
	 * Return those of the given processes whose next message may create them. The result
	 * stays valid while the caller holds their claims in the directory, because no other
	 * instance can then handle the message.
	 */
	public CompletionStage<Set<String>> findDemanded(List<String> ids) {
		// An unneeded task queue is not worth a query, because it runs no application
		// code and ends when it is idle
		Set<String> demanded = ids.stream()
			.filter((id) -> TaskType.nameOf(id) != null)
			.collect(Collectors.toCollection(HashSet::new));
		// The previous instance may have handled a message that has yet to be removed
		List<String> settled = ids.stream().filter((id) -> !demanded.contains(id) && this.reader.settle(id)).toList();
		return settled.isEmpty() ? CompletableFuture.completedStage(demanded) : this.store.attempt((processes) -> {
			for (int from = 0; from < settled.size(); from += PROCESSES_PER_READ) {
				Map<String, Head> heads = readHeads(processes,
						settled.subList(from, Math.min(from + PROCESSES_PER_READ, settled.size())), new HashMap<>());
				heads.values().removeIf((head) -> head != Head.MESSAGE);
				demanded.addAll(heads.keySet());
			}
			return demanded;
		});
	}

	private CompletionStage<?> examineNext() {
		List<Lookup> batch = Stream.generate(this.waiting::poll)
			.limit(PROCESSES_PER_READ)
			.takeWhile(Objects::nonNull)
			.toList();
		if (batch.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		this.lookupTask.trigger();
		Map<String, Runnable> discards = new HashMap<>();
		// A failed read is not retried here, because the MessagePoller repeats the
		// notification
		return this.store
			.attempt((processes) -> readHeads(processes, batch.stream().map(Lookup::id).toList(), discards))
			.exceptionally((failure) -> Map.of())
			.thenAccept((heads) -> {
				List<Lookup> requesters = new ArrayList<>();
				for (Lookup lookup : batch) {
					switch (heads.getOrDefault(lookup.id(), Head.NONE)) {
						case NONE -> lookup.result().complete(false);
						case MESSAGE -> lookup.result().complete(true);
						case OUTCOME -> requesters.add(lookup);
						case ORPHANED -> discard(lookup, Objects.requireNonNull(discards.get(lookup.id())));
					}
				}
				activate(requesters);
			});
	}

	/**
	 * Discard an outcome in a request of its own, so that a failure affects no other
	 * process, and then examine the next message.
	 */
	private void discard(Lookup lookup, Runnable discard) {
		this.table.query(RequestKind.CONDITIONAL_WRITE, (store, hub) -> {
			discard.run();
			return true;
		}).whenComplete((done, failure) -> {
			if (failure != null) {
				lookup.result().complete(false);
			}
			else {
				this.waiting.add(lookup);
				this.lookupTask.trigger();
			}
		});
	}

	/**
	 * Read the first waiting message of each process. The store returns only a few large
	 * messages at a time, so this can take several reads. Blocks.
	 * @param discards collects, by process id, the action that discards an orphaned
	 * outcome
	 */
	private Map<String, Head> readHeads(ProcessStore processes, List<String> ids, Map<String, Runnable> discards) {
		String hub = this.context.hubId();
		Map<String, Head> heads = new HashMap<>();
		Map<String, Slice<StoredMessage>> queues = processes.messages().read(hub, ids, 1);
		queues.forEach((id, queue) -> queue.items().forEach((first) -> {
			Optional<MessageDocument> document = this.table.serializer().tryParse(first.body());
			MessageDocument outcome = document.filter(MessageDocument::outcome).orElse(null);
			if (outcome == null) {
				document.filter(MessageDocument::request)
					.ifPresent((request) -> reportIfMissing(id, first.id(), request.header()));
				heads.put(id, Head.MESSAGE);
			}
			else if (processes.contains(hub, id)) {
				heads.put(id, Head.OUTCOME);
			}
			else {
				discards.put(id, () -> this.messages.discard(hub, first, outcome));
				heads.put(id, Head.ORPHANED);
			}
		}));
		List<String> omitted = ids.stream().filter((id) -> queues.containsKey(id) && !heads.containsKey(id)).toList();
		if (!omitted.isEmpty() && !heads.isEmpty()) {
			heads.putAll(readHeads(processes, omitted, discards));
		}
		return heads;
	}

	private void reportIfMissing(String id, long messageId, WorkflowHeader request) {
		if (this.context.onDemand(id) != null || this.reported.contains(messageId)) {
			return;
		}
		if (this.reported.size() >= MAX_REPORTED) {
			this.reported.clear();
		}
		this.messages.warnings().warn(() -> {
			this.reported.add(messageId);
			return "The durable message %d (%s) waits for process '%s' of hub '%s', which %s".formatted(messageId,
					request.describe(), id, this.context.hubId(), whyMissing(id));
		});
	}

	static String whyMissing(String id) {
		return (TaskType.nameOf(id) != null) ? "has no @HubTask method on this node"
				: "does not exist, and matches no 'onDemand' pattern. Start the process, or drop the message if the id is wrong";
	}

	/**
	 * Activate processes as a reminder does, which has no effect on a process that is
	 * stopped in the meantime. A process whose node has no room is not reported as
	 * failed, because the {@link MessagePoller} soon repeats the notification.
	 */
	private void activate(List<Lookup> requesters) {
		this.passivated.find(requesters.stream().map(Lookup::id).toList())
			.thenCompose((specs) -> specs.isEmpty() ? CompletableFuture.completedStage(List.<ProcessError>of())
					: this.commands.activate(specs, this.context.now() + StartOptions.defaults().timeout().toNanos())
						.thenApply(StartResult::errors))
			.exceptionally((failure) -> List.of())
			.thenAccept((errors) -> requesters.forEach((lookup) -> errors.stream()
				.filter((error) -> error.id().equals(lookup.id()) && error.reason() != ProcessError.Reason.OVERLOADED)
				.findFirst()
				.ifPresentOrElse(
						(error) -> lookup.result().completeExceptionally(new IllegalStateException(error.message())),
						() -> lookup.result().complete(false))));
	}

	/**
	 * The first waiting message of a process.
	 */
	private enum Head {

		NONE, MESSAGE, OUTCOME, ORPHANED

	}

	private record Lookup(String id, CompletableFuture<Boolean> result) {
	}

}
