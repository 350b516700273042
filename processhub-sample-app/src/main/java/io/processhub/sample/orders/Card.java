/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

/**
 * A test card, which selects the behavior of the {@link PaymentProvider}.
 */
enum Card {

	/**
	 * The charge succeeds.
	 */
	VALID,

	/**
	 * The first two attempts fail, and the third succeeds.
	 */
	FLAKY,

	/**
	 * The provider refuses the charge.
	 */
	DECLINED,

	/**
	 * The charge succeeds, but only after the order has timed out.
	 */
	HANGING

}
