/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The example of docs/advanced/own-hazelcast.md.
 */
@NullMarked
package io.processhub.examples.ownmember;

import org.jspecify.annotations.NullMarked;
