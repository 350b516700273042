/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageSerializationException;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.logging.ErrorText;
import io.processhub.state.ProcessResult;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.ResultSlot;
import io.processhub.supervisor.handler.RedeliveryPolicy;

/**
 * Sets the results of processes, and passes them to the requests and callers that wait.
 */
public final class ProcessResults {

	private final HubContext context;

	private final WorkflowMessages messages;

	private final ResultWaiters waiters;

	private final ResultAnnouncer announcer;

	public ProcessResults(HubContext context, WorkflowMessages messages, ResultWaiters waiters,
			ResultAnnouncer announcer) {
		this.context = context;
		this.messages = messages;
		this.waiters = waiters;
		this.announcer = announcer;
	}

	public ResultWaiters waiters() {
		return this.waiters;
	}

	public ResultAnnouncer announcer() {
		return this.announcer;
	}

	public void clusterChanged(Cluster before, Cluster after) {
		this.announcer.clusterChanged(before, after);
	}

	/**
	 * Add a result, and the replies to the requests that wait for it, to the next commit
	 * of a process.
	 * @return {@code false} if the process already has a result
	 */
	public boolean complete(ResultSlot slot, @Nullable Object value, @Nullable Throwable error) {
		if (slot.result() != null) {
			return false;
		}
		ProcessResult result = (error != null) ? failureOf(error) : write(slot.processId(), value);
		List<NewMessage> replies = slot.waiting()
			.stream()
			.map((body) -> this.messages.createReply(this.messages.table().serializer().parse(body), result))
			.toList();
		slot.set(result, replies).thenAccept((committed) -> {
			// An unconfirmed commit may have succeeded, and an announcement only causes a
			// read
			this.announcer.announce(List.of(slot.processId()));
			if (committed) {
				replies.forEach(this.messages::onCommitted);
			}
		});
		return true;
	}

	private static ProcessResult failureOf(Throwable error) {
		return new ProcessResult(true, RedeliveryPolicy.exceptionNames(error),
				MessageTable.toStorable(ErrorText.message(error)));
	}

	private ProcessResult write(String id, @Nullable Object value) {
		try {
			return (value != null) ? this.messages.table().serializer().writeResult(value) : ProcessResult.NULL;
		}
		catch (RuntimeException ex) {
			throw new MessageSerializationException(this.context.hubId(), id,
					"The result of process '%s' of hub '%s' cannot be stored as JSON: %s".formatted(id,
							this.context.hubId(), ErrorText.message(ex)),
					ex);
		}
	}

	/**
	 * End the waits for processes that have been removed from the store.
	 */
	public void onRemoved(Collection<String> ids) {
		this.announcer.announce(ids);
		this.messages.resolver().trigger();
	}

}
