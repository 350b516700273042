/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

/**
 * Sends mail to customers.
 */
interface Mailer {

	void send(String id, String template);

}
