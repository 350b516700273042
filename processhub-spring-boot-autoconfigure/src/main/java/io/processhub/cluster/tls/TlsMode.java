/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.util.Locale;

/**
 * Whether a node requires TLS. To migrate a running plain-text cluster to TLS, deploy
 * {@link #ALLOW}, {@link #PREFER} and {@link #REQUIRE} in this order. Nodes with
 * generated certificates can skip {@code ALLOW}.
 */
public enum TlsMode {

	/**
	 * Accept TLS and plain text, and connect in plain text.
	 */
	ALLOW,

	/**
	 * Accept TLS and plain text, and connect with TLS. A node with a generated
	 * certificate connects in plain text to nodes that have published none.
	 */
	PREFER,

	/**
	 * Use TLS for all connections, and reject plain text.
	 */
	REQUIRE,

	/**
	 * Use plain text for all connections, for example because a service mesh protects
	 * them.
	 */
	OFF;

	public boolean acceptsPlainText() {
		return this != REQUIRE;
	}

	public boolean connectsWithTls() {
		return this == PREFER || this == REQUIRE;
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
