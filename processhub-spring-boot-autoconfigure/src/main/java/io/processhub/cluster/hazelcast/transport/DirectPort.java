/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.direct.Contacts.Contact;
import io.processhub.cluster.direct.DirectSettings;
import io.processhub.cluster.hazelcast.MemberAddresses;
import io.processhub.cluster.hazelcast.discovery.MemberPortCheck;

/**
 * Opens the port for direct connections, on the address under which other members know
 * this member, or behind that address if it is a public one.
 */
public final class DirectPort {

	/**
	 * The default offset from the cluster port, which makes a separate port setting
	 * unnecessary.
	 */
	private static final int PORT_OFFSET = 100;

	private static final int ATTEMPTS = 20;

	private static final int MAX_PORT = 65_535;

	private static final String ANY = "0.0.0.0";

	private DirectPort() {
	}

	/**
	 * Open the port.
	 * @return the connection details of this member, or {@code null} if it cannot accept
	 * connections
	 */
	public static @Nullable Contact open(HazelcastInstance instance, DirectSettings settings) {
		Address address = instance.getCluster().getLocalMember().getAddress();
		boolean everywhere = !"false".equals(instance.getConfig().getProperty("hazelcast.socket.bind.any"));
		ServerSocketEndpointConfig published = MemberAddresses.publishedEndpoint(instance.getConfig());
		if (published != null && (everywhere || published.getInterfaces().isEnabled())) {
			String host = everywhere ? ANY
					: MemberPortCheck.local(published.getInterfaces().getInterfaces()).getHostAddress();
			return listen(settings, host, published.isPortAutoIncrement() ? address.getPort() : published.getPort(),
					address.getPort());
		}
		// Listen on the member's address if a local interface has it. Otherwise, as
		// behind NAT, listen on all interfaces, but only if Hazelcast does so too.
		String host = isLocal(address) ? address.getHost() : everywhere ? ANY : null;
		return (host != null) ? listen(settings, host, address.getPort(), address.getPort()) : null;
	}

	/**
	 * Listen on a host. The default port is expected at the same distance from the
	 * cluster port on both sides of a NAT. A configured port must be published under its
	 * own number, which allows for any other assignment of ports.
	 */
	private static @Nullable Contact listen(DirectSettings settings, String host, int clusterPort,
			int publicClusterPort) {
		if (settings.port() != 0) {
			return settings.links().listen(host, settings.port(), 1);
		}
		int attempts = Math.min(ATTEMPTS, MAX_PORT - PORT_OFFSET - Math.max(clusterPort, publicClusterPort) + 1);
		Contact local = (attempts > 0) ? settings.links().listen(host, clusterPort + PORT_OFFSET, attempts) : null;
		return (local != null) ? new Contact(host, local.port() - clusterPort + publicClusterPort, local.secret())
				: null;
	}

	private static boolean isLocal(Address address) {
		try {
			InetAddress host = address.getInetAddress();
			return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
