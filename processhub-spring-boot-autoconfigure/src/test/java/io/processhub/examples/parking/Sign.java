/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;

/**
 * A sign that receives message objects.
 */
@HubProcess("sign")
class Sign {

	@ProcessState
	private String text = "";

	@OnMessage
	void show(Show message) {
		this.text = message.text();
	}

	@OnMessage(readOnly = true)
	String text(GetText query) {
		return this.text;
	}

	record Show(String text) {
	}

	record GetText() {
	}

}
