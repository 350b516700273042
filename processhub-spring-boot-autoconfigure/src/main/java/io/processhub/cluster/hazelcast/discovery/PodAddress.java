/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import com.hazelcast.config.Config;
import com.hazelcast.config.EndpointConfig;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.hazelcast.MemberAddresses;

/**
 * Finds the address under which other pods know this pod. A pod may have both an IPv4 and
 * an IPv6 address, and may be attached to additional networks. Kubernetes lists the
 * addresses in the hosts file, starting with the primary one, which has the IP family
 * that services use by default.
 */
public final class PodAddress {

	private static final Log logger = LogFactory.getLog(PodAddress.class);

	private static final Path HOSTS = Path.of("/etc/hosts");

	private PodAddress() {
	}

	/**
	 * Bind a member to the address of this pod. If the pod has no address that other pods
	 * can reach, Hazelcast chooses a non-loopback address itself.
	 */
	public static void bind(Config config, EndpointConfig endpoint) {
		InetAddress address = find();
		if (address != null) {
			MemberAddresses.listen(config, endpoint, address.getHostAddress());
		}
	}

	static @Nullable InetAddress find() {
		try {
			return find(HOSTS, InetAddress.getLocalHost());
		}
		catch (IOException ex) {
			logger.debug("The host name has no address", ex);
			return null;
		}
	}

	/**
	 * Find the address of a pod.
	 * @param hosts the hosts file
	 * @param local the host name of the pod, with the address that Java prefers
	 * @return the first address that other pods can reach, or {@code null} if there is
	 * none
	 */
	static @Nullable InetAddress find(Path hosts, InetAddress local) throws IOException {
		List<InetAddress> addresses = new ArrayList<>();
		for (String line : Files.isReadable(hosts) ? Files.readAllLines(hosts) : List.<String>of()) {
			List<String> names = Arrays.asList(line.replaceFirst("#.*", "").strip().split("\\s+"));
			if (names.lastIndexOf(local.getHostName()) > 0) {
				addresses.add(InetAddress.getByName(names.get(0)));
			}
		}
		addresses.add(local);
		return addresses.stream()
			.filter((address) -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
			.findFirst()
			.orElse(null);
	}

}
