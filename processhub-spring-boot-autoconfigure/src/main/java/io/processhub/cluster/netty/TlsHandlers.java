/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLHandshakeException;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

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
		// Disable Netty's timeout, because the timeout of the PeerCheck handler that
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
		channel.pipeline().addLast(handler, new PeerCheck(handler, tls));
	}

	/**
	 * Hides a connection from the following handlers until its peer is authenticated.
	 */
	private static final class PeerCheck extends ChannelInboundHandlerAdapter {

		private final SslHandler handler;

		private final NodeTls tls;

		private final Queue<Object> received = new ArrayDeque<>();

		private @Nullable Future<?> timeout;

		PeerCheck(SslHandler handler, NodeTls tls) {
			this.handler = handler;
			this.tls = tls;
		}

		@Override
		public void channelActive(ChannelHandlerContext context) {
			this.timeout = context.executor()
				.schedule(() -> context.close(), NodeTls.HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
			this.handler.handshakeFuture().addListener((handshake) -> {
				if (handshake.isSuccess()) {
					this.tls.authenticate(this.handler.engine())
						.thenAcceptAsync((rejection) -> rejection.ifPresentOrElse((reason) -> reject(context, reason),
								() -> accept(context)), context.executor());
				}
			});
		}

		@Override
		public void channelRead(ChannelHandlerContext context, Object message) {
			// Stop reading, so that an unauthenticated peer cannot fill the memory
			context.channel().config().setAutoRead(false);
			this.received.add(message);
		}

		private void reject(ChannelHandlerContext context, String reason) {
			this.tls.failed(context.channel().remoteAddress(), reason);
			context.close();
		}

		private void accept(ChannelHandlerContext context) {
			if (context.channel().isActive()) {
				context.fireChannelActive();
				while (!this.received.isEmpty()) {
					context.fireChannelRead(this.received.remove());
				}
				context.pipeline().remove(this);
				context.channel().config().setAutoRead(true);
			}
		}

		@Override
		public void handlerRemoved(ChannelHandlerContext context) {
			if (this.timeout != null) {
				this.timeout.cancel(false);
			}
			this.received.forEach(ReferenceCountUtil::release);
			this.received.clear();
		}

	}

}
