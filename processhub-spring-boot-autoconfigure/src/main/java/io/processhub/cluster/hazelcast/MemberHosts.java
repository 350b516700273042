/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.hazelcast.cluster.Address;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * The hosts on which members are looked for. One whose name cannot be resolved just now
 * is looked for where it was last: while the network is cut the name service may be out
 * of reach as well, and its failures are remembered for a while. Thread-safe.
 */
final class MemberHosts {

	private static final Log logger = LogFactory.getLog(MemberHosts.class);

	private final List<String> hosts;

	private final int port;

	private final int portCount;

	private final NameService names;

	private final Map<String, List<InetAddress>> known = new ConcurrentHashMap<>();

	private volatile Set<Address> designated = Set.of();

	private final Set<String> unknown = ConcurrentHashMap.newKeySet();

	/**
	 * Create a list of hosts.
	 * @param hosts names or addresses, with a port or without; none if all members are on
	 * the host of this one
	 * @param port the first port of a host without one
	 * @param portCount how many ports such a host has
	 * @param names tells the addresses of a name
	 */
	MemberHosts(List<String> hosts, int port, int portCount, NameService names) {
		this.hosts = hosts;
		this.port = port;
		this.portCount = portCount;
		this.names = names;
	}

	/**
	 * Return where members may be. May block for as long as the name service takes.
	 * @param own the address of this member, where the others are if no host is named
	 * @return the addresses, each port of a host with the others of it
	 */
	Set<Address> candidates(String own) {
		Set<Address> candidates = new LinkedHashSet<>();
		Set<Address> firstPorts = new HashSet<>();
		for (String host : this.hosts.isEmpty() ? List.of(own) : this.hosts) {
			int colon = host.lastIndexOf(':');
			boolean hasPort = colon > 0 && (host.indexOf(':') == colon || host.charAt(colon - 1) == ']');
			String name = (hasPort ? host.substring(0, colon) : host).replaceAll("[\\[\\]]", "");
			int first = hasPort ? Integer.parseInt(host.substring(colon + 1)) : this.port;
			for (InetAddress address : addresses(name, own.indexOf(':') >= 0)) {
				if (hasPort || !searchesRanges() || !isSameHost(address, own)) {
					firstPorts.add(new Address(address, first));
				}
				for (int i = 0; i < (hasPort ? 1 : this.portCount); i++) {
					candidates.add(new Address(address, first + i));
				}
			}
		}
		this.designated = firstPorts;
		return candidates;
	}

	/**
	 * Return whether the configuration designates a candidate as the address of a member,
	 * rather than as one port of a range. The first port of another host counts, because
	 * a member listens there unless that port is taken.
	 */
	boolean isDesignated(Address candidate) {
		return this.designated.contains(candidate);
	}

	boolean searchesRanges() {
		return this.portCount > 1;
	}

	static boolean isSameHost(InetAddress address, String own) {
		return address.isLoopbackAddress() || address.getHostAddress().equals(own);
	}

	NameService names() {
		return this.names;
	}

	/**
	 * Return the names that have been looked up, but had no address yet.
	 */
	Set<String> unknown() {
		return Set.copyOf(this.unknown);
	}

	/**
	 * Return the addresses of a host, which are those of the kind that this member has
	 * itself if there are any.
	 */
	private List<InetAddress> addresses(String name, boolean ipv6) {
		try {
			List<InetAddress> all = List.of(this.names.resolve(name));
			List<InetAddress> preferred = all.stream()
				.filter((address) -> address instanceof Inet6Address == ipv6)
				.toList();
			List<InetAddress> addresses = preferred.isEmpty() ? all : preferred;
			this.known.put(name, addresses);
			this.unknown.remove(name);
			return addresses;
		}
		catch (UnknownHostException ex) {
			List<InetAddress> last = this.known.getOrDefault(name, List.of());
			if (last.isEmpty()) {
				this.unknown.add(name);
			}
			logger.debug("Host '" + name + "' of the member list is not known; looking at " + last, ex);
			return last;
		}
	}

	/**
	 * Tells the addresses of a name.
	 */
	@FunctionalInterface
	interface NameService {

		/**
		 * Return all addresses of a host.
		 * @param name its name, or an address
		 * @throws UnknownHostException if the name is not known
		 */
		InetAddress[] resolve(String name) throws UnknownHostException;

		/**
		 * Check before the start of a member that addresses will be told.
		 */
		default void check() {
		}

		/**
		 * Return the zone of a host.
		 * @param address its address
		 * @return the zone, or {@code null} if it is not known
		 * @throws UnknownHostException if a name is not known
		 */
		default @Nullable String zoneOf(InetAddress address) throws UnknownHostException {
			return null;
		}

	}

}
