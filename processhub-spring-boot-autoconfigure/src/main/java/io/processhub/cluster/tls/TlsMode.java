/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.util.Locale;

/**
 * Whether a node requires TLS. To migrate a running plain-text cluster to TLS, deploy the
 * modes in their declared order. Only nodes with equal or adjacent modes can communicate.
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
	 * Use TLS for all connections, and reject plain text.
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
