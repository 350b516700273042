/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stateversions;

import io.processhub.annotation.FormerNames;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "customer", onDemand = "customer-*", droppedFields = "fax")
class CustomerProcess {

	@ProcessState
	@FormerNames("name")
	private String fullName = "";

	@ProcessState
	private String language = "en";

	@OnMessage
	String greet(String greeting) {
		return "%s, %s (%s)".formatted(greeting, this.fullName, this.language);
	}

}
