/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Broadcast;
import io.processhub.cluster.Directory;
import io.processhub.cluster.Lane;
import io.processhub.cluster.LoadSource;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.cluster.Registration;
import io.processhub.cluster.direct.DirectMessaging;
import io.processhub.cluster.direct.DirectSettings;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.directory.Slot;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.Slots;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEnginePorts;
import io.processhub.engine.HubEngineStore;
import io.processhub.engine.MessageKinds;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.supervisor.CommitFaults;
import io.processhub.time.HubScheduler;

/**
 * A member of a simulated cluster, with the real engine on simulated ports.
 */
final class SimulatedMember implements Membership, Messaging, Broadcast, HubScheduler {

	/**
	 * When the world begins by the wall clocks.
	 */
	private static final long EPOCH_MILLIS = 1_800_000_000_000L;

	/**
	 * How much the wall clocks of nodes may differ from the right time.
	 */
	private static final int MAX_ERROR_MILLIS = 500;

	private final SimulatedCluster cluster;

	private final SimulatedWorld world;

	private final RandomStream random;

	private final long wallClockError;

	private final int index;

	private final String name;

	private final SimulatedDirectory directory;

	private final HubEngine engine;

	final MemoryBudget memory;

	private final ProcessHubTemplate template;

	private final Map<Integer, Slot> copies = new HashMap<>();

	private final long clockOffset;

	private double clockRate = 1;

	private long clockBase;

	private long clockSince;

	private final List<Runnable> arrivals = new ArrayList<>();

	private final List<Runnable> tasks = new ArrayList<>();

	private @Nullable MessageReceiver receiver;

	private @Nullable BroadcastReceiver newsReceiver;

	private final List<Runnable> listeners = new ArrayList<>();

	private final SimulatedLinks links;

	private final @Nullable DirectMessaging messaging;

	private SimulatedSide side;

	private Object circle = new Object();

	private String uuid;

	private List<String> seen = List.of();

	private Set<String> seenNames = Set.of();

	private boolean alive = true;

	private boolean paused;

	private boolean leaving;

	private boolean up;

	private long partitionedSince = -1;

	private long upSince;

	private long joinedAt;

	private int mostSeen;

	private long lastSeparation = Long.MIN_VALUE;

	private long minoritySince = -1;

	private final Shrinkage shrinkage = new Shrinkage();

	/**
	 * When this member has last heard others, and itself.
	 */
	private final Map<SimulatedMember, Long> heard = new HashMap<>();

	SimulatedMember(SimulatedCluster cluster, int index, String name, SimulatedSide side,
			UnaryOperator<Directory> directories) {
		this.cluster = cluster;
		this.world = cluster.world();
		this.memory = new MemoryBudget(MemoryBudget.ofHeap().limit(), cluster.plan().processBudget());
		this.random = this.world.random(Concern.SCHEDULING);
		this.index = index;
		this.name = name;
		this.uuid = name + "/" + index;
		this.wallClockError = new Random(index).nextInt(2 * MAX_ERROR_MILLIS) - MAX_ERROR_MILLIS;
		this.side = side;
		this.clockOffset = this.world.random(Concern.NODES).nextLong() >> 2;
		this.directory = new SimulatedDirectory(this, this.world, cluster.network(), cluster.plan().awaitsBackups());
		Executor executor = (task) -> later(this.random.nanosBetween(1, 300), task);
		Executor workers = (task) -> later(cluster.plan().workerDelayNanos(this.random), task);
		Random engineRandom = new Random(this.world.random(Concern.NODES).nextLong());
		this.links = new SimulatedLinks(this, this.world, cluster.network());
		this.messaging = cluster.plan().isConnected() ? new DirectMessaging("sim", this, this.links, this.links,
				new DirectSettings(this.links, 0, this, executor, engineRandom, this.memory)) : null;
		HubEnginePorts ports = new HubEnginePorts(this, directories.apply(this.directory), this, this, cluster.codec(),
				this, workers, executor, Thread::new, engineRandom, LoadSource.IDLE, HubMonitor.NONE,
				HubObservations.NONE, Propagation.NONE, executor,
				new HubEngineStore(cluster.store().withLocks(),
						(task) -> later(this.random.nanosBetween(500, 20_000), task),
						cluster.plan().hasDurableMessages() ? Accounts.POLICY : null,
						cluster.workflows().limits().observe(executor), CommitFaults.NONE,
						cluster.memberList().storeOf(this)),
				this.memory);
		this.engine = cluster.plan().engine(this, ports);
		this.template = new ProcessHubTemplate(this.engine);
	}

	int index() {
		return this.index;
	}

