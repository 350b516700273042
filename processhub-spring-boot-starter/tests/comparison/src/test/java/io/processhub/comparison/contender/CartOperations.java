/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

/**
 * The client interface of a {@link CartProcess}.
 */
interface CartOperations {

	long change(int lines);

}
