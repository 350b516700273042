/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A generic interface that the one of a process extends.
 *
 * @param <T> what is chosen
 */
interface Choice<T> {

	Optional<T> choose(String key, Map<String, List<T>> offers);

}
