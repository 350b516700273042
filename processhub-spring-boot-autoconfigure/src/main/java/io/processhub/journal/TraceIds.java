/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.journal;

import io.micrometer.observation.Observation;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.handler.TracingObservationHandler.TracingContext;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Finds the trace of an observation, if Micrometer Tracing is present.
 */
public final class TraceIds {

	private static final boolean TRACING_PRESENT = ClassUtils.isPresent("io.micrometer.tracing.Span",
			TraceIds.class.getClassLoader());

	private TraceIds() {
	}

	public static @Nullable String of(Observation observation) {
		return (TRACING_PRESENT && !observation.isNoop()) ? TracingDelegate.traceIdOf(observation) : null;
	}

	/**
	 * Avoids a hard dependency on Micrometer Tracing.
	 */
	private static final class TracingDelegate {

		static @Nullable String traceIdOf(Observation observation) {
			TracingContext tracing = observation.getContextView().get(TracingContext.class);
			Span span = (tracing != null) ? tracing.getSpan() : null;
			String id = (span != null) ? span.context().traceId() : null;
			return StringUtils.hasLength(id) ? id : null;
		}

	}

}