	String name() {
		return this.name;
	}

	SimulatedCluster cluster() {
		return this.cluster;
	}

	ProcessHubTemplate hub() {
		return this.template;
	}

	Map<Integer, Slot> copies() {
		return this.copies;
	}

	SimulatedLinks links() {
		return this.links;
	}

	/**
	 * Return whether all that this member has sent has arrived.
	 */
	boolean isHeard() {
		return (this.messaging == null || this.messaging.isIdle()) && this.links.isDrained();
	}

	SimulatedSide side() {
		return this.side;
	}

	void side(SimulatedSide side) {
		this.side = side;
	}

	/**
	 * Return what all members have in common that this one could talk to, without a
	 * break, since all were last together.
	 */
	Object circle() {
		return this.circle;
	}

	void circle(Object circle) {
		this.circle = circle;
	}

	boolean isAlive() {
		return this.alive;
	}

	boolean isAwake() {
		return this.alive && !this.paused;
	}

	boolean isPaused() {
		return this.paused;
	}

	boolean isUp() {
		return isAwake() && this.up && !this.leaving;
	}

	/**
	 * Return whether this member is up, and has been since then.
	 */
	boolean isUpSince(long millis) {
		return isUp() && this.upSince <= millis;
	}

	/**
	 * Return for how long this member has had no quorum, as far as it was looked at.
	 */
	long partitionedMillis() {
		this.mostSeen = Math.max(this.mostSeen, this.template.nodes().size());
		if (!this.template.isPartitioned()) {
			this.partitionedSince = -1;
			return 0;
		}
		if (this.partitionedSince < 0) {
			this.partitionedSince = this.world.millis();
			this.cluster.ledger().partitioned(this);
		}
		return this.world.millis() - this.partitionedSince;
	}

	/**
	 * Return for how long this member has seen no more members than half of the nodes
	 * that it has seen at a time, as far as it was looked at.
	 */
	long minorityMillis() {
		return (this.minoritySince < 0) ? 0 : this.world.millis() - this.minoritySince;
	}

	/**
	 * Return whether a dynamic quorum may count fewer nodes on this member than the
	 * cluster has had.
	 */
	boolean mayCountFewerNodes(Duration thresholdTime) {
		checkCountIsComplete();
		return this.shrinkage.isPossible(thresholdTime, this.world.millis());
	}

	private void checkCountIsComplete() {
		if (this.seenNames.size() >= this.mostSeen && (!isUp() || this.template.nodes().size() >= this.mostSeen)) {
			this.shrinkage.complete();
		}
	}

	/**
	 * Return whether this member has heard no more members, of late, than half of the
	 * nodes that it has seen at a time.
	 * @param millis how long a member that is not heard may still count
	 */
	boolean hearsTooFew(long millis) {
		long now = this.world.millis();
		if (!isAwake()) {
			this.heard.replaceAll((other, last) -> now);
			return false;
		}
		this.cluster.heard(this).forEach((other) -> this.heard.put(other, now));
		this.heard.values().removeIf((last) -> now - last > millis);
		return 2 * this.heard.size() <= this.mostSeen;
	}

	/**
	 * Record the arrival of a message that a partition has held up. It is a sign of life,
	 * even if its sender has been paused meanwhile.
	 */
	void heardLate(SimulatedMember sender) {
		if (sees(sender)) {
			this.heard.put(sender, this.world.millis());
			this.cluster.memberList().heardLate(this, sender);
		}
	}

	/**
	 * Forget the former size of the cluster, as the engine does when the quorum is reset.
	 */
	void quorumReset() {
		this.mostSeen = 0;
		this.minoritySince = -1;
	}

	/**
	 * Record that this member is removed by others, removes others that are alive, or
	 * changes its identity in a merge.
	 */
	void separated() {
		this.lastSeparation = this.world.millis();
	}

	/**
	 * Return whether this member is dead, or was {@linkplain #separated() separated} from
	 * others since the given time.
	 */
	boolean wasSeparatedSince(long millis) {
		return !this.alive || this.lastSeparation >= millis
				|| this.side.members().stream().anyMatch((each) -> each.side != this.side);
	}

	/**
	 * Return whether this member has the record of a process, in its registry or in a
	 * copy of its slot.
	 */
	boolean hasRecord(String id) {
		Slot copy = copies().get(Slots.of(id));
		return this.alive && (hub().lookup(id).isPresent()
				|| (copy != null && !copy.execute(new SlotCommand.Read(List.of(id))).records().isEmpty()));
	}

	long lastSeparation() {
		return this.lastSeparation;
	}

