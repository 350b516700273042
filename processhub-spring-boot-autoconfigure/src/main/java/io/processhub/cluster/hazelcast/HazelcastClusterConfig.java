/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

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

/**
 * Makes the configuration of a member, when the application has none of its own.
 *
 * @since 0.1.0
 */
public final class HazelcastClusterConfig {

	/**
	 * The attribute of a member that says which application it is of.
	 */
	static final String APPLICATION = "processhub.application";

	static final String LOOPBACK = "127.0.0.1";

	/**
	 * Short, because changes of the directory wait for it when a member has died.
	 */
	private static final Duration RETRY_PAUSE = Duration.ofMillis(20);

	private static final Duration MIN_RETRY_TIME = Duration.ofSeconds(30);

	private static final Duration MIN_OPERATION_TIMEOUT = Duration.ofSeconds(10);

	/**
	 * Hazelcast's default.
	 */
	private static final long MIN_CLAIM_ATTEMPTS = 120;

	private static final long MIN_CONNECT_TIMEOUT_SECONDS = 5;

	private static final long MAX_CONNECT_TIMEOUT_SECONDS = 120;

	private HazelcastClusterConfig() {
	}

	/**
	 * Return the configuration of a member, for further changes. If the port is taken and
	 * must not be incremented, the start of the member fails with a
	 * {@code HazelcastException} whose cause is a {@code java.net.BindException}.
	 * @param settings the settings
	 * @return a new configuration
	 * @throws IllegalArgumentException if settings contradict each other
	 */
	public static Config create(ClusterSettings settings) {
		Assert.hasText(settings.name(), "'name' must not be empty");
		Config config = new Config();
		config.setClusterName(settings.name());
		quieten(config);
		fence(config);
		network(config, settings);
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
		config.addReplicatedMapConfig(HubObjects.newsConfig("*"));
		HubObjects.executorConfigs("*", settings.threads().control(), settings.threads().messages())
			.forEach(config::addExecutorConfig);
		return config;
	}

	/**
	 * Check that a member with a configuration could listen and ask for others, before
	 * Hazelcast fails to and logs a stack trace, or stays alone.
	 * @param config the configuration
	 * @throws HazelcastClusterKubernetesException if members are to be asked for at the
	 * API of Kubernetes, but it does not tell
	 * @throws IllegalStateException if this machine has no such address
	 * @throws java.io.UncheckedIOException with a {@link java.net.BindException} if no
	 * port is free
	 */
	public static void check(Config config) {
		KubernetesDiscovery.keepAlone(config);
		MemberPort.check(config);
		OpenPortDiscovery.of(config).forEach(OpenPortDiscovery::check);
		KubernetesAccess.check(config);
	}

