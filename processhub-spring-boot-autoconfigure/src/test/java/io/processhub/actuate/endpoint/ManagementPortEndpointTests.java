/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import org.junit.jupiter.api.Tag;

import org.springframework.test.context.TestPropertySource;

/**
 * Tests for the endpoint on a port of its own.
 */
@Tag("integration")
@Tag("extended")
@TestPropertySource(properties = { "spring.main.web-application-type=servlet", "management.server.port=0" })
class ManagementPortEndpointTests extends EndpointWebContract {

}
