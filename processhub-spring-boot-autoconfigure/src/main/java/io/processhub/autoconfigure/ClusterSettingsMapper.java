/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.bind.PropertyChecks;
import io.processhub.cluster.ClusterName;
import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.ClusterSettings.PublicAddress;

/**
 * Validates {@link ClusterProperties} and maps them to {@link ClusterSettings}.
 */
final class ClusterSettingsMapper {

	private static final Log logger = LogFactory.getLog(ClusterSettingsMapper.class);

	private static final String PREFIX = "processhub.cluster.";

	private static final String KUBERNETES = PREFIX + "kubernetes.";

	private static final Pattern DNS_NAME = Pattern.compile("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*\\.?");

	/**
	 * A valid name of a Kubernetes service or namespace (a DNS label).
	 */
	private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?");

	private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

	private ClusterSettingsMapper() {
	}

	static ClusterSettings map(ClusterProperties properties, @Nullable String nodeName,
			Collection<String> applicationPackages, @Nullable String application) {
		String name = ClusterName.of(properties.name());
		PropertyChecks.hasText(PREFIX + "name", name);
		PropertyChecks.between(PREFIX + "port", properties.port(), 1, 65_535);
		PropertyChecks.atLeast(PREFIX + "port-count", properties.portCount(), 1);
		PropertyChecks.between(PREFIX + "backup-count", properties.backupCount(), 0, 6);
		for (int i = 0; i < properties.members().size(); i++) {
			member(PREFIX + "members[" + i + "]", properties.members().get(i));
		}
		Discovery discovery = Objects.requireNonNullElse(properties.discovery(), Discovery.TCP_IP);
		PublicAddress publicAddress = publicAddress(properties, discovery);
		// A published port leads to one port only
		boolean autoIncrement = properties.portAutoIncrement()
				&& (publicAddress == null || publicAddress.port() == null);
		return new ClusterSettings(name, properties.port(), autoIncrement, properties.portCount(),
				properties.networkInterface(), publicAddress, properties.members(), discovery,
				detection(properties.failureDetection()), nodeName,
				allowed(properties.deserialization(), applicationPackages), properties.backupCount(),
				threads(properties.threads()), application, kubernetes(properties, discovery));
	}

	private static @Nullable PublicAddress publicAddress(ClusterProperties properties, Discovery discovery) {
		String value = properties.publicAddress();
		if (value == null || discovery == Discovery.NONE) {
			return null;
		}
		if (discovery == Discovery.KUBERNETES) {
			throw PublicAddressParser.invalid(value, "the discovery 'kubernetes' finds pods at their own addresses",
					"Remove the property, or use the discovery 'jdbc' or 'tcp-ip'.");
		}
		PublicAddress address = PublicAddressParser.parse(value, InetAddress::getAllByName);
		String networkInterface = properties.networkInterface();
		// A node that listens on the loopback address may be reached through a tunnel
		if (address.host().isLoopbackAddress()
				&& (networkInterface == null || !DeploymentCheck.isLoopback(networkInterface))) {
			throw PublicAddressParser.invalid(value,
					"at the loopback address %s, each node would only reach itself"
						.formatted(address.host().getHostAddress()),
					"Use the IP address of the machine that publishes the ports.");
		}
		return address;
	}

	private static ClusterSettings.Kubernetes kubernetes(ClusterProperties properties, Discovery discovery) {
		String dns = textOf(properties.kubernetes().serviceDns());
		String service = textOf(properties.kubernetes().serviceName());
		String namespace = textOf(properties.kubernetes().namespace());
		if (dns != null && !DNS_NAME.matcher(dns).matches()) {
			throw new InvalidHubPropertyException(KUBERNETES + "service-dns", dns,
					"Use the DNS name of a headless service, such as hub.default.svc.cluster.local. Its pods must "
							+ "use the port that '%sport' sets.".formatted(PREFIX));
		}
		label(KUBERNETES + "service-name", service);
		label(KUBERNETES + "namespace", namespace);
		if (dns != null && service != null) {
			throw new InvalidHubPropertyException(KUBERNETES + "service-dns",
					"The properties '%1$sservice-dns' and '%1$sservice-name' are both set, but exclude each other."
						.formatted(KUBERNETES),
					"Remove 'service-name' to ask the DNS, which needs no permissions, or 'service-dns' to ask the API of "
							+ "Kubernetes.",
					null);
		}
		if ((dns != null || service != null) && discovery == Discovery.TCP_IP) {
			logger.warn(
					("The properties under '%s' have no effect, as '%2$sdiscovery' is 'tcp-ip': set it to 'kubernetes' "
							+ "to find members that way")
						.formatted(PREFIX + "kubernetes", PREFIX));
		}
		return new ClusterSettings.Kubernetes(dns, service, namespace);
	}

