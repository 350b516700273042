/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context.base;

import io.processhub.annotation.OnMessage;

/**
 * A base class with a handler that classes of other packages cannot override.
 */
public abstract class Tally {

	protected transient int count;

	@OnMessage
	int add(Integer amount) {
		this.count += amount;
		return this.count;
	}

}
