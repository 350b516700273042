/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Examples of the JDBC store, and of transactions with JDBC and JPA.
 */
@NullMarked
package io.processhub.examples.jpastate;

import org.jspecify.annotations.NullMarked;
