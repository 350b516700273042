/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

import java.time.Duration;
import java.util.List;
import java.util.logging.Level;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.config.PartitionGroupConfig;
import com.hazelcast.config.PartitionGroupConfig.MemberGroupType;
import com.hazelcast.core.HazelcastInstance;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.hazelcast.MemberAddresses;
import io.processhub.cluster.hazelcast.MemberNodeContext;
import io.processhub.cluster.hazelcast.discovery.JoinProgress;
import io.processhub.cluster.hazelcast.discovery.JoinRejectionDetector;
import io.processhub.cluster.hazelcast.discovery.LocalCluster;
import io.processhub.cluster.hazelcast.discovery.OpenPortDiscovery;
import io.processhub.cluster.hazelcast.discovery.PortLabel;
import io.processhub.cluster.hazelcast.discovery.VersionMismatchLogListener;
import io.processhub.cluster.hazelcast.membership.MemberZones;
import io.processhub.cluster.hazelcast.membership.ShutdownAnnouncer;
import io.processhub.cluster.hazelcast.tls.TlsMember;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.logging.StartupWatchdog;

/**
 * Starts a Hazelcast member, and explains the failure if the member cannot join the
 * cluster.
 */
public final class HazelcastClusterMember {

	private static final Log logger = LogFactory.getLog(HazelcastClusterMember.class);

	private HazelcastClusterMember() {
	}

	/**
	 * Start a member for which no cluster name is configured. If the cluster is confined
	 * to this machine, it is named after the application, so that other applications on
	 * the machine do not join it. Blocks until the member has joined the cluster or has
	 * created a new one.
	 * @param config the configuration that was created from the settings
	 * @param settings the settings, which contain the default cluster name
	 * @param tls the TLS settings, or {@code null} for plain text
	 * @param refused called on a Hazelcast thread, before the member shuts down, if the
	 * cluster rejects it because of its version
	 * @return the member, which the caller must shut down
	 * @throws io.processhub.cluster.hazelcast.discovery.HazelcastClusterVersionException
	 * if the cluster has another minor version of Hazelcast
	 */
	public static HazelcastInstance start(Config config, ClusterSettings settings, @Nullable NodeTls tls,
			Runnable refused) {
		Assert.notNull(config, "'config' must not be null");
		Assert.notNull(settings, "'settings' must not be null");
		String application = settings.application();
		if (application == null || !config.getClusterName().equals(settings.name())
				|| !HazelcastClusterConfig.staysOnThisMachine(config)) {
			HazelcastInstance instance = start(config, tls, refused);
			logger.info("This node is in the cluster '%s'; 'processhub.cluster.name' is not set"
				.formatted(config.getClusterName()));
			return instance;
		}
		return new LocalCluster(application, settings, config).join((member) -> start(member, tls, refused));
	}

	/**
	 * Start the only member of a cluster. If the cluster is confined to this machine, the
	 * member does not try to join other clusters, of which both sides would warn.
	 * @return the member, which the caller must shut down
	 */
	public static HazelcastInstance startAlone(Config config, ClusterSettings settings, @Nullable NodeTls tls,
			Runnable refused) {
		String application = settings.application();
		if (application == null || !HazelcastClusterConfig.staysOnThisMachine(config)) {
			return start(config, tls, refused);
		}
		return new LocalCluster(application, settings, config).join(settings.name(),
				(member) -> start(member, tls, refused));
	}

	/**
	 * Start a member. Blocks until it has joined the cluster or has created a new one.
	 * @param tls the TLS settings, or {@code null} for plain text
	 * @param refused called on a Hazelcast thread, before the member shuts down, if the
	 * cluster rejects it because of its version
	 * @return the member, which the caller must shut down
	 * @throws io.processhub.cluster.hazelcast.discovery.HazelcastClusterVersionException
	 * if the cluster has another minor version of Hazelcast
	 */
	public static HazelcastInstance start(Config config, @Nullable NodeTls tls, Runnable refused) {
		Assert.notNull(config, "'config' must not be null");
		Assert.notNull(refused, "'refused' must not be null");
		return start(config, tls, refused, StartupWatchdog.INTERVAL);
	}

