/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.operating;

interface PaymentGateway {

	String charge(long cents);

}
