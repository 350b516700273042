/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.test.util.ReflectionTestUtils;

import io.processhub.HubFuture;
import io.processhub.HubNode;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.cluster.Lane;
import io.processhub.cluster.MemberListRow;
import io.processhub.cluster.PayloadCodec;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slot;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotReply;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.memory.HeapGauge;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.PersistenceSettings;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.EntryVersion;
import io.processhub.store.MessagePolicy;
import io.processhub.store.MessageStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoreRefusedException;
import io.processhub.store.StoredProcess;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.jackson.JacksonStoreCodec;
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
import io.processhub.supervisor.CommitFaults;
import io.processhub.supervisor.SupervisorSettings;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.ProcessType.InstanceFactory;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.test.ManualTime;
import io.processhub.testing.QueueingExecutor;
import io.processhub.testing.ReferenceCodec;
import io.processhub.testing.RowLocks;
import io.processhub.testing.SlotCopies;
import io.processhub.time.Backoff;

import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.spy;

/**
 * Hubs on one thread and a manual clock, in a cluster that keeps every message. Unlike
 * that of {@code io.processhub.test}, it loses messages, holds the directory up, changes
 * its slots and renames members when a test asks for it.
 */
final class TestCluster {

	static final String TYPE = "counter";

	final ManualTime scheduler = new ManualTime();

	final QueueingExecutor executor = new QueueingExecutor();

	final RowLocks locks = new RowLocks();

	private final MemberListRow memberList = new MemberListRow(this.scheduler::currentTimeMillis);

	PayloadCodec codec = new ReferenceCodec();

	/**
	 * The memory budget of the members that join from now on.
	 */
	long memoryLimit = 1L << 30;

	/**
	 * The budget for the active processes of the members that join from now on.
	 */
	long processMemoryLimit = Long.MAX_VALUE;

	HeapGauge heap = HeapGauge.NONE;

	/**
	 * The settings for the durable messages of the members that join from now on.
	 */
	@Nullable MessagePolicy messages;

	final Map<Integer, Slot> slots = new TreeMap<>();

	final Map<String, Member> members = new LinkedHashMap<>();

	final List<Sent> sent = new ArrayList<>();

	/**
	 * Told of each command before a slot carries it out.
	 */
	Consumer<SlotCommand> commands = (command) -> {
	};

	/**
	 * Whether the directory does not answer: commands are on their way to it until they
	 * are released.
	 */
	boolean heldUp;

	/**
	 * The slots whose commands wait for {@link #release()}.
	 */
	final Set<Integer> stalledSlots = new HashSet<>();

	private final List<Runnable> onTheirWay = new ArrayList<>();

	/**
	 * The kinds of messages that do not arrive.
	 */
	final Set<MessageKind> lost = EnumSet.noneOf(MessageKind.class);

	/**
	 * Selects further messages that do not arrive.
	 */
	Predicate<Sent> dropped = (message) -> false;

	/**
	 * The members that reach nobody, and are reached by nobody.
	 */
	final Set<Member> unreachable = new HashSet<>();

	/**
	 * What was laid out for all members.
	 */
	final List<Sent> laidOut = new ArrayList<>();

	/**
	 * Whether nothing arrives of what is laid out for all members.
	 */
	boolean mapLosesAll;

	/**
	 * Whether members leave and join again when their hubs request it.
	 */
	boolean rejoinSupported;

	/**
	 * Called when a starting node first queries the store for its processes.
	 */
	Runnable beforeRestore = () -> {
	};

	/**
	 * The name of the nodes that join from now on, or {@code null} for their addresses.
	 */
	@Nullable String nodeName;

	/**
	 * How durable the states are on nodes that join from now on.
	 */
	Durability durability = Durability.NONE;

	/**
	 * How many nodes those that join from now on wait for before they take over
	 * processes.
	 */
	int startWithNodes = 1;

	/**
	 * Whether nodes that join from now on answer while the store is away.
	 */
	boolean copiedInOutages;

	/**
	 * The version of the class of the states on nodes that join from now on.
	 */
	int stateVersion = 1;

	/**
	 * Which processes start when they are called on nodes that join from now on.
	 */
	@Nullable OnDemand onDemand;