	public static HazelcastInstance start(Config config, @Nullable NodeTls tls, Runnable refused,
			Duration reportInterval) {
		JoinRejectionDetector refusal = new JoinRejectionDetector(refused);
		JoinProgress progress = new JoinProgress();
		StartupMergeGate gate = new StartupMergeGate(config);
		List<ListenerConfig> listeners = List.of(new ListenerConfig(refusal), new ListenerConfig(progress),
				new ListenerConfig(gate));
		listeners.forEach(config::addListenerConfig);
		StartupWatchdog watchdog = StartupWatchdog.watch(reportInterval, progress::describe);
		try {
			HazelcastInstance instance = (tls != null) ? TlsMember.start(config, tls) : MemberNodeContext.start(config);
			gate.open();
			gate.awaitMerge(instance);
			instance.getLoggingService()
				.addLogListener(Level.INFO, new VersionMismatchLogListener(config.getClusterName()));
			if (OpenPortDiscovery.of(config).stream().anyMatch(OpenPortDiscovery::needsLabel)) {
				PortLabel.attach(instance);
			}
			return instance;
		}
		catch (IllegalStateException ex) {
			RuntimeException explained = refusal.explain(ex);
			String awaited = watchdog.lastReported();
			throw (explained == ex && awaited != null)
					? new IllegalStateException("This node could not join the cluster '%s'. It was waiting for %s"
						.formatted(config.getClusterName(), awaited), ex)
					: explained;
		}
		finally {
			gate.open();
			watchdog.close();
			config.getListenerConfigs().removeAll(listeners);
		}
	}

	/**
	 * Configure a member so that the backups of its partitions are placed in other zones.
	 * @param zone the zone of the member, or {@code null} to use the zone that its
	 * discovery reports
	 */
	public static void spreadOverZones(Config config, @Nullable String zone) {
		if (zone != null) {
			config.getMemberAttributeConfig().setAttribute(MemberZones.ZONE, zone);
		}
		config.addListenerConfig(new ListenerConfig(new MemberZones()));
	}

	/**
	 * Return whether the configuration of a member allows partition groups of several
	 * members, such as zones. Hazelcast places the backups of a partition outside the
	 * group of its owner.
	 * @return {@code false} if each member is a partition group of its own
	 */
	public static boolean hasGroups(HazelcastInstance instance) {
		PartitionGroupConfig groups = instance.getConfig().getPartitionGroupConfig();
		return (groups.isEnabled() && groups.getGroupType() != MemberGroupType.PER_MEMBER) || instance.getConfig()
			.getListenerConfigs()
			.stream()
			.anyMatch((listener) -> listener.getImplementation() instanceof MemberZones zones && zones.isActive());
	}

	/**
	 * Notify the other members that a member is about to shut down gracefully, so that
	 * they do not warn of its loss. Has no effect on a member that the application has
	 * configured.
	 */
	public static void announceShutdown(HazelcastInstance instance) {
		ShutdownAnnouncer.announce(instance);
	}

	/**
	 * Return whether a member was started with TLS.
	 */
	public static boolean isEncrypted(HazelcastInstance instance) {
		return TlsMember.isEncrypted(instance);
	}

	/**
	 * Return whether the cluster of a member has members at other hosts.
	 */
	public static boolean spansMachines(HazelcastInstance instance) {
		return instance.getCluster()
			.getMembers()
			.stream()
			.map((member) -> member.getSocketAddress().getAddress())
			.filter((address) -> address != null && !address.isLoopbackAddress())
			.distinct()
			.count() > 1;
	}

	/**
	 * Return a log message with the address of a member and those of the other members
	 * that it has found.
	 */
	public static String describe(HazelcastInstance instance) {
		Cluster cluster = instance.getCluster();
		List<String> others = cluster.getMembers()
			.stream()
			.filter((member) -> !member.localMember())
			.map((member) -> MemberAddresses.format(member.getAddress()))
			.toList();
		String found = switch (others.size()) {
			case 0 -> "no other node yet";
			case 1 -> "another node at " + others.get(0);
			default -> others.size() + " other nodes, at " + String.join(", ", others);
		};
		boolean published = MemberAddresses.publishedEndpoint(instance.getConfig()) != null;
		return "This node listens %s %s and has found %s".formatted(published ? "behind the public address" : "at",
				MemberAddresses.format(cluster.getLocalMember().getAddress()), found);
	}

}
