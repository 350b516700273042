/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/**
 * Defines the names and key values of the observations for handling a message. A bean of
 * this type replaces the default convention, and only needs to override the methods that
 * should differ.
 *
 * @since 0.1.0
 */
public interface HandlerObservationConvention extends ObservationConvention<HandlerContext> {

	/**
	 * The default convention, with the documented names and keys.
	 */
	HandlerObservationConvention DEFAULT = new HandlerObservationConvention() {
	};

	@Override
	default boolean supportsContext(Observation.Context context) {
		return context instanceof HandlerContext;
	}

	@Override
	default String getName() {
		return HubObservationDocumentation.HANDLER.defaultName();
	}

	@Override
	default String getContextualName(HandlerContext context) {
		return "handle " + context.getMessageType();
	}

	@Override
	default KeyValues getLowCardinalityKeyValues(HandlerContext context) {
		return KeyValues.of(HubObservationKey.HUB.with(context.getHub()),
				HubObservationKey.KIND.with(context.getActivity()),
				HubObservationKey.PROCESS_TYPE.with(context.getProcessType()),
				HubObservationKey.MESSAGE_TYPE.with(context.getMessageType()),
				HubObservationKey.OUTCOME.with(ObservationOutcome.of(context)));
	}

	@Override
	default KeyValues getHighCardinalityKeyValues(HandlerContext context) {
		return KeyValues.of(HubObservationKey.PROCESS_ID.with(context.getProcessId()));
	}

}
