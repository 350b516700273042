/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeRegistration.Snapshot;
import io.processhub.cluster.NodeTable.Row;

/**
 * Configures a member to find other members in the node table.
 */
public final class NodeTableDiscovery {

	/**
	 * The member attribute that holds the id of the member's row.
	 */
	static final String ROW_ID = "processhub.node-row";

	private static final Log logger = LogFactory.getLog(NodeTableDiscovery.class);

	private NodeTableDiscovery() {
	}

	/**
	 * Return the address to listen on if none is configured.
	 */
	public static String listenAddress(NodeRegistration registration) {
		return ListenAddress.choose(registration.databaseUrl());
	}

	/**
	 * Create the discovery. Configured members or Kubernetes pods are searched in
	 * addition to the table, so that a cluster can change its discovery in a rolling
	 * deployment.
	 */
	public static OpenPortDiscovery create(Config config, ClusterSettings settings, NodeRegistration registration) {
		OpenPortDiscovery discovery = configuredHosts(config, settings)
			.with(() -> mergeCandidates(registration.snapshot()));
		publishRowId(config, registration);
		MergeTargetVerifier verifier = new MergeTargetVerifier(registration);
		config.addListenerConfig(new ListenerConfig(verifier));
		config.addListenerConfig(
				new ListenerConfig(NodeTableJoiner.installer(registration, discovery, verifier, settings.nodeName())));
		return discovery;
	}

	/**
	 * Let other members see which row of the node table belongs to a member, and let
	 * starting nodes ask whether they share its table. A second call has no effect.
	 */
	public static void publishRowId(Config config, NodeRegistration registration) {
		if (config.getMemberAttributeConfig().getAttribute(ROW_ID) == null) {
			config.getMemberAttributeConfig().setAttribute(ROW_ID, registration.id());
			config.addListenerConfig(new ListenerConfig(DatabaseInquiryHandler.installer(registration)));
		}
	}

	static boolean isMember(Cluster cluster, String rowId) {
		return cluster.getMembers().stream().anyMatch((member) -> rowId.equals(member.getAttribute(ROW_ID)));
	}

	private static OpenPortDiscovery configuredHosts(Config config, ClusterSettings settings) {
		if (!settings.members().isEmpty()) {
			return OpenPortDiscovery.ofMembers(settings);
		}
		return settings.kubernetes().equals(new ClusterSettings.Kubernetes(null, null, null))
				? new OpenPortDiscovery(MemberHosts.none(), null) : KubernetesDiscovery.create(config, settings);
	}

	/**
	 * Return the addresses at which a running member searches for the other side of a
	 * partition. The address in a stale row may have passed to another cluster with the
	 * same name, so it is contacted only if the row has a certificate.
	 * @see MergeTargetVerifier
	 */
	static List<Address> mergeCandidates(Snapshot table) {
		return table.rows()
			.stream()
			.filter((row) -> row.node().certificate() != null || table.mayBeRunning(row))
			.flatMap((row) -> addresses(row).stream())
			.toList();
	}

	static List<Address> addresses(Row row) {
		List<Address> addresses = new ArrayList<>();
		for (String address : row.node().addresses()) {
			try {
				int colon = address.lastIndexOf(':');
				InetSocketAddress parsed = InetSocketAddress.createUnresolved(address.substring(0, Math.max(0, colon)),
						Integer.parseInt(address.substring(colon + 1)));
				addresses.add(new Address(parsed.getHostString(), parsed.getPort()));
			}
			catch (UnknownHostException | IllegalArgumentException ex) {
				logger.debug("Ignoring the invalid address '" + address + "' in the node table", ex);
			}
		}
		return addresses;
	}

}
