/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The settings of this node's cluster member. They apply only if ProcessHub creates the
 * member itself.
 *
 * @param name the name of the cluster; members with different cluster names never join
 * each other
 * @param port the port to listen on, or the first of the ports to try
 * @param portAutoIncrement whether the next port is tried if a port is in use
 * @param portCount the number of ports to try, and also the number of ports to scan on a
 * host that is listed without a port
 * @param networkInterface the address to bind to, which may have wildcards such as
 * {@code 10.3.*.*}. If {@code null}, the member binds to the address of the pod with
 * Kubernetes discovery, to the address that leads to the database with JDBC discovery, to
 * any address with multicast discovery, and to the loopback address otherwise
 * @param publicAddress the address at which other members reach this one, or {@code null}
 * if that is the address to which it binds. With a public address, the member binds to
 * any address by default
 * @param members the hosts to search for other members, as {@code host} or
 * {@code host:port}; if empty, the ports of the loopback address are searched
 * @param discovery how members find each other
 * @param detection the settings of the failure detection
 * @param nodeName the human-readable name of this node, or {@code null} if it has none
 * @param deserializationAllowed the class name prefixes that are allowed for Java
 * deserialization, in addition to the built-in allow list
 * @param backupCount the number of other members that hold a backup of the directory,
 * which is the cluster-wide table of processes and their nodes
 * @param threads the sizes of thread pools
 * @param application the name that distinguishes this application from others on the same
 * machine, or {@code null} if it is not known
 * @param kubernetes the settings of the Kubernetes discovery
 */
