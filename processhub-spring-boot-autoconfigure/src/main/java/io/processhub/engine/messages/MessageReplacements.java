/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.store.NewMessage;
import io.processhub.store.Replacement;

/**
 * Prepares the messages that are sent with {@code SendOptions.replacing()}, and withdraws
 * the messages that they have replaced from the nodes.
 */
public final class MessageReplacements {

	private final WorkflowMessages messages;

	private final Supplier<@Nullable Long> currentTask;

	/**
	 * Create a new {@code MessageReplacements}.
	 * @param currentTask returns the message id of the task on the calling thread
	 */
	public MessageReplacements(WorkflowMessages messages, Supplier<@Nullable Long> currentTask) {
		this.messages = messages;
		this.currentTask = currentTask;
	}

	Pending prepare(NewMessage message) {
		Assert.isTrue(message.key() != null, "SendOptions.replacing() needs a key");
		Pending pending = new Pending(this.currentTask.get(), ConcurrentHashMap.newKeySet(), this.messages.deletions());
		this.messages.table().store().prepareReplacement(message, pending);
		return pending;
	}

	/**
	 * Withdraw the replaced message once a commit has succeeded.
	 * @param replacement {@code null} if the committed message is not a replacement
	 * @return a stage that completes like the commit, once all nodes have been notified
	 */
	CompletionStage<Boolean> withdrawAfter(CompletionStage<Boolean> commit, @Nullable Pending replacement) {
		if (replacement == null) {
			return commit;
		}
		return commit.thenCompose((committed) -> (committed && !replacement.deleted().isEmpty())
				? this.messages.deletions().announce(List.copyOf(replacement.deleted())).thenApply((done) -> true)
				: commit);
	}

	record Pending(@Nullable Long sendingTask, Set<Long> deleted, MessageDeletions deletions) implements Replacement {

		@Override
		public boolean spares(long id) {
			return this.sendingTask != null && this.sendingTask == id;
		}

		@Override
		public void onDeleted(long id) {
			this.deleted.add(id);
			this.deletions.expect(id);
		}

	}

}
