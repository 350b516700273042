/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.util.Collection;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.CallTimeoutException;
import io.processhub.HubNode;
import io.processhub.MailboxFullException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.diagnostics.Histogram;
import io.processhub.diagnostics.MessageStatistics;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.records.AbsenceCheck;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.store.LostProcesses;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.memory.KeyedQueues;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.registry.Registry;
import io.processhub.supervisor.Envelope;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.ProcessType;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.wire.WireException;

/**
 * Routes messages to processes, and answers to callers. A message waits while its process
 * moves, or until the process of a lost node has been taken over.
 *
 * @since 0.1.0
 */
public final class Router {

	private final HubContext context;

	private final Nodes nodes;

	private final Replicas replicas;

	private final HubMonitor monitor;

	private final Courier courier;

	private final CallTable table;

	private final DeliveryErrors errors;

	private final Registry registry;

	private final ProcessSupervisor supervisor;

	private final WaitingRoom waiting;

	/**
	 * The messages that wait until earlier ones have arrived by another route.
	 */
	private final WaitingRoom held;

	private final MessageSequence sequence;

	/**
	 * The serialized calls of this node that wait for a reply, by process id.
	 */
	private final KeyedQueues serializedCalls;

	public Router(HubContext context, Registry registry, DirectoryClient directory, Nodes nodes,
			ProcessSupervisor supervisor, Replicas replicas, HubMonitor monitor, Courier courier, CallTable table,
			DeliveryErrors errors, LostProcesses lost, AbsenceCheck absence, ProcessCreator creator,
			MemoryBudget memory) {
		this.serializedCalls = new KeyedQueues(memory);
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.replicas = replicas;
		this.monitor = monitor;
		this.courier = courier;
		this.table = table;
		this.errors = errors;
		this.waiting = new WaitingRoom(context, registry, directory, lost, absence, creator, new KeyedQueues(memory),
				this::rejectForMemory, (parcel) -> attempt(parcel, false, From.WAITING));
		this.held = new WaitingRoom(context, registry, directory, lost, absence, creator, new KeyedQueues(memory),
				this::rejectForMemory, (parcel) -> attempt(parcel, false, From.HELD));
		this.sequence = new MessageSequence(context, registry, nodes, courier, (recordId) -> wake(this.held, recordId));
	}

	String hub() {
		return this.context.hubId();
	}

	Courier courier() {
		return this.courier;
	}

	CallTable table() {
		return this.table;
	}

	/**
	 * Return whether a process has one instance, so that no other instance can answer.
	 */
	public boolean isOnly(String id) {
		return this.registry.get(id) != null && this.registry.replicas(id).isEmpty();
	}

	/**
	 * Route a message to its process, behind those that already wait for it.
	 * @param parcel the message
	 * @param mayRunHere whether the handler may run on this thread
	 */
	public void route(Parcel parcel, boolean mayRunHere) {
		if (this.waiting.join(parcel)) {
			return;
		}
		Attempt attempt = attempt(parcel, mayRunHere, From.SENDER);
		if (attempt != Attempt.DONE) {
			this.waiting.add(parcel, attempt);
		}
	}

	/**
	 * Route the messages again that an instance has left unhandled.
	 * @param id the process id
	 */
	public void reroute(String id) {
		this.supervisor.evict(id).forEach((envelope) -> route((Parcel) envelope, false));
	}

	/**
	 * Run a task with the messages of an instance while later messages to its process
	 * wait.
	 * @param record the instance
	 * @param task the task
	 */
	public void whileHeld(ProcessRecord record, Runnable task) {
		List<String> ids = (record.number() == 0) ? List.of(record.id()) : List.of(record.process(), record.id());
		ids.forEach(this.waiting::hold);
		try {
			task.run();
		}
		finally {
			ids.forEach((id) -> {
				this.waiting.release(id);
				this.held.wake(id);
			});
		}
	}

	/**
	 * Send the messages that an instance has left unhandled to the node that has its
	 * process now. They wait if that has gone.
	 * @param id the process id
	 * @param node the node
	 */
	public void forward(String id, HubNode node) {
		String member = this.nodes.cluster().member(node.id());
		for (Envelope envelope : this.supervisor.evict(id)) {
			Parcel parcel = (Parcel) envelope;
			if (member != null) {
				parcel.sendTo(member);
			}
			else {
				this.waiting.add(parcel, Attempt.WAIT);
			}
		}
	}

