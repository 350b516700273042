/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.direct.Contacts;
import io.processhub.cluster.direct.Contacts.Contact;
import io.processhub.cluster.direct.Links;
import io.processhub.cluster.tls.NodeTls;

/**
 * Provides the direct connections for all hubs of a member, which share one port. A
 * client must prove that it knows the secret of this member, which it obtains through the
 * cluster library.
 */
public final class NettyLinks implements Links {

	private static final Log logger = LogFactory.getLog(NettyLinks.class);

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

	/**
	 * The number of event loops. It is small because one thread can serve many
	 * connections, and more threads would each write smaller batches.
	 */
	private static final int THREADS = Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 4));

	private final ConcurrentMap<String, Hub> hubs = new ConcurrentHashMap<>();

	private final byte[] secret = new byte[32];

	private final MultiThreadIoEventLoopGroup threads;

	private final @Nullable NodeTls tls;

	private final Duration handshakeTimeout;

	private @Nullable Channel server;

	/**
	 * Create an instance that does not accept connections until {@link #listen} is
	 * called.
	 * @param tls the TLS settings, or {@code null} for plain text. If present, all
	 * connections use TLS, even if the TLS mode allows plain text
	 */
	public NettyLinks(@Nullable NodeTls tls) {
		this.tls = tls;
		this.handshakeTimeout = (tls != null) ? NodeTls.HANDSHAKE_TIMEOUT : CONNECT_TIMEOUT;
		new SecureRandom().nextBytes(this.secret);
		// Use NIO, because LinkWriter also writes to sockets from outside the event loop,
		// which is not safe with Netty's native transport
		this.threads = new MultiThreadIoEventLoopGroup(THREADS, new DefaultThreadFactory("processhub-direct", true),
				NioIoHandler.newFactory());
	}

	@Override
	public synchronized @Nullable Contact listen(String host, int port, int ports) {
		ServerBootstrap bootstrap = new ServerBootstrap().group(this.threads)
			.channel(NioServerSocketChannel.class)
			.option(ChannelOption.SO_REUSEADDR, true)
			.childOption(ChannelOption.TCP_NODELAY, true)
			.childOption(ChannelOption.SO_KEEPALIVE, true)
			.childHandler(
					initializer(false, () -> new ServerHandshake(this.secret, this.hubs::get, this.handshakeTimeout)));
		Throwable failure = null;
		for (int i = 0; i < ports; i++) {
			ChannelFuture bound = bootstrap.bind(host, port + i).awaitUninterruptibly();
			if (bound.isSuccess()) {
				this.server = bound.channel();
				int actual = ((InetSocketAddress) bound.channel().localAddress()).getPort();
				return new Contact(host, actual, this.secret.clone());
			}
			failure = bound.cause();
		}
		logger.info("Cannot listen on %s at any port from %d to %d, so only this node connects to others: %s"
			.formatted(host, port, port + ports - 1, failure));
		return null;
	}

	private ChannelHandler initializer(boolean client, Supplier<ChannelHandler> handler) {
		return new ChannelInitializer<>() {

			@Override
			protected void initChannel(Channel channel) {
				if (NettyLinks.this.tls != null) {
					TlsHandlers.add(channel, NettyLinks.this.tls, client);
				}
				channel.pipeline().addLast(handler.get());
			}

		};
	}

	@Override
	public HubLinks open(String hub, Contacts contacts, LinkListener listener) {
		Hub opened = new Hub(hub, contacts, listener);
		this.hubs.put(hub, opened);
		return opened;
	}

	@Override
	public synchronized void close() {
		if (this.server != null) {
			this.server.close();
		}
		this.threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
	}

	/**
	 * The connections of a hub.
	 */
	final class Hub implements HubLinks {

		private final String id;

		private final Contacts contacts;

		private final LinkListener listener;

		Hub(String id, Contacts contacts, LinkListener listener) {
			this.id = id;
			this.contacts = contacts;
			this.listener = listener;
		}

		Contacts contacts() {
			return this.contacts;
		}

		LinkListener listener() {
			return this.listener;
		}

		@Override
		public void connect(String member) {
			this.contacts.lookUp(member).whenComplete((contact, failure) -> {
				if (contact != null && !NettyLinks.this.threads.isShuttingDown()) {
					connect(member, contact);
				}
				else {
					if (failure != null && logger.isDebugEnabled()) {
						logger.debug("Member " + member + " did not return its connection details", failure);
					}
					this.listener.failed(member, false);
				}
			});
		}

		private void connect(String member, Contact contact) {
			ClientHandshake handshake = new ClientHandshake(this.id, this.contacts.local(), member, contact.secret(),
					this.listener, NettyLinks.this.handshakeTimeout);
			new Bootstrap().group(NettyLinks.this.threads)
				.channel(NioSocketChannel.class)
				.option(ChannelOption.TCP_NODELAY, true)
				.option(ChannelOption.SO_KEEPALIVE, true)
				.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis())
				.handler(initializer(true, () -> handshake))
				.connect(contact.host(), contact.port())
				.addListener((connected) -> {
					if (!connected.isSuccess()) {
						logger.debug(
								"No connection to member " + member + " at " + contact.host() + ":" + contact.port(),
								Objects.requireNonNull(connected.cause()));
						this.listener.failed(member, false);
					}
				});
		}

		@Override
		public void close() {
			NettyLinks.this.hubs.remove(this.id, this);
		}

	}

}
