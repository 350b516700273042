/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.List;
import java.util.Map;

import org.springframework.beans.factory.BeanFactory;

import io.processhub.annotation.Durability;
import io.processhub.autoconfigure.StoreDatabase.Unusable;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Refuses to keep processes in memory only because the store cannot use the application's
 * {@code DataSource}.
 */
final class UnusableDataSourceCheck {

	private static final String TYPE = "processhub.store.type";

	private UnusableDataSourceCheck() {
	}

	/**
	 * Check the types of a hub.
	 * @param types the process types, with the durability that they have with a store
	 */
	static void check(String hub, Map<String, ProcessType> types, BeanFactory beanFactory) {
		List<String> stored = ProcessTypes.names(types, (type) -> type.durability() == Durability.STORE);
		if (!stored.isEmpty() && beanFactory.getBeanProvider(StoreDatabase.class)
			.getIfAvailable() instanceof Unusable(String reason, String remedy)) {
			throw new InvalidHubPropertyException(TYPE,
					"The process types %s of hub '%s' would be stored in the database, but %s.".formatted(stored, hub,
							reason),
					("%s Alternatively, set '%s' to 'none' to keep state only in the memory of the cluster, or to "
							+ "'memory' for tests and development.")
						.formatted(remedy, TYPE),
					null);
		}
	}

}
