/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import io.micrometer.common.docs.KeyName;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.docs.ObservationDocumentation;

/**
 * The observations that a hub records.
 *
 * @since 0.1.0
 */
public enum HubObservationDocumentation implements ObservationDocumentation {

	/**
	 * The sending of a message to a process.
	 */
	MESSAGE("processhub.message.send", MessageObservationConvention.class,
			"A message to a process, on the node that sends it: a `call` until the answer arrives, a `send` until "
					+ "the message is on its way.",
			keys(HubObservationKey.HUB, HubObservationKey.KIND, HubObservationKey.PROCESS_TYPE,
					HubObservationKey.MESSAGE_TYPE, HubObservationKey.OUTCOME),
			keys(HubObservationKey.PROCESS_ID)),

	/**
	 * The handling of a message.
	 */
	HANDLER("processhub.message.handle", HandlerObservationConvention.class,
			"The handling of a message, on the node where the process runs: a `call`, a `send`, or the message of a "
					+ "`timer`. If the handler returns a `CompletionStage`, it lasts until that completes.",
			keys(HubObservationKey.HUB, HubObservationKey.KIND, HubObservationKey.PROCESS_TYPE,
					HubObservationKey.MESSAGE_TYPE, HubObservationKey.OUTCOME),
			keys(HubObservationKey.PROCESS_ID)),

	/**
	 * An operation on one or more processes: a start, a migration or a failover.
	 */
	OPERATION("processhub.operation", OperationObservationConvention.class,
			"An operation of a node on processes: a `start`, the `migration` of a batch to another node, or the "
					+ "`takeover` of processes from a lost node.",
			keys(HubObservationKey.HUB, HubObservationKey.KIND, HubObservationKey.OUTCOME),
			keys(HubObservationKey.PROCESSES, HubObservationKey.NODE)),

	/**
	 * The part of a migration that runs on the new node.
	 */
	HANDOVER("processhub.handover", HandoverObservationConvention.class,
			"The start of processes that another node has handed over to this one, such as the part of the new "
					+ "node in a `migration`.",
			keys(HubObservationKey.HUB, HubObservationKey.OUTCOME), keys(HubObservationKey.PROCESSES));

	private final String name;

	private final Class<? extends ObservationConvention<? extends Observation.Context>> convention;

	private final String description;

	private final KeyName[] low;

	private final KeyName[] high;

	HubObservationDocumentation(String name,
			Class<? extends ObservationConvention<? extends Observation.Context>> convention, String description,
			KeyName[] low, KeyName[] high) {
		this.name = name;
		this.convention = convention;
		this.description = description;
		this.low = low;
		this.high = high;
	}

	private static KeyName[] keys(KeyName... keys) {
		return keys;
	}

	/**
	 * Return the default name of this observation.
	 * @return the name
	 */
	public String defaultName() {
		return this.name;
	}

	/**
	 * Return a description of what this observation covers.
	 * @return the description
	 */
	public String description() {
		return this.description;
	}

	@Override
	public Class<? extends ObservationConvention<? extends Observation.Context>> getDefaultConvention() {
		return this.convention;
	}

	@Override
	public KeyName[] getLowCardinalityKeyNames() {
		return this.low.clone();
	}

	@Override
	public KeyName[] getHighCardinalityKeyNames() {
		return this.high.clone();
	}

}
