/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageHandlerException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.WireFields;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.protocol.TraceFields;
import io.processhub.logging.ErrorText;
import io.processhub.memory.MemoryBudget;
import io.processhub.supervisor.PreparedReply;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A serialized message: either a message from another node, or a one-way message from
 * this node.
 */
final class SerializedMessage extends ForwardableMessage {

	private final byte[] payload;

	private final Map<String, String> trace;

	private final int membershipGeneration;

	private final String local;

	private long settledBelow = Long.MIN_VALUE;

	private boolean forwarded;

	private long timeout;

	private int callers;

	/**
	 * Whether only the node of the caller may start the process. Specs are not sent with
	 * calls, so this node reports a missing process to the caller instead.
	 */
	private boolean startLeftToCaller;

	private @Nullable ProcessSpec creation;

	/**
	 * The spec that a one-way message from another node carries, in case its process has
	 * stopped and must be started on demand.
	 */
	private byte @Nullable [] senderSpec;

	private SenderContext context = SenderContext.NONE;

	/**
	 * Whether the handler is watching this call for cancellation.
	 */
	private volatile boolean watched;

	SerializedMessage(RemoteMessageSender remoteSender, String processId, int replica, byte[] payload,
			Map<String, String> trace, long correlation, String origin, long deadline, int hops) {
		super(remoteSender, processId, replica, correlation, origin, deadline, hops);
		this.payload = payload;
		this.trace = trace;
		this.membershipGeneration = remoteSender.membershipGeneration();
		this.local = remoteSender.local();
	}

	static SerializedMessage readFrom(RemoteMessageSender remoteSender, String sender, long correlation,
			WireReader reader) {
		String processId = WireFields.readProcess(reader);
		int replica = reader.readInt() - 1;
		if (replica < ANY_REPLICA || replica > ReplicaId.MAX_NUMBER) {
			throw new WireException("There is no replica " + replica);
		}
		int hops = reader.readByte();
		Duration timeout = Frame.readTimeout(reader);
		String origin = reader.readString();
		byte[] payload = reader.readBytes();
		if (payload.length > PayloadSerializer.MAX_SIZE) {
			throw new WireException("Payload of " + payload.length + " bytes is too large");
		}
		Map<String, String> trace = TraceFields.read(reader);
		SerializedMessage message = new SerializedMessage(remoteSender, processId, replica, payload, trace, correlation,
				origin.isEmpty() ? sender : origin, remoteSender.deadline(timeout), hops);
		message.forwarded = !origin.isEmpty();
		// Keep the caller's timeout only if it is known exactly. Use 0 (unknown) for a
		// one-way message, and for a timeout that was too long for the frame
		message.timeout = (message.isCall() && Frame.isExact(timeout)) ? timeout.toNanos() : 0;
		if (reader.readBoolean()) {
			message.markRetried();
		}
		int unsettled = reader.readInt();
		message.settledBelow = (unsettled != Integer.MAX_VALUE) ? correlation - unsettled : Long.MIN_VALUE;
		message.context = SenderContext.read(reader.readBytes());
		message.callers = reader.readInt();
		message.startLeftToCaller = reader.readBoolean();
		message.senderSpec = reader.readOptionalBytes();
		return message;
	}

	static byte[] write(RoutedMessage message, int hops, long millis, String origin, byte[] payload, long correlation) {
		WireWriter writer = Frame.begin(MessageKind.DELIVER, correlation,
				message.processId().length() + payload.length + 60);
		writer.writeString(message.processId()).writeInt(message.replica() + 1).writeByte(hops);
		writer.writeLong(millis).writeString(origin).writeBytes(payload);
		TraceFields.write(writer, message.trace());
		long unsettled = correlation - message.settledBelow();
		boolean known = message.isCall() && unsettled >= 0 && unsettled < Integer.MAX_VALUE;
		boolean startLeftToCaller = message.isCall() && !message.startsOnDemand();
		byte[] spec = (message instanceof SerializedMessage serialized) ? serialized.specToSend() : null;
		writer.writeBoolean(message.isRetried()).writeInt(known ? (int) unsettled : Integer.MAX_VALUE);
		writer.writeBytes(message.serializedContext()).writeInt(message.callers());
		writer.writeBoolean(startLeftToCaller).writeOptionalBytes(spec);
		return writer.toByteArray();
	}

	private byte @Nullable [] specToSend() {
		return (this.creation != null) ? this.remoteSender.encodeOnDemandSpec(this.creation) : this.senderSpec;
	}

	@Override
	public ProcessSpec onDemandSpec(ProcessSpec defaultSpec) {
		return (this.senderSpec != null) ? this.remoteSender.decodeOnDemandSpec(this.senderSpec, defaultSpec)
				: defaultSpec;
	}

	@Override
	public boolean isFromThisNode() {
		return this.origin.isEmpty();
	}

	@Override
	public @Nullable ProcessSpec creation() {
		return this.creation;
	}

	@Override
	public boolean startsOnDemand() {
		return this.creation == null && !this.startLeftToCaller;
	}

	SerializedMessage creating(@Nullable ProcessSpec creation) {
		this.creation = creation;
		return this;
	}

