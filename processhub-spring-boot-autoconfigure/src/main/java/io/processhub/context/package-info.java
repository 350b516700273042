/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Integration of hubs with a Spring application context: discovery of process beans, hook
 * registration and lifecycle management. This package does not depend on Spring Boot.
 */
@NullMarked
package io.processhub.context;

import org.jspecify.annotations.NullMarked;
