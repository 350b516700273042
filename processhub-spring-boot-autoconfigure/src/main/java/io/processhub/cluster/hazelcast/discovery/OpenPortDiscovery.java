/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.config.Config;
import com.hazelcast.config.DiscoveryStrategyConfig;
import com.hazelcast.config.properties.PropertyDefinition;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.logging.ILogger;
import com.hazelcast.spi.discovery.AbstractDiscoveryStrategy;
import com.hazelcast.spi.discovery.DiscoveryNode;
import com.hazelcast.spi.discovery.DiscoveryStrategy;
import com.hazelcast.spi.discovery.DiscoveryStrategyFactory;
import com.hazelcast.spi.discovery.SimpleDiscoveryNode;
import com.hazelcast.spi.partitiongroup.PartitionGroupMetaData;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.hazelcast.MemberAddresses;

/**
 * Searches a list of hosts and ports for members, like Hazelcast's own TCP/IP join, but
 * reports only the addresses that have an open port. Hazelcast would wait five seconds
 * for each unresponsive address in turn, which would delay the merge after a network
 * partition.
 */
public final class OpenPortDiscovery implements DiscoveryStrategyFactory {

	private static final Log log = LogFactory.getLog(OpenPortDiscovery.class);

	private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

	/**
	 * How long a port is assumed to stay open without being probed again. Probes are rare
	 * because the port may belong to another cluster, which logs every connection.
	 */
	private static final Duration OPEN_PORT_TTL = Duration.ofSeconds(60);

	private final MemberHosts hosts;

	private final Supplier<List<Address>> registered;

	private final ConcurrentMap<Address, Cluster> clusters = new ConcurrentHashMap<>();

	private final ConcurrentMap<Address, MergePrecheck> prechecks = new ConcurrentHashMap<>();

	private final ConcurrentMap<Address, Strategy> strategies = new ConcurrentHashMap<>();

	private final @Nullable String property;

	private volatile @Nullable String cluster;

	/**
	 * Create a new {@code OpenPortDiscovery}.
	 * @param hosts host names or addresses with an optional port, or an empty list if all
	 * members run on the local host
	 * @param port the first port to search on a host that is listed without a port
	 * @param portCount the number of ports to search on such a host
	 * @param property the configuration property in which the user has listed the hosts,
	 * for warnings, or {@code null} if no hosts are configured
	 */
	public OpenPortDiscovery(List<String> hosts, int port, int portCount, @Nullable String property) {
		this(new MemberHosts(hosts, port, portCount, InetAddress::getAllByName), property);
	}

	OpenPortDiscovery(MemberHosts hosts, @Nullable String property) {
		this(hosts, property, List::of);
	}

	private OpenPortDiscovery(MemberHosts hosts, @Nullable String property, Supplier<List<Address>> registered) {
		this.hosts = hosts;
		this.property = property;
		this.registered = registered;
	}

	/**
	 * Create a discovery for the members that the settings list.
	 */
	public static OpenPortDiscovery ofMembers(ClusterSettings settings) {
		return new OpenPortDiscovery(settings.members(), settings.port(),
				settings.portAutoIncrement() ? settings.portCount() : 1,
				settings.members().isEmpty() ? null : "processhub.cluster.members");
	}

	/**
	 * Return a discovery that also searches the addresses of the node table.
	 */
	OpenPortDiscovery with(Supplier<List<Address>> registered) {
		return new OpenPortDiscovery(this.hosts, this.property, registered);
	}

	Set<Address> configuredAddresses(Address local) {
		return this.hosts.candidates(local.getHost());
	}

	/**
	 * Attach a running member to its discovery, so that the discovery can skip the
	 * addresses of current members. Also installs a {@link MergePrecheck} for the member.
	 */
	public static void attach(HazelcastInstance instance) {
		Config config = instance.getConfig();
		Cluster cluster = instance.getCluster();
		for (OpenPortDiscovery discovery : of(config)) {
			Address local = cluster.getLocalMember().getAddress();
			discovery.prechecks.put(local, new MergePrecheck(cluster));
			if (discovery.clusters.put(local, cluster) == null) {
				discovery.warnIfAlone(local, cluster, config.getClusterName());
			}
		}
	}

	/**
	 * Restrict the search to the given cluster, by skipping ports whose {@link PortLabel}
	 * names another one.
	 */
	void restrictTo(String cluster) {
		this.cluster = cluster;
	}

	/**
	 * Check that the hosts can be looked up, before a member starts.
	 */
	public void check() {
		this.hosts.names().check();
	}

	/**
	 * Return the addresses at which the given member found an open port in its last
	 * search.
	 */
	Set<Address> openAddresses(Address local) {
		Strategy strategy = this.strategies.get(local);
		return (strategy != null) ? Set.copyOf(strategy.openSince.keySet()) : Set.of();
	}

	/**
	 * Return whether a member is expected at an address, because the configuration names
	 * that address, or because a {@link PortLabel} assigns the port to the given cluster.
	 */
	boolean expectsMemberAt(Address address, Address local, String cluster) {
		try {
			PortLabel.Owner owner = MemberHosts.isSameHost(address.getInetAddress(), local.getHost())
					? PortLabel.read(address.getPort()) : null;
			return this.hosts.isDesignated(address) || (owner != null && owner.cluster().equals(cluster));
		}
		catch (UnknownHostException ex) {
			return false;
		}
	}

