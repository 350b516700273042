/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.util.concurrent.CompletableFuture;

/**
 * An asynchronous client of a remote service.
 */
interface VehicleRegister {

	CompletableFuture<String> findOwner(String plate);

}
