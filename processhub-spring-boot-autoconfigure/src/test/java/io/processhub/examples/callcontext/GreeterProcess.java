/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callcontext;

import org.slf4j.MDC;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

@HubProcess(value = "greeter", onDemand = "greeter-*")
class GreeterProcess {

	@OnMessage
	String greet(String name) {
		return "Hello " + name + " from " + MDC.get("tenant");
	}

}