	/**
	 * Return whether this member has introduced itself to the others, after its start or
	 * after a merge, at some time in the given period.
	 */
	boolean wasJoiningBetween(long from, long until) {
		return this.joinedAt <= until && Math.max(this.joinedAt, this.upSince) >= from;
	}

	String describe() {
		return "alive %s, paused %s, up %s, leaving %s".formatted(this.alive, this.paused, this.up, this.leaving);
	}

	boolean isLeaving() {
		return this.leaving;
	}

	boolean sees(SimulatedMember other) {
		return sees(other.uuid);
	}

	boolean sees(String uuid) {
		return this.seenNames.contains(uuid);
	}

	private void see(List<String> members) {
		if (2 * members.size() > this.mostSeen) {
			this.minoritySince = -1;
		}
		else if (this.minoritySince < 0) {
			this.minoritySince = this.world.millis();
		}
		trackShrinkage(members);
		// News of a member is a sign of life. Here it even gets through a split that
		// nobody has noticed yet
		members.stream()
			.filter((uuid) -> !this.seenNames.contains(uuid))
			.map(this.cluster::member)
			.filter(Objects::nonNull)
			.forEach((other) -> this.heard.put(other, this.world.millis()));
		this.seen = members;
		this.seenNames = Set.copyOf(members);
	}

	private void trackShrinkage(List<String> members) {
		checkCountIsComplete();
		long now = this.world.millis();
		boolean wasMajority = 2 * this.seenNames.size() > this.mostSeen;
		for (String uuid : this.seenNames) {
			SimulatedMember other = this.cluster.member(uuid);
			boolean shutDown = (other != null) ? other.leaving
					: (wasMajority && this.cluster.quorum().hasShutDown(uuid));
			if (shutDown && !members.contains(uuid)) {
				this.shrinkage.shrink();
			}
		}
		members.stream().map(this.cluster::member).filter(Objects::nonNull).forEach((other) -> {
			this.shrinkage.meet(other.shrinkage, now);
			if (other.mostSeen < this.mostSeen) {
				this.shrinkage.shrink();
			}
		});
		this.shrinkage.see(members.size(), this.mostSeen, now);
	}

	// What happens to it

	void start() {
		this.joinedAt = this.world.millis();
		see(this.side.names());
		this.engine.start().whenComplete((started, failure) -> {
			this.up = failure == null;
			this.upSince = this.world.millis();
			if (failure != null) {
				this.cluster.note(this.name + " did not start: " + failure);
			}
		});
		if (this.cluster.plan().usesMemberList()) {
			this.cluster.memberList().started(this, this.template.nodes().get(0).id());
		}
	}

	CompletionStage<Void> stop() {
		this.leaving = true;
		return end().thenCompose((ended) -> this.engine.stop(Duration.ofSeconds(25)));
	}

	private CompletionStage<Void> end() {
		int maxEnd = this.cluster.plan().maxEnd();
		if (maxEnd == 0) {
			return CompletableFuture.completedStage(null);
		}
		CompletableFuture<Void> ended = new CompletableFuture<>();
		Duration end = Duration.ofMillis(this.world.random(Concern.MEMBERSHIP).nextInt(maxEnd));
		this.engine.stepAside(Duration.ofSeconds(8))
			.whenComplete((aside, failure) -> schedule(end, () -> ended.complete(null)));
		return ended;
	}

	void kill() {
		this.links.end();
		this.alive = false;
		this.arrivals.clear();
		this.tasks.clear();
	}

	void pause() {
		this.paused = true;
	}

	/**
	 * Go on: what came in meanwhile comes in its order, and the threads of the member run
	 * on in any.
	 */
	void resume() {
		this.paused = false;
		List<Runnable> arrived = List.copyOf(this.arrivals);
		List<Runnable> waiting = List.copyOf(this.tasks);
		this.arrivals.clear();
		this.tasks.clear();
		waiting.forEach((task) -> later(this.random.nanosBetween(1, 3000), task));
		long delay = 0;
		for (Runnable arrival : arrived) {
			delay += this.random.nanosBetween(1, 50);
			this.world.at(delay, () -> whenAwake(arrival));
		}
	}

	/**
	 * Let the clock go at another speed from now on.
	 */
	void skew(double rate) {
		this.clockBase = nanoTime() - this.clockOffset;
		this.clockSince = this.world.now();
		this.clockRate = rate;
	}

	/**
	 * Come back as a new member of another side, whose copies of slots are not ours.
	 */
	void merge(SimulatedSide target, String newUuid) {
		this.copies.clear();
		this.uuid = newUuid;
		this.joinedAt = this.world.millis();
		see(List.of(newUuid));
		this.side = target;
		target.add(this);
		this.directory.reset();
	}

