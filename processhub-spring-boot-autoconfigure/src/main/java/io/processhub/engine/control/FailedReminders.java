/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.FailedReminder;
import io.processhub.HubNode;
import io.processhub.ProcessNotFoundException;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.StoredPage;
import io.processhub.engine.lifecycle.ProcessCommands;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.routing.MessageSender;
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.rows.StoreCatalog;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.state.ReminderId;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.ReminderCommand;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Lists, redrives and drops failed reminders. A failed reminder stays in the snapshot of
 * its process. A listing therefore first asks the nodes about the processes that are not
 * stored, and then scans the store.
 */
public record FailedReminders(HubContext context, Nodes nodes, Requests requests, ProcessSupervisor supervisor,
		StoreCatalog catalog, MessageSender sender, PassivatedProcesses passivated, ProcessCommands commands) {

	private static final int PAGE = 100;

	private static final Duration TIMEOUT = Duration.ofSeconds(4);

	/**
	 * How long one page scans the store. The next page continues the scan.
	 */
	private static final Duration SCAN_TIME = Duration.ofMillis(700);

	private static final String NODES_CURSOR = "nodes:";

	private static final String STORE_CURSOR = "store:";

	public CompletionStage<StoredPage<FailedReminder>> list(@Nullable String cursor) {
		String from = (cursor != null) ? cursor : NODES_CURSOR;
		Assert.isTrue((from.startsWith(NODES_CURSOR) || from.startsWith(STORE_CURSOR)) && from.indexOf(0) < 0,
				"'cursor' must be the 'next' of a page of reminders");
		String after = from.substring(from.indexOf(':') + 1);
		long deadline = this.context.now() + SCAN_TIME.toNanos();
		if (from.startsWith(STORE_CURSOR)) {
			return scanStore(after, new ArrayList<>(), deadline);
		}
		return askNodes(after).thenCompose((found) -> (found.size() == PAGE)
				? CompletableFuture.completedStage(new StoredPage<>(found, NODES_CURSOR + found.get(PAGE - 1).id()))
				: scanStore("", new ArrayList<>(found), deadline));
	}

	private CompletionStage<List<FailedReminder>> askNodes(String after) {
		Cluster cluster = this.nodes.cluster();
		CompletionStage<List<FailedReminder>> found = CompletableFuture.completedStage(page(local(), after));
		for (HubNode node : cluster.others()) {
			String member = cluster.member(node.id());
			if (member != null) {
				found = found.thenCombine(
						this.requests.ask(member, MessageKind.FAILED_REMINDERS, after.length(), TIMEOUT,
								(writer) -> writer.writeString(after)),
						(known, reply) -> page(
								Stream.concat(known.stream(), reply.readAll(FailedReminders::read).stream()), after));
			}
		}
		return found;
	}

	/**
	 * Handle the request of another node.
	 */
	public Consumer<WireWriter> requested(WireReader request) {
		List<FailedReminder> found = page(local(), request.readString());
		return (writer) -> writer.writeAll(found, FailedReminders::write);
	}

	private Stream<FailedReminder> local() {
		return this.supervisor.failedReminders((type) -> !type.isStored());
	}

	private static List<FailedReminder> page(Stream<FailedReminder> reminders, String after) {
		NavigableMap<String, FailedReminder> first = new TreeMap<>();
		reminders.filter((reminder) -> reminder.id().compareTo(after) > 0).forEach((reminder) -> {
			first.put(reminder.id(), reminder);
			if (first.size() > PAGE) {
				first.pollLastEntry();
			}
		});
		return List.copyOf(first.values());
	}

	private static void write(WireWriter writer, FailedReminder reminder) {
		Instant dueAt = reminder.dueAt();
		writer.writeLong((dueAt != null) ? dueAt.toEpochMilli() : -1).writeString(reminder.id());
		writer.writeString(reminder.processId()).writeString(reminder.name()).writeString(reminder.error());
	}

	private static FailedReminder read(WireReader reader) {
		long dueAt = reader.readLong();
		return new FailedReminder(reader.readString(), reader.readString(), reader.readString(),
				(dueAt != -1) ? Instant.ofEpochMilli(dueAt) : null, reader.readString());
	}

	private CompletionStage<StoredPage<FailedReminder>> scanStore(String after, List<FailedReminder> found,
			long deadline) {
		return this.catalog.failedReminders(after, PAGE - found.size()).thenCompose((part) -> {
			found.addAll(part.items());
			String next = part.next();
			if (next != null && found.size() < PAGE && this.context.now() - deadline < 0) {
				return scanStore(next, found, deadline);
			}
			return CompletableFuture
				.completedStage(new StoredPage<>(found, (next != null) ? STORE_CURSOR + next : null));
		});
	}

	public CompletionStage<Boolean> repeat(String id) {
		return change(ReminderId.parse(id), false);
	}

	public CompletionStage<Boolean> drop(String id) {
		return change(ReminderId.parse(id), true);
	}

	private CompletionStage<Boolean> change(ReminderId id, boolean drop) {
		ReminderCommand command = new ReminderCommand(id.name(), drop);
		return call(id.processId(), command).thenCompose((changed) -> changed ? CompletableFuture.completedStage(true)
				: activate(id.processId()).thenCompose((activated) -> call(id.processId(), command)));
	}

	private CompletionStage<Boolean> call(String processId, ReminderCommand command) {
		return this.sender.callIfRunning(processId, command)
			.thenApply(Boolean.TRUE::equals)
			.exceptionallyCompose((failure) -> (FailureCode.unwrap(failure) instanceof ProcessNotFoundException)
					? CompletableFuture.completedStage(false) : CompletableFuture.failedStage(failure));
	}

	/**
	 * Activate a process if it is passivated. Unlike a start on demand, an activation
	 * does not recreate a process that has been stopped.
	 */
	private CompletionStage<Void> activate(String processId) {
		return this.passivated.find(List.of(processId))
			.thenCompose((specs) -> specs.isEmpty() ? CompletableFuture.completedStage(null)
					: this.commands.activate(specs, this.context.now() + StartOptions.defaults().timeout().toNanos())
						.thenAccept(StartResult::orThrow));
	}

}
