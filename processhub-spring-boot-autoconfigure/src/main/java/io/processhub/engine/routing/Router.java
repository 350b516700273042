/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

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
import io.processhub.engine.rows.DirectoryRestorer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.memory.KeyedQueues;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.registry.Registry;
import io.processhub.supervisor.Envelope;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.wire.WireException;

/**
 * Routes messages to processes, and replies to callers. A message is queued while its
 * process is moving or is failing over from a lost node.
 */
public final class Router {

	private final HubContext context;

	private final Nodes nodes;

	private final Replicas replicas;

	private final HubMonitor monitor;

	private final RemoteMessageSender remoteSender;

	private final CallTable table;

	private final DeliveryErrors errors;

	private final Registry registry;

	private final ProcessSupervisor supervisor;

	private final MessageBuffer waiting;

	/**
	 * The messages that wait for a flush (see {@link RouteFlushes}), so that they do not
	 * overtake earlier messages that are in flight through the previous node of their
	 * process.
	 */
	private final MessageBuffer awaitingFlush;

	private final RouteFlushes sequence;

	/**
	 * The memory that is reserved for the serialized in-flight calls of this node, by
	 * process id.
	 */
	private final KeyedQueues serializedCalls;

	private final TargetTypes types;

	private final Duration sendTimeout;

	/**
	 * Receives the record of a process whose node has left, each time a message has to
	 * wait for its failover.
	 */
	private final Consumer<ProcessRecord> orphans;

	public Router(HubContext context, Registry registry, DirectoryClient directory, Nodes nodes,
			ProcessSupervisor supervisor, Replicas replicas, HubMonitor monitor, RemoteMessageSender remoteSender,
			CallTable table, DeliveryErrors errors, DirectoryRestorer lost, AbsenceCheck absence,
			ProcessCreator creator, Consumer<ProcessRecord> orphans, MemoryBudget memory, Duration sendTimeout) {
		this.orphans = orphans;
		this.sendTimeout = sendTimeout;
		this.types = new TargetTypes(context, registry);
		this.serializedCalls = new KeyedQueues(memory, this.types::of);
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.supervisor = supervisor;
		this.replicas = replicas;
		this.monitor = monitor;
		this.remoteSender = remoteSender;
		this.table = table;
		this.errors = errors;
		this.waiting = new MessageBuffer(context, registry, directory, lost, absence, creator,
				new KeyedQueues(memory, this.types::of), this::rejectForMemory,
				(routed) -> attempt(routed, false, From.WAITING));
		this.awaitingFlush = new MessageBuffer(context, registry, directory, lost, absence, creator,
				new KeyedQueues(memory, this.types::of), this::rejectForMemory,
				(routed) -> attempt(routed, false, From.AWAITING_FLUSH));
		this.sequence = new RouteFlushes(context, registry, nodes, remoteSender,
				(recordId) -> wake(this.awaitingFlush, recordId));
	}

	String hub() {
		return this.context.hubId();
	}

	RemoteMessageSender remoteSender() {
		return this.remoteSender;
	}

	CallTable table() {
		return this.table;
	}

	/**
	 * Return whether a process exists and has no replicas, so that only one instance can
	 * reply.
	 */
	public boolean hasSingleInstance(String id) {
		return this.registry.get(id) != null && this.registry.replicas(id).isEmpty();
	}

	/**
	 * Route a message to its process, behind the messages that are already queued for
	 * that process.
	 * @param mayRunHere whether the handler may run on the calling thread
	 */
	public void route(RoutedMessage routed, boolean mayRunHere) {
		if (this.waiting.addIfQueued(routed)) {
			return;
		}
		Attempt attempt = attempt(routed, mayRunHere, From.SENDER);
		if (attempt != Attempt.DONE) {
			queue(routed, attempt);
		}
	}

	private void queue(RoutedMessage routed, Attempt why) {
		this.waiting.add(routed, why);
		// The process may have appeared just before its queue existed
		String id = routed.processId();
		if ((why == Attempt.UNKNOWN) ? this.registry.get(id) != null : this.supervisor.recipient(id) != null) {
			this.waiting.retry(routed.recordId());
		}
	}

