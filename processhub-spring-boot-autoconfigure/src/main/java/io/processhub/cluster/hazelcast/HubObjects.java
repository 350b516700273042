/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.List;

import com.hazelcast.config.Config;
import com.hazelcast.config.ExecutorConfig;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.ReplicatedMapConfig;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import com.hazelcast.spi.merge.DiscardMergePolicy;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.cluster.ClusterSettings.Threads;
import io.processhub.cluster.Lane;

/**
 * The names and configurations of the Hazelcast distributed objects that a hub uses.
 */
public final class HubObjects {

	private static final Log logger = LogFactory.getLog(HubObjects.class);

	private static final String PREFIX = "processhub.";

	private static final String DEFAULT = "default";

	private static final char PARTITION_KEY = '@';

	private HubObjects() {
	}

	static String directory(String hub) {
		return PREFIX + hub + ".directory";
	}

	public static String executor(String hub, Lane lane) {
		return PREFIX + hub + switch (lane) {
			case CONTROL -> ".control";
			case MESSAGE -> ".messages";
			case REPLY -> ".replies";
		};
	}

	public static String inbox(String hub) {
		return PREFIX + hub + ".inbox";
	}

	public static String broadcast(String hub) {
		return PREFIX + hub + ".news";
	}

	/**
	 * Return the configuration of the replicated map that carries broadcasts. After a
	 * network partition, the entries of the smaller side are discarded, because they are
	 * irrelevant to the other side.
	 */
	public static ReplicatedMapConfig broadcastConfig(String hub) {
		ReplicatedMapConfig config = new ReplicatedMapConfig(broadcast(hub)).setAsyncFillup(true)
			.setInMemoryFormat(InMemoryFormat.OBJECT)
			.setStatisticsEnabled(false);
		config.getMergePolicyConfig().setPolicy(DiscardMergePolicy.class.getName());
		return config;
	}

	public static MapConfig directoryConfig(String hub, int backupCount) {
		MapConfig config = new MapConfig(directory(hub)).setInMemoryFormat(InMemoryFormat.OBJECT)
			.setBackupCount(backupCount)
			.setStatisticsEnabled(false)
			.setPerEntryStatsEnabled(false);
		config.getMergePolicyConfig().setPolicy(SlotMergePolicy.class.getName()).setBatchSize(10);
		return config;
	}

	public static List<ExecutorConfig> executorConfigs(String hub, int control, int messages) {
		return List.of(executorConfig(hub, Lane.CONTROL, control), executorConfig(hub, Lane.MESSAGE, messages),
				executorConfig(hub, Lane.REPLY, 2));
	}

	private static ExecutorConfig executorConfig(String hub, Lane lane, int poolSize) {
		return new ExecutorConfig(executor(hub, lane), poolSize).setQueueCapacity(10_000).setStatisticsEnabled(false);
	}

	/**
	 * Add the configuration of a hub to a running member, unless the application or
	 * {@link io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig} has
	 * already provided one with a matching name.
	 */
	public static void configure(Config config, String hub) {
		if (hub.indexOf(PARTITION_KEY) >= 0) {
			configureByBaseName(config, hub);
			return;
		}
		MapConfig directory = config.findMapConfig(directory(hub));
		if (isDefault(directory)) {
			config.addMapConfig(directoryConfig(hub, MapConfig.DEFAULT_BACKUP_COUNT));
		}
		else if (!directory.getMergePolicyConfig().getPolicy().equals(SlotMergePolicy.class.getName())) {
			logger.warn("The directory of hub '" + hub + "' matches the map configuration '" + directory.getName()
					+ "', which is not meant for it: use a more specific name there");
		}
		Threads threads = Threads.defaults();
		for (ExecutorConfig executor : executorConfigs(hub, threads.control(), threads.messages())) {
			if (config.findExecutorConfig(executor.getName()).getName().equals(DEFAULT)) {
				config.addExecutorConfig(executor);
			}
		}
	}

	/**
	 * Configure a hub whose id contains an '@'. Hazelcast treats the part of an object
	 * name after the '@' as a partition key, and looks up the configuration by the part
	 * before it, the base name. No wildcard pattern matches that base name. This method
	 * therefore looks up the configuration as if the id had no '@', and adds it under the
	 * base name, which all objects of the hub share.
	 */
	private static void configureByBaseName(Config config, String hub) {
		String base = StringPartitioningStrategy.getBaseName(directory(hub));
		String plain = hub.replace(PARTITION_KEY, '-');
		MapConfig directory = config.findMapConfig(directory(plain));
		config.addMapConfig(
				new MapConfig(isDefault(directory) ? directoryConfig(hub, MapConfig.DEFAULT_BACKUP_COUNT) : directory)
					.setName(base));
		ExecutorConfig messages = config.findExecutorConfig(executor(plain, Lane.MESSAGE));
		config.addExecutorConfig(new ExecutorConfig(messages.getName().equals(DEFAULT)
				? executorConfig(hub, Lane.MESSAGE, Threads.defaults().messages()) : messages)
			.setName(base));
	}

	private static boolean isDefault(MapConfig config) {
		return config.getName().equals(DEFAULT);
	}

	/**
	 * Add the configuration of the broadcast map to a running member, unless it already
	 * has one with a matching name.
	 */
	public static void configureBroadcast(Config config, String hub) {
		if (config.findReplicatedMapConfig(broadcast(hub)).getName().equals(DEFAULT)) {
			config.addReplicatedMapConfig(
					broadcastConfig(hub).setName(StringPartitioningStrategy.getBaseName(broadcast(hub))));
		}
	}

}
