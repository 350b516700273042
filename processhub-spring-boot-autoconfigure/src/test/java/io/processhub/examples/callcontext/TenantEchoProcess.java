/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callcontext;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

@HubProcess(value = "tenant-echo", onDemand = "echo-*")
class TenantEchoProcess {

	@OnMessage
	String echo(String prefix) {
		return prefix + Tenants.CURRENT.get();
	}

}
