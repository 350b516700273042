/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;

/**
 * Defines the names and key values of the observations for starts, migrations and
 * failovers. A bean of this type replaces the default convention, and only needs to
 * override the methods that should differ.
 *
 * @since 0.1.0
 */
public interface OperationObservationConvention extends ObservationConvention<OperationContext> {

	/**
	 * The default convention, with the documented names and keys.
	 */
	OperationObservationConvention DEFAULT = new OperationObservationConvention() {
	};

	@Override
	default boolean supportsContext(Observation.Context context) {
		return context instanceof OperationContext;
	}

	@Override
	default String getName() {
		return HubObservationDocumentation.OPERATION.defaultName();
	}

	@Override
	default String getContextualName(OperationContext context) {
		return context.getActivity() + " of processes";
	}

	@Override
	default KeyValues getLowCardinalityKeyValues(OperationContext context) {
		return KeyValues.of(HubObservationKey.HUB.with(context.getHub()),
				HubObservationKey.KIND.with(context.getActivity()),
				HubObservationKey.OUTCOME.with(ObservationOutcome.of(context)));
	}

	@Override
	default KeyValues getHighCardinalityKeyValues(OperationContext context) {
		return KeyValues.of(HubObservationKey.PROCESSES.with(HubObservations.summary(context.getProcessIds())),
				HubObservationKey.NODE.with((context.getNode() != null) ? context.getNode() : "none"));
	}

}
