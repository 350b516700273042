/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.net.Inet6Address;
import java.util.Collection;
import java.util.stream.Collectors;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.EndpointConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.instance.EndpointQualifier;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.ClusterSettings.PublicAddress;

/**
 * Utilities for the network addresses of members.
 */
public final class MemberAddresses {

	public static final String LOOPBACK = "127.0.0.1";

	private MemberAddresses() {
	}

	/**
	 * Format an address as {@code host:port}.
	 */
	public static String format(Address address) {
		return address.getHost() + ":" + address.getPort();
	}

	public static String format(Collection<Address> addresses) {
		return addresses.stream().map(MemberAddresses::format).sorted().collect(Collectors.joining(", "));
	}

	/**
	 * Bind a member to an address. For an IPv6 address this also turns off Hazelcast's
	 * preference for IPv4, which would make it ignore the address.
	 */
	public static void listen(Config config, EndpointConfig endpoint, String address) {
		endpoint.getInterfaces().setEnabled(true).addInterface(address.replaceAll("[\\[\\]]", ""));
		if (address.indexOf(':') >= 0) {
			config.setProperty("hazelcast.prefer.ipv4.stack", "false");
		}
	}

	/**
	 * Set the address under which other members know a member.
	 */
	public static void publish(ServerSocketEndpointConfig endpoint, PublicAddress address) {
		String host = address.host().getHostAddress();
		endpoint.setPublicAddress((address.port() == null) ? host
				: ((address.host() instanceof Inet6Address) ? "[" + host + "]" : host) + ":" + address.port());
	}

	/**
	 * Return the endpoint of a member that has a public address in its advanced network
	 * configuration, or {@code null} for any other member.
	 */
	public static @Nullable ServerSocketEndpointConfig publishedEndpoint(Config config) {
		AdvancedNetworkConfig network = config.getAdvancedNetworkConfig();
		return (network.isEnabled()
				&& network.getEndpointConfigs()
					.get(EndpointQualifier.MEMBER) instanceof ServerSocketEndpointConfig endpoint
				&& endpoint.getPublicAddress() != null) ? endpoint : null;
	}

}