	private static @Nullable String textOf(@Nullable String value) {
		return StringUtils.hasText(value) ? value.strip() : null;
	}

	private static void label(String property, @Nullable String value) {
		if (value != null && !LABEL.matcher(value).matches()) {
			throw new InvalidHubPropertyException(property, value,
					"Use the name alone, which has only lower-case letters, digits and hyphens.");
		}
	}

	private static void member(String property, String member) {
		int colon = member.lastIndexOf(':');
		boolean hasPort = colon > 0 && (member.indexOf(':') == colon || member.charAt(colon - 1) == ']');
		if (!StringUtils.hasText(member) || (hasPort && !PORT.matcher(member.substring(colon + 1)).matches())) {
			throw new InvalidHubPropertyException(property, member,
					"Use a name or an address, with a port or without, such as 10.0.0.11 or node-1:5701.");
		}
	}

	private static ClusterSettings.Detection detection(ClusterProperties.Detection properties) {
		String prefix = PREFIX + "failure-detection.";
		PropertyChecks.positive(prefix + "heartbeat-interval", properties.heartbeatInterval());
		PropertyChecks.positive(prefix + "max-no-heartbeat", properties.maxNoHeartbeat());
		PropertyChecks.positive(prefix + "connection-monitor-interval", properties.connectionMonitorInterval());
		PropertyChecks.atLeast(prefix + "connection-monitor-max-faults", properties.connectionMonitorMaxFaults(), 0);
		PropertyChecks.positive(prefix + "merge-first-run-delay", properties.mergeFirstRunDelay());
		PropertyChecks.positive(prefix + "merge-next-run-delay", properties.mergeNextRunDelay());
		ClusterSettings.Detection detection = ClusterSettings.Detection.of(properties.preset(),
				properties.heartbeatInterval(), properties.maxNoHeartbeat(), properties.connectionMonitorInterval(),
				properties.connectionMonitorMaxFaults(), properties.mergeFirstRunDelay(),
				properties.mergeNextRunDelay());
		if (detection.maxNoHeartbeat().compareTo(detection.heartbeatInterval()) <= 0) {
			throw new InvalidHubPropertyException(prefix + "max-no-heartbeat",
					"The property '%1$smax-no-heartbeat' is not longer than '%1$sheartbeat-interval'."
						.formatted(prefix),
					"Make it several times as long.", null);
		}
		return detection;
	}

	private static ClusterSettings.Threads threads(ClusterProperties.Threads properties) {
		String prefix = PREFIX + "threads.";
		PropertyChecks.atLeast(prefix + "control", properties.control(), 1);
		PropertyChecks.atLeast(prefix + "messages", properties.messages(), 1);
		PropertyChecks.atLeast(prefix + "io", properties.io(), 1);
		PropertyChecks.atLeast(prefix + "operations", properties.operations(), 1);
		PropertyChecks.atLeast(prefix + "generic", properties.generic(), 1);
		return new ClusterSettings.Threads(properties.control(), properties.messages(), properties.io(),
				properties.operations(), properties.generic());
	}

	private static List<String> allowed(ClusterProperties.Deserialization properties,
			Collection<String> applicationPackages) {
		List<String> prefixes = new ArrayList<>();
		applicationPackages.forEach((name) -> prefixes.add(prefix(name)));
		properties.allowedPackages().forEach((name) -> prefixes.add(prefix(name)));
		return prefixes;
	}

	private static String prefix(String packageName) {
		return packageName.endsWith(".") ? packageName : packageName + ".";
	}

}