	private static void quieten(Config config) {
		config.setProperty("hazelcast.phone.home.enabled", "false");
		// Hazelcast would shut down before the processes have moved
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
	 * Keep other applications out that have the same cluster name: without our classes
	 * they could not hold their part of the directory. Hazelcast compares these settings
	 * when a member joins, and groups of one member each are what there is without them.
	 */
	private static void fence(Config config) {
		config.getPartitionGroupConfig().setEnabled(true).setGroupType(MemberGroupType.PER_MEMBER);
	}

	private static void network(Config config, ClusterSettings settings) {
		// A port for members only: while a member accepts connections but hangs, a thread
		// that also serves clients turns in a loop and does not send what it should, and
		// healthy members take each other for dead
		AdvancedNetworkConfig network = config.getAdvancedNetworkConfig().setEnabled(true);
		ServerSocketEndpointConfig endpoint = new ServerSocketEndpointConfig();
		endpoint.setPort(settings.port());
		endpoint.setPortAutoIncrement(settings.portAutoIncrement());
		endpoint.setPortCount(settings.portCount());
		network.setMemberEndpointConfig(endpoint);
		String networkInterface = networkInterface(settings);
		if (networkInterface != null) {
			listen(config, endpoint, networkInterface);
		}
		else if (settings.discovery() == Discovery.KUBERNETES) {
			PodAddress.bind(config, endpoint);
		}
		if (networkInterface != null || settings.discovery() == Discovery.KUBERNETES) {
			config.setProperty("hazelcast.socket.bind.any", "false");
		}
		// The advanced network configuration ignores the property for this timeout.
		// Without one, an attempt blocks all others to its address for up to two minutes.
		endpoint.setSocketConnectTimeoutSeconds(connectTimeoutSeconds(settings.detection()));
		// Hazelcast does not close a connection that it cannot bind, and tries thousands
		// of times a second once the address is gone, as it is when a network is taken
		// away
		config.setProperty("hazelcast.socket.client.bind", "false");
		JoinConfig join = network.getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getMulticastConfig().setEnabled(settings.discovery() == Discovery.MULTICAST);
		if (settings.discovery() == Discovery.TCP_IP) {
			int ports = settings.portAutoIncrement() ? settings.portCount() : 1;
			discover(config, new OpenPortDiscovery(settings.members(), settings.port(), ports,
					settings.members().isEmpty() ? null : "processhub.cluster.members"));
		}
		else if (settings.discovery() == Discovery.KUBERNETES) {
			discover(config, KubernetesDiscovery.create(config, settings));
		}
		config.setProperty("hazelcast.wait.seconds.before.join", "0");
		config.setProperty("hazelcast.graceful.shutdown.max.wait", "30");
	}

	/**
	 * Return the timeout of a connection attempt. Each timeout counts as a fault of the
	 * other member, and these must not add up to its removal sooner than silence does.
	 */
	private static int connectTimeoutSeconds(Detection detection) {
		long share = detection.maxNoHeartbeat().toSeconds() / (detection.connectionMonitorMaxFaults() + 1L);
		return (int) Math.min(MAX_CONNECT_TIMEOUT_SECONDS, Math.max(MIN_CONNECT_TIMEOUT_SECONDS, share));
	}

	/**
	 * Let a member listen at an address, which may be one of IPv6: Hazelcast passes over
	 * these otherwise.
	 */
	static void listen(Config config, EndpointConfig endpoint, String address) {
		endpoint.getInterfaces().setEnabled(true).addInterface(address.replaceAll("[\\[\\]]", ""));
		if (address.indexOf(':') >= 0) {
			config.setProperty("hazelcast.prefer.ipv4.stack", "false");
		}
	}

	private static void discover(Config config, OpenPortDiscovery discovery) {
		config.getAdvancedNetworkConfig()
			.getJoin()
			.getDiscoveryConfig()
			.addDiscoveryStrategyConfig(new DiscoveryStrategyConfig(discovery));
		config.setProperty("hazelcast.discovery.enabled", "true");
		config.addListenerConfig(new ListenerConfig(JoinGuard.listener(discovery)));
		// If two members suspect each other for one more heartbeat, the oldest member
		// removes one. Only this discovery keeps it from returning: see MergePrecheck.
		config.setProperty("hazelcast.partial.member.disconnection.resolution.heartbeat.count", "1");
	}

	private static @Nullable String networkInterface(ClusterSettings settings) {
		if (settings.networkInterface() != null) {
			return settings.networkInterface();
		}
		if (settings.discovery() == Discovery.KUBERNETES || settings.discovery() == Discovery.MULTICAST) {
			return null;
		}
		for (String member : settings.members()) {
			Assert.isTrue(isLoopback(member),
					() -> "Member '" + member + "' is on another host, but this node binds to " + LOOPBACK
							+ " only; set the interface to bind to");
		}
		return LOOPBACK;
	}

	/**
	 * Return whether a member can be reached, and looks for others, on this machine only.
	 * @param config its configuration
	 * @return whether it cannot be in a cluster with members on other machines
	 */
	static boolean staysOnThisMachine(Config config) {
		EndpointConfig endpoint = config.getAdvancedNetworkConfig().getEndpointConfigs().get(EndpointQualifier.MEMBER);
		return endpoint instanceof ServerSocketEndpointConfig && endpoint.getInterfaces().isEnabled()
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
		// A joining member waits for its connections to all others. After this time the
		// failure detection has removed either this member or the unreachable one.
		config.setProperty("hazelcast.connect.all.wait.seconds", seconds(detection.maxNoHeartbeat().multipliedBy(2)));
		// A change whose backup died with it must not wait for the backup
		config.setProperty("hazelcast.operation.backup.timeout.millis", "1000");
		config.setProperty("hazelcast.invocation.retry.pause.millis", String.valueOf(RETRY_PAUSE.toMillis()));
		config.setProperty("hazelcast.invocation.max.retry.count", String.valueOf(retries(detection.maxNoHeartbeat())));
	}

	/**
	 * Limit the wait for an operation that was lost. Hazelcast drops the packets for a
	 * member to which it has no connection, and does not resend them if the member stays
	 * in the cluster. By default a lost operation fails after two minutes, and a lost
	 * migration blocks its partition for six. With these settings both fail after twice
	 * the timeout. An operation that is running sends heartbeats, and may take longer.
	 */
	private static void operationTimeouts(Config config, Duration maxNoHeartbeat) {
		Duration timeout = Duration.ofMillis(Math.max(MIN_OPERATION_TIMEOUT.toMillis(), maxNoHeartbeat.toMillis()));
		config.setProperty("hazelcast.operation.call.timeout.millis", String.valueOf(timeout.toMillis()));
		config.setProperty("hazelcast.partition.migration.timeout", seconds(timeout));
	}

	/**
	 * Return how often an operation is retried. The retries must outlast the failure
	 * detection and the reassignment of partitions that follows it, but not by much: a
	 * member does not begin a merge before the operations of its previous merge have
	 * ended, and those cannot succeed if their target has left the frozen cluster.
	 */
	private static long retries(Duration maxNoHeartbeat) {
		return Math.max(MIN_RETRY_TIME.toMillis(), 3 * maxNoHeartbeat.toMillis()) / RETRY_PAUSE.toMillis();
	}

	/**
	 * When the oldest member is gone, the next asks the others to follow it. One that has
	 * not missed the oldest yet refuses, and is asked again after the retry pause; if it
	 * is asked too few times, it is cast out of the cluster though it is well. The
	 * property that is named a timeout in seconds is the number of attempts as well.
	 * @param heartbeatInterval how far apart two members may find that a third is silent
	 * @return the number of attempts
	 */
	private static long claimAttempts(Duration heartbeatInterval) {
		return Math.max(MIN_CLAIM_ATTEMPTS, heartbeatInterval.multipliedBy(3).dividedBy(RETRY_PAUSE));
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
		// Exceptions of an operation travel in Java serialization
		filter.getWhitelist()
			.addPrefixes("java.lang.", "java.util.", "java.time.", "java.math.", "[", "com.hazelcast.",
					"io.processhub.wire.")
			// Values that arguments bound from the configuration often have
			.addClasses("java.net.URI", "org.springframework.util.unit.DataSize", "java.io.IOException",
					"java.io.EOFException", "java.io.NotSerializableException", "java.io.UncheckedIOException");
		// A transactional handler throws it if the state is refused at the commit
		filter.getWhitelist().addClasses("io.processhub.value.ValueRefusedException");
		// Exceptions that web controllers answer with, or that data access fails with
		filter.getWhitelist()
			.addPrefixes("org.springframework.dao.", "org.springframework.util.LinkedCaseInsensitiveMap")
			.addClasses("org.springframework.core.NestedRuntimeException",
					"org.springframework.web.server.ResponseStatusException",
					"org.springframework.web.ErrorResponseException", "org.springframework.http.HttpStatus",
					"org.springframework.http.DefaultHttpStatusCode", "org.springframework.http.HttpHeaders",
					"org.springframework.http.ProblemDetail", "org.springframework.util.LinkedMultiValueMap",
					"org.springframework.util.MultiValueMapAdapter",
					"org.springframework.security.access.AccessDeniedException");
		// By name, for their packages have classes that are not safe to deserialize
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
