/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.Objects;

import io.processhub.state.StateAccess;
import io.processhub.store.NamedValues;

/**
 * Gives tests of other packages the state fields of a process class.
 *
 * @param type the type of the state
 * @param access exports and restores the state
 */
public record StateFieldsFixture(NamedValues type, StateAccess access) {

	public static StateFieldsFixture of(Class<?> processClass) {
		StateFields fields = Objects.requireNonNull(StateFields.of(processClass, "process", "hub"));
		return new StateFieldsFixture(fields.type(), fields);
	}

}
