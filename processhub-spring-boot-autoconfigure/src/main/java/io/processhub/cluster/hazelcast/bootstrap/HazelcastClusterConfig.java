/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.DiscoveryStrategyConfig;
import com.hazelcast.config.EndpointConfig;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.PartitionGroupConfig.MemberGroupType;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.instance.EndpointQualifier;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Detection;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.hazelcast.HubObjects;
import io.processhub.cluster.hazelcast.MemberAddresses;
import io.processhub.cluster.hazelcast.discovery.JoinGuard;
import io.processhub.cluster.hazelcast.discovery.KubernetesAccess;
import io.processhub.cluster.hazelcast.discovery.KubernetesDiscovery;
import io.processhub.cluster.hazelcast.discovery.MastershipWatchdog;
import io.processhub.cluster.hazelcast.discovery.MemberPortCheck;
import io.processhub.cluster.hazelcast.discovery.NodeTableDiscovery;
import io.processhub.cluster.hazelcast.discovery.OpenPortDiscovery;
import io.processhub.cluster.hazelcast.discovery.PodAddress;

/**
 * Creates the Hazelcast configuration for applications that do not provide their own.
 */
public final class HazelcastClusterConfig {

	/**
	 * The member attribute that holds the name of the application.
	 */
	static final String APPLICATION = "processhub.application";

	/**
	 * The delay before Hazelcast retries a failed operation. It is short because changes
	 * of the directory wait for such retries when a member has died.
	 */
	private static final Duration RETRY_DELAY = Duration.ofMillis(20);

	private static final Duration MIN_RETRY_TIME = Duration.ofSeconds(30);

	private static final Duration MIN_OPERATION_TIMEOUT = Duration.ofSeconds(10);

	/**
	 * The lower bound for {@link #claimAttempts}, which is Hazelcast's default.
	 */
	private static final long MIN_CLAIM_ATTEMPTS = 120;

	private static final long MIN_CONNECT_TIMEOUT_SECONDS = 5;

	private static final long MAX_CONNECT_TIMEOUT_SECONDS = 120;

	private HazelcastClusterConfig() {
	}

	/**
	 * Create the configuration of a member, which the caller may customize. If the port
	 * is in use and auto-increment is disabled, starting the member fails with a
	 * {@code HazelcastException} whose cause is a {@code java.net.BindException}.
	 * @throws IllegalArgumentException if settings contradict each other
	 */
	public static Config create(ClusterSettings settings) {
		return create(settings, null);
	}

	/**
	 * Create the configuration of a member that may use the node table.
	 * @param registration the registration of the node with JDBC discovery, otherwise
	 * {@code null}
	 * @see #create(ClusterSettings)
	 */
	public static Config create(ClusterSettings settings, @Nullable NodeRegistration registration) {
		Assert.state((registration != null) == (settings.discovery() == Discovery.JDBC),
				"JDBC discovery, and no other, needs a registration");
		Assert.hasText(settings.name(), "'name' must not be empty");
		Config config = new Config();
		config.setClusterName(settings.name());
		disableUnusedFeatures(config);
		rejectForeignMembers(config);
		network(config, settings, registration);
		detection(config, settings.detection());
		operationTimeouts(config, settings.detection().maxNoHeartbeat());
		threads(config, settings.threads());
		serialization(config, settings.deserializationAllowed());
		if (settings.nodeName() != null) {
			config.getMemberAttributeConfig().setAttribute("processhub.node-name", settings.nodeName());
		}
		if (settings.application() != null) {
			config.getMemberAttributeConfig().setAttribute(APPLICATION, settings.application());
		}
		config.addMapConfig(HubObjects.directoryConfig("*", settings.backupCount()));
		config.addReplicatedMapConfig(HubObjects.broadcastConfig("*"));
		HubObjects.executorConfigs("*", settings.threads().control(), settings.threads().messages())
			.forEach(config::addExecutorConfig);
		return config;
	}

	/**
	 * Check in advance that a member with the given configuration can bind its port and
	 * discover other members. Hazelcast would otherwise log a stack trace, or silently
	 * form a cluster of its own.
	 * @throws io.processhub.cluster.hazelcast.discovery.HazelcastClusterKubernetesException
	 * if the discovery uses the Kubernetes API, and the pods cannot be looked up
	 * @throws IllegalStateException if this machine does not have the configured address
	 * @throws java.io.UncheckedIOException with a {@link java.net.BindException} if no
	 * port is free
	 */
	public static void check(Config config) {
		KubernetesDiscovery.disableBuiltInDiscovery(config);
		MemberPortCheck.check(config);
		OpenPortDiscovery.of(config).forEach(OpenPortDiscovery::check);
		KubernetesAccess.check(config);
	}

