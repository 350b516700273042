/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.micro;

/**
 * What a client sees of the {@link Counter}.
 */
interface Adder {

	long add(long amount);

}
