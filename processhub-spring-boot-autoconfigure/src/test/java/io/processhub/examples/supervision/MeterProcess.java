/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.supervision;

import org.springframework.util.Assert;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "meter", durable = Durability.CLUSTER)
class MeterProcess {

	@ProcessState
	private long total;

	@OnMessage
	long add(Long reading) {
		Assert.isTrue(reading >= 0, "A reading must not be negative");
		this.total += reading;
		return this.total;
	}

}
