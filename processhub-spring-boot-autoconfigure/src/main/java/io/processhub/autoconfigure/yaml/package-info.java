/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Explains syntax and encoding errors in the YAML configuration of an application.
 */
@NullMarked
package io.processhub.autoconfigure.yaml;

import org.jspecify.annotations.NullMarked;
