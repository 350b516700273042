/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.util.Locale;

/**
 * Whether a node insists on TLS. A cluster that runs in plain text goes through the modes
 * in their order; only nodes of neighbouring modes work together.
 *
 * @since 0.1.0
 */
public enum TlsMode {

	/**
	 * Accept TLS and plain text, and connect in plain text.
	 */
	ALLOW,

	/**
	 * Accept TLS and plain text, and connect with TLS.
	 */
	PREFER,

	/**
	 * Use nothing but TLS.
	 */
	REQUIRE;

	public boolean acceptsPlainText() {
		return this != REQUIRE;
	}

	public boolean connectsWithTls() {
		return this != ALLOW;
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