	/**
	 * Return whether a process starts when it is called.
	 */
	boolean isOnDemand(String id) {
		return this.context.onDemand(id) != null;
	}

	/**
	 * Return the type of a process: of the one that is there, or else of the one that a
	 * call starts.
	 * @param id the process id
	 * @param creation what a call starts, or {@code null} if only a process type may say
	 * so
	 * @return the type, or {@code null} if this node does not know it
	 */
	public @Nullable ProcessType type(String id, @Nullable ProcessSpec creation) {
		ProcessRecord record = this.registry.get(id);
		ProcessSpec started = (creation != null) ? creation : this.context.onDemand(id);
		String name = (record != null) ? record.spec().type() : (started != null) ? started.type() : null;
		return (name != null) ? this.context.types().get(name) : null;
	}

	/**
	 * Let a call wait until its process has been started.
	 */
	void create(PendingCall call) {
		this.waiting.add(call, Attempt.UNKNOWN);
	}

	private Attempt attempt(Parcel parcel, boolean mayRunHere, From from) {
		if (parcel.isOver()) {
			return Attempt.DONE;
		}
		if (this.context.now() - parcel.deadline() > 0) {
			parcel.fail(this.errors.timedOut(parcel.processId(), parcel.creation()));
			return Attempt.DONE;
		}
		if (!this.nodes.cluster().quorum()) {
			return parcel.refuse(this.context.refusal(parcel.processId())) ? Attempt.DONE : Attempt.WAIT;
		}
		ProcessRecord record = addressee(parcel);
		if (record == null) {
			// A replica that was lost comes back
			return (this.registry.get(parcel.processId()) != null) ? Attempt.WAIT : Attempt.UNKNOWN;
		}
		if (record.state() == ProcessState.FAILED && parcel.creation() != null) {
			return Attempt.UNKNOWN;
		}
		boolean here = record.node().equals(this.context.node().id())
				|| this.supervisor.isSuspended(parcel.processId(), record.number());
		if (parcel.isOwn()) {
			if (from == From.HELD && this.sequence.isPending(record.id())) {
				return Attempt.WAIT;
			}
			if (from != From.HELD && holdBack(parcel, record)) {
				return Attempt.DONE;
			}
		}
		if (parcel.isFlush() && here && !this.supervisor.isKeeping(parcel.processId(), record.number())) {
			if (this.registry.get(record.id()) != record) {
				return Attempt.WAIT;
			}
			parcel.reply(null);
			return Attempt.DONE;
		}
		if (here) {
			// Behind the messages that are still kept here, if it has just moved
			return deliver(parcel, record, mayRunHere);
		}
		if (record.state() == ProcessState.FAILED) {
			parcel.fail(this.errors.givenUp(record));
			return Attempt.DONE;
		}
		Cluster cluster = this.nodes.cluster();
		String member = cluster.member(record.node());
		if (member == null || !this.courier.isMember(member)) {
			// What hubs run where is known later than that a member has left
			return Attempt.WAIT;
		}
		if (cluster.isForeign(record.node())) {
			parcel.fail(this.errors.notUnderstood(record.process(), record.node()));
			return Attempt.DONE;
		}
		if (parcel.hops() >= Parcel.MAX_HOPS) {
			// Nodes do not agree where the process is, but soon will
			parcel.rest();
			return Attempt.WAIT;
		}
		// What was kept here for the process is on its way, or goes on before this
		if (from != From.SENDER && this.waiting.isHeld(parcel.recordId())) {
			return Attempt.WAIT;
		}
		if (from == From.SENDER && this.waiting.join(parcel)) {
			return Attempt.DONE;
		}
		parcel.sendTo(member);
		ProcessRecord after = this.registry.get(record.id());
		if (after != record) {
			// Sent to where it was until now, perhaps after a flush
			this.sequence.moving(record, after);
		}
		return Attempt.DONE;
	}

