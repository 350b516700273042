/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.List;
import java.util.function.Function;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.Joiner;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.server.Server;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.internal.server.tcp.LocalAddressRegistry;
import com.hazelcast.internal.server.tcp.ServerSocketRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Invokes the {@link Callback callbacks} in the configuration of a member while Hazelcast
 * constructs that member. Hazelcast's own listeners are invoked only afterwards.
 */
public class MemberNodeContext extends DefaultNodeContext {

	private static final String ENTERPRISE = "com.hazelcast.instance.impl.EnterpriseNodeExtension";

	/**
	 * Start a member without TLS.
	 */
	public static HazelcastInstance start(Config config) {
		return HazelcastInstanceFactory.newHazelcastInstance(config, config.getInstanceName(), new MemberNodeContext());
	}

	@Override
	public NodeExtension createNodeExtension(Node node) {
		if (isEnterprise(node.getConfig())) {
			return super.createNodeExtension(node);
		}
		return new DefaultNodeExtension(node) {

			@Override
			public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext context) {
				return withCallbacks(node, super.createChannelInitializerFn(context));
			}

		};
	}

	/**
	 * Return whether a member would run Hazelcast Enterprise, whose node extension must
	 * not be replaced.
	 */
	public static boolean isEnterprise(Config config) {
		return ClassUtils.isPresent(ENTERPRISE, config.getClassLoader());
	}

	/**
	 * Return initializers that pass each connection that the port for members accepts to
	 * the callbacks first.
	 */
	protected static Function<EndpointQualifier, ChannelInitializer> withCallbacks(Node node,
			Function<EndpointQualifier, ChannelInitializer> initializers) {
		List<Callback> callbacks = callbacks(node);
		return (port) -> {
			ChannelInitializer next = initializers.apply(port);
			return !EndpointQualifier.MEMBER.equals(port) ? next : (channel) -> {
				if (!channel.isClientMode()) {
					callbacks.forEach((callback) -> callback.accepted(channel));
				}
				next.initChannel(channel);
			};
		};
	}

	@Override
	public Server createServer(Node node, ServerSocketRegistry sockets, LocalAddressRegistry addresses) {
		Server server = super.createServer(node, sockets, addresses);
		callbacks(node).forEach((callback) -> callback.beforeClusterServices(node));
		return server;
	}

	@Override
	public Joiner createJoiner(Node node) {
		callbacks(node).forEach((callback) -> callback.afterClusterServices(node));
		for (Callback callback : callbacks(node)) {
			Joiner joiner = callback.createJoiner(node);
			if (joiner != null) {
				return joiner;
			}
		}
		return super.createJoiner(node);
	}

	private static List<Callback> callbacks(Node node) {
		return node.getConfig()
			.getListenerConfigs()
			.stream()
			.map(ListenerConfig::getImplementation)
			.filter(Callback.class::isInstance)
			.map(Callback.class::cast)
			.toList();
	}

	/**
	 * Callback around the creation of the discovery, cluster and partition services. It
	 * extends {@link LifecycleListener} so that it can be registered in a
	 * {@link ListenerConfig}.
	 */
	public interface Callback extends LifecycleListener {

		default void beforeClusterServices(Node node) {
		}

		default void afterClusterServices(Node node) {
		}

		/**
		 * Prepare a connection that the port for members has accepted, before it has any
		 * handler. Not called with Hazelcast Enterprise.
		 */
		default void accepted(Channel channel) {
		}

		/**
		 * Return a replacement for Hazelcast's joiner, or {@code null} to keep it.
		 */
		default @Nullable Joiner createJoiner(Node node) {
			return null;
		}

		@Override
		default void stateChanged(LifecycleEvent event) {
		}

	}

}