public record ClusterSettings(String name, int port, boolean portAutoIncrement, int portCount,
		@Nullable String networkInterface, @Nullable PublicAddress publicAddress, List<String> members,
		Discovery discovery, Detection detection, @Nullable String nodeName, List<String> deserializationAllowed,
		int backupCount, Threads threads, @Nullable String application, Kubernetes kubernetes) {

	public ClusterSettings {
		members = List.copyOf(members);
		deserializationAllowed = List.copyOf(deserializationAllowed);
	}

	/**
	 * The address of a member behind network address translation (NAT).
	 *
	 * @param host the IP address
	 * @param port the published port, or {@code null} if it equals the port on which the
	 * member listens
	 */
	public record PublicAddress(InetAddress host, @Nullable Integer port) {

	}

	/**
	 * How members find each other.
	 */
	public enum Discovery {

		/**
		 * Search a configured list of hosts.
		 */
		TCP_IP,

		/**
		 * Search the pods of a Kubernetes service.
		 */
		KUBERNETES,

		/**
		 * Announce and find members by multicast.
		 */
		MULTICAST,

		/**
		 * Disable discovery, so that the node forms a cluster of its own.
		 */
		NONE,

		/**
		 * Register in a table of the database, and search the addresses in that table.
		 */
		JDBC

	}

	/**
	 * Presets for the failure detection, which has two mechanisms. The connection monitor
	 * detects a member that was killed, because such a member closes its connections and
	 * refuses new ones. The heartbeat timeout detects a member that only stops
	 * responding, because it hangs or because its machine or network has failed.
	 * <p>
	 * A faster preset more often declares a live member dead. The result is a network
	 * partition: the processes of that member are started on other nodes, and the member
	 * rejoins when the cluster next checks for healed partitions.
	 */
	public enum FailureDetection {

		/**
		 * For a single machine or a reliable network. A member is declared dead after the
		 * first refused connection, or after 4 seconds without a heartbeat. A longer GC
		 * pause or suspension of the virtual machine therefore causes a network
		 * partition.
		 */
		FAST(new Detection(Duration.ofSeconds(1), Duration.ofSeconds(4), Duration.ofMillis(1), 0, Duration.ofSeconds(2),
				Duration.ofSeconds(2))),

		/**
		 * For one data center. A member is declared dead after three refused connections
		 * within about a tenth of a second, or after 10 seconds without a heartbeat.
		 */
		BALANCED(new Detection(Duration.ofSeconds(2), Duration.ofSeconds(10), Duration.ofMillis(30), 2,
				Duration.ofSeconds(3), Duration.ofSeconds(3))),

		/**
		 * For networks that occasionally drop connections. A member is declared dead
		 * after refusing connections for several seconds, or after 60 seconds without a
		 * heartbeat. The check for a healed network partition runs less often.
		 */
		WAN(new Detection(Duration.ofSeconds(5), Duration.ofSeconds(60), Duration.ofSeconds(1), 4,
				Duration.ofSeconds(30), Duration.ofSeconds(15)));

		private final Detection detection;

		FailureDetection(Detection detection) {
			this.detection = detection;
		}

	}

	/**
	 * The settings of the failure detection, and of the merge after a network partition.
	 *
	 * @param heartbeatInterval the time between two heartbeats, in whole seconds
	 * @param maxNoHeartbeat the time without a heartbeat after which a member is declared
	 * dead, in whole seconds
	 * @param connectionMonitorInterval the time within which several connection errors
	 * count as one
	 * @param connectionMonitorMaxFaults the number of connection errors that are
	 * tolerated before a member is declared dead
	 * @param mergeFirstRunDelay the time from startup until the first check for a healed
	 * network partition, in whole seconds
	 * @param mergeNextRunDelay the time between two such checks, in whole seconds
	 */
	public record Detection(Duration heartbeatInterval, Duration maxNoHeartbeat, Duration connectionMonitorInterval,
			int connectionMonitorMaxFaults, Duration mergeFirstRunDelay, Duration mergeNextRunDelay) {

		/**
		 * Return the settings of the given preset.
		 */
		public static Detection of(FailureDetection preset) {
			return preset.detection;
		}

		/**
		 * Return the settings of the given preset with overrides. Each argument that is
		 * {@code null} keeps the value of the preset.
		 */
		public static Detection of(FailureDetection preset, @Nullable Duration heartbeatInterval,
				@Nullable Duration maxNoHeartbeat, @Nullable Duration connectionMonitorInterval,
				@Nullable Integer connectionMonitorMaxFaults, @Nullable Duration mergeFirstRunDelay,
				@Nullable Duration mergeNextRunDelay) {
			Detection values = preset.detection;
			return new Detection(or(heartbeatInterval, values.heartbeatInterval),
					or(maxNoHeartbeat, values.maxNoHeartbeat),
					or(connectionMonitorInterval, values.connectionMonitorInterval),
					(connectionMonitorMaxFaults != null) ? connectionMonitorMaxFaults
							: values.connectionMonitorMaxFaults,
					or(mergeFirstRunDelay, values.mergeFirstRunDelay), or(mergeNextRunDelay, values.mergeNextRunDelay));
		}

		private static Duration or(@Nullable Duration value, Duration preset) {
			return (value != null) ? value : preset;
		}

	}

	/**
	 * The sizes of thread pools.
	 *
	 * @param control the number of threads that handle coordination messages between
	 * nodes
	 * @param messages the number of threads that handle messages to processes
	 * @param io the number of threads for network input, and likewise for output, or
	 * {@code null} for the cluster library's default
	 * @param operations the number of threads that apply changes to the directory, or
	 * {@code null} for the default
	 * @param generic the number of threads that run other operations, or {@code null} for
	 * the default
	 */
	public record Threads(int control, int messages, @Nullable Integer io, @Nullable Integer operations,
			@Nullable Integer generic) {

		/**
		 * Return the pool sizes that apply if none are configured.
		 */
		public static Threads defaults() {
			return new Threads(8, 8, null, null, null);
		}

	}

	/**
	 * The settings of the Kubernetes discovery. The pods of a service are looked up
	 * either by its DNS name or through the Kubernetes API. If no service is set, all
	 * pods of the namespace are candidates.
	 *
	 * @param serviceDns the DNS name of a headless service, or {@code null}
	 * @param serviceName the name of a service to look up through the API, or
	 * {@code null}
	 * @param namespace the namespace to query, or {@code null} for the namespace of this
	 * pod
	 */
	public record Kubernetes(@Nullable String serviceDns, @Nullable String serviceName, @Nullable String namespace) {

	}

}