	/**
	 * Let a message wait if earlier ones are still on their way to the former node of its
	 * process.
	 */
	private boolean holdBack(Parcel parcel, ProcessRecord record) {
		if (this.held.join(parcel)) {
			return true;
		}
		boolean pending = this.sequence.isPending(record.id());
		if (pending) {
			this.held.add(parcel, Attempt.WAIT);
		}
		return pending;
	}

	private @Nullable ProcessRecord addressee(Parcel parcel) {
		ProcessRecord record = this.registry.get(parcel.recordId());
		if (record == null || parcel.replica() != Parcel.ANY_REPLICA) {
			return record;
		}
		return this.replicas.forCall(record);
	}

	private Attempt deliver(Parcel parcel, ProcessRecord record, boolean mayRunHere) {
		switch (this.supervisor.deliver(parcel.processId(), record.number(), parcel, mayRunHere)) {
			case ACCEPTED -> {
				return Attempt.DONE;
			}
			case NO_MEMORY -> {
				parcel.fail(rejectForMemory(parcel));
				return Attempt.DONE;
			}
			case FULL -> {
				if (parcel.isFlush()) {
					return Attempt.WAIT;
				}
				rejected(parcel);
				parcel.fail(this.errors.mailboxFull(parcel));
				return Attempt.DONE;
			}
			default -> {
				ProcessHubException stuck = this.errors.whyStuck(record);
				if (stuck == null) {
					return Attempt.WAIT;
				}
				parcel.fail(stuck);
				return Attempt.DONE;
			}
		}
	}

	private ProcessHubException rejectForMemory(Parcel parcel) {
		rejected(parcel);
		return this.errors.noMemory(parcel);
	}

	/**
	 * Count a message for which this node has no room. The method of a call is counted on
	 * the node of its caller.
	 * @param parcel the message
	 */
	public void rejected(Parcel parcel) {
		this.monitor.mailboxFull();
		if (!parcel.isCall()) {
			this.supervisor.statistics()
				.of(typeName(parcel), MessageStatistics.DROPPED)
				.failed(this.context.now(), Histogram.Failure.REJECTION);
		}
	}

	private String typeName(Parcel parcel) {
		ProcessType type = type(parcel.processId(), parcel.creation());
		ProcessRecord record = this.registry.get(parcel.processId());
		return (type != null) ? type.name() : (record != null) ? record.spec().type() : "unknown";
	}

	KeyedQueues serializedCalls() {
		return this.serializedCalls;
	}

	/**
	 * Reserve the memory that is needed to serialize a call.
	 * @throws ProcessHubException if the budget has no room
	 */
	void reserve(PendingCall call, long bytes) {
		if (!this.serializedCalls.tryAdd(call.processId(), bytes, true)) {
			throw rejectForMemory(call);
		}
	}

	/**
	 * Count a call of this node that has timed out or was refused.
	 */
	void failed(PendingCall call, ProcessHubException failure) {
		boolean timeout = failure instanceof CallTimeoutException;
		if (!(timeout || failure instanceof MailboxFullException) || !call.processId().equals(failure.getProcessId())) {
			return;
		}
		ProcessType type = type(call.processId(), call.creation());
		Object message = (type != null) ? type.handlers().unwrap(call.original()) : call.original();
		this.supervisor.statistics()
			.of(typeName(call), MessageNames.of(message))
			.failed(this.context.now(), timeout ? Histogram.Failure.TIMEOUT : Histogram.Failure.REJECTION);
	}

	void sendCall(PendingCall call, String member) {
		byte[] message;
		this.table.track(call);
		try {
			message = RemoteParcel.write(call, 1, this.courier.millisUntil(call.deadline()), "", call.payload(),
					call.correlation());
			call.member(member);
			this.courier.deliver(member, call, message);
		}
		catch (ProcessHubException ex) {
			call.fail(ex);
			return;
		}
		if (!this.courier.isMember(member)) {
			redeliver(call, member);
		}
		if (call.isCancelled()) {
			cancel(call);
		}
	}

	/**
	 * Tell the handler of a call from this node that it is cancelled.
	 */
	void cancel(PendingCall call) {
		this.courier.cancellations().cancel(call.correlation());
		String member = call.member();
		if (member != null) {
			this.courier.cancel(member, call.processId(), call.correlation());
		}
	}

