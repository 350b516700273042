/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;

import io.processhub.cluster.hazelcast.tls.TlsLink;

/**
 * Starts members whose traffic can be dropped, per pair of members and per direction.
 */
public final class FaultyNetwork {

	/**
	 * The sender on incoming connections from members that this network has not started.
	 */
	public static final int OTHERS = 0;

	/**
	 * The ports of sender and receiver of each path that drops its traffic.
	 */
	private final Set<List<Integer>> dropping = ConcurrentHashMap.newKeySet();

	/**
	 * The port of the member that each outgoing connection belongs to.
	 */
	private final Map<Socket, Integer> clients = new ConcurrentHashMap<>();

	private final Set<Channel> damaged = ConcurrentHashMap.newKeySet();

	public HazelcastInstance start(Config config) {
		return HazelcastInstanceFactory.newHazelcastInstance(config, null, new DefaultNodeContext() {

			@Override
			public NodeExtension createNodeExtension(Node node) {
				return new FilteringExtension(node);
			}

		});
	}

	public void drop(int fromPort, int toPort) {
		this.dropping.add(List.of(fromPort, toPort));
	}

	/**
	 * Stop dropping traffic, and close the connections that have lost some.
	 */
	public void heal() {
		this.dropping.clear();
		for (Channel channel : this.damaged) {
			((ServerConnection) channel.attributeMap().get(ServerConnection.class)).close("Data was lost", null);
		}
	}

	private int sender(Channel channel) {
		int port = channel.socket().getPort();
		return channel.isClientMode() ? port
				: this.clients.entrySet()
					.stream()
					.filter((client) -> !client.getKey().isClosed() && client.getKey().getLocalPort() == port)
					.map(Map.Entry::getValue)
					.findAny()
					.orElse(OTHERS);
	}

	private final class FilteringExtension extends DefaultNodeExtension {

		FilteringExtension(Node node) {
			super(node);
		}

		@Override
		public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext context) {
			Function<EndpointQualifier, ChannelInitializer> plain = super.createChannelInitializerFn(context);
			return (endpoint) -> (channel) -> {
				int port = this.node.getThisAddress().getPort();
				if (channel.isClientMode()) {
					FaultyNetwork.this.clients.put(channel.socket(), port);
				}
				channel.inboundPipeline().addLast(new Filter(port));
				plain.apply(endpoint).initChannel(channel);
			};
		}

	}

	private final class Filter extends InboundHandler<ByteBuffer, ByteBuffer> {

		private final int port;

		Filter(int port) {
			this.port = port;
		}

		@Override
		public void handlerAdded() {
			initSrcBuffer();
		}

		@Override
		public HandlerStatus onRead() {
			this.src.flip();
			try {
				if (FaultyNetwork.this.dropping.contains(List.of(sender(this.channel), this.port))) {
					FaultyNetwork.this.damaged.add(this.channel);
				}
				if (FaultyNetwork.this.damaged.contains(this.channel)) {
					this.src.position(this.src.limit());
				}
				return TlsLink.move(this.src, this.dst);
			}
			finally {
				this.src.compact();
			}
		}

	}

}
