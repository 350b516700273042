/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callcontext;

final class Tenants {

	static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

	private Tenants() {
	}

}
