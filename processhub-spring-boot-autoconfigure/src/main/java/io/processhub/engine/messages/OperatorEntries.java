/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.processhub.JournalEntry.Kind;
import io.processhub.diagnostics.OperatorAction;
import io.processhub.diagnostics.OperatorAction.Entries;
import io.processhub.journal.EntryBuilder;
import io.processhub.journal.JournalHeaders;
import io.processhub.state.ReminderId;
import io.processhub.store.NewMessage;

/**
 * Finds the journals that the action of an operator affects. Entries are prepared before
 * the action, which may delete the message that they describe.
 */
public final class OperatorEntries {

	/**
	 * The size above which a body is read by itself, which bounds the memory of a batch.
	 */
	private static final int MAX_BATCHED_SIZE = 16 << 10;

	private final WorkflowMessages messages;

	private final MessageTable table;

	private final Journals journals;

	public OperatorEntries(WorkflowMessages messages) {
		this.messages = messages;
		this.table = messages.table();
		this.journals = messages.journals();
	}

	public CompletionStage<Entries> prepare(OperatorAction action) {
		String id = action.id();
		if (id == null || !this.journals.isUsed()) {
			return CompletableFuture.completedStage(Entries.NONE);
		}
		return switch (action.name()) {
			case "start", "stop", "move", "restart", "reset" -> forProcess(id, action.name(), action);
			case "repeat-reminder", "drop-reminder" -> {
				ReminderId reminder = ReminderId.parse(id);
				yield forProcess(reminder.processId(), action.name() + " " + reminder.name(), action);
			}
			case "repeat-message", "drop-message" -> {
				long message = Long.parseLong(id);
				yield this.table.query((store,
						hub) -> toEntries(forMessages(hub, List.of(message), action).getOrDefault(message, List.of())));
			}
			default -> CompletableFuture.completedStage(Entries.NONE);
		};
	}

	/**
	 * Change a batch of messages, and record the action for the changed ones. Blocks.
	 * @param change returns the ids of the changed messages
	 */
	public Set<Long> changeAll(String hub, List<Long> ids, OperatorAction action, Supplier<Set<Long>> change) {
		Map<Long, List<NewMessage>> entries = forMessages(hub, ids, action);
		Set<Long> changed = change.get();
		this.journals.append(ids.stream()
			.filter(changed::contains)
			.flatMap((id) -> entries.getOrDefault(id, List.of()).stream())
			.toList());
		return changed;
	}

	private CompletionStage<Entries> forProcess(String id, String name, OperatorAction action) {
		return CompletableFuture.completedStage(toEntries(Stream.ofNullable(this.journals.of(id))
			.map((journal) -> journal.entry(Kind.OPERATOR, name).sender(action.operator()).build())
			.toList()));
	}

	private Entries toEntries(List<NewMessage> entries) {
		return entries.isEmpty() ? Entries.NONE
				: () -> this.table.change((store, hub) -> this.journals.store().append(hub, entries));
	}

	private Map<Long, List<NewMessage>> forMessages(String hub, List<Long> ids, OperatorAction action) {
		if (!this.journals.isUsed()) {
			return Map.of();
		}
		Map<Long, byte[]> bodies = this.table.store().findBodies(hub, ids, MAX_BATCHED_SIZE);
		Map<Long, List<NewMessage>> entries = new HashMap<>();
		for (long id : ids) {
			byte[] body = bodies.get(id);
			Optional<MessageDocument> message = (body != null) ? this.table.serializer().tryParse(body)
					: this.messages.find(hub, id);
			message.ifPresent((found) -> entries.put(id, forMessage(id, found, action)));
		}
		return entries;
	}

	private List<NewMessage> forMessage(long id, MessageDocument message, OperatorAction action) {
		String name = "%s %s #%s".formatted(action.name(), MessageEntries.nameOf(message), id);
		WorkflowHeader header = message.workflow();
		String recipient = (header != null) ? header.destination() : message.trace().get(JournalHeaders.RECIPIENT);
		String requester = (header != null) ? header.requester() : null;
		return Stream.concat(Stream.ofNullable(recipient), Stream.ofNullable(requester))
			.distinct()
			.flatMap((process) -> Stream.ofNullable(this.journals.of(process)))
			.map((journal) -> {
				EntryBuilder entry = journal.entry(Kind.OPERATOR, name).sender(action.operator());
				return (journal.processId().equals(requester) ? MessageEntries.linkToRequest(entry, message) : entry)
					.build();
			})
			.toList();
	}

}
