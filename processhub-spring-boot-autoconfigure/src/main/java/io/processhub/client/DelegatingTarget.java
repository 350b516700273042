/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import org.jspecify.annotations.Nullable;

import io.processhub.propagation.Propagation;
import io.processhub.supervisor.definition.ProcessType;

/**
 * A {@link ProcessProxy.Target} that changes how messages reach the process of a
 * reference.
 */
interface DelegatingTarget extends ProcessProxy.Target {

	ReferenceTarget delegate();

	@Override
	default String id() {
		return delegate().id();
	}

	@Override
	default String hub() {
		return delegate().hub();
	}

	@Override
	default @Nullable ProcessType type() {
		return delegate().type();
	}

	@Override
	default Propagation propagation() {
		return delegate().propagation();
	}

}
