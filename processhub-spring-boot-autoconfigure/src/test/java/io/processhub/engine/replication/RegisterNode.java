/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

import org.springframework.test.util.ReflectionTestUtils;

import io.processhub.HubNode;
import io.processhub.ProcessState;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.cluster.Lane;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.cluster.Registration;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.replication.RegisterCluster.Packet;
import io.processhub.engine.replication.RegisterTable.Register;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Announcement;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.MemberListUpdater;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.engine.view.NodeTraits;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.view.SharedSettings;
import io.processhub.engine.writer.Fence;
import io.processhub.observation.HubMonitor;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.distribution.ConsistentHashing;
import io.processhub.strategy.redundancy.Singularity;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.Replica;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.time.HubScheduler;

/**
 * A node in a {@link RegisterCluster}, with the real {@link ReplicatedStates} and the
 * real view of the cluster. Node b is alone in its zone, which makes it the preferred
 * backup of all other nodes.
 */
final class RegisterNode implements Membership, Messaging, HubScheduler {

	static final String PROCESS = "p";

	private static final long WALL_CLOCK_MILLIS = 1_800_000_000_000L;

	final StubSupervisor supervisor = new StubSupervisor();

	final BusyIds busy = new BusyIds();

	final Registry registry;

	final Nodes nodes;

	final MemberListUpdater memberList;

	final ReplicatedStates states;

	final RegisterTable table;

	final Roster roster;

	int sweeps;

	/**
	 * The newest holder set that this node has sent to another one.
	 */
	HolderSet published;

	private final RegisterCluster cluster;

	private final HubContext context;

	private final Requests requests;

	private final ProcessType type;

	private String member;

	private List<String> members;

	private long revision;

	private long pausedUntil;

	private boolean crashed;

	private boolean mergePending;

	private final Deque<Runnable> overtaking = new ArrayDeque<>();

	RegisterNode(RegisterCluster cluster, HubNode node, Durability durability, PartitionToleranceStrategy quorum,
			SplittableRandom random) {
		this.cluster = cluster;
		this.member = node.id();
		this.members = List.of(node.id());
		this.type = new ProcessType("list", RestartPolicy.PERMANENT, null, null, Object::new,
				MessageHandlers.forAll((instance, message, context) -> null))
			.withDurability(durability);
		this.context = new HubContext("hub", node, Map.of("list", this.type), Duration.ofSeconds(5), this,
				(task) -> schedule(Duration.ZERO, task), random);
		this.requests = new Requests(this.context, this, this, null);
		this.registry = new Registry(this::registryChanged);
		this.nodes = new Nodes(this.context, new NodeTraits(node.name().equals("b") ? "west" : "east", Map.of()), this,
				new SharedSettings(Map.of()).with(List.of(this.type), quorum.demandsQuorum()), new ConsistentHashing(1),
				new Singularity(), quorum, this.requests, this::clusterChanged);
		ReconcileTrigger trigger = new ReconcileTrigger(this.context, () -> CompletableFuture.completedStage(null),
				() -> CompletableFuture.completedStage(this.sweeps++));
		this.states = new ReplicatedStates(this.context, this.registry, cluster.directory, this.nodes, this.requests,
				this.busy, new Fence(this.supervisor.mock, trigger, HubMonitor.NONE), cluster.backupCount);
		this.table = (RegisterTable) ReflectionTestUtils.getField(this.states.unreachable(), "table");
		this.roster = (Roster) ReflectionTestUtils.getField(this.states.unreachable(), "roster");
		this.memberList = quorum.usesMemberList() ? new MemberListUpdater(this.context, this.nodes, this.requests,
				cluster.memberList.through((request) -> cluster.database.accept(this, request))) : null;
		this.nodes.changeStatus(Status.UP);
		if (this.memberList != null) {
			schedule(Duration.ofMillis(5), this.memberList::start);
		}
		assign("elsewhere", 1);
		every(Duration.ofSeconds(5), this.nodes::announceAgain);
		every(ReplicatedStates.CLEAN_INTERVAL, this.states::clean);
	}

	private void registryChanged(ProcessRecord before, RegistryChange change) {
		this.states.registryChanged(change);
	}

	private void clusterChanged(Cluster before, Cluster after) {
		this.states.clusterChanged(before, after);
		if (this.memberList != null) {
			this.memberList.clusterChanged(before, after);
		}
	}

	private void every(Duration interval, Runnable task) {
		schedule(interval, () -> {
			task.run();
			every(interval, task);
		});
	}

	/**
	 * Record a new assignment of the process in the registry of this node only. All such
	 * assignments have the same epoch, so that any of them can acquire the register.
	 */
	Activation assign(String node, long incarnation) {
		return assign(node, incarnation, 1);
	}

	Activation assign(String node, long incarnation, long epoch) {
		StoredSpec spec = new StoredSpec(PROCESS, this.type.name(), null, RestartPolicy.PERMANENT, 1000, null,
				Map.of());
		this.revision = Math.max(this.revision + 1, epoch);
		long token = this.context.token();
		this.registry.apply(RegistryChange.of(new ProcessRecord(spec, node, incarnation, epoch, this.revision,
				ProcessState.RUNNING, 0, token, null)));
		return new Activation(spec, this.type, epoch, token, null, Replica.FIRST, 0);
	}

