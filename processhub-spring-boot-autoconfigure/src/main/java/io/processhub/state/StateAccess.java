/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import io.processhub.process.HandoverAware;

/**
 * Reaches the state of an instance that does not hand it over itself.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface StateAccess {

	/**
	 * Return what hands over the state of an instance, and restores it.
	 * @param instance the instance
	 * @return its state
	 */
	HandoverAware<?> of(Object instance);

	/**
	 * Make sure that an instance can take a state.
	 * @param instance a new instance
	 * @throws RuntimeException if it cannot; says why
	 */
	default void check(Object instance) {
	}

}
