/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import org.springframework.boot.test.autoconfigure.TestSliceTestContextBootstrapper;

/**
 * Bootstraps the application context of a {@link ProcessHubTest @ProcessHubTest}.
 */
final class ProcessHubTestContextBootstrapper extends TestSliceTestContextBootstrapper<ProcessHubTest> {

}
