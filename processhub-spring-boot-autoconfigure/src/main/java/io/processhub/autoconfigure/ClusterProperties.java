/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.util.StringUtils;

import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.ClusterSettings.FailureDetection;
import io.processhub.cluster.tls.TlsMode;

/**
 * Properties of the membership in the cluster. If the hubs use the application's
 * Hazelcast instance, only those of direct messages, the zone and the labels have an
 * effect.
 *
 * @param name Name of the cluster, which must be the same on all nodes. By default
 * 'processhub', or on the loopback address 'processhub-' and the name of the application.
 * @param port Port to listen on, or the first port to try if 'port-auto-increment' is
 * true.
 * @param portAutoIncrement Whether to try the next port if one is in use.
 * @param portCount Number of ports to try, and to search on each host that is listed
 * without a port.
 * @param networkInterface IPv4 or IPv6 address to listen on, which may have wildcards
 * such as '10.3.*.*'. By default the loopback address, with the discovery 'kubernetes'
 * the primary address of the pod, and with 'multicast' any address.
 * @param members Hosts to search for other members, as 'host' or 'host:port'. A name may
 * have several addresses. By default the address of this node.
 * @param discovery How members find each other. With 'none', this node stays alone.
 * @param kubernetes Service whose pods are the members, for the discovery 'kubernetes'.
 * @param failureDetection When a member is considered dead.
 * @param deserialization Classes that may be read with Java serialization.
 * @param backupCount Number of backups of the process directory, from 0 to 6. As many
 * members can fail at the same time without a loss of entries.
 * @param threads Sizes of the thread pools of the member.
 * @param ownInstance Whether the hubs use a Hazelcast instance of their own even if the
 * application has one.
 * @param directMessages Whether nodes send each other messages over connections of their
 * own, which are faster. Where one cannot be made, messages go through Hazelcast.
 * @param directPort Port for these connections. By default the port of the cluster plus
 * 100, or the next free one.
 * @param ssl Mutual TLS between nodes.
 * @param zone Zone of this node: what fails together, such as an availability zone or a
 * rack. Copies of states and replicas are kept in other zones. By default what the
 * discovery finds out, if anything.
 * @param labels Labels of this node, which processes can ask for.
 * @since 0.1.0
 */
public record ClusterProperties(@Nullable String name, @DefaultValue("5701") int port,
		@DefaultValue("true") boolean portAutoIncrement, @DefaultValue("20") int portCount,
		@Name("interface") @Nullable String networkInterface, @DefaultValue List<String> members,
		@DefaultValue("tcp-ip") Discovery discovery, @DefaultValue Kubernetes kubernetes,
		@DefaultValue Detection failureDetection, @DefaultValue Deserialization deserialization,
		@DefaultValue("1") int backupCount, @DefaultValue Threads threads, @DefaultValue("false") boolean ownInstance,
		@DefaultValue("true") boolean directMessages, @Nullable Integer directPort, @DefaultValue Ssl ssl,
		@Nullable String zone, @DefaultValue Map<String, String> labels) {

	public ClusterProperties {
		zone = StringUtils.hasText(zone) ? zone.strip() : null;
	}

	/**
	 * Mutual TLS between nodes.
	 *
	 * @param bundle Name of the SSL bundle with the key and the certificate of this node,
	 * and with the CA of all nodes. By default nodes talk in plain text.
	 * @param mode Whether nodes without TLS are let in, which 'allow' and 'prefer' do
	 * while a cluster changes to TLS. By default 'require'.
	 * @param peerName DNS name that the certificate of each node must have. By default
	 * any certificate of the CA is let in.
	 */
	public record Ssl(@Nullable String bundle, @Nullable TlsMode mode, @Nullable String peerName) {
	}

	/**
	 * Service whose pods are the members.
	 *
	 * @param serviceDns DNS name of a headless service whose pods are the members. By
	 * default they are looked up through the Kubernetes API, which needs permissions.
	 * @param serviceName Name of a service whose pods are the members, for the lookup
	 * through the Kubernetes API. By default all pods of the namespace.
	 * @param namespace Namespace of the pods, for the lookup through the Kubernetes API.
	 * By default the namespace of this pod.
	 */
	public record Kubernetes(@Nullable String serviceDns, @Nullable String serviceName, @Nullable String namespace) {
	}

	/**
	 * When a member is taken for dead.
	 *
	 * @param preset Preset for one quiet network ('fast'), one data centre ('balanced')
	 * or an unreliable network ('wan'). Each value can be replaced.
	 * @param heartbeatInterval Time between two heartbeats, in whole seconds. By default
	 * the value of the preset.
	 * @param maxNoHeartbeat Silence after which a member is considered dead, in whole
	 * seconds. It must be longer than any garbage collection pause. By default the value
	 * of the preset.
	 * @param connectionMonitorInterval Time within which further connection errors are
	 * not counted. By default the value of the preset.
	 * @param connectionMonitorMaxFaults Number of connection errors that are tolerated
	 * before a member is considered dead. By default the value of the preset.
	 * @param mergeFirstRunDelay Time from its start until a member first looks for other
	 * sides of a split, in whole seconds. By default the value of the preset.
	 * @param mergeNextRunDelay Time between two such searches, in whole seconds. By
	 * default the value of the preset.
	 */
	public record Detection(@DefaultValue("balanced") FailureDetection preset, @Nullable Duration heartbeatInterval,
			@Nullable Duration maxNoHeartbeat, @Nullable Duration connectionMonitorInterval,
			@Nullable Integer connectionMonitorMaxFaults, @Nullable Duration mergeFirstRunDelay,
			@Nullable Duration mergeNextRunDelay) {
	}

	/**
	 * What may be deserialized with Java serialization.
	 *
	 * @param allowedPackages Packages whose classes may be read with Java serialization,
	 * in addition to the application's own and the common types of the JDK.
	 */
	public record Deserialization(@DefaultValue List<String> allowedPackages) {
	}

	/**
	 * Sizes of the thread pools of the member.
	 *
	 * @param control Number of threads that handle coordination messages from other
	 * nodes.
	 * @param messages Number of threads for each hub that receive messages to processes
	 * which come through Hazelcast.
	 * @param io Number of threads that read from the network; as many write to it. By
	 * default Hazelcast chooses.
	 * @param operations Number of threads that read and change the process directory. By
	 * default Hazelcast chooses.
	 * @param generic Number of threads for other operations of Hazelcast. By default
	 * Hazelcast chooses.
	 */
	public record Threads(@DefaultValue("8") int control, @DefaultValue("8") int messages, @Nullable Integer io,
			@Nullable Integer operations, @Nullable Integer generic) {
	}

}
