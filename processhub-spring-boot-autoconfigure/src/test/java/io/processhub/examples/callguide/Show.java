/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.util.concurrent.CompletableFuture;

interface Show {

	Ticket book(int seat);

	void release(int seat);

	boolean isFree(int seat);

	CompletableFuture<Integer> soldSeats();

}
