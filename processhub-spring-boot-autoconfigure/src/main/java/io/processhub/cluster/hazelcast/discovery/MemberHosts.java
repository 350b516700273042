/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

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
 * The hosts to search for members. If a host name cannot be resolved, its last known
 * addresses are used, because DNS may be unreachable during a network partition as well,
 * and failed lookups are cached for some time. Thread-safe.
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
	 * @param hosts host names or addresses with an optional port, or an empty list if all
	 * members run on the local host
	 * @param port the first port to search on a host that is listed without a port
	 * @param portCount the number of ports to search on such a host
	 * @param names the resolver for host names
	 */
	MemberHosts(List<String> hosts, int port, int portCount, NameService names) {
		this.hosts = hosts;
		this.port = port;
		this.portCount = portCount;
		this.names = names;
	}

	/**
	 * Return a list that has no candidates.
	 */
	static MemberHosts none() {
		return new MemberHosts(List.of(), 0, 0, (name) -> new InetAddress[0]);
	}

	/**
	 * Return the addresses at which members may listen. May block during name resolution.
	 * @param own the address of this member, which is searched if no hosts are configured
	 * @return the addresses, grouped by host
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
	 * Return whether a member is expected at an address, as opposed to an address that is
	 * merely part of a searched port range. That is the case for a configured host with
	 * an explicit port, or with only one port to search. It is also the case for the
	 * first port of the range on a remote host, because a member listens there unless
	 * that port is taken.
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
	 * Return the host names that have been looked up, but have never been resolved.
	 */
	Set<String> unknown() {
		return Set.copyOf(this.unknown);
	}

	/**
	 * Resolve a host name, preferring the addresses of the same family (IPv4 or IPv6) as
	 * the address of this member.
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
	 * Resolves host names to addresses.
	 */
	@FunctionalInterface
	interface NameService {

		/**
		 * Return all addresses of a host.
		 * @param name a host name or an IP address
		 * @throws UnknownHostException if the name cannot be resolved
		 */
		InetAddress[] resolve(String name) throws UnknownHostException;

		/**
		 * Check that lookups work, before a member starts.
		 */
		default void check() {
		}

		/**
		 * Return the zone of the host with the given address, or {@code null} if it is
		 * not known.
		 * @throws UnknownHostException if a host name cannot be resolved
		 */
		default @Nullable String zoneOf(InetAddress address) throws UnknownHostException {
			return null;
		}

	}

}
