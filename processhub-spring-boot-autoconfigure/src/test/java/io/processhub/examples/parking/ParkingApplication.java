/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The application that the tests of this package load.
 */
@SpringBootApplication
class ParkingApplication {

}