	private static void disableUnusedFeatures(Config config) {
		config.setProperty("hazelcast.phone.home.enabled", "false");
		// Disable Hazelcast's shutdown hook, which would stop the member before the
		// processes have been migrated
		config.setProperty("hazelcast.shutdownhook.enabled", "false");
		config.setProperty("hazelcast.health.monitoring.level", "OFF");
		config.getJetConfig().setEnabled(false);
		config.getMetricsConfig().setEnabled(false);
		if (System.getProperty("hazelcast.logging.type") == null) {
			boolean slf4j = ClassUtils.isPresent("org.slf4j.Logger", HazelcastClusterConfig.class.getClassLoader());
			config.setProperty("hazelcast.logging.type", slf4j ? "slf4j" : "jdk");
		}
	}

	/**
	 * Prevent Hazelcast members of other applications from joining, even if they use the
	 * same cluster name. They lack the classes that are needed to own a part of the
	 * directory.
	 * <p>
	 * This works because Hazelcast rejects a joining member whose partition group
	 * settings differ. Enabling {@code PER_MEMBER} groups makes the settings differ from
	 * the defaults, but does not change how backups are placed.
	 */
	private static void rejectForeignMembers(Config config) {
		config.getPartitionGroupConfig().setEnabled(true).setGroupType(MemberGroupType.PER_MEMBER);
	}

	private static void network(Config config, ClusterSettings settings, @Nullable NodeRegistration registration) {
		// Use the advanced network configuration, so that the port serves members but not
		// Hazelcast clients. On a shared port, one hung member makes the I/O threads of
		// the others spin instead of sending, and healthy members declare each other
		// dead.
		AdvancedNetworkConfig network = config.getAdvancedNetworkConfig().setEnabled(true);
		ServerSocketEndpointConfig endpoint = new ServerSocketEndpointConfig();
		endpoint.setPort(settings.port());
		endpoint.setPortAutoIncrement(settings.portAutoIncrement());
		endpoint.setPortCount(settings.portCount());
		network.setMemberEndpointConfig(endpoint);
		String networkInterface = networkInterface(settings, registration);
		if (networkInterface != null) {
			MemberAddresses.listen(config, endpoint, networkInterface);
		}
		else if (settings.discovery() == Discovery.KUBERNETES) {
			PodAddress.bind(config, endpoint);
		}
		if (networkInterface != null || settings.discovery() == Discovery.KUBERNETES) {
			config.setProperty("hazelcast.socket.bind.any", "false");
		}
		if (settings.publicAddress() != null) {
			MemberAddresses.publish(endpoint, settings.publicAddress());
		}
		// Set the connect timeout on the endpoint, because the advanced network
		// configuration ignores hazelcast.socket.connect.timeout.seconds. Without a
		// timeout, one connection attempt blocks all others to the same address for up to
		// two minutes.
		endpoint.setSocketConnectTimeoutSeconds(connectTimeoutSeconds(settings.detection()));
		// Do not bind outgoing sockets. Hazelcast leaks a socket that it fails to bind,
		// and it retries thousands of times per second once the local address is gone,
		// for example after a network was detached
		config.setProperty("hazelcast.socket.client.bind", "false");
		JoinConfig join = network.getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getMulticastConfig().setEnabled(settings.discovery() == Discovery.MULTICAST);
		if (settings.discovery() == Discovery.TCP_IP) {
			discover(config, OpenPortDiscovery.ofMembers(settings));
		}
		else if (registration != null) {
			discover(config, NodeTableDiscovery.create(config, settings, registration));
		}
		else if (settings.discovery() == Discovery.KUBERNETES) {
			discover(config, KubernetesDiscovery.create(config, settings));
		}
		MastershipWatchdog.enable(config);
		config.setProperty("hazelcast.wait.seconds.before.join", "0");
		config.setProperty("hazelcast.graceful.shutdown.max.wait", "30");
	}

	/**
	 * Return the timeout of a connection attempt. Hazelcast counts each timeout as a
	 * fault of the other member, and removes that member after too many faults. The
	 * timeout is chosen so that this does not happen before the heartbeat timeout
	 * expires.
	 */
	private static int connectTimeoutSeconds(Detection detection) {
		long share = detection.maxNoHeartbeat().toSeconds() / (detection.connectionMonitorMaxFaults() + 1L);
		return (int) Math.min(MAX_CONNECT_TIMEOUT_SECONDS, Math.max(MIN_CONNECT_TIMEOUT_SECONDS, share));
	}

	private static void discover(Config config, OpenPortDiscovery discovery) {
		config.getAdvancedNetworkConfig()
			.getJoin()
			.getDiscoveryConfig()
			.addDiscoveryStrategyConfig(new DiscoveryStrategyConfig(discovery));
		config.setProperty("hazelcast.discovery.enabled", "true");
		config.addListenerConfig(new ListenerConfig(JoinGuard.listener(discovery)));
		// If two members cannot reach each other, let the oldest member remove one of
		// them after one more heartbeat. This is enabled only with OpenPortDiscovery,
		// whose MergePrecheck keeps the removed member out until it reaches all members.
		config.setProperty("hazelcast.partial.member.disconnection.resolution.heartbeat.count", "1");
	}

