/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import io.processhub.autoconfigure.threads.SystemHubScheduler;
import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Detection;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.ClusterSettings.FailureDetection;
import io.processhub.cluster.ClusterSettings.Threads;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastCluster;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterPorts;
import io.processhub.cluster.hazelcast.tls.TlsMember;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.memory.MemoryBudget;
import io.processhub.testing.FreePorts;

/**
 * Members of a cluster in this JVM, on loopback ports that nobody else uses.
 */
public final class TestMembers implements AutoCloseable {

	private final String name = "test-" + UUID.randomUUID();

	private final List<String> addresses = new ArrayList<>();

	private final List<Integer> ports = new ArrayList<>();

	private final List<HazelcastInstance> instances = new ArrayList<>();

	private final ExecutorService callbacks = Executors.newFixedThreadPool(2,
			(task) -> new Thread(task, "test-callback"));

	private final SystemHubScheduler scheduler = new SystemHubScheduler();

	public TestMembers() {
		this(4);
	}

	public TestMembers(int max) {
		int first = FreePorts.firstOf(max);
		for (int port = first; port < first + max; port++) {
			this.ports.add(port);
			this.addresses.add("127.0.0.1:" + port);
		}
	}

	public Config config() {
		return HazelcastClusterConfig.create(new ClusterSettings(this.name, this.ports.get(this.instances.size()),
				false, 1, null, null, this.addresses, Discovery.TCP_IP, Detection.of(FailureDetection.FAST), null,
				List.of(), 1, new Threads(4, 4, 1, 2, 2), null, new ClusterSettings.Kubernetes(null, null, null)));
	}

	public HazelcastInstance start() {
		return start(config());
	}

	public HazelcastInstance start(Config config) {
		return start(config, null);
	}

	public HazelcastInstance start(Config config, @Nullable NodeTls tls) {
		HazelcastInstance instance = startApart(config, tls);
		int size = (int) this.instances.stream().filter((each) -> each.getLifecycleService().isRunning()).count();
		for (HazelcastInstance each : this.instances) {
			if (each.getLifecycleService().isRunning()) {
				Awaitility.await()
					.atMost(Duration.ofSeconds(20))
					.until(() -> each.getCluster().getMembers().size() == size);
			}
		}
		return instance;
	}

	/**
	 * Start a member that does not find the others.
	 */
	public HazelcastInstance startApart(Config config) {
		return startApart(config, null);
	}

	public HazelcastInstance startApart(Config config, @Nullable NodeTls tls) {
		return register((tls != null) ? TlsMember.start(config, tls) : MemberNodeContext.start(config));
	}

	/**
	 * Take responsibility for a member that was started from {@link #config()}.
	 */
	public HazelcastInstance register(HazelcastInstance instance) {
		this.instances.add(instance);
		return instance;
	}

	/**
	 * Wait until every partition has its backup: what is acknowledged before has none.
	 */
	public void awaitBackups() {
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.until(() -> this.instances.stream()
				.filter((each) -> each.getLifecycleService().isRunning())
				.allMatch((each) -> hasShare(each) && each.getPartitionService().isClusterSafe()));
	}

	private static boolean hasShare(HazelcastInstance instance) {
		return instance.getPartitionService()
			.getPartitions()
			.stream()
			.anyMatch((partition) -> partition.getOwner() != null && partition.getOwner().localMember());
	}

	public int count() {
		return this.instances.size();
	}

	public HazelcastClusterPorts open(HazelcastInstance instance, String hub) {
		return new HazelcastCluster(instance, this.callbacks, this.scheduler, null, MemoryBudget.ofHeap()).open(hub);
	}

	public HazelcastClusterPorts startAndOpen(String hub) {
		return open(start(), hub);
	}

	public HazelcastInstance instance(int index) {
		return this.instances.get(index);
	}

	public String clusterName() {
		return this.name;
	}

	public List<String> addresses() {
		return this.addresses;
	}

	public int port(int index) {
		return this.ports.get(index);
	}

	@Override
	public void close() {
		this.instances.forEach((each) -> each.getLifecycleService().terminate());
		this.callbacks.shutdownNow();
		this.scheduler.close();
	}

}
