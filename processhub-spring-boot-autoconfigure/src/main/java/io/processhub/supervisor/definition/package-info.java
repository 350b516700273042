/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Describes what a supervisor is asked to run: the type of a process, its assignment, and
 * the state that it starts with.
 */
@NullMarked
package io.processhub.supervisor.definition;

import org.jspecify.annotations.NullMarked;
