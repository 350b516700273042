/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * JSON for the store, written with Jackson.
 * <p>
 * Before Jackson writes a value, an {@code Inspection} walks it. Each place with a
 * declared type is a {@code TypeSlot}, which caches a {@code Plan} for every class that
 * is found there. If deserializing the declared type would not restore a value, the plan
 * records the missing information in {@code TypeHints}. The hints are stored beside the
 * JSON, which therefore keeps the form that earlier releases and SQL queries expect
 * ({@code StoredDocument}). Where code of the application takes part in reading, the plan
 * raises a {@code Doubt}, and the value is read back and compared
 * ({@code ReadBackComparison}).
 */
@NullMarked
package io.processhub.store.jackson;

import org.jspecify.annotations.NullMarked;