	/**
	 * Tell the handler of a call from another node that it is cancelled.
	 */
	public void cancelled(Frame frame) {
		this.courier.cancellations().cancel(frame.correlation());
	}

	public void delivered(String member, Frame frame, @Nullable Runnable replying) {
		RemoteParcel parcel = RemoteParcel.readFrom(this.courier, member, frame.correlation(), frame.body());
		if (!parcel.accept()) {
			return;
		}
		if (parcel.isCall() && parcel.origin().equals(this.courier.local())) {
			// The call is back at its caller, which need not wait for the notice
			callMoved(parcel.correlation(), parcel.origin());
		}
		if (parcel.isCall() && replying != null) {
			replying.run();
		}
		route(parcel, false);
	}

	public void flush(String member, Frame frame) {
		route(FlushParcel.readFrom(this.courier, member, frame.correlation(), frame.body()), false);
	}

	/**
	 * Take in what other nodes tell of the messages of this one.
	 * @param member the member that they come from
	 * @param frame an answer, or where a call or a flush is now
	 */
	public void returned(String member, Frame frame) {
		switch (frame.kind()) {
			case REPLY -> this.table.replied(frame);
			case FLUSHED -> this.sequence.ended(frame.correlation(), frame.body().readString());
			case PASSED_ON -> passedOn(member, frame);
			default -> throw new WireException("Message " + frame.kind() + " came on the wrong lane");
		}
	}

	private void passedOn(String sender, Frame frame) {
		String member = frame.body().readString();
		if (!member.isEmpty()) {
			callMoved(frame.correlation(), member);
			return;
		}
		PendingCall call = this.table.get(frame.correlation());
		if (call != null) {
			redeliver(call, sender);
		}
	}

	private void callMoved(long correlation, String member) {
		PendingCall call = this.table.get(correlation);
		if (call == null) {
			return;
		}
		call.member(member);
		if (!this.courier.isMember(member)) {
			redeliver(call, member);
		}
	}

	/**
	 * Repeat the calls that were sent to members which have left, and retry waiting
	 * messages.
	 * @param members the members that are there
	 */
	public void membersChanged(Collection<String> members) {
		Set<String> current = Set.copyOf(members);
		this.courier.membersChanged(current);
		for (PendingCall call : this.table.all()) {
			String member = call.member();
			if (member != null && !current.contains(member)) {
				redeliver(call, member);
			}
		}
		this.waiting.wakeAll();
		this.held.wakeAll();
	}

	/**
	 * Fail all calls of this node because its side of the cluster has no quorum.
	 */
	public void refuseAll() {
		this.table.all().forEach((call) -> call.fail(this.context.refusal(call.processId())));
		this.waiting.wakeAll();
		this.held.wakeAll();
	}

	private void redeliver(PendingCall call, String member) {
		if (call.leave(member)) {
			this.waiting.add(call, Attempt.WAIT);
		}
	}

	public void registryChanging(@Nullable ProcessRecord before, @Nullable ProcessRecord after) {
		this.sequence.moving(before, after);
	}

	public void registryChanged(String id) {
		wake(this.waiting, id);
		wake(this.held, id);
	}

	private static void wake(WaitingRoom room, String id) {
		room.wake(id);
		if (ReplicaId.isFurther(id)) {
			room.wake(ReplicaId.process(id));
		}
	}

	public void close(ProcessHubException why) {
		this.waiting.close(why);
		this.held.close(why);
		this.table.all().forEach((call) -> call.fail(why));
	}

	/**
	 * The place that a message comes from when it is routed.
	 */
	private enum From {

		/**
		 * Its sender.
		 */
		SENDER,

		/**
		 * The queue of messages that wait for their process.
		 */
		WAITING,

		/**
		 * The queue of messages that wait for earlier ones.
		 */
		HELD

	}

	/**
	 * The result of an attempt to deliver a message.
	 */
	enum Attempt {

		/**
		 * It was delivered or sent, or has failed for good.
		 */
		DONE,

		/**
		 * It cannot be delivered now.
		 */
		WAIT,

		/**
		 * The registry does not know the process.
		 */
		UNKNOWN

	}

}