	private static @Nullable String networkInterface(ClusterSettings settings,
			@Nullable NodeRegistration registration) {
		if (settings.networkInterface() != null) {
			return settings.networkInterface();
		}
		// A container with several networks cannot know on which one its ports are
		// published
		if (settings.publicAddress() != null || settings.discovery() == Discovery.KUBERNETES
				|| settings.discovery() == Discovery.MULTICAST) {
			return null;
		}
		if (registration != null && settings.members().stream().noneMatch(HazelcastClusterConfig::isLoopback)) {
			return NodeTableDiscovery.listenAddress(registration);
		}
		for (String member : settings.members()) {
			Assert.isTrue(isLoopback(member),
					() -> "Member '" + member + "' is on another host, but this node binds to "
							+ MemberAddresses.LOOPBACK + " only; set the interface to bind to");
		}
		return MemberAddresses.LOOPBACK;
	}

	/**
	 * Return whether a member binds to loopback addresses only and searches for other
	 * members there, so that it cannot form a cluster with other machines.
	 */
	static boolean staysOnThisMachine(Config config) {
		EndpointConfig endpoint = config.getAdvancedNetworkConfig().getEndpointConfigs().get(EndpointQualifier.MEMBER);
		return endpoint instanceof ServerSocketEndpointConfig server && server.getPublicAddress() == null
				&& endpoint.getInterfaces().isEnabled()
				&& endpoint.getInterfaces().getInterfaces().stream().allMatch(HazelcastClusterConfig::isLoopback)
				&& !OpenPortDiscovery.of(config).isEmpty();
	}

	private static boolean isLoopback(String member) {
		String host = member.toLowerCase(Locale.ROOT);
		return host.startsWith("127.") || host.equals("localhost") || host.startsWith("localhost:");
	}

	private static void detection(Config config, Detection detection) {
		Assert.isTrue(detection.maxNoHeartbeat().compareTo(detection.heartbeatInterval()) > 0,
				() -> "The time after which a silent member counts as dead (" + detection.maxNoHeartbeat()
						+ ") must be longer than the heartbeat interval (" + detection.heartbeatInterval() + ")");
		config.setProperty("hazelcast.heartbeat.interval.seconds", seconds(detection.heartbeatInterval()));
		config.setProperty("hazelcast.max.no.heartbeat.seconds", seconds(detection.maxNoHeartbeat()));
		config.setProperty("hazelcast.connection.monitor.interval",
				String.valueOf(detection.connectionMonitorInterval().toMillis()));
		config.setProperty("hazelcast.connection.monitor.max.faults",
				String.valueOf(detection.connectionMonitorMaxFaults()));
		config.setProperty("hazelcast.merge.first.run.delay.seconds", seconds(detection.mergeFirstRunDelay()));
		config.setProperty("hazelcast.merge.next.run.delay.seconds", seconds(detection.mergeNextRunDelay()));
		config.setProperty("hazelcast.mastership.claim.timeout.seconds",
				String.valueOf(claimAttempts(detection.heartbeatInterval())));
		// Limit how long a joining member waits for its connections to all other members.
		// Waiting more than twice the heartbeat timeout is pointless: by then, failure
		// detection has removed the joining member or the member that it cannot reach.
		config.setProperty("hazelcast.connect.all.wait.seconds", seconds(detection.maxNoHeartbeat().multipliedBy(2)));
		// Limit how long a change waits for the acknowledgement of a backup that has died
		config.setProperty("hazelcast.operation.backup.timeout.millis", "1000");
		config.setProperty("hazelcast.invocation.retry.pause.millis", String.valueOf(RETRY_DELAY.toMillis()));
		config.setProperty("hazelcast.invocation.max.retry.count", String.valueOf(retries(detection.maxNoHeartbeat())));
	}

	/**
	 * Limit the wait for an operation that was lost. Hazelcast drops the packets for a
	 * member to which it has no connection, and does not resend them if the member stays
	 * in the cluster. By default a lost operation fails after two minutes, and a lost
	 * migration blocks its partition for six minutes. With these settings, both fail
	 * after twice the heartbeat timeout, but not before 20 seconds. An operation that is
	 * running sends heartbeats, and may take longer.
	 */
	private static void operationTimeouts(Config config, Duration maxNoHeartbeat) {
		Duration timeout = Duration.ofMillis(Math.max(MIN_OPERATION_TIMEOUT.toMillis(), maxNoHeartbeat.toMillis()));
		config.setProperty("hazelcast.operation.call.timeout.millis", String.valueOf(timeout.toMillis()));
		config.setProperty("hazelcast.partition.migration.timeout", seconds(timeout));
	}

