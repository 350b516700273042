/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context.unnamed.orders;

import io.processhub.annotation.HubProcess;

/**
 * An unnamed process type whose simple class name also occurs in another hub.
 */
@HubProcess(hub = "orders")
public class Cache {

}
