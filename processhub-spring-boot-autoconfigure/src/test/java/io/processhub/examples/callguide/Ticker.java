/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.util.concurrent.Flow;

interface Ticker {

	void publish(String headline);

	Flow.Publisher<String> headlines();

}