	/**
	 * Return how many times Hazelcast retries an operation. The retries must last until a
	 * dead member has been detected and its partitions have been reassigned.
	 * <p>
	 * They should not last much longer, because they can delay a split-brain merge. A
	 * member starts a merge only after all operations of its previous merge have ended.
	 */
	private static long retries(Duration maxNoHeartbeat) {
		return Math.max(MIN_RETRY_TIME.toMillis(), 3 * maxNoHeartbeat.toMillis()) / RETRY_DELAY.toMillis();
	}

	/**
	 * Return how many times a new master repeats its mastership claim. When the oldest
	 * member fails, the next oldest asks the others to accept it as the master. A member
	 * that has not detected the failure yet refuses, and is asked again after the retry
	 * delay. If the attempts run out, that member is removed from the cluster although it
	 * is healthy. The result is set as Hazelcast's claim timeout in seconds, because
	 * Hazelcast also uses that value as the number of attempts.
	 * @param heartbeatInterval the heartbeat interval, which is the time by which two
	 * members may differ in detecting the failure of a third
	 */
	private static long claimAttempts(Duration heartbeatInterval) {
		return Math.max(MIN_CLAIM_ATTEMPTS, heartbeatInterval.multipliedBy(3).dividedBy(RETRY_DELAY));
	}

	private static String seconds(Duration duration) {
		return String.valueOf(Math.max(1, (duration.toMillis() + 999) / 1000));
	}

	private static void threads(Config config, ClusterSettings.Threads threads) {
		setIfPresent(config, "hazelcast.io.thread.count", threads.io());
		setIfPresent(config, "hazelcast.operation.thread.count", threads.operations());
		setIfPresent(config, "hazelcast.operation.generic.thread.count", threads.generic());
	}

	private static void setIfPresent(Config config, String property, @Nullable Integer value) {
		if (value != null) {
			config.setProperty(property, value.toString());
		}
	}

	static void serialization(Config config, List<String> allowed) {
		JavaSerializationFilterConfig filter = new JavaSerializationFilterConfig();
		filter.setDefaultsDisabled(true);
		// Allow common JDK classes, and the exceptions of failed operations, which
		// Hazelcast sends with Java serialization
		filter.getWhitelist()
			.addPrefixes("java.lang.", "java.util.", "java.time.", "java.math.", "[", "com.hazelcast.",
					"io.processhub.wire.")
			// Allow common types of arguments that are bound from configuration
			// properties, and I/O exceptions
			.addClasses("java.net.URI", "org.springframework.util.unit.DataSize", "java.io.IOException",
					"java.io.EOFException", "java.io.NotSerializableException", "java.io.UncheckedIOException");
		// Allow ValueRefusedException, which a transactional handler throws if its state
		// cannot be serialized at the commit
		filter.getWhitelist().addClasses("io.processhub.value.ValueRefusedException");
		// Allow data access exceptions, and the exceptions that web controllers map to
		// responses
		filter.getWhitelist()
			.addPrefixes("org.springframework.dao.", "org.springframework.util.LinkedCaseInsensitiveMap")
			.addClasses("org.springframework.core.NestedRuntimeException",
					"org.springframework.web.server.ResponseStatusException",
					"org.springframework.web.ErrorResponseException", "org.springframework.http.HttpStatus",
					"org.springframework.http.DefaultHttpStatusCode", "org.springframework.http.HttpHeaders",
					"org.springframework.http.ProblemDetail", "org.springframework.util.LinkedMultiValueMap",
					"org.springframework.util.MultiValueMapAdapter",
					"org.springframework.security.access.AccessDeniedException");
		// Allow these exceptions individually, because their packages also contain
		// classes that are not safe to deserialize
		filter.getWhitelist()
			.addClasses("org.springframework.orm.ObjectOptimisticLockingFailureException",
					"org.springframework.orm.ObjectRetrievalFailureException",
					"org.springframework.orm.jpa.JpaOptimisticLockingFailureException",
					"org.springframework.orm.jpa.JpaObjectRetrievalFailureException",
					"org.springframework.jdbc.CannotGetJdbcConnectionException",
					"org.springframework.jdbc.JdbcUpdateAffectedIncorrectNumberOfRowsException",
					"jakarta.persistence.PersistenceException", "jakarta.persistence.EntityNotFoundException",
					"jakarta.persistence.EntityExistsException", "jakarta.persistence.NoResultException");
		allowed.forEach((prefix) -> filter.getWhitelist().addPrefixes(prefix));
		config.getSerializationConfig().setJavaSerializationFilterConfig(filter);
	}

}
