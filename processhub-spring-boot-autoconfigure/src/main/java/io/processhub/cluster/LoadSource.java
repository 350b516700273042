/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

/**
 * Reports the CPU and heap usage of this node.
 */
public interface LoadSource {

	/**
	 * A source that always reports no load.
	 */
	LoadSource IDLE = new LoadSource() {

		@Override
		public double cpu() {
			return 0;
		}

		@Override
		public double heap() {
			return 0;
		}

	};

	/**
	 * Return the CPU usage of this node.
	 * @return a fraction from 0 to 1, or 0 if the usage is not known
	 */
	double cpu();

	/**
	 * Return the heap usage of this node.
	 * @return a fraction from 0 to 1
	 */
	double heap();

}