	/**
	 * Remove the process from the registry of this node only.
	 * @param incarnation the incarnation that was stopped, or 0 if the record was lost
	 */
	void unregister(long incarnation) {
		this.registry.apply(RegistryChange.removal(PROCESS, ++this.revision, incarnation));
	}

	/**
	 * Start an instance under a new assignment, regardless of the instances on other
	 * nodes.
	 */
	CompletableFuture<ListInstance> activate() {
		this.supervisor.instance = null;
		return activate(assign(local(), 1));
	}

	CompletableFuture<ListInstance> activate(Activation activation) {
		CompletableFuture<ListInstance> result = new CompletableFuture<>();
		this.states.acquireAndStart(List.of(activation), (ready, listener) -> {
			if (this.registry.get(PROCESS).token() == activation.token()) {
				this.supervisor.instance = new ListInstance(this, ready.get(0));
				this.supervisor.suspended = false;
				listener.finished(PROCESS, null);
			}
			return CompletableFuture.completedStage(Map.of());
		}, (id, failure) -> {
			if (failure != null) {
				result.completeExceptionally(failure);
			}
			else {
				result.complete(this.supervisor.instance);
			}
		});
		return result;
	}

	Register register() {
		return Objects.requireNonNullElse(this.table.find(PROCESS), Register.EMPTY);
	}

	List<RegisterNode> holders() {
		HolderSet set = register().holders();
		return (set != null) ? set.holders().stream().map(this.cluster::node).toList() : List.of();
	}

	String name() {
		return this.context.node().name();
	}

	void see(List<RegisterNode> side) {
		this.members = side.stream().map(RegisterNode::local).toList();
		schedule(Duration.ZERO, this.nodes::refresh);
	}

	/**
	 * Refresh the view, and run an action as soon after the read of the members as
	 * another thread could.
	 */
	void refreshOvertakenBy(Runnable action) {
		this.overtaking.add(action);
		this.nodes.refresh();
		overtake();
	}

	private void overtake() {
		if (!this.overtaking.isEmpty() && !Thread.holdsLock(this.nodes)) {
			this.overtaking.remove().run();
		}
	}

	void prepareMerge() {
		this.mergePending = true;
	}

	@Override
	public boolean isMergePending() {
		return this.mergePending;
	}

	/**
	 * Change the member id, as a merge does. Until then, that id equals the node id.
	 */
	void merge() {
		this.member += "+";
		this.mergePending = false;
	}

	void crash() {
		this.crashed = true;
	}

	boolean hasCrashed() {
		return this.crashed;
	}

	void pause(long millis) {
		this.pausedUntil = Math.max(this.pausedUntil, this.cluster.millis() + millis);
	}

	void execute(Runnable task) {
		if (this.cluster.millis() < this.pausedUntil) {
			this.cluster.after(this.pausedUntil - this.cluster.millis(), () -> execute(task));
		}
		else if (!this.crashed) {
			task.run();
		}
	}

	void handle(String member, Frame frame) {
		switch (frame.kind()) {
			case ANNOUNCE -> {
				this.nodes.learn(member, Announcement.readFrom(frame.body()));
				this.requests.reply(member, frame.correlation(), this.nodes.self()::writeTo);
			}
			case REGISTER_COMMANDS ->
				this.requests.reply(member, frame.correlation(), this.states.executeCommands(frame.body()));
			case REGISTER_SYNC ->
				this.requests.reply(member, frame.correlation(), this.states.serveHolderSets(frame.body()));
			case ROLL_CALL ->
				this.requests.reply(member, frame.correlation(), this.memberList.rollCallReceived(frame.body()));
			case ANSWER -> this.requests.onReply(member, frame);
			default -> throw new AssertionError("Unexpected message " + frame.kind());
		}
	}

	@Override
	public void send(String member, Lane lane, int key, byte[] message) {
		if (!this.crashed) {
			Packet packet = new Packet(this, this.cluster.node(member), message);
			for (RegisterCommand command : packet.commands()) {
				if (command.holders() != null && (this.published == null || command.term() > this.published.term())) {
					this.published = command.holders();
				}
			}
			this.cluster.network.accept(packet);
		}
	}

	@Override
	public Cancellable schedule(Duration delay, Runnable task) {
		boolean[] cancelled = { false };
		this.cluster.after(delay.toMillis(), () -> execute(() -> {
			if (!cancelled[0]) {
				task.run();
			}
		}));
		return () -> cancelled[0] = true;
	}

	@Override
	public long nanoTime() {
		return this.cluster.millis() * 1_000_000;
	}

	@Override
	public long currentTimeMillis() {
		// The wall clock is arbitrary, because no node works alone
		return WALL_CLOCK_MILLIS + this.context.random().nextLong(3000);
	}

	@Override
	public String local() {
		return this.member;
	}

	@Override
	public List<String> members() {
		List<String> current = this.members;
		overtake();
		return current;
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
		return Duration.ofSeconds(10);
	}

	@Override
	public boolean rejoin() {
		return true;
	}

	@Override
	public Registration listen(Runnable listener) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Registration receive(MessageReceiver handler) {
		throw new UnsupportedOperationException();
	}

	@Override
	public String toString() {
		return local();
	}

}
