/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tripsaga;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.annotation.Redelivery;

@HubProcess("flight")
class Flight {

	@ProcessState
	int freeSeats = 100;

	@OnMessage
	@Redelivery(noRetryFor = SoldOut.class)
	void reserve(Reserve request) {
		if (request.seats() > this.freeSeats) {
			throw new SoldOut();
		}
		this.freeSeats -= request.seats();
	}

	@OnMessage
	void release(Release request) {
		this.freeSeats += request.seats();
	}

	record Reserve(int seats) {
	}

	record Release(int seats) {
	}

	static class SoldOut extends RuntimeException {

	}

}
