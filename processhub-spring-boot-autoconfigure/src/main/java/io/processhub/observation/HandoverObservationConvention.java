/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/**
 * Defines the names and key values of the observations for handovers. A bean of this type
 * replaces the default convention, and only needs to override the methods that should
 * differ.
 *
 * @since 0.1.0
 */
public interface HandoverObservationConvention extends ObservationConvention<HandoverContext> {

	/**
	 * The default convention, with the documented names and keys.
	 */
	HandoverObservationConvention DEFAULT = new HandoverObservationConvention() {
	};

	@Override
	default boolean supportsContext(Observation.Context context) {
		return context instanceof HandoverContext;
	}

	@Override
	default String getName() {
		return HubObservationDocumentation.HANDOVER.defaultName();
	}

	@Override
	default String getContextualName(HandoverContext context) {
		return "handover of processes";
	}

	@Override
	default KeyValues getLowCardinalityKeyValues(HandoverContext context) {
		return KeyValues.of(HubObservationKey.HUB.with(context.getHub()),
				HubObservationKey.OUTCOME.with(ObservationOutcome.of(context)));
	}

	@Override
	default KeyValues getHighCardinalityKeyValues(HandoverContext context) {
		return KeyValues.of(HubObservationKey.PROCESSES.with(HubObservations.summary(context.getProcessIds())));
	}

}
