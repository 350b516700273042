/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import javax.net.ssl.SSLHandshakeException;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;

import io.processhub.cluster.tls.NodeTls;

/**
 * Adds TLS to a connection. The only class that needs {@code netty-handler}.
 */
final class TlsHandlers {

	/**
	 * A connection is also closed because its peer does not read.
	 */
	private static final long CLOSE_MILLIS = 100;

	private TlsHandlers() {
	}

	static void add(Channel channel, NodeTls tls, boolean client) {
		SslHandler handler = new SslHandler(tls.engine(client));
		// The handshake of the hub, which follows, has the limit for both
		handler.setHandshakeTimeoutMillis(0);
		handler.setCloseNotifyFlushTimeoutMillis(CLOSE_MILLIS);
		handler.handshakeFuture().addListener((handshake) -> {
			// Plain text fails otherwise, and is normal while a cluster changes to TLS
			if (handshake.cause() instanceof SSLHandshakeException refusal) {
				tls.failed(channel.remoteAddress(), NodeTls.reason(refusal));
			}
		});
		channel.attr(LinkWriter.ENCRYPTED).set(true);
		channel.pipeline().addLast(handler);
	}

}
