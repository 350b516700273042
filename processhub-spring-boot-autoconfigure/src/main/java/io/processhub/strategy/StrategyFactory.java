/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

/**
 * Creates a strategy for each hub that refers to this bean by name, so that the strategy
 * can have its own properties. A strategy without properties needs no factory: it can be
 * declared as a bean, which all hubs then share.
 *
 * @param <S> the strategy type, which is one of the strategy interfaces of this package
 * @since 0.1.0
 */
@FunctionalInterface
public interface StrategyFactory<S> {

	/**
	 * Create the strategy of a hub. Called once for each hub, before any hub starts.
	 * @param context provides the properties and the hub; the strategy may keep a
	 * reference to it
	 * @return the strategy
	 */
	S create(StrategyContext context);

}
