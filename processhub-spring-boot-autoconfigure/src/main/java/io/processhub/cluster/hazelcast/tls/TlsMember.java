/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.tls;

import java.util.function.Function;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.NodeContext;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.cluster.hazelcast.MemberAddresses;
import io.processhub.cluster.hazelcast.MemberNodeContext;
import io.processhub.cluster.tls.NodeTls;

/**
 * Starts a member with TLS, and fails the start if TLS cannot be enabled.
 */
public final class TlsMember {

	private static final Log logger = LogFactory.getLog(TlsMember.class);

	private static final String ENCRYPTED = "processhub.tls";

	private static final String SETTINGS = "processhub.tls.settings";

	private TlsMember() {
	}

	public static HazelcastInstance start(Config config, NodeTls tls) {
		return start(config, tls,
				(context) -> HazelcastInstanceFactory.newHazelcastInstance(config, config.getInstanceName(), context));
	}

	static HazelcastInstance start(Config config, NodeTls tls, Function<NodeContext, HazelcastInstance> hazelcast) {
		if (MemberNodeContext.isEnterprise(config)) {
			throw HazelcastClusterTlsException.enterprise();
		}
		logOtherPorts(config);
		TlsNodeContext context = new TlsNodeContext(tls);
		ListenerConfig guard = new ListenerConfig(new Guard(context, tls));
		config.addListenerConfig(guard);
		try {
			HazelcastInstance instance = hazelcast.apply(context);
			if (!context.isVerified()) {
				instance.getLifecycleService().terminate();
				throw HazelcastClusterTlsException.unsupported(null);
			}
			instance.getUserContext().put(ENCRYPTED, true);
			return instance;
		}
		finally {
			config.getListenerConfigs().remove(guard);
		}
	}

	public static boolean isEncrypted(HazelcastInstance instance) {
		return instance.getUserContext().containsKey(ENCRYPTED);
	}

	/**
	 * Return whether a member, which may still be starting, accepts connections with TLS.
	 */
	public static boolean acceptsTls(HazelcastInstance instance) {
		return instance.getUserContext().containsKey(SETTINGS);
	}

	/**
	 * Return whether a member, which may still be starting, connects to an address with
	 * TLS. May block briefly.
	 */
	public static boolean connectsWithTls(HazelcastInstance instance, Address address) {
		return instance.getUserContext().get(SETTINGS) instanceof NodeTls tls
				&& tls.connectsWithTls(MemberAddresses.format(address)).join();
	}

	/**
	 * Return whether a member requires a certificate from the node table when it connects
	 * to an address. May block briefly.
	 */
	public static boolean checksPublishedCertificate(HazelcastInstance instance, Address address) {
		return instance.getUserContext().get(SETTINGS) instanceof NodeTls tls && tls.isGenerated()
				&& connectsWithTls(instance, address);
	}

	private static void logOtherPorts(Config config) {
		AdvancedNetworkConfig network = config.getAdvancedNetworkConfig();
		if (network.isEnabled()) {
			network.getEndpointConfigs()
				.keySet()
				.stream()
				.filter((port) -> !TlsNodeContext.encrypts(port))
				.forEach(
						(port) -> logger.warn(("The %s port of the Hazelcast member has no TLS: whoever reaches it can "
								+ "read and change the data of the cluster")
							.formatted(port.getType())));
		}
		else {
			logger.warn("The Hazelcast member has one port for members and clients. Clients cannot use it once it "
					+ "requires TLS: give them a port of their own, with Hazelcast's advanced network configuration");
		}
		JoinConfig join = network.isEnabled() ? network.getJoin() : config.getNetworkConfig().getJoin();
		if (join.getMulticastConfig().isEnabled() || join.isAutoDetectionEnabled()) {
			logger.warn("The Hazelcast member may look for others by multicast, which is neither encrypted nor "
					+ "authenticated: list the members instead");
		}
	}

	/**
	 * Aborts the start of a member if Hazelcast has not requested the TLS handlers from
	 * the {@link TlsNodeContext}, because the member would then communicate in plain
	 * text. The check runs in {@code setHazelcastInstance}, before the member accepts or
	 * opens any connection.
	 */
	private record Guard(TlsNodeContext context, NodeTls tls) implements HazelcastInstanceAware, LifecycleListener {

		@Override
		public void setHazelcastInstance(HazelcastInstance instance) {
			if (!this.context.isUsed()) {
				throw HazelcastClusterTlsException.unsupported(null);
			}
			instance.getUserContext().put(SETTINGS, this.tls);
		}

		@Override
		public void stateChanged(LifecycleEvent event) {
		}

	}

}
