/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import io.processhub.HubEvent;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.StartOptions;
import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Detection;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.ClusterSettings.FailureDetection;
import io.processhub.cluster.ClusterSettings.Threads;
import io.processhub.cluster.LoadSource;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastCluster;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterPorts;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.engine.EngineDefaults;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEnginePorts;
import io.processhub.engine.HubEngineSettings;
import io.processhub.engine.HubEngineStore;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.RedundancyStrategy;
import io.processhub.strategy.SynchronizationStrategy;
import io.processhub.strategy.distribution.ConsistentHashing;
import io.processhub.strategy.migration.ColdSwap;
import io.processhub.strategy.partition.Divergence;
import io.processhub.strategy.redundancy.Singularity;
import io.processhub.strategy.synchronization.PubSub;
import io.processhub.supervisor.SupervisorSettings;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.ProcessType.InstanceFactory;
import io.processhub.supervisor.handler.OnMessageHandlers;
import io.processhub.testing.FreePorts;

/**
 * Nodes of one hub in this JVM, each with its own member of a cluster on loopback.
 */
final class TestHubs implements AutoCloseable {

	static final String HUB = "test";

	static final String COUNTER = "counter";

	static final String HOSTILE = "hostile";

	static final String TRACED = "traced";

	static final String CART = "cart";

	static final String TALLY = "tally";

	static final int VIRTUAL_NODES = 128;

	static final Duration PATIENCE = Duration.ofSeconds(20);

	/**
	 * How long it may take until members that have lost sight of each other are together
	 * again.
	 */
	static final Duration HEALED = Duration.ofSeconds(60);

	private final String clusterName = "test-" + UUID.randomUUID();

	private final List<Integer> freePorts;

	private final List<Node> nodes = new ArrayList<>();

	private final UnaryOperator<Config> configChange;

	private RedundancyStrategy redundancy = new Singularity();

	private PartitionToleranceStrategy partitionTolerance = new Divergence();

	private DistributionStrategy distribution = new ConsistentHashing(VIRTUAL_NODES);

	private MigrationStrategy migration = new ColdSwap();

	private SynchronizationStrategy synchronization = new PubSub(Duration.ofSeconds(1));

	private Function<String, HubObservations> observations = (node) -> HubObservations.NONE;

	private Function<String, @Nullable HubEngineStore> stores = (node) -> null;

	private volatile boolean losing;

	private final AtomicInteger lost = new AtomicInteger();

	TestHubs(int max) {
		this(max, UnaryOperator.identity());
	}

	/**
	 * Create the nodes, on instances that are configured otherwise.
	 */
	TestHubs(int max, UnaryOperator<Config> configChange) {
		int first = FreePorts.firstOf(max);
		this.freePorts = IntStream.range(first, first + max).boxed().toList();
		this.configChange = configChange;
	}

	/**
	 * Give the nodes that are started from now on another strategy.
	 */
	TestHubs with(PartitionToleranceStrategy partitionTolerance) {
		this.partitionTolerance = partitionTolerance;
		return this;
	}

	/**
	 * Give the nodes that are started from now on another strategy.
	 */
	TestHubs replicated(RedundancyStrategy redundancy) {
		this.redundancy = redundancy;
		return this;
	}

	/**
	 * Give the nodes that are started from now on another strategy.
	 */
	TestHubs telling(SynchronizationStrategy synchronization) {
		this.synchronization = synchronization;
		return this;
	}

	/**
	 * Give the nodes that are started from now on another strategy.
	 */
	TestHubs with(DistributionStrategy distribution) {
		this.distribution = distribution;
		return this;
	}

	/**
	 * Let processes move otherwise from the nodes that are started from now on.
	 */
	TestHubs moving(MigrationStrategy migration) {
		this.migration = migration;
		return this;
	}

	/**
	 * Observe the nodes that are started from now on, each by its name.
	 */
	TestHubs observing(Function<String, HubObservations> observations) {
		this.observations = observations;
		return this;
	}

	TestHubs withStores(Function<String, @Nullable HubEngineStore> stores) {
		this.stores = stores;
		return this;
	}

	/**
	 * Lose the changes that nodes tell each other of, or do not lose them any more.
	 */
	void loseNews(boolean losing) {
		this.losing = losing;
	}

