/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.direct.Contacts.Contact;
import io.processhub.cluster.direct.DirectSettings;

/**
 * Opens the port for direct connections, on the address under which other members know
 * this member.
 */
public final class DirectPort {

	/**
	 * The default offset from the cluster port, which makes a separate port setting
	 * unnecessary.
	 */
	private static final int PORT_OFFSET = 100;

	private static final int ATTEMPTS = 20;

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
		// Listen on the member's address if a local interface has it. Otherwise, as
		// behind NAT, listen on all interfaces, but only if Hazelcast does so too.
		String host = isLocal(address) ? address.getHost() : everywhere ? ANY : null;
		if (host == null) {
			return null;
		}
		return (settings.port() != 0) ? settings.links().listen(host, settings.port(), 1)
				: settings.links().listen(host, address.getPort() + PORT_OFFSET, ATTEMPTS);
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
