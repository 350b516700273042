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
 * Adds TLS to a connection. This is the only class that needs {@code netty-handler}.
 */
final class TlsHandlers {

	/**
	 * The timeout for flushing {@code close_notify}. It is short because a connection may
	 * be closed precisely because its peer has stopped reading.
	 */
	private static final long CLOSE_MILLIS = 100;

	private TlsHandlers() {
	}

	static void add(Channel channel, NodeTls tls, boolean client) {
		SslHandler handler = new SslHandler(tls.engine(client));
		// Disable Netty's timeout, because the timeout of the Handshake handler that
		// follows also covers the TLS handshake
		handler.setHandshakeTimeoutMillis(0);
		handler.setCloseNotifyFlushTimeoutMillis(CLOSE_MILLIS);
		handler.handshakeFuture().addListener((handshake) -> {
			// Log only a rejected handshake (SSLHandshakeException). Do not log the
			// exception that a plain-text peer causes, because such peers are normal
			// while a cluster migrates to TLS.
			if (handshake.cause() instanceof SSLHandshakeException refusal) {
				tls.failed(channel.remoteAddress(), NodeTls.reason(refusal));
			}
		});
		channel.attr(LinkWriter.ENCRYPTED).set(true);
		channel.pipeline().addLast(handler);
	}

}
