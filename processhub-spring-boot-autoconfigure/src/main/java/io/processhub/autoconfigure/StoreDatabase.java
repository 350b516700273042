/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

/**
 * What the application's {@code DataSource} offers to the JDBC store. Registered as a
 * bean, for internal use by the auto-configuration.
 *
 * @since 0.1.0
 */
public sealed interface StoreDatabase {

	/**
	 * A database in which the store keeps its tables.
	 *
	 * @param product the name of the database product
	 * @param location where the database keeps its data
	 */
	record Usable(String product, Location location) implements StoreDatabase {

	}

	/**
	 * A {@code DataSource} that the store cannot use. An application that stores nothing
	 * starts nevertheless.
	 *
	 * @param reason the cause, as a clause
	 * @param remedy how to give the store a database, as a sentence
	 */
	record Unusable(String reason, String remedy) implements StoreDatabase {

	}

	/**
	 * Where a database keeps its data.
	 */
	enum Location {

		/**
		 * On a server, which all nodes can share.
		 */
		SERVER,

		/**
		 * In a file that this JVM opens itself.
		 */
		FILE,

		/**
		 * In the memory of this JVM.
		 */
		MEMORY

	}

}
