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
 * Properties of the cluster membership. If the hubs use the application's Hazelcast
 * instance, only the properties for direct messages and their TLS, the number of control
 * threads, the zone and the labels have an effect.
 *
 * @param name Name of the cluster, which must be the same on all nodes. By default
 * 'processhub' or, with discovery on the loopback address, 'processhub-' followed by the
 * name of the application.
 * @param port Port to listen on, or the first port to try if 'port-auto-increment' is
 * true.
 * @param portAutoIncrement Whether to try the next port if one is in use.
 * @param portCount Number of ports to try, and to search on each host that is listed
 * without a port. Applies only with 'port-auto-increment'.
 * @param networkInterface IPv4 or IPv6 address to listen on, which may have wildcards
 * such as '10.3.*.*'. By default, 'kubernetes' discovery uses the pod's primary address,
 * and 'multicast' discovery uses any address. Unless 'members' lists a loopback address,
 * 'jdbc' discovery uses the address from which this node connects to the database server
 * or, if that server is on localhost and this node runs in a container, the address of
 * the container. In all other cases, the default is the loopback address.
 * @param publicAddress Address at which other nodes reach this node if it is behind NAT,
 * as in a container with published ports, as 'host' or 'host:port'. A host name is
 * resolved once, at startup. If this property is set, 'interface' defaults to any
 * address, and a port in it disables 'port-auto-increment'. By default, other nodes use
 * the address at which this node listens.
 * @param members Hosts that 'tcp-ip' discovery searches for other members, as 'host' or
 * 'host:port'. A host name may resolve to several addresses. By default the address of
 * this node. With 'jdbc' discovery, the list is only needed while other nodes still use
 * another kind of discovery.
 * @param discovery How members find each other. With 'jdbc', they register in the
 * database of the JDBC store. With 'none', this node runs standalone. By default 'jdbc'
 * with the JDBC store, unless 'members' is set or the hubs use the application's
 * Hazelcast instance, and otherwise 'tcp-ip'.
 * @param kubernetes Service whose pods are the members, for 'kubernetes' discovery.
 * @param failureDetection When a member is considered dead.
 * @param deserialization Classes that may be read with Java serialization.
 * @param backupCount Number of backups of the process directory and of CLUSTER state,
 * from 0 to 6. This many members can fail at the same time without a loss of directory
 * entries. However, if there are several zones, each zone holds at most one copy of an
 * entry.
 * @param threads Sizes of the thread pools of the member.
 * @param ownInstance Whether the hubs use a dedicated Hazelcast instance even if the
 * application has one. If the hubs share the application's instance, most other cluster
 * properties have no effect.
 * @param directMessages Whether nodes exchange messages over direct connections, which
 * are faster than Hazelcast. If no direct connection can be established, messages are
 * sent through Hazelcast.
 * @param directPort Port for direct connections. By default the cluster port plus 100, or
 * the next free port.
 * @param ssl Mutual TLS between nodes.
 * @param zone Failure domain of this node, such as an availability zone or a rack. State
 * backups and replicas are placed in other zones where possible. By default the zone that
 * discovery reports, if any.
 * @param labels Labels of this node. A process can require that its node has certain
 * labels.
 * @since 0.1.0
 */