	/**
	 * What else is different in the process types of nodes that join from now on.
	 */
	UnaryOperator<ProcessType> typeChange = UnaryOperator.identity();

	/**
	 * What else is different in the settings of nodes that join from now on.
	 */
	UnaryOperator<HubEngineSettings> settingsChange = UnaryOperator.identity();

	/**
	 * Whether the store neither saves nor gives processes away.
	 */
	boolean storeAway;

	/**
	 * The members for which the store is unavailable.
	 */
	final Set<Member> withoutStore = new HashSet<>();

	/**
	 * The members for which the store is read-only.
	 */
	final Set<Member> readOnlyStore = new HashSet<>();

	/**
	 * The member that has sent the last request to the store.
	 */
	private @Nullable Member storeClient;

	/**
	 * Gets the id of each process that is to be taken from the store.
	 */
	Consumer<String> beforeTake = (id) -> {
	};

	/**
	 * Whether something is away that processes need.
	 */
	boolean otherAway;

	/**
	 * The processes that the store refuses for good, with all that are in the same
	 * request.
	 */
	final Set<String> refused = new HashSet<>();

	/**
	 * Whether the table of the store is missing.
	 */
	boolean tableMissing;

	/**
	 * How often the store was asked about one of them.
	 */
	int refusals;

	/**
	 * Whether somebody stops processes when a node has just found that they are due.
	 */
	boolean stoppedWhenDue;

	/**
	 * What happens just before processes are removed that sleep.
	 */
	Runnable beforeRemoval = () -> {
	};

	/**
	 * The number of slots whose running processes were read from the store.
	 */
	int slotsRead;

	/**
	 * The process ids of each query that has confirmed ownerships.
	 */
	final List<List<String>> confirmed = new ArrayList<>();

	/**
	 * What happens when states are about to be saved.
	 */
	Runnable beforeSave = () -> {
	};

	Runnable beforeEpochQuery = () -> {
	};

	/**
	 * Where processes are that are to survive the end of all nodes.
	 */
	InMemoryProcessStore store = new InMemoryProcessStore(
			() -> Instant.ofEpochMilli(this.scheduler.currentTimeMillis())) {

		private void connect() {
			if (TestCluster.this.withoutStore.contains(TestCluster.this.storeClient)) {
				throw new IllegalStateException("This member cannot reach the store");
			}
		}

		private void reach() {
			connect();
			if (TestCluster.this.storeAway) {
				throw new IllegalStateException("The store is away");
			}
		}

		private void write() {
			reach();
			if (TestCluster.this.readOnlyStore.contains(TestCluster.this.storeClient)) {
				throw new IllegalStateException("The store is read-only");
			}
		}

		private void check(Stream<String> ids) {
			if (TestCluster.this.tableMissing) {
				throw new StoreRefusedException("no table", null);
			}
			ids.filter(TestCluster.this.refused::contains).forEach((id) -> {
				TestCluster.this.refusals++;
				throw new EntryRefusedException("too long: " + id, null);
			});
		}

		@Override
		public synchronized Map<Integer, Long> epochs(String hub, Collection<Integer> slots) {
			TestCluster.this.beforeRestore.run();
			return super.epochs(hub, slots);
		}

		@Override
		public synchronized List<StoredProcess> due(String hub, Instant until, int limit) {
			connect();
			List<StoredProcess> due = super.due(hub, until, limit);
			if (TestCluster.this.stoppedWhenDue) {
				removeAsleep(hub, due.stream().map(StoredProcess::id).toList());
			}
			return due;
		}

		@Override
		public synchronized List<StoredProcess> asleep(String hub, Collection<String> ids) {
			reach();
			check(ids.stream());
			return super.asleep(hub, ids);
		}

		@Override
		public synchronized List<Boolean> sleep(String hub, List<SleepRequest> requests) {
			check(requests.stream().map(SleepRequest::id));
			return super.sleep(hub, requests);
		}

		@Override
		public synchronized void remove(String hub, List<RemoveRequest> requests) {
			check(requests.stream().map(RemoveRequest::id));
			super.remove(hub, requests);
		}

		@Override
		public Set<String> removeAsleep(String hub, Collection<String> ids) {
			TestCluster.this.beforeRemoval.run();
			return super.removeAsleep(hub, ids);
		}

		@Override
		public synchronized List<TakeResult> take(String hub, List<TakeRequest> requests) {
			write();
			check(requests.stream().map(TakeRequest::id));
			requests.forEach((request) -> TestCluster.this.beforeTake.accept(request.id()));
			return super.take(hub, requests);
		}

		@Override
		public synchronized List<StoredProcess> processes(String hub, int fromSlot, int toSlot) {
			connect();
			TestCluster.this.slotsRead += toSlot - fromSlot + 1;
			return super.processes(hub, fromSlot, toSlot);
		}

		@Override
		public synchronized Map<String, Long> runningEpochs(String hub, Collection<String> ids) {
			beforeEpochs(ids);
			return super.runningEpochs(hub, ids);
		}

		@Override
		public synchronized Map<String, EntryVersion> versions(String hub, Collection<String> ids) {
			beforeEpochs(ids);
			return super.versions(hub, ids);
		}

		private void beforeEpochs(Collection<String> ids) {
			reach();
			TestCluster.this.confirmed.add(List.copyOf(ids));
			TestCluster.this.beforeEpochQuery.run();
		}

		@Override
		public synchronized List<Boolean> save(String hub, List<StateSave> saves) {
			write();
			check(saves.stream().map(StateSave::id));
			TestCluster.this.beforeSave.run();
			return super.save(hub, saves);
		}

	};

