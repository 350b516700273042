/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.hazelcast.MemberAddresses;

/**
 * Chooses the address on which a node listens if nodes find each other through the
 * database. All nodes reach the database, so the network that leads there is the one that
 * they most likely share.
 */
final class ListenAddress {

	private static final Log logger = LogFactory.getLog(ListenAddress.class);

	private static final Pattern EMBEDDED = Pattern.compile("jdbc:h2:(?!tcp:|ssl:)");

	private static final Pattern AUTHORITY = Pattern.compile("[^?;/]*//([^/?;]*)");

	/**
	 * A host in the key-value syntax of MySQL and MariaDB.
	 */
	private static final Pattern HOST_PROPERTY = Pattern.compile("\\bhost\\s*=\\s*\\[?([^,)\\]\\s]+)");

	private static final Pattern HOST = Pattern.compile("(?:.*@)?(?:\\[+([^\\]]*:[^\\]]*:[^\\]]*)]|\\[?([\\w.-]+))");

	private ListenAddress() {
	}

	static String choose(@Nullable String url) {
		return choose(url, ListenAddress::sourceAddresses, () -> isContainer() ? containerAddress() : null);
	}

	/**
	 * Choose the address.
	 * @param url the JDBC URL, or {@code null} if it is not known
	 * @param routes returns the local addresses from which a host is reached
	 * @param container returns the address of the container, or {@code null} outside of
	 * one
	 */
	static String choose(@Nullable String url, Function<String, List<InetAddress>> routes,
			Supplier<@Nullable InetAddress> container) {
		if (url == null || EMBEDDED.matcher(url).lookingAt()) {
			return MemberAddresses.LOOPBACK;
		}
		Optional<InetAddress> routed = hosts(url).stream()
			.flatMap((host) -> routes.apply(host).stream())
			.filter(ListenAddress::isRoutable)
			.findFirst();
		InetAddress address = routed.isPresent() ? routed.get() : container.get();
		return (address != null) ? address.getHostAddress().replaceFirst("%.*", "") : MemberAddresses.LOOPBACK;
	}

	static List<String> hosts(String url) {
		Matcher authority = AUTHORITY.matcher(url);
		if (!authority.lookingAt()) {
			return List.of();
		}
		String hosts = authority.group(1);
		if (HOST_PROPERTY.matcher(hosts).find()) {
			return HOST_PROPERTY.matcher(hosts).results().map((host) -> host.group(1)).toList();
		}
		return Arrays.stream(hosts.split(","))
			.map((host) -> HOST.matcher(host.strip()))
			.filter(Matcher::lookingAt)
			.map((host) -> (host.group(1) != null) ? host.group(1) : host.group(2))
			.toList();
	}

	/**
	 * Look up the routes to a host. Connecting a datagram socket selects a route without
	 * sending anything.
	 */
	static List<InetAddress> sourceAddresses(String host) {
		List<InetAddress> sources = new ArrayList<>();
		try {
			for (InetAddress target : InetAddress.getAllByName(host)) {
				try (DatagramSocket socket = new DatagramSocket()) {
					socket.connect(new InetSocketAddress(target, 9));
					sources.add(socket.getLocalAddress());
				}
				catch (IOException | UnsupportedAddressTypeException ex) {
					logger.debug("There is no route to the database at " + target, ex);
				}
			}
		}
		catch (UnknownHostException ex) {
			logger.debug("A host of the database has no address", ex);
		}
		return sources;
	}

	private static boolean isContainer() {
		return Stream.of("/.dockerenv", "/run/.containerenv").map(Path::of).anyMatch(Files::exists)
				|| Stream.of("KUBERNETES_SERVICE_HOST", "ECS_CONTAINER_METADATA_URI_V4", "CF_INSTANCE_GUID")
					.anyMatch((name) -> System.getenv(name) != null);
	}

	private static @Nullable InetAddress containerAddress() {
		List<InetAddress> addresses = new ArrayList<>();
		try {
			for (NetworkInterface candidate : NetworkInterface.networkInterfaces()
				.sorted(Comparator.comparing(NetworkInterface::getIndex))
				.toList()) {
				if (candidate.isUp() && !candidate.isLoopback()) {
					candidate.inetAddresses().filter(ListenAddress::isRoutable).forEach(addresses::add);
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		InetAddress primary = (addresses.size() > 1) ? PodAddress.find() : null;
		return addresses.contains(primary) ? primary
				: addresses.stream().min(Comparator.comparing(Inet6Address.class::isInstance)).orElse(null);
	}

	private static boolean isRoutable(InetAddress address) {
		return !address.isLoopbackAddress() && !address.isLinkLocalAddress() && !address.isAnyLocalAddress();
	}

}