public record ClusterProperties(@Nullable String name, @DefaultValue("5701") int port,
		@DefaultValue("true") boolean portAutoIncrement, @DefaultValue("20") int portCount,
		@Name("interface") @Nullable String networkInterface, @Nullable String publicAddress,
		@DefaultValue List<String> members, @Nullable Discovery discovery, @DefaultValue Kubernetes kubernetes,
		@DefaultValue Detection failureDetection, @DefaultValue Deserialization deserialization,
		@DefaultValue("1") int backupCount, @DefaultValue Threads threads, @DefaultValue("false") boolean ownInstance,
		@DefaultValue("true") boolean directMessages, @Nullable Integer directPort, @DefaultValue Ssl ssl,
		@Nullable String zone, @DefaultValue Map<String, String> labels) {

	public ClusterProperties {
		zone = StringUtils.hasText(zone) ? zone.strip() : null;
		publicAddress = StringUtils.hasText(publicAddress) ? publicAddress.strip() : null;
	}

	/**
	 * Return a copy with the given discovery.
	 */
	ClusterProperties withDiscovery(Discovery discovery) {
		return new ClusterProperties(this.name, this.port, this.portAutoIncrement, this.portCount,
				this.networkInterface, this.publicAddress, this.members, discovery, this.kubernetes,
				this.failureDetection, this.deserialization, this.backupCount, this.threads, this.ownInstance,
				this.directMessages, this.directPort, this.ssl, this.zone, this.labels);
	}

	/**
	 * Return a copy for a node that listens on the loopback address and joins no other
	 * node.
	 */
	ClusterProperties standalone() {
		return new ClusterProperties(this.name, this.port, this.portAutoIncrement, this.portCount, null, null,
				List.of(), Discovery.NONE, this.kubernetes, this.failureDetection, this.deserialization,
				this.backupCount, this.threads, this.ownInstance, this.directMessages, this.directPort,
				new Ssl(null, null, null), this.zone, this.labels);
	}

	/**
	 * Mutual TLS between nodes.
	 *
	 * @param bundle Name of the SSL bundle that contains the key and certificate of this
	 * node and the CA of all nodes. By default nodes generate their certificates with
	 * 'jdbc' discovery. With another discovery, nodes on several machines need a bundle,
	 * unless the mode is 'off'.
	 * @param mode How strictly TLS is enforced. 'allow' and 'prefer' also accept
	 * plain-text connections, for use while a cluster is being switched to TLS. 'off'
	 * disables TLS, for example in a service mesh. By default 'require' if the node has a
	 * certificate.
	 * @param peerName DNS name that the certificate of each node must have. Requires an
	 * SSL bundle. By default any certificate issued by the CA is accepted.
	 */
	public record Ssl(@Nullable String bundle, @Nullable TlsMode mode, @Nullable String peerName) {
	}

	/**
	 * Kubernetes service whose pods are the members.
	 *
	 * @param serviceDns DNS name of a headless service whose pods are the members. By
	 * default the pods are looked up through the Kubernetes API, which requires
	 * permissions.
	 * @param serviceName Name of a service whose pods are the members, for the lookup
	 * through the Kubernetes API. By default all pods of the namespace.
	 * @param namespace Namespace of the pods, for the lookup through the Kubernetes API.
	 * By default the namespace of this pod.
	 */
	public record Kubernetes(@Nullable String serviceDns, @Nullable String serviceName, @Nullable String namespace) {
	}

	/**
	 * Failure detection, which decides when a member is declared dead.
	 *
	 * @param preset Preset for a single, lightly loaded network ('fast'), a single data
	 * centre ('balanced') or an unreliable network ('wan'). Each of its values can be
	 * overridden.
	 * @param heartbeatInterval Time between two heartbeats, in whole seconds. By default
	 * the value of the preset.
	 * @param maxNoHeartbeat Time without a heartbeat after which a member is considered
	 * dead, in whole seconds. Must be longer than any garbage collection pause. By
	 * default the value of the preset.
	 * @param connectionMonitorInterval Time after a connection error during which further
	 * errors are not counted. By default the value of the preset.
	 * @param connectionMonitorMaxFaults Number of connection errors that are tolerated
	 * before a member is considered dead. By default the value of the preset.
	 * @param mergeFirstRunDelay Delay after startup before a member first searches for
	 * other sides of a network partition to merge with, in whole seconds. By default the
	 * value of the preset.
	 * @param mergeNextRunDelay Interval between subsequent searches for other sides of a
	 * network partition, in whole seconds. By default the value of the preset.
	 */
	public record Detection(@DefaultValue("balanced") FailureDetection preset, @Nullable Duration heartbeatInterval,
			@Nullable Duration maxNoHeartbeat, @Nullable Duration connectionMonitorInterval,
			@Nullable Integer connectionMonitorMaxFaults, @Nullable Duration mergeFirstRunDelay,
			@Nullable Duration mergeNextRunDelay) {
	}

	/**
	 * Allow list for Java deserialization.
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
	 * @param messages Number of threads per hub that receive the process messages that
	 * are sent through Hazelcast.
	 * @param io Number of Hazelcast threads that read from the network. The same number
	 * of threads write to it. Direct connections do not use these threads. By default
	 * Hazelcast chooses.
	 * @param operations Number of threads that read and update the process directory. By
	 * default Hazelcast chooses.
	 * @param generic Number of threads for other Hazelcast operations. By default
	 * Hazelcast chooses.
	 */
	public record Threads(@DefaultValue("8") int control, @DefaultValue("8") int messages, @Nullable Integer io,
			@Nullable Integer operations, @Nullable Integer generic) {
	}

}
