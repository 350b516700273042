/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stateversions;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;

@HubProcess(value = "basket", durable = Durability.STORE)
class BasketProcess extends CartProcess {

}
