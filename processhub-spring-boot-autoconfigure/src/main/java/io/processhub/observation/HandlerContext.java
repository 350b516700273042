/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.util.Map;

import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;

/**
 * Observation context for the handling of a message, on the node that runs the process.
 *
 * @since 0.1.0
 */
public final class HandlerContext extends ReceiverContext<Map<String, String>> {

	private final String hub;

	private final HubActivity activity;

	private final String processType;

	private final String processId;

	private final String messageType;

	/**
	 * Create a new {@code HandlerContext}.
	 * @param hub the id of the hub
	 * @param activity the kind of message: a call, a one-way message or a timer message
	 * @param processType the process type
	 * @param processId the process id
	 * @param messageType the name of the message type
	 * @param trace the trace context that the sender has propagated with the message
	 */
	public HandlerContext(String hub, HubActivity activity, String processType, String processId, String messageType,
			Map<String, String> trace) {
		super(Map::get, (activity == HubActivity.CALL) ? Kind.SERVER : Kind.CONSUMER);
		setCarrier(trace);
		this.hub = hub;
		this.activity = activity;
		this.processType = processType;
		this.processId = processId;
		this.messageType = messageType;
	}

	/**
	 * Return the id of the hub.
	 * @return the id of the hub
	 */
	public String getHub() {
		return this.hub;
	}

	/**
	 * Return the kind of message.
	 * @return {@link HubActivity#CALL}, {@link HubActivity#SEND} or
	 * {@link HubActivity#TIMER}
	 */
	public HubActivity getActivity() {
		return this.activity;
	}

	/**
	 * Return the process type.
	 * @return the process type
	 */
	public String getProcessType() {
		return this.processType;
	}

	/**
	 * Return the process id.
	 * @return the process id
	 */
	public String getProcessId() {
		return this.processId;
	}

	/**
	 * Return the name of the type of the message.
	 * @return the name of the type of the message
	 */
	public String getMessageType() {
		return this.messageType;
	}

}
