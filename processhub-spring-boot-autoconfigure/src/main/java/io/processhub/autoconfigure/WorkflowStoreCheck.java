/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.Collection;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;

import io.processhub.context.HubConfigurationException;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoreCodec;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;

/**
 * Checks at startup that the store supports the workflow features that a hub uses.
 */
final class WorkflowStoreCheck {

	static final String USE_MEMORY = " Tests without a supported database can set the property to 'memory'.";

	private static final String USE_JDBC = "Give the application a DataSource and leave 'processhub.store.type' unset.";

	private WorkflowStoreCheck() {
	}

	static void check(String hub, Collection<ProcessType> types, DurabilityProperties durability,
			ObjectProvider<ProcessStore> stores, ObjectProvider<StoreCodec> codecs) {
		for (ProcessType type : types) {
			boolean expires = type.onDemand() != null && type.onDemand().expireAfter() != null;
			if ((expires || type.states().projection() != null) && stores.getIfAvailable() == null) {
				throw new HubConfigurationException(hub, "The process type '%s' has %s, which needs a store."
					.formatted(type.name(), expires ? "'expireAfter'" : "a StateProjection"), USE_JDBC + USE_MEMORY);
			}
			if (type.states().journal() != null) {
				checkJournal(hub, type, durability, stores.getIfAvailable());
			}
			TaskType task = TaskType.of(type);
			if (task != null) {
				checkMessages(hub, "The @HubTask method " + task.method().name(),
						(codecs.getIfAvailable() != null) ? stores.getIfAvailable() : null);
			}
			else if (!type.handlers().replies().byRequest().isEmpty()
					|| !type.handlers().failures().byRequest().isEmpty()) {
				checkMessages(hub, "The process type '%s' makes requests and therefore".formatted(type.name()),
						stores.getIfAvailable());
			}
		}
	}

	private static void checkJournal(String hub, ProcessType type, DurabilityProperties durability,
			@Nullable ProcessStore store) {
		if (durability.whenStoreFails() == DurabilityProperties.WhenStoreFails.CLUSTER) {
			throw new HubConfigurationException(hub,
					"The process type '%s' has a journal, and therefore cannot continue without its database."
						.formatted(type.currentName()),
					"Set 'processhub.hubs.%s.durability.when-store-fails' to 'wait', move the type to another hub, or remove 'journal'."
						.formatted(hub));
		}
		if (store == null) {
			throw new HubConfigurationException(hub,
					"The process type '%s' has a journal, which needs a store.".formatted(type.currentName()),
					USE_JDBC + USE_MEMORY);
		}
	}

	private static void checkMessages(String hub, String subject, @Nullable ProcessStore store) {
		if (store == null) {
			throw new HubConfigurationException(hub, subject + " needs a store for durable messages.",
					USE_JDBC + USE_MEMORY);
		}
	}

}