	/**
	 * Remove a suspended instance from the supervisor, and route the messages that were
	 * left in its mailbox again.
	 */
	public void reroute(String id) {
		reroute(this.supervisor.evict(id));
	}

	/**
	 * Route the messages again that were left in the mailbox of an instance.
	 */
	public void reroute(List<Envelope> messages) {
		messages.forEach((envelope) -> route(fromMailbox(envelope), false));
	}

	/**
	 * Prepare a message from a mailbox for routing. A one-way message does not expire in
	 * a mailbox, so its time limit for routing starts again.
	 */
	private RoutedMessage fromMailbox(Envelope envelope) {
		if (envelope instanceof SerializedMessage message && !message.isCall()) {
			message.renewDeadline(this.remoteSender.deadline(this.sendTimeout));
		}
		return (RoutedMessage) envelope;
	}

	/**
	 * Run a task while new messages to an instance are held back, so that the task can
	 * forward earlier messages first.
	 */
	public void whileHeld(ProcessRecord record, Runnable task) {
		List<String> ids = (record.replicaNumber() == 0) ? List.of(record.id())
				: List.of(record.process(), record.id());
		ids.forEach(this.waiting::hold);
		try {
			task.run();
		}
		finally {
			ids.forEach((id) -> {
				this.waiting.release(id);
				this.awaitingFlush.retry(id);
			});
		}
	}

