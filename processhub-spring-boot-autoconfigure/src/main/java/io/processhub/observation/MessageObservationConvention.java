/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/**
 * Defines the names and key values of the observations for sending a message. A bean of
 * this type replaces the default convention, and only needs to override the methods that
 * should differ.
 *
 * @since 0.1.0
 */
public interface MessageObservationConvention extends ObservationConvention<MessageContext> {

	/**
	 * The default convention, with the documented names and keys.
	 */
	MessageObservationConvention DEFAULT = new MessageObservationConvention() {
	};

	@Override
	default boolean supportsContext(Observation.Context context) {
		return context instanceof MessageContext;
	}

	@Override
	default String getName() {
		return HubObservationDocumentation.MESSAGE.defaultName();
	}

	@Override
	default String getContextualName(MessageContext context) {
		return context.getActivity() + " " + context.getMessageType();
	}

	@Override
	default KeyValues getLowCardinalityKeyValues(MessageContext context) {
		return KeyValues.of(HubObservationKey.HUB.with(context.getHub()),
				HubObservationKey.KIND.with(context.getActivity()),
				HubObservationKey.PROCESS_TYPE.with(context.getProcessType()),
				HubObservationKey.MESSAGE_TYPE.with(context.getMessageType()),
				HubObservationKey.OUTCOME.with(ObservationOutcome.of(context)));
	}

	@Override
	default KeyValues getHighCardinalityKeyValues(MessageContext context) {
		return KeyValues.of(HubObservationKey.PROCESS_ID.with(context.getProcessId()));
	}

}