	SerializedMessage withContext(SenderContext context) {
		this.context = context;
		return this;
	}

	@Override
	public Map<String, Object> context() {
		return this.context.values(this.remoteSender.payloads(), processId());
	}

	@Override
	public byte[] serializedContext() {
		return this.context.toBytes(this.remoteSender.payloads(), processId());
	}

	@Override
	public long settledBelow() {
		return this.settledBelow;
	}

	@Override
	public Map<String, String> trace() {
		return this.trace;
	}

	@Override
	public int size() {
		return MemoryBudget.MESSAGE_OVERHEAD + (int) MemoryBudget.withCopies(this.payload.length)
				+ ((this.senderSpec != null) ? this.senderSpec.length : 0);
	}

	@Override
	public long timeout() {
		return this.timeout;
	}

	@Override
	public int callers() {
		return this.callers;
	}

	byte[] payload() {
		return this.payload;
	}

	long correlation() {
		return this.correlation;
	}

	String origin() {
		return this.origin;
	}

	/**
	 * Record the arrival of this message from another node.
	 * @return {@code false} if it is a duplicate of a call that has already arrived
	 */
	boolean accept() {
		return !mayArriveTwice() || this.remoteSender.redeliveries().accept(this.origin, this.correlation, this.local);
	}

	private void release() {
		if (mayArriveTwice()) {
			this.remoteSender.redeliveries().release(this.origin, this.correlation);
		}
	}

	private boolean mayArriveTwice() {
		return isCall() && (this.forwarded || isRetried());
	}

	@Override
	void forward(String member) {
		release();
		this.remoteSender.forward(this, member);
	}

	@Override
	public void returnToSender(ProcessHubException why) {
		if (isCall()) {
			release();
			this.remoteSender.notifyCaller(this.origin, this.correlation, "");
		}
		else {
			fail(why);
		}
	}

	@Override
	public boolean rejectWithoutQuorum(ProcessHubException why) {
		if (this.origin.isEmpty()) {
			fail(why);
			return true;
		}
		if (isCall()) {
			returnToSender(why);
			return true;
		}
		return false;
	}

	@Override
	public Object message() {
		Object message = this.remoteSender.payloads().decode(processId(), "message", this.payload);
		if (message == null) {
			throw new MessageHandlerException(this.remoteSender.hub(), processId(), "A message must not be null");
		}
		return message;
	}

	@Override
	public boolean isCall() {
		return this.correlation != 0;
	}

	@Override
	public boolean shouldDrop() {
		return isCall() && this.membershipGeneration != this.remoteSender.membershipGeneration()
				&& this.remoteSender.isDisconnectedFrom(this.origin, this.local);
	}

	@Override
	public CompletableFuture<Void> cancellation() {
		if (!isCall()) {
			return new CompletableFuture<>();
		}
		this.watched = true;
		return this.remoteSender.cancellations().watch(this.correlation, deadline());
	}

	private void ended() {
		if (this.watched) {
			this.remoteSender.cancellations().ended(this.correlation);
		}
	}

	@Override
	public PreparedReply prepareReply(@Nullable Object value, @Nullable Throwable error) {
		if (error != null) {
			this.remoteSender.probe().checkException(processId(), error);
			return prepareFailure(FailureCode.typed(this.remoteSender.hub(), processId(), error), true);
		}
		byte[] bytes;
		try {
			bytes = this.remoteSender.payloads().encode(processId(), "answer", value);
		}
		catch (ProcessHubException ex) {
			return prepareFailure(ex, true);
		}
		return new PreparedReply(bytes, () -> {
			ended();
			this.remoteSender.reply(this.origin,
					Frame.begin(MessageKind.REPLY, this.correlation, bytes.length + 8)
						.writeBoolean(true)
						.writeBytes(bytes));
		});
	}

	private PreparedReply prepareFailure(ProcessHubException failure, boolean handled) {
		WireWriter writer = Frame.begin(MessageKind.REPLY, this.correlation, 256).writeBoolean(false);
		FailureCode.write(failure, this.remoteSender::toSentException, writer);
		if (failure.getClass() == ProcessNotFoundException.class) {
			// If the handler has thrown the exception, the caller must not start the
			// process and send the call again
			writer.writeBoolean(handled);
		}
		return new PreparedReply(null, () -> {
			ended();
			if (!handled && failure instanceof ProcessNotFoundException) {
				// Remove the call from the redelivery filter, because the caller may
				// start the process and send the same call again
				release();
			}
			this.remoteSender.reply(this.origin, writer);
		});
	}

	@Override
	public void reply(@Nullable Object reply) {
		prepareReply(reply, null).sendAction().run();
	}

	@Override
	public void fail(Throwable error) {
		ProcessHubException failure = FailureCode.typed(this.remoteSender.hub(), processId(), error);
		if (!isCall()) {
			this.remoteSender.warnDropped("Message to process '%s' of hub '%s' was dropped: %s".formatted(processId(),
					this.remoteSender.hub(), ErrorText.message(failure)));
			return;
		}
		prepareFailure(failure, false).sendAction().run();
	}

}