	/**
	 * Remove a suspended instance from the supervisor, and forward the messages that were
	 * left in its mailbox to the new node of the process. If that node has left, the
	 * messages are queued instead.
	 */
	public void forward(String id, HubNode node) {
		String member = this.nodes.cluster().member(node.id());
		for (Envelope envelope : this.supervisor.evict(id)) {
			RoutedMessage routed = fromMailbox(envelope);
			if (member != null) {
				routed.sendTo(member);
			}
			else {
				this.waiting.add(routed, Attempt.WAIT);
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
		queue(call, Attempt.UNKNOWN);
	}

	private Attempt attempt(RoutedMessage routed, boolean mayRunHere, From from) {
		if (routed.isObsolete()) {
			return Attempt.DONE;
		}
		if (this.context.now() - routed.deadline() > 0) {
			routed.fail(this.errors.timedOut(routed.processId(), routed.creation()));
			return Attempt.DONE;
		}
		if (!this.nodes.cluster().quorum()) {
			return routed.rejectWithoutQuorum(this.context.noQuorumException(routed.processId())) ? Attempt.DONE
					: Attempt.WAIT;
		}
		ProcessRecord record = addressee(routed);
		if (record == null) {
			// If the process exists and only the addressed replica is missing, wait for
			// the replica to be replaced
			return (this.registry.get(routed.processId()) != null) ? Attempt.WAIT : Attempt.UNKNOWN;
		}
		if (record.state() == ProcessState.FAILED && routed.creation() != null) {
			return Attempt.UNKNOWN;
		}
		boolean here = record.node().equals(this.context.node().id())
				|| this.supervisor.isSuspended(routed.processId(), record.replicaNumber());
		if (routed.isFromThisNode()) {
			if (from == From.AWAITING_FLUSH && this.sequence.isPending(record.id())) {
				return Attempt.WAIT;
			}
			if (from != From.AWAITING_FLUSH && queueBehindFlush(routed, record)) {
				return Attempt.DONE;
			}
		}
		if (routed.isFlush() && here
				&& !this.supervisor.isSuspendedWithMessages(routed.processId(), record.replicaNumber())) {
			if (this.registry.get(record.id()) != record) {
				return Attempt.WAIT;
			}
			routed.reply(null);
			return Attempt.DONE;
		}
		if (here) {
			// 'here' includes a process that has just moved away while its suspended
			// instance is still on this node. Deliver to that instance too, so that the
			// message does not overtake those that are still in its mailbox
			return deliver(routed, record, mayRunHere);
		}
		if (record.state() == ProcessState.FAILED) {
			routed.fail(this.errors.permanentlyFailed(record));
			return Attempt.DONE;
		}
		Cluster cluster = this.nodes.cluster();
		String member = cluster.member(record.node());
		if (member == null || !this.remoteSender.isMember(member)) {
			// The node has left, so wait for the failover. The member list is checked in
			// addition to the cluster view, because the view is updated later
			this.orphans.accept(record);
			return Attempt.WAIT;
		}
		if (cluster.isForeign(record.node())) {
			routed.fail(this.errors.incompatibleProtocol(record.process(), record.node()));
			return Attempt.DONE;
		}
		if (routed.hops() >= RoutedMessage.MAX_HOPS) {
			// The nodes disagree about the location of the process. Wait until their
			// registries have converged
			routed.resetHops();
			return Attempt.WAIT;
		}
		// isHeld() means that earlier messages, which were buffered here during a move,
		// are being forwarded right now. Wait, so as not to overtake them
		if (from != From.SENDER && this.waiting.isHeld(routed.recordId())) {
			return Attempt.WAIT;
		}
		if (from == From.SENDER && this.waiting.addIfQueued(routed)) {
			return Attempt.DONE;
		}
		routed.sendTo(member);
		ProcessRecord after = this.registry.get(record.id());
		if (after != record) {
			// The process may have moved during the send, and the message may have gone
			// to the old node behind the flush marker. Register another flush, so that
			// later messages to the new node cannot overtake it
			this.sequence.moving(record, after);
		}
		return Attempt.DONE;
	}

	/**
	 * Queue a message if earlier messages may still be in flight to the previous node of
	 * its process.
	 * @return whether the message was queued
	 */
	private boolean queueBehindFlush(RoutedMessage routed, ProcessRecord record) {
		if (this.awaitingFlush.addIfQueued(routed)) {
			return true;
		}
		boolean pending = this.sequence.isPending(record.id());
		if (pending) {
			this.awaitingFlush.add(routed, Attempt.WAIT);
		}
		return pending;
	}

	private @Nullable ProcessRecord addressee(RoutedMessage routed) {
		ProcessRecord record = this.registry.get(routed.recordId());
		if (record == null || routed.replica() != RoutedMessage.ANY_REPLICA) {
			return record;
		}
		return this.replicas.forCall(record);
	}

	private Attempt deliver(RoutedMessage routed, ProcessRecord record, boolean mayRunHere) {
		switch (this.supervisor.deliver(routed.processId(), record.replicaNumber(), routed, mayRunHere)) {
			case ACCEPTED -> {
				return Attempt.DONE;
			}
			case NO_MEMORY -> {
				routed.fail(rejectForMemory(routed));
				return Attempt.DONE;
			}
			case FULL -> {
				if (routed.isFlush()) {
					return Attempt.WAIT;
				}
				rejected(routed);
				routed.fail(this.errors.mailboxFull(routed));
				return Attempt.DONE;
			}
			default -> {
				ProcessHubException stuck = this.errors.notRunningError(record);
				if (stuck == null) {
					return Attempt.WAIT;
				}
				routed.fail(stuck);
				return Attempt.DONE;
			}
		}
	}

	private ProcessHubException rejectForMemory(RoutedMessage routed) {
		rejected(routed);
		return this.errors.noMemory(routed);
	}

	/**
	 * Count a message that this node has rejected for lack of capacity. The per-method
	 * statistics of a call are not updated here, but on the node of its caller.
	 */
	public void rejected(RoutedMessage routed) {
		this.monitor.mailboxFull();
		if (!routed.isCall()) {
			this.supervisor.statistics()
				.of(typeName(routed), MessageStatistics.DROPPED)
				.failed(this.context.now(), Histogram.Failure.REJECTION);
		}
	}

	private String typeName(RoutedMessage routed) {
		ProcessType type = type(routed.processId(), routed.creation());
		ProcessRecord record = this.registry.get(routed.processId());
		return (type != null) ? type.currentName() : (record != null) ? record.spec().type() : "unknown";
	}

	TargetTypes types() {
		return this.types;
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
			message = SerializedMessage.write(call, 1, this.remoteSender.millisUntil(call.deadline()), "",
					call.payload(), call.correlation());
			call.member(member);
			this.remoteSender.deliver(member, call, message);
		}
		catch (ProcessHubException ex) {
			call.fail(ex);
			return;
		}
		if (!this.remoteSender.isMember(member)) {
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
		this.remoteSender.cancellations().cancel(call.correlation());
		String member = call.member();
		if (member != null) {
			this.remoteSender.cancel(member, call.processId(), call.correlation());
		}
	}

	/**
	 * Handle the cancellation of a call from another node by notifying its handler.
	 */
	public void cancelled(Frame frame) {
		this.remoteSender.cancellations().cancel(frame.correlation());
	}

	public void delivered(String member, Frame frame, @Nullable Runnable replying) {
		SerializedMessage routed = SerializedMessage.readFrom(this.remoteSender, member, frame.correlation(),
				frame.body());
		if (!routed.accept()) {
			return;
		}
		if (routed.isCall() && routed.origin().equals(this.remoteSender.local())) {
			// The call was forwarded back to the node of its caller. Record at once that
			// it is now on this member, without waiting for the PASSED_ON notification
			// from the forwarding node
			callMoved(routed.correlation(), routed.origin());
		}
		if (routed.isCall() && replying != null) {
			replying.run();
		}
		route(routed, false);
	}

	public void flush(String member, Frame frame) {
		route(FlushMarker.readFrom(this.remoteSender, member, frame.correlation(), frame.body()), false);
	}

	/**
	 * Handle a frame that concerns a message from this node: a reply, a flush
	 * acknowledgement, or a notice that a call was forwarded.
	 * @param member the member that sent the frame
	 */
	public void handleReplyFrame(String member, Frame frame) {
		switch (frame.kind()) {
			case REPLY -> this.table.replied(frame);
			case FLUSHED -> this.sequence.ended(frame.correlation(), frame.body().readString());
			case PASSED_ON -> callForwarded(member, frame);
			default -> throw new WireException("Message " + frame.kind() + " came on the wrong lane");
		}
	}

	private void callForwarded(String sender, Frame frame) {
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
		if (!this.remoteSender.isMember(member)) {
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
		this.remoteSender.membersChanged(current);
		for (PendingCall call : this.table.all()) {
			String member = call.member();
			if (member != null && !current.contains(member)) {
				redeliver(call, member);
			}
		}
		this.waiting.retryAll();
		this.awaitingFlush.retryAll();
	}

	/**
	 * Fail all calls of this node because its side of a network partition has no quorum.
	 */
	public void refuseAll() {
		this.table.all().forEach((call) -> call.fail(this.context.noQuorumException(call.processId())));
		this.waiting.retryAll();
		this.awaitingFlush.retryAll();
	}

	private void redeliver(PendingCall call, String member) {
		if (call.detachFrom(member)) {
			this.waiting.add(call, Attempt.WAIT);
		}
	}

	public void registryChanging(@Nullable ProcessRecord before, @Nullable ProcessRecord after) {
		this.sequence.moving(before, after);
	}

	public void registryChanged(String id) {
		wake(this.waiting, id);
		wake(this.awaitingFlush, id);
	}

	/**
	 * Deliver the messages that have arrived after the record of a local process, but
	 * before its instance.
	 */
	public void instanceStarted(String id) {
		this.waiting.retry(id);
		this.awaitingFlush.retry(id);
	}

	private static void wake(MessageBuffer buffer, String id) {
		buffer.retry(id);
		if (ReplicaId.isAdditionalReplica(id)) {
			buffer.retry(ReplicaId.process(id));
		}
	}

	public void close(ProcessHubException why) {
		this.waiting.close(why);
		this.awaitingFlush.close(why);
		this.table.all().forEach((call) -> call.fail(why));
	}

	/**
	 * Where a message comes from when its delivery is attempted.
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
		AWAITING_FLUSH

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