	void membersChanged() {
		Set<String> before = this.seenNames;
		see(this.side.names());
		this.directory.membersChanged(!this.seenNames.containsAll(before));
		List.copyOf(this.listeners).forEach(Runnable::run);
	}

	/**
	 * Do something that comes from the network, now or when the member goes on.
	 */
	void whenAwake(Runnable arrival) {
		if (this.alive) {
			if (this.paused) {
				this.arrivals.add(arrival);
			}
			else {
				arrival.run();
			}
		}
	}

	Runnable whileAlive(Runnable task) {
		return () -> {
			if (this.alive) {
				if (this.paused) {
					this.tasks.add(whileAlive(task));
				}
				else {
					task.run();
				}
			}
		};
	}

	Cancellable later(long delayNanos, Runnable task) {
		return this.world.at(delayNanos, whileAlive(task));
	}

	// Membership

	@Override
	public String local() {
		return this.uuid;
	}

	@Override
	public List<String> members() {
		return this.seen;
	}

	@Override
	public String address(String member) {
		return member;
	}

	@Override
	public Duration heartbeatInterval() {
		return Duration.ofSeconds(1);
	}

	@Override
	public Duration heartbeatTimeout() {
		return Duration.ofSeconds(4);
	}

	@Override
	public Registration listen(Runnable listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	// Messaging

	@Override
	public void send(String member, Lane lane, int key, byte[] message) {
		recordAddressee(member, message);
		if (this.messaging != null) {
			this.messaging.send(member, lane, key, message);
		}
		else {
			this.links.send(member, lane, key, message);
		}
	}

	private void recordAddressee(String member, byte[] message) {
		SimulatedMember to = this.cluster.member(member);
		byte[] payload = MessageKinds.payloadOf(message);
		if (to != null && payload != null && this.cluster.codec().decode(payload) instanceof Long number) {
			this.cluster.ledger().addressed(number, to);
		}
	}

	void send(String member, Lane lane, int key, byte[] message, Runnable arrived) {
		SimulatedMember to = this.cluster.member(member);
		if (to == null || !sees(member)) {
			return;
		}
		String sender = this.uuid;
		this.cluster.network()
			.send(this, to, lane.ordinal() + 4 * key, MessageKinds.of(message), message.length + 40,
					lane != Lane.MESSAGE, () -> {
						arrived.run();
						MessageReceiver handler = to.receiver;
						if (handler != null && to.uuid.equals(member) && to.sees(sender)) {
							handler.receive(sender, lane, message, this.random.chance(0.5) ? () -> {
							} : null);
						}
					});
	}

	@Override
	public Registration receive(MessageReceiver handler) {
		return (this.messaging != null) ? this.messaging.receive(handler) : take(handler);
	}

	Registration take(MessageReceiver handler) {
		this.receiver = handler;
		return () -> this.receiver = null;
	}

	// Broadcast

	@Override
	public void publish(byte[] news) {
		this.cluster.board().layOut(this, news);
	}

	@Override
	public Registration receive(BroadcastReceiver handler) {
		this.newsReceiver = handler;
		return () -> this.newsReceiver = null;
	}

	/**
	 * Take an entry of the replicated map.
	 */
	void takeNews(String sender, byte[] news) {
		BroadcastReceiver handler = this.newsReceiver;
		if (handler != null && !sender.equals(this.uuid) && sees(sender)) {
			handler.receive(sender, news);
		}
	}

	// Time

	@Override
	public long nanoTime() {
		return this.clockOffset + this.clockBase + (long) ((this.world.now() - this.clockSince) * this.clockRate);
	}

	@Override
	public long currentTimeMillis() {
		return EPOCH_MILLIS + this.world.millis() + this.wallClockError;
	}

	@Override
	public @Nullable Instant next(String cron, ZoneId zone, Instant after) {
		return null;
	}

	@Override
	public Cancellable schedule(Duration delay, Runnable task) {
		AtomicReference<Cancellable> timer = new AtomicReference<>();
		schedule(nanoTime() + delay.toNanos(), task, timer);
		return () -> timer.get().cancel();
	}

	/**
	 * Run a task no earlier than a reading of the clock, as a real scheduler does, even
	 * if the speed of the clock changes.
	 */
	private void schedule(long due, Runnable task, AtomicReference<Cancellable> timer) {
		timer.set(later((long) Math.ceil((due - nanoTime()) / this.clockRate), () -> {
			if (due - nanoTime() > 0) {
				schedule(due, task, timer);
			}
			else {
				task.run();
			}
		}));
	}

}
