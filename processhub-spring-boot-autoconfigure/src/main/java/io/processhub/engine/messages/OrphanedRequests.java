/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.state.OpenRequest;
import io.processhub.supervisor.definition.TaskType;

/**
 * Recognizes the open requests that no outcome will close. Release {@code 841127b0}
 * leaves such a request if the recipient is lost after a checkpoint: the requester
 * receives a failure, but no watchdog rules out a late reply.
 */
public final class OrphanedRequests {

	private static final int PAGE = 200;

	/**
	 * Waiting messages are listed twice, so that one change of status cannot hide a
	 * message.
	 */
	private static final List<MessageStatus> STATUSES = List.of(MessageStatus.WAITING, MessageStatus.DELAYED,
			MessageStatus.FAILED, MessageStatus.WAITING);

	private final String hub;

	private final WorkflowMessages messages;

	public OrphanedRequests(String hub, WorkflowMessages messages) {
		this.hub = hub;
		this.messages = messages;
	}

	/**
	 * Return whether the failure of a request has been reported, and its recipient is
	 * known to have neither the request nor its watchdog. The caller must check
	 * afterwards that the requester has no messages, because the recipient may just have
	 * replied. Blocks.
	 */
	public boolean isOrphaned(OpenRequest request) {
		// A task takes no checkpoint, and an older node may still be running the handler
		if (!request.failureReported() || TaskType.nameOf(request.recipient()) != null || this.messages.hasOlderNodes()
				|| !this.messages.table().supportsWorkflows()) {
			return false;
		}
		// A request moves from its recipient to the parked ones, so the order matters
		return isAbsent(request, request.recipient()) && isAbsent(request, ParkedRequests.queueOf(request.recipient()));
	}

	private boolean isAbsent(OpenRequest request, String queue) {
		String name = DurableSender.shorten(request.name());
		List<MessageInfo> candidates = new ArrayList<>();
		for (MessageStatus status : STATUSES) {
			List<MessageInfo> page = this.messages.table().workflows().listOf(this.hub, status, queue, 0, PAGE);
			if (page.size() == PAGE) {
				return false;
			}
			page.stream().filter((message) -> message.name().startsWith(name)).forEach(candidates::add);
		}
		// Read the most likely message first
		candidates.sort(Comparator.comparing((message) -> Duration.between(request.sentAt(), message.sentAt()).abs()));
		return candidates.stream().noneMatch((message) -> mayBelongTo(request, message));
	}

	private boolean mayBelongTo(OpenRequest request, MessageInfo message) {
		return this.messages.find(this.hub, message.id())
			.map((document) -> document.workflow() != null && document.header().id().endsWith(request.id()))
			.orElse(true);
	}

}