	/**
	 * Return whether the caller must create a {@link PortLabel}, the file that records
	 * which cluster uses a local port. Members that search a port range need that file to
	 * distinguish a suspended member from another program. Returns {@code false} for a
	 * {@link LocalCluster}, which creates the file itself.
	 */
	public boolean needsLabel() {
		return this.hosts.searchesRanges() && this.cluster == null;
	}

	boolean usesKubernetes() {
		return this.hosts.names() instanceof KubernetesPods;
	}

	static boolean mayBelongTo(String cluster, Address address) {
		PortLabel.Owner owner = PortLabel.read(address.getPort());
		return owner == null || owner.cluster().equals(cluster);
	}

	/**
	 * Return the discoveries of this type in a configuration.
	 * @return one discovery, or none if the application uses another discovery mechanism
	 */
	public static List<OpenPortDiscovery> of(Config config) {
		return config.getAdvancedNetworkConfig()
			.getJoin()
			.getDiscoveryConfig()
			.getDiscoveryStrategyConfigs()
			.stream()
			.map(DiscoveryStrategyConfig::getDiscoveryStrategyFactory)
			.filter(OpenPortDiscovery.class::isInstance)
			.map(OpenPortDiscovery.class::cast)
			.toList();
	}

	/**
	 * Warn if this member is alone although a configured address has an open port, or if
	 * a configured host name cannot be resolved. Hazelcast's own log is less specific,
	 * and does not name the properties that may be the cause.
	 */
	private void warnIfAlone(Address local, Cluster cluster, String clusterName) {
		Strategy strategy = this.strategies.get(local);
		if (this.property == null || strategy == null || cluster.getMembers().size() > 1) {
			return;
		}
		if (!strategy.openSince.isEmpty()) {
			log.warn(("This node is alone in the cluster '%s', although something listens at %s of '%s': if that is a "
					+ "node, it may have another 'processhub.cluster.name', or other certificates or settings under "
					+ "'processhub.cluster.ssl'. One that is starting too joins in a moment")
				.formatted(clusterName, strategy.openSince.keySet(), this.property));
		}
		else if (!this.hosts.unknown().isEmpty()) {
			log.warn(("This node is alone in the cluster '%s': no address is known for %s of '%s'. It keeps trying, "
					+ "and joins the nodes that it finds")
				.formatted(clusterName, this.hosts.unknown(), this.property));
		}
	}

	@Override
	public Class<? extends DiscoveryStrategy> getDiscoveryStrategyType() {
		return Strategy.class;
	}

	@Override
	@SuppressWarnings("rawtypes")
	public DiscoveryStrategy newDiscoveryStrategy(@Nullable DiscoveryNode local, ILogger logger,
			Map<String, Comparable> properties) {
		Strategy strategy = new Strategy((local != null) ? local.getPrivateAddress() : null, logger, properties);
		if (local != null) {
			this.strategies.put(local.getPrivateAddress(), strategy);
		}
		return strategy;
	}

	@Override
	public Collection<PropertyDefinition> getConfigurationProperties() {
		return List.of();
	}

	private final class Strategy extends AbstractDiscoveryStrategy {

		private final @Nullable Address local;

		private final ConcurrentMap<Address, Long> openSince = new ConcurrentHashMap<>();

		@SuppressWarnings("rawtypes")
		Strategy(@Nullable Address local, ILogger logger, Map<String, Comparable> properties) {
			super(logger, properties);
			this.local = local;
		}

		@Override
		public Map<String, String> discoverLocalMetadata() {
			try {
				String zone = (this.local != null)
						? OpenPortDiscovery.this.hosts.names().zoneOf(this.local.getInetAddress()) : null;
				return (zone != null) ? Map.of(PartitionGroupMetaData.PARTITION_GROUP_ZONE, zone) : Map.of();
			}
			catch (UnknownHostException ex) {
				log.debug("The zone of this node is not known", ex);
				return Map.of();
			}
		}

		@Override
		public Iterable<DiscoveryNode> discoverNodes() {
			String host = (this.local != null) ? this.local.getHost() : MemberAddresses.LOOPBACK;
			Set<Address> candidates = OpenPortDiscovery.this.hosts.candidates(host);
			candidates.addAll(OpenPortDiscovery.this.registered.get());
			if (this.local != null) {
				candidates.remove(this.local);
				Cluster cluster = OpenPortDiscovery.this.clusters.get(this.local);
				if (cluster != null) {
					cluster.getMembers().forEach((member) -> candidates.remove(member.getAddress()));
				}
			}
			long now = System.nanoTime();
			this.openSince.keySet().retainAll(candidates);
			this.openSince.values().removeIf((since) -> now - since > OPEN_PORT_TTL.toNanos());
			candidates.removeAll(this.openSince.keySet());
			OpenPortScanner.scan(candidates, CONNECT_TIMEOUT).forEach((address) -> this.openSince.put(address, now));
			String name = OpenPortDiscovery.this.cluster;
			Collection<Address> found = this.openSince.keySet()
				.stream()
				.filter((address) -> name == null || mayBelongTo(name, address))
				.toList();
			MergePrecheck precheck = (this.local != null) ? OpenPortDiscovery.this.prechecks.get(this.local) : null;
			if (precheck != null) {
				found = precheck.filter(found);
			}
			return found.stream().<DiscoveryNode>map(SimpleDiscoveryNode::new).toList();
		}

	}

}
