/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import io.micrometer.core.instrument.docs.MeterDocumentation;

/**
 * The documentation of a meter whose first tag is {@link HubTag#HUB}.
 */
interface DescribedMeter extends MeterDocumentation {

	String description();

}