	JsonStateSerializer form = new JsonStateSerializer(new JacksonStoreCodec(), Long.class, Object.class);

	/**
	 * What hubs that join from now on place by.
	 */
	Supplier<DistributionStrategy> distribution = () -> new ConsistentHashing(64);

	/**
	 * How many instances processes have in hubs that join from now on.
	 */
	RedundancyStrategy redundancy = new Singularity();

	/**
	 * How hubs that join from now on tell each other of changes.
	 */
	SynchronizationStrategy synchronization = new PubSub(Duration.ofSeconds(15));

	/**
	 * How processes move from hubs that join from now on.
	 */
	MigrationStrategy migration = new ColdSwap();

	/**
	 * What observes hubs that join from now on.
	 */
	HubObservations observations = HubObservations.NONE;

	/**
	 * What makes the instances on hubs that join from now on.
	 */
	Function<Member, InstanceFactory> instances = (member) -> () -> new Counter(this);

	/**
	 * What hubs that join from now on have.
	 */
	PartitionToleranceStrategy partitionTolerance = new Divergence();

	/**
	 * Short enough for a process that keeps crashing to be given up within seconds.
	 */
	Backoff backoff = new Backoff(Duration.ofMillis(1), 2, Duration.ofMillis(25), 0.2);

	/**
	 * The processes that hubs start which join from now on.
	 */
	List<ProcessSpec> configured = List.of();

	/**
	 * The nodes that these are to run on.
	 */
	Map<String, List<String>> childMapping = Map.of();

	/**
	 * Told what hubs do that join from now on.
	 */
	HubMonitor monitor = HubMonitor.NONE;

	/**
	 * How many instances were made.
	 */
	int made;

	/**
	 * Which roles instances were told of, with the process id before.
	 */
	final List<String> told = new ArrayList<>();

	/**
	 * Let a hub join on a new member, and wait until it is up.
	 */
	Member join(String name) {
		return start(begin(name));
	}

	/**
	 * Let a hub with another protocol version join. Announcements are lost while it
	 * starts, because it would otherwise be refused.
	 */
	Member joinOtherVersion(String name) {
		Member member = begin(name);
		member.otherVersion = true;
		this.lost.add(MessageKind.ANNOUNCE);
		await(member.engine.start());
		this.lost.remove(MessageKind.ANNOUNCE);
		member.parts().nodes().announce();
		advance(Duration.ofSeconds(1));
		return member;
	}

	private Member start(Member member) {
		await(member.engine.start());
		advance(Duration.ofSeconds(1));
		return member;
	}

	/**
	 * Let a member come whose hub has not been started.
	 */
	Member begin(String name) {
		Member member = new Member(this, name);
		this.members.put(name, member);
		this.members.values().forEach(Member::tell);
		return member;
	}

