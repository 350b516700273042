/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.jpastate;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "visits", onDemand = "visits-*")
class VisitsProcess {

	@ProcessState
	private long count;

	@OnMessage
	long visit(String visitor) {
		return ++this.count;
	}

}
