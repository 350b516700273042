/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.StopOptions;
import io.processhub.StopResult;
import io.processhub.engine.lifecycle.ProcessCommands;
import io.processhub.engine.lifecycle.SpecReader;
import io.processhub.engine.rows.JournalCleaner;
import io.processhub.engine.rows.UnfinishedStops;
import io.processhub.engine.support.StopResults;
import io.processhub.store.EntryLockedException;
import io.processhub.store.MessageStore;

/**
 * Stops processes and deletes their durable messages and journals. The messages are
 * deleted before the stop, because they would start an on-demand process again. They are
 * deleted once more afterwards, for those that arrived or were handled in between.
 */
public final class ProcessEraser {

	private static final int PAGE = 100;

	private static final List<MessageStatus> UNHANDLED = List.of(MessageStatus.DELAYED, MessageStatus.WAITING,
			MessageStatus.FAILED);

	/**
	 * Rethrows a lock, so that the request is retried until the lock is released.
	 */
	private static final BiConsumer<String, EntryLockedException> WAIT = (id, lock) -> {
		throw lock;
	};

	private final WorkflowMessages messages;

	private final MessageWriter writer;

	private final ProcessCommands commands;

	private final SpecReader specs;

	private final JournalCleaner journals;

	private final UnfinishedStops unfinished;

	public ProcessEraser(WorkflowMessages messages, MessageWriter writer, ProcessCommands commands, SpecReader specs,
			JournalCleaner journals, UnfinishedStops unfinished) {
		this.messages = messages;
		this.writer = writer;
		this.commands = commands;
		this.specs = specs;
		this.journals = journals;
		this.unfinished = unfinished;
	}

	public CompletionStage<StopResult> erase(Collection<String> processIds, StopOptions options) {
		processIds.forEach(this.specs::checkId);
		List<String> ids = List.copyOf(processIds);
		MessageStore workflows = this.messages.table().store();
		Set<String> blocked = ConcurrentHashMap.newKeySet();
		return this.writer.flush((locked) -> false)
			.thenCompose((flushed) -> deleteMessages(ids, (id, lock) -> blocked.add(id)))
			.thenCompose((deleted) -> {
				ids.stream().filter((id) -> !flushLocked(id).isDone()).forEach(blocked::add);
				CompletionStage<StopResult> result = stop(workflows,
						ids.stream().filter((id) -> !blocked.contains(id)).toList(), options);
				// Erase each process that has a locked message on its own
				for (String id : new TreeSet<>(blocked)) {
					CompletionStage<StopResult> late = flushLocked(id).thenCompose((stored) -> deleteMessages(id, WAIT))
						.thenCompose((unlocked) -> stop(workflows, List.of(id), options));
					result = result.thenCombine(late, (some, one) -> StopResults.merge(some.hub(), List.of(some, one)));
				}
				return result;
			});
	}

	private CompletableFuture<?> flushLocked(String id) {
		return this.writer.flushLocked((locked) -> locked.message.processId().equals(id));
	}

	private CompletionStage<StopResult> stop(MessageStore workflows, List<String> ids, StopOptions options) {
		return this.commands.stop(ids, options)
			.thenCompose(this.unfinished::finish)
			.thenCompose((result) -> deleteMessages(ids, WAIT).thenCompose((deleted) -> this.journals.erase(ids))
				.thenCompose((deleted) -> this.messages.table().queryForCaller((store, hub) -> {
					workflows.forgetKeys(hub, ids);
					return result;
				})));
	}

	private CompletionStage<Void> deleteMessages(List<String> ids, BiConsumer<String, EntryLockedException> onLock) {
		CompletionStage<Void> deleted = CompletableFuture.completedStage(null);
		for (String id : ids) {
			deleted = deleted.thenCompose((previous) -> deleteMessages(id, onLock));
		}
		return deleted;
	}

	private CompletionStage<Void> deleteMessages(String id, BiConsumer<String, EntryLockedException> onLock) {
		Set<Long> deleted = ConcurrentHashMap.newKeySet();
		return this.messages.table().queryForCaller((store, hub) -> {
			boolean more = false;
			for (MessageStatus status : UNHANDLED) {
				List<MessageInfo> page = store.listOf(hub, status, id, 0, PAGE);
				try {
					for (MessageInfo message : page) {
						this.messages.drop(store, hub, message.id(), false);
						deleted.add(message.id());
					}
				}
				catch (EntryLockedException ex) {
					onLock.accept(id, ex);
					return false;
				}
				more |= page.size() == PAGE;
			}
			return more;
		}).whenComplete((more, failure) -> {
			if (failure != null) {
				// A repeated erasure would not find these messages
				this.messages.deletions().announce(List.copyOf(deleted));
			}
		})
			.thenCompose((more) -> this.messages.deletions().announce(deleted).thenApply((announced) -> more))
			.thenCompose((more) -> more ? deleteMessages(id, onLock) : CompletableFuture.completedStage(null));
	}

}
