/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.diagnostics.MessageReport;
import io.processhub.diagnostics.TaskQueueIds;

/**
 * Description of a durable message, which adds its request and the reason why it waits to
 * the components of {@link MessageInfo}.
 */
record MessageDescriptor(long id, String processId, String name, @Nullable String key, MessageStatus status,
		Instant sentAt, @Nullable Instant dueAt, int attempts, @Nullable String error, @Nullable String requester,
		@Nullable String requestId, String reason, @Nullable String task) {

	static MessageDescriptor of(MessageReport report) {
		MessageInfo info = report.info();
		return new MessageDescriptor(info.id(), info.processId(), info.name(), info.key(), info.status(), info.sentAt(),
				info.dueAt(), info.attempts(), info.error(), report.requester(), report.requestId(), report.reason(),
				TaskQueueIds.taskOf(info.processId()));
	}

}
