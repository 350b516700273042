/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import org.jspecify.annotations.Nullable;

/**
 * A bean that converts state stored by an earlier version of a state class to the current
 * version. Without such a bean, new fields are left {@code null} or 0. After you increase
 * {@link io.processhub.annotation.HubProcess#stateVersion()}, the bean is invoked for all
 * state with a lower version, before {@link HandoverAware#restoreState}.
 *
 * @param <S> the type of the state, as declared for {@link HandoverAware}. For a process
 * with {@link io.processhub.annotation.ProcessState} fields, this is the process class,
 * and the annotated fields of the returned object become the state
 * @since 0.1.0
 */
@FunctionalInterface
public interface StateUpgrade<S> {

	/**
	 * Convert stored state to the current version.
	 * @param stored the state as it was stored
	 * @return the converted state, or {@code null} to start the process without state
	 */
	@Nullable S upgrade(EarlierState stored);

}
