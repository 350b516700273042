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
 * Routes messages to processes, and replies to callers. A message is queued while its
 * process is moving or is failing over from a lost node.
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
	 * The messages that wait for a flush, so that they do not overtake earlier messages
	 * that are in flight through the previous node of their process.
	 */
	private final WaitingRoom held;

	private final MessageSequence sequence;

	/**
	 * The memory that the serialized in-flight calls of this node hold, by process id.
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
	 * Return whether a process exists and has no replicas, so that only one instance can
	 * reply.
	 */
	public boolean isOnly(String id) {
		return this.registry.get(id) != null && this.registry.replicas(id).isEmpty();
	}

	/**
	 * Route a message to its process, behind the messages that are already queued for
	 * that process.
	 * @param mayRunHere whether the handler may run on the calling thread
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
	 * Evict a suspended instance, and route its unhandled messages again.
	 */
	public void reroute(String id) {
		this.supervisor.evict(id).forEach((envelope) -> route((Parcel) envelope, false));
	}

	/**
	 * Run a task while new messages to an instance are held back, so that the task can
	 * forward earlier messages first.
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
	 * Evict a suspended instance, and forward its unhandled messages to the new node of
	 * the process. If that node has left, the messages are queued instead.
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
	 * Return whether a process is started on demand, by its first message.
	 */
	boolean isOnDemand(String id) {
		return this.context.onDemand(id) != null;
	}

	/**
	 * Return the type of an existing process, or else the type that a call would start.
	 * @param creation the spec with which the call starts a missing process, or
	 * {@code null} if only an on-demand type can start it
	 * @return the type, or {@code null} if this node does not know it
	 */
	public @Nullable ProcessType type(String id, @Nullable ProcessSpec creation) {
		ProcessRecord record = this.registry.get(id);
		ProcessSpec started = (creation != null) ? creation : this.context.onDemand(id);
		String name = (record != null) ? record.spec().type() : (started != null) ? started.type() : null;
		return (name != null) ? this.context.types().get(name) : null;
	}

	/**
	 * Queue a call whose process does not exist, which triggers the start of the process.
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
			// If the process exists and only the addressed replica is missing, wait for
			// the replica to be replaced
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
			// If the process has just moved away, this queues the message behind those
			// that its suspended instance still buffers
			return deliver(parcel, record, mayRunHere);
		}
		if (record.state() == ProcessState.FAILED) {
			parcel.fail(this.errors.givenUp(record));
			return Attempt.DONE;
		}
		Cluster cluster = this.nodes.cluster();
		String member = cluster.member(record.node());
		if (member == null || !this.courier.isMember(member)) {
			// The node has left, so wait for the failover. Membership is checked too,
			// because the cluster view is updated later than the member list
			return Attempt.WAIT;
		}
		if (cluster.isForeign(record.node())) {
			parcel.fail(this.errors.notUnderstood(record.process(), record.node()));
			return Attempt.DONE;
		}
		if (parcel.hops() >= Parcel.MAX_HOPS) {
			// The nodes disagree about the location of the process. Wait until their
			// registries have converged
			parcel.rest();
			return Attempt.WAIT;
		}
		// Do not overtake the messages that were buffered here during a move and are
		// being forwarded right now
		if (from != From.SENDER && this.waiting.isHeld(parcel.recordId())) {
			return Attempt.WAIT;
		}
		if (from == From.SENDER && this.waiting.join(parcel)) {
			return Attempt.DONE;
		}
		parcel.sendTo(member);
		ProcessRecord after = this.registry.get(record.id());
		if (after != record) {
			// The record changed while the message was being sent. The message may have
			// gone to the previous node behind a flush marker, so another flush is needed
			this.sequence.moving(record, after);
		}
		return Attempt.DONE;
	}

	/**
	 * Queue a message if earlier messages may still be in flight to the previous node of
	 * its process.
	 * @return whether the message was queued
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
	 * Count a message that this node has rejected for lack of capacity. The per-method
	 * statistics of a call are not updated here, but on the node of its caller.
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
	 * @throws ProcessHubException if the memory budget is exhausted
	 */
	void reserve(PendingCall call, long bytes) {
		if (!this.serializedCalls.tryAdd(call.processId(), bytes, true)) {
			throw rejectForMemory(call);
		}
	}

	/**
	 * Update the per-method statistics if a call from this node has timed out or was
	 * rejected.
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
	 * Propagate the cancellation of a call from this node to its local or remote handler.
	 */
	void cancel(PendingCall call) {
		this.courier.cancellations().cancel(call.correlation());
		String member = call.member();
		if (member != null) {
			this.courier.cancel(member, call.processId(), call.correlation());
		}
	}

	/**
	 * Handle the cancellation of a call from another node by notifying its handler.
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
			// The call was forwarded back to the node of its caller, so record its
			// location without waiting for the forwarding notice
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
	 * Handle a frame that concerns a message from this node: a reply, a flush
	 * acknowledgement, or a notice that a call was forwarded.
	 * @param member the member that sent the frame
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
	 * Redeliver the calls that were sent to members that have left, and retry the queued
	 * messages.
	 * @param members the current members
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
	 * Fail all calls of this node because its side of a network partition has no quorum.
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
	 * The origin of a delivery attempt.
	 */
	private enum From {

		/**
		 * The message comes directly from its sender.
		 */
		SENDER,

		/**
		 * The message was queued because its process was unreachable.
		 */
		WAITING,

		/**
		 * The message was queued to wait for a flush.
		 */
		HELD

	}

	/**
	 * The result of an attempt to deliver a message.
	 */
	enum Attempt {

		/**
		 * The message was delivered, was sent, or has failed permanently.
		 */
		DONE,

		/**
		 * The message cannot be delivered now and must be retried.
		 */
		WAIT,

		/**
		 * The registry does not know the process.
		 */
		UNKNOWN

	}

}
