/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.testguide;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.springframework.stereotype.Service;

@Service
class Mailer {

	final List<String> confirmed = new CopyOnWriteArrayList<>();

	void confirm(String reservationId) {
		this.confirmed.add(reservationId);
	}

}
