/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

/**
 * A handle to a registered listener or handler, which is removed by closing the handle.
 */
@FunctionalInterface
public interface Registration extends AutoCloseable {

	/**
	 * Cancel the registration.
	 */
	@Override
	void close();

}
