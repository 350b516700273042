/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.cluster.ClusterSettings.PublicAddress;

/**
 * Parses the property {@value #PROPERTY}. A host name is resolved here, because nodes
 * compare addresses as text, and the addresses of {@code members} are resolved too.
 */
final class PublicAddressParser {

	private static final String PROPERTY = "processhub.cluster.public-address";

	private static final String SYNTAX = "Use the address at which other nodes reach this one, such as 10.0.0.11, "
			+ "host-1.example.org:15701 or [fd00::11]:15701.";

	/**
	 * A host, which is in brackets or has no colon, and an optional port. Any other value
	 * can only be an IPv6 address without a port.
	 */
	private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[([^\\]]*)]|([^:]*))(?::([^:]*))?");

	private static final Pattern IPV4 = Pattern.compile("(0|[1-9]\\d*)(\\.(0|[1-9]\\d*)){3}");

	private static final Pattern HOST_NAME = Pattern.compile("(?![\\d.]+$)[\\w-]+(\\.[\\w-]+)*\\.?");

	private PublicAddressParser() {
	}

	static PublicAddress parse(String value, NameService names) {
		if (value.contains("${")) {
			throw invalid(value, "it has a placeholder that is not defined", "Set the variable, or give it a default.");
		}
		if (value.contains("/")) {
			throw invalid(value, "it is a URL or a network, not a host", SYNTAX);
		}
		if (value.contains(",") || value.chars().anyMatch(Character::isWhitespace)) {
			throw invalid(value, "a node has only one public address, which contains no blanks", SYNTAX);
		}
		Matcher parts = HOST_AND_PORT.matcher(value);
		if (!parts.matches()) {
			return new PublicAddress(host(value, value, names), null);
		}
		Integer port = port(value, parts.group(3));
		return new PublicAddress(host(value, (parts.group(1) != null) ? parts.group(1) : parts.group(2), names), port);
	}

	private static @Nullable Integer port(String value, @Nullable String port) {
		if (port == null) {
			return null;
		}
		if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535) {
			throw invalid(value, "its port is not a number from 1 to 65535", SYNTAX);
		}
		return Integer.valueOf(port);
	}

	private static InetAddress host(String value, String host, NameService names) {
		if (host.isEmpty()) {
			throw invalid(value, "it has no host", SYNTAX);
		}
		InetAddress address = HOST_NAME.matcher(host).matches() ? resolve(value, host, names) : literal(value, host);
		if (address.isAnyLocalAddress() || address.isMulticastAddress() || address.isLinkLocalAddress()
				|| host.contains("%")) {
			throw invalid(value, "other machines cannot connect to " + address.getHostAddress(), SYNTAX);
		}
		return address;
	}

	private static InetAddress literal(String value, String host) {
		String reason = "'%s' is neither a host name nor an IP address".formatted(host);
		// The JDK would also accept abbreviations, and read 10.1 as 10.0.0.1
		if (!host.contains(":") && !IPV4.matcher(host).matches()) {
			throw invalid(value, reason, SYNTAX);
		}
		try {
			return InetAddress.ofLiteral(host);
		}
		catch (IllegalArgumentException ex) {
			throw invalid(value, reason, SYNTAX);
		}
	}

	private static InetAddress resolve(String value, String host, NameService names) {
		try {
			InetAddress[] addresses = names.resolve(host);
			return Stream.of(addresses)
				.filter((address) -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
				.findFirst()
				.orElse(addresses[0]);
		}
		catch (UnknownHostException ex) {
			throw invalid(value, "this node cannot resolve the name '%s'".formatted(host),
					"Correct the name, or use the IP address.");
		}
	}

	static InvalidHubPropertyException invalid(String value, String reason, String action) {
		return new InvalidHubPropertyException(PROPERTY,
				"The value '%s' of the property '%s' is not valid: %s.".formatted(value, PROPERTY, reason), action,
				null);
	}

	/**
	 * Resolves host names.
	 */
	@FunctionalInterface
	interface NameService {

		InetAddress[] resolve(String name) throws UnknownHostException;

	}

}