	/**
	 * The process types that a member has, by its name.
	 */
	Function<String, List<String>> types = (name) -> List.of(TYPE);

	/**
	 * The zone and the labels of a member, by its name.
	 */
	Function<String, HubEnginePlacement> placement = (name) -> HubEnginePlacement.DEFAULTS;

	/**
	 * Return the hub of a new member.
	 */
	HubEngine engine(Member member) {
		HubEnginePorts ports = new HubEnginePorts(member, member, member, member, this.codec, this.scheduler,
				member::work, this.executor, Thread::new, new Random(member.name.hashCode()), member, this.monitor,
				this.observations, Propagation.NONE, member::work, storeOf(member), member.memory);
		Map<String, ProcessType> types = new LinkedHashMap<>();
		this.types.apply(member.name).forEach((name) -> types.put(name, this.typeChange.apply(type(member, name))));
		return new HubEngine(this.settingsChange.apply(settings(member)),
				new HubEngineStrategies(this.distribution.get(), this.redundancy, this.migration, this.synchronization,
						this.partitionTolerance),
				ports, types);
	}

	private HubEngineStore storeOf(Member member) {
		Executor requests = (task) -> this.executor.execute(() -> {
			if (!member.dead) {
				this.storeClient = member;
				task.run();
			}
		});
		return new HubEngineStore(this.locks.guard(this.store), requests, this.messages, requests, CommitFaults.NONE,
				this.memberList.through((request) -> requests.execute(() -> request.execute().run())));
	}

	private ProcessType type(Member member, String name) {
		return new ProcessType(name, RestartPolicy.PERMANENT, null, null, this.instances.apply(member),
				MessageHandlers.forAll((instance, message, context) -> ((Counter) instance).handle(message)))
			.withCallerRuns()
			.withPersistence(new PersistenceSettings(this.durability, this.stateVersion,
					(this.durability == Durability.STORE) ? this.form : null))
			.withOnDemand(this.onDemand);
	}

	private HubEngineSettings settings(Member member) {
		HubEngineSettings defaults = EngineDefaults.settings("test");
		SupervisorSettings supervisor = defaults.supervisor();
		return new HubEngineSettings(defaults.hubId(), this.nodeName, defaults.discoveryInterval(),
				defaults.purgeInterval(), defaults.callTimeout(), defaults.migrationBaseTimeout(),
				defaults.deadlockRecoveryTimeout(), defaults.maxConcurrentMigrations(),
				new SupervisorSettings(supervisor.maxRestarts(), supervisor.restartWindow(), this.backoff,
						supervisor.shutdownTimeout(), supervisor.mailboxCapacity(), supervisor.maxConcurrentStarts()),
				this.configured, this.childMapping, new HubEngineDurability(Duration.ofSeconds(1), this.startWithNodes,
						Duration.ofSeconds(30), this.copiedInOutages, 512, 2, Duration.ofDays(7)),
				this.placement.apply(member.name));
	}

	/**
	 * Replace the message store with a spy, before the first member joins.
	 */
	MessageStore spyOnMessages() {
		MessageStore spy = spy(this.store.messages());
		ReflectionTestUtils.setField(this.store, "messages", spy);
		return spy;
	}

	/**
	 * Have a process crash until it is given up.
	 */
	void giveUp(Member member, String id) {
		for (int i = 0; i < 200 && member.hub.lookup(id).orElseThrow().instance().state() != ProcessState.FAILED; i++) {
			member.hub.send(id, "crash");
			advance(Duration.ofMillis(30));
		}
	}

	/**
	 * Let a hub leave with its member.
	 */
	void leave(Member member) {
		await(member.engine.stop(Duration.ofSeconds(10)));
		kill(member);
	}

	/**
	 * Let a member end without a word.
	 */
	void kill(Member member) {
		this.members.remove(member.name);
		member.receiver = null;
		member.dead = true;
		this.members.values().forEach(Member::tell);
		run();
	}

	/**
	 * Let a member become another, as it does when its side of the cluster joins another.
	 */
	void rename(Member member, String name) {
		renameUnheard(member, name);
		this.members.values().forEach(Member::tell);
		run();
	}

