/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.orders;

import java.util.List;

/**
 * Keeps goods for orders.
 */
interface Warehouse {

	void reserve(Order order);

	List<Long> reserved();

	record Order(long id) {
	}

	record Release(long order) {
	}

}
