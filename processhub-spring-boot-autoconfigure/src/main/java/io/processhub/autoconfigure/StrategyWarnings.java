/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.List;
import java.util.Map;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.engine.HubEngineStrategies;
import io.processhub.process.HandoverAware;
import io.processhub.process.RoleAware;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.migration.HotSwap;
import io.processhub.strategy.redundancy.Replication;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.OnMessageHandlers;

/**
 * Warns at startup about strategy options that have no effect, or that disable a feature
 * of a process class.
 */
final class StrategyWarnings {

	private static final Log logger = LogFactory.getLog(StrategyWarnings.class);

	private StrategyWarnings() {
	}

	static void warn(String hub, HubEngineStrategies strategies, Map<String, ProcessType> types) {
		if (strategies.migration() instanceof HotSwap swap && !swap.handover()) {
			List<String> stateful = ProcessTypes.names(types, StrategyWarnings::needsHandover);
			if (!stateful.isEmpty()) {
				logger.warn(
						("The process types %s have state, but lose all changes since their last checkpoint in each migration with 'hot-swap'. "
								+ "Set 'processhub.hubs.%s.migration.handover' to true")
							.formatted(stateful, hub));
			}
		}
		List<String> saved = ProcessTypes.names(types, (type) -> type.states().isWriteThrough());
		if (strategies.migration() instanceof HotSwap && !saved.isEmpty()
				&& types.values().stream().noneMatch(ProcessType::supportsHotSwap)) {
			logger.warn(("The strategy 'hot-swap' of hub '%s' has no effect. The process types %s save each change, "
					+ "so they move by cold swap. Remove the strategy, or set durable = PERIODIC or NONE")
				.formatted(hub, saved));
		}
		if (strategies.redundancy() instanceof Replication replication
				&& replication.signal() == RedundancySignal.NONE) {
			List<String> roleAware = ProcessTypes.names(types, (type) -> isA(RoleAware.class, type));
			if (!roleAware.isEmpty()) {
				logger.warn(("The process types %s implement RoleAware, but roleChanged() is never called. "
						+ "Set 'processhub.hubs.%s.redundancy.redundancy-signal' to 'all'")
					.formatted(roleAware, hub));
			}
		}
	}

	/**
	 * Return whether only the handover preserves the current state of a type in a
	 * migration.
	 */
	private static boolean needsHandover(ProcessType type) {
		boolean stateful = type.states().access() != null || isA(HandoverAware.class, type);
		return stateful && !type.states().isWriteThrough();
	}

	private static boolean isA(Class<?> callback, ProcessType type) {
		return type.handlers() instanceof OnMessageHandlers handlers && callback.isAssignableFrom(handlers.userClass());
	}

}
