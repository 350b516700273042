/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

/**
 * The part of a {@link Migration} that needs Java. Conversions run after all scripts, so
 * they see the columns of the latest version. A conversion that was interrupted runs
 * again from its start, on the batches that it has committed.
 */
@FunctionalInterface
interface Conversion {

	/**
	 * The conversion of a migration whose script does all the work.
	 */
	Conversion NONE = (context) -> {
	};

	void convert(ConversionContext context);

}