	/**
	 * Return how many of them were lost.
	 */
	int lostNews() {
		return this.lost.get();
	}

	private boolean loses() {
		return this.losing && this.lost.incrementAndGet() > 0;
	}

	/**
	 * Start one more node, and wait until all nodes see each other.
	 */
	Node startNode() {
		return startNode("node-" + this.nodes.size());
	}

	/**
	 * Start one more node under a name, and wait until all nodes see each other.
	 */
	Node startNode(String name) {
		Node node = new Node(name, this.freePorts.get(this.nodes.size()));
		this.nodes.add(node);
		node.start();
		return node;
	}

	String clusterName() {
		return this.clusterName;
	}

	/**
	 * Return a port that no node has yet, and that all of them look at.
	 */
	int lastPort() {
		return this.freePorts.get(this.freePorts.size() - 1);
	}

	int firstPort() {
		return this.freePorts.get(0);
	}

	int secondPort() {
		return this.freePorts.get(1);
	}

	List<Node> nodes() {
		return List.copyOf(this.nodes);
	}

	/**
	 * Wait until all running nodes see so many nodes.
	 */
	void awaitNodes(int count) {
		Awaitility.await()
			.atMost(PATIENCE)
			.until(() -> this.nodes.stream()
				.filter(Node::isAlive)
				.allMatch((node) -> node.hub().nodes().size() == count));
	}

	/**
	 * Start counters.
	 */
	static void startCounters(ProcessHubOperations hub, Collection<String> ids) {
		hub.start(ids.stream().map((id) -> ProcessSpec.of(id, COUNTER)).toList(), StartOptions.defaults()).join();
	}

	/**
	 * Let the oldest member and another one lose sight of each other, and the other one
	 * of the rest, too.
	 */
	static void split(HazelcastInstance oldest, HazelcastInstance other) {
		split(oldest, List.of(other));
	}

	/**
	 * Split the cluster into two sides of any size.
	 */
	static void split(List<Node> older, List<Node> younger) {
		split(older.get(0).instance(), younger.stream().map(Node::instance).toList());
	}

	private static void split(HazelcastInstance oldest, List<HazelcastInstance> younger) {
		Set<Member> parted = younger.stream()
			.map((instance) -> instance.getCluster().getLocalMember())
			.collect(Collectors.toSet());
		// The new master must be the last, because the others reject its claim until then
		for (int i = younger.size() - 1; i >= 0; i--) {
			suspect(younger.get(i), (member) -> !parted.contains(member));
		}
		suspect(oldest, parted::contains);
	}

	/**
	 * Wait until nodes have missed another one. They may be joined again by then: members
	 * look for others every few seconds, so it is no use to wait for what lasts that long
	 * at most.
	 */
	static void awaitLoss(Node... nodes) {
		Awaitility.await()
			.pollInterval(Duration.ofMillis(10))
			.atMost(PATIENCE)
			.until(() -> Arrays.stream(nodes)
				.allMatch((node) -> node.hub()
					.history()
					.stream()
					.anyMatch((event) -> event.kind() == HubEvent.Kind.NODE_LOST)));
	}

	private static void suspect(HazelcastInstance instance, Predicate<Member> suspects) {
		ClusterServiceImpl cluster = ((HazelcastInstanceProxy) instance).getOriginal().node.getClusterService();
		instance.getCluster()
			.getMembers()
			.stream()
			.filter(suspects)
			.forEach((member) -> cluster.suspectMember(member, "it is told to", true));
	}

	@Override
	public void close() {
		this.nodes.forEach(Node::close);
	}

	/**
	 * Return the configuration of a member of the cluster.
	 */
	Config config(int port) {
		// Two sides must be apart for long enough to be seen, be the machine busy
		return HazelcastClusterConfig.create(settings(port)).setProperty("hazelcast.merge.next.run.delay.seconds", "4");
	}

	private ClusterSettings settings(int port) {
		List<String> addresses = this.freePorts.stream().map((each) -> "127.0.0.1:" + each).toList();
		return new ClusterSettings(this.clusterName, port, false, 1, null, null, addresses, Discovery.TCP_IP,
				Detection.of(FailureDetection.FAST), null, List.of(), 1, new Threads(4, 4, 1, 2, 2), null,
				new ClusterSettings.Kubernetes(null, null, null));
	}

