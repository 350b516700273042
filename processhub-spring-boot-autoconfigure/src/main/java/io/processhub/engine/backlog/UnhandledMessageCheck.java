/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.backlog;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.ProcessSpec;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.messages.ReceivedMessage;
import io.processhub.engine.messages.WorkflowMessages;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;

/**
 * Warns at startup about stored messages whose class, handler or task this version of the
 * application no longer has. To keep the check cheap, only the first messages of each
 * status are sampled, together with the first tasks.
 */
public final class UnhandledMessageCheck {

	private static final Log logger = EscapingLog.of(UnhandledMessageCheck.class);

	private static final int SAMPLE = 1000;

	private final Set<String> checked = new HashSet<>();

	private final HubContext context;

	private final Registry registry;

	private final WorkflowMessages messages;

	public UnhandledMessageCheck(HubContext context, Registry registry, WorkflowMessages messages) {
		this.context = context;
		this.registry = registry;
		this.messages = messages;
	}

	public void start() {
		this.messages.table().query((store, hub) -> {
			for (MessageStatus status : List.of(MessageStatus.WAITING, MessageStatus.DELAYED)) {
				List<MessageInfo> sample = store.listAfter(hub, status, "", SAMPLE);
				sample.forEach(this::check);
				if (sample.size() == SAMPLE) {
					store.listAfter(hub, status, TaskType.PREFIX, SAMPLE).forEach(this::check);
				}
			}
			return true;
		});
	}

	private void check(MessageInfo message) {
		String task = TaskType.nameOf(message.processId());
		String typeName = (task != null) ? TaskType.PREFIX + task : typeOf(message.processId());
		if (typeName == null || !this.checked.add(typeName + " " + message.name())) {
			return;
		}
		ProcessType type = this.context.types().get(typeName);
		if (type != null) {
			this.messages.table().store().find(this.context.hubId(), message.id()).ifPresent((stored) -> {
				try {
					new ReceivedMessage(this.messages, message.processId(), 0, stored, type.handlers()).payload();
				}
				catch (RuntimeException | LinkageError ex) {
					warn(message, ErrorText.message(ex));
				}
			});
		}
		else if (task != null) {
			warn(message, "There is no @HubTask with the name '%s'".formatted(task));
		}
	}

	private @Nullable String typeOf(String id) {
		ProcessRecord record = this.registry.get(id);
		ProcessSpec onDemand = this.context.onDemand(id);
		return (record != null) ? record.spec().type() : (onDemand != null) ? onDemand.type() : null;
	}

	private void warn(MessageInfo message, String reason) {
		logger.warn(
				"Hub '%s' has durable messages that this node cannot handle, such as %s for %s: %s. Restore the handler, or drop the messages"
					.formatted(this.context.hubId(), message.name(), TaskType.describe(message.processId()), reason));
	}

}
