/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Objects;
import java.util.function.Function;

import com.hazelcast.instance.AddressPicker;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.ProtocolType;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.server.ServerContext;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.hazelcast.MemberNodeContext;
import io.processhub.cluster.tls.NodeTls;

/**
 * Inserts the TLS handlers between the sockets of a member and Hazelcast's own handlers.
 * This relies on Hazelcast internals, so the context verifies that TLS is really active
 * before the member joins.
 */
final class TlsNodeContext extends MemberNodeContext {

	private static final int PROBES = 3;

	private final NodeTls tls;

	private volatile @Nullable AddressPicker addresses;

	private volatile boolean used;

	private volatile boolean verified;

	TlsNodeContext(NodeTls tls) {
		this.tls = tls;
	}

	/**
	 * Return whether Hazelcast has requested the channel initializer that adds the TLS
	 * handlers.
	 */
	boolean isUsed() {
		return this.used;
	}

	/**
	 * Return whether a TLS handshake with the member's own port has succeeded.
	 */
	boolean isVerified() {
		return this.verified;
	}

	/**
	 * Return whether the connections of a port are encrypted. Client ports are not,
	 * because open-source Hazelcast clients do not support TLS.
	 * @param port the kind of port, or {@code null} if one port serves all protocols
	 */
	static boolean encrypts(@Nullable EndpointQualifier port) {
		return port == null || port.getType() == ProtocolType.MEMBER || port.getType() == ProtocolType.WAN;
	}

	@Override
	public AddressPicker createAddressPicker(Node node) {
		AddressPicker picker = super.createAddressPicker(node);
		this.addresses = picker;
		return picker;
	}

	@Override
	public NodeExtension createNodeExtension(Node node) {
		return new DefaultNodeExtension(node) {

			@Override
			public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext context) {
				Function<EndpointQualifier, ChannelInitializer> plain = super.createChannelInitializerFn(context);
				TlsNodeContext.this.used = true;
				return withCallbacks(node, (port) -> encrypts(port)
						? (channel) -> initialize(channel, plain.apply(port), context) : plain.apply(port));
			}

			@Override
			public void beforeJoin() {
				verify();
				super.beforeJoin();
			}

		};
	}

	private void initialize(Channel channel, ChannelInitializer plain, ServerContext context) throws Exception {
		if (channel.isClientMode() && !this.tls.mode().connectsWithTls()) {
			TlsLink.reportPlainText(channel, this.tls);
			plain.initChannel(channel);
			return;
		}
		TlsLink link = new TlsLink(channel, context, this.tls);
		channel.inboundPipeline().addLast(new TlsInbound(link));
		plain.initChannel(channel);
		channel.outboundPipeline().addLast(new TlsOutbound(link));
	}

	private void verify() {
		ServerSocket port = Objects.requireNonNull(this.addresses)
			.getServerSocketChannel(EndpointQualifier.MEMBER)
			.socket();
		InetAddress host = port.getInetAddress().isAnyLocalAddress() ? InetAddress.getLoopbackAddress()
				: port.getInetAddress();
		IOException failure = null;
		// Retry, because a GC pause can make a single probe time out
		for (int attempt = 0; attempt < PROBES; attempt++) {
			try {
				this.tls.probe(new InetSocketAddress(host, port.getLocalPort()));
				this.verified = true;
				return;
			}
			catch (IOException ex) {
				failure = ex;
			}
		}
		throw HazelcastClusterTlsException.unsupported(failure);
	}

}