	/**
	 * One node of the hub.
	 */
	final class Node implements AutoCloseable {

		private final ExecutorService workers = Executors.newFixedThreadPool(4,
				(task) -> new Thread(task, "test-worker"));

		private final ExecutorService continuations = Executors.newCachedThreadPool();

		private final ExecutorService background = Executors.newFixedThreadPool(2,
				(task) -> new Thread(task, "test-background"));

		private final TestScheduler scheduler = new TestScheduler();

		private final HazelcastInstance instance;

		private final HazelcastClusterPorts ports;

		private final HubEngine engine;

		private final ProcessHubTemplate template;

		Node(String name, int port) {
			this.instance = Hazelcast.newHazelcastInstance(TestHubs.this.configChange.apply(config(port)));
			this.ports = new HazelcastCluster(this.instance, this.background, this.scheduler, null,
					MemoryBudget.ofHeap())
				.open(HUB);
			this.engine = new HubEngine(engineSettings(name),
					new HubEngineStrategies(TestHubs.this.distribution, TestHubs.this.redundancy,
							TestHubs.this.migration, TestHubs.this.synchronization, TestHubs.this.partitionTolerance),
					new HubEnginePorts(this.ports.membership(), this.ports.directory(),
							new LossyMessaging(this.ports.messaging(), TestHubs.this::loses),
							new LossyBroadcast(this.ports.broadcast(), TestHubs.this::loses), this.ports.codec(),
							this.scheduler, this.workers, this.background, Thread::new,
							() -> ThreadLocalRandom.current().nextLong(), LoadSource.IDLE, HubMonitor.NONE,
							TestHubs.this.observations.apply(name), Propagation.NONE, this.continuations,
							TestHubs.this.stores.apply(name), MemoryBudget.ofHeap()),
					Map.of(COUNTER, type(COUNTER, CountingProcess.class, CountingProcess::new), HOSTILE,
							type(HOSTILE, HostileProcess.class, HostileProcess::new), TRACED,
							type(TRACED, TracedProcess.class, TracedProcess::new), CART,
							type(CART, CartProcess.class, CartProcess::new), TALLY,
							type(TALLY, TallyProcess.class, TallyProcess::new)));
			this.template = new ProcessHubTemplate(this.engine);
		}

		private HubEngineSettings engineSettings(String name) {
			HubEngineSettings defaults = EngineDefaults.settings(HUB);
			SupervisorSettings supervisor = SupervisorSettings.defaults();
			return new HubEngineSettings(HUB, name, Duration.ofSeconds(1), defaults.purgeInterval(),
					defaults.callTimeout(), defaults.migrationBaseTimeout(), defaults.deadlockRecoveryTimeout(),
					defaults.maxConcurrentMigrations(),
					new SupervisorSettings(2, Duration.ofMinutes(1), supervisor.backoff(), Duration.ofSeconds(5),
							supervisor.mailboxCapacity(), supervisor.maxConcurrentStarts()),
					List.of(), Map.of(), defaults.durability(), defaults.placement());
		}

		private static ProcessType type(String name, Class<?> userClass, InstanceFactory factory) {
			return new ProcessType(name, RestartPolicy.PERMANENT, null, null, factory,
					OnMessageHandlers.of(userClass, UnaryOperator.identity(), HUB, name));
		}

		ProcessHubTemplate hub() {
			return this.template;
		}

		HazelcastInstance instance() {
			return this.instance;
		}

		void start() {
			this.engine.start().toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
			int alive = (int) TestHubs.this.nodes.stream().filter(Node::isAlive).count();
			awaitNodes(alive);
		}

		void stop() {
			this.engine.stop(PATIENCE).toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
		}

		private boolean isAlive() {
			return this.instance.getLifecycleService().isRunning() && this.template.isAlive();
		}

		/**
		 * Die without a word.
		 */
		void kill() {
			this.instance.getLifecycleService().terminate();
		}

		@Override
		public void close() {
			this.ports.close();
			this.instance.getLifecycleService().terminate();
			this.scheduler.close();
			this.workers.shutdownNow();
			this.continuations.shutdownNow();
			this.background.shutdownNow();
		}

	}

}