	/**
	 * Let a member and the others not see each other any more.
	 */
	void cutOff(Member member) {
		this.members.remove(member.name);
		member.alone = true;
		member.tell();
		this.members.values().forEach(Member::tell);
		run();
	}

	/**
	 * Let a member that was cut off join the others, as another.
	 */
	void joinAgain(Member member, String name) {
		member.alone = false;
		rename(member, name);
		advance(Duration.ofSeconds(10));
	}

	/**
	 * Let a member become another, before anybody has heard of it.
	 */
	void renameUnheard(Member member, String name) {
		this.members.remove(member.name);
		member.name = name;
		this.members.put(name, member);
	}

	/**
	 * Return an id that belongs on a member, as all hubs see it.
	 */
	String idOn(Member member) {
		HubNode node = member.hub.localNode();
		for (int i = 0;; i++) {
			String id = "p" + i;
			if (node.equals(member.parts().cluster().target(spec(id)))) {
				return id;
			}
		}
	}

	private static StoredSpec spec(String id) {
		return new StoredSpec(id, TYPE, null, RestartPolicy.PERMANENT, 1000, null, Map.of());
	}

	/**
	 * Let the directory carry out commands.
	 */
	CompletionStage<Map<Integer, SlotReply>> execute(Map<Integer, SlotCommand> bySlot) {
		return CompletableFuture.supplyAsync(() -> {
			Map<Integer, SlotReply> replies = new HashMap<>();
			bySlot.values().forEach(this.commands);
			bySlot.forEach((slot, command) -> replies.put(slot, execute(slot, command)));
			return replies;
		}, (this.heldUp || !Collections.disjoint(this.stalledSlots, bySlot.keySet())) ? this.onTheirWay::add
				: this.executor);
	}

	private SlotReply execute(int number, SlotCommand command) {
		Slot slot = this.slots.computeIfAbsent(number, (key) -> new Slot());
		return SlotReply.fromBytes(slot.execute(SlotCommand.fromBytes(command.toBytes())).toBytes());
	}

	Map<Integer, Slot> copyOfSlots() {
		Map<Integer, Slot> copies = new TreeMap<>();
		this.slots.forEach((slot, data) -> copies.put(slot, SlotCopies.of(data)));
		return copies;
	}

	/**
	 * Let the commands arrive that were held up.
	 */
	void release() {
		this.stalledSlots.clear();
		this.heldUp = false;
		this.onTheirWay.forEach(this.executor::execute);
		this.onTheirWay.clear();
	}

	/**
	 * Lose the commands that were held up.
	 */
	void dropHeldUp() {
		this.heldUp = false;
		this.onTheirWay.clear();
	}

	/**
	 * Start a process on a member.
	 * @return its id
	 */
	String startOn(Member member) {
		String id = idOn(member);
		await(member.hub.start(ProcessSpec.of(id, TYPE)));
		return id;
	}

	/**
	 * Let the commands arrive that were held up, the last one first.
	 */
	void releaseInReverse() {
		Collections.reverse(this.onTheirWay);
		release();
	}

	void run() {
		this.executor.runAll();
	}

	void advance(Duration time) {
		run();
		this.scheduler.advance(time, this::run);
		run();
	}

	<T> T await(HubFuture<T> future) {
		return await(future.toCompletionStage());
	}

	<T> T await(CompletionStage<T> stage) {
		CompletableFuture<T> future = stage.toCompletableFuture();
		for (int i = 0; i < 2000 && !future.isDone(); i++) {
			advance(Duration.ofMillis(10));
		}
		if (!future.isDone()) {
			throw new IllegalStateException("Not completed");
		}
		return future.join();
	}

	Map<String, ProcessRecord> directory() {
		Map<String, ProcessRecord> records = new TreeMap<>();
		this.slots.values()
			.forEach((slot) -> slot.execute(new SlotCommand.ReadAll())
				.records()
				.forEach((record) -> records.put(record.id(), record.withoutHandover())));
		return records;
	}

	List<Sent> sent(MessageKind kind) {
		return this.sent.stream().filter((each) -> each.kind() == kind).toList();
	}

	/**
	 * A message between two members.
	 */
	record Sent(String from, String to, Lane lane, byte[] message) {

		MessageKind kind() {
			return Frame.read(this.message).kind();
		}

	}

}
