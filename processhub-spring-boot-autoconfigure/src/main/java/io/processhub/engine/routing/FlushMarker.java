/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageHandlerException;
import io.processhub.ProcessHubException;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.WireFields;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;

/**
 * A marker that a node sends behind its earlier messages to a process, along the same
 * route, to find out when they have all arrived. The sender is notified when the marker
 * reaches the node of the process or cannot be forwarded any further. See
 * {@link RouteFlushes}.
 */
final class FlushMarker extends ForwardableMessage {

	private FlushMarker(RemoteMessageSender remoteSender, String processId, int replica, long correlation,
			String origin, long deadline, int hops) {
		super(remoteSender, processId, replica, correlation, origin, deadline, hops);
	}

	static FlushMarker readFrom(RemoteMessageSender remoteSender, String sender, long correlation, WireReader reader) {
		String processId = WireFields.readProcess(reader);
		int replica = reader.readInt();
		if (replica < 0 || replica > ReplicaId.MAX_NUMBER) {
			throw new WireException("There is no replica " + replica);
		}
		int hops = reader.readByte();
		Duration timeout = Frame.readTimeout(reader);
		String origin = reader.readString();
		return new FlushMarker(remoteSender, processId, replica, correlation, origin.isEmpty() ? sender : origin,
				remoteSender.deadline(
						(timeout.compareTo(RouteFlushes.FLUSH_TIMEOUT) < 0) ? timeout : RouteFlushes.FLUSH_TIMEOUT),
				hops);
	}

	static byte[] write(String recordId, long correlation, int hops, long millis, String origin) {
		return Frame.begin(MessageKind.FLUSH, correlation, recordId.length() + origin.length() + 24)
			.writeString(ReplicaId.process(recordId))
			.writeInt(ReplicaId.number(recordId))
			.writeByte(hops)
			.writeLong(millis)
			.writeString(origin)
			.toByteArray();
	}

	/**
	 * Acknowledge the marker, so that its sender releases the messages that it has been
	 * holding back. Also called if the marker cannot be delivered.
	 */
	private void end() {
		this.remoteSender.acknowledgeFlush(this.origin, this.correlation, recordId());
	}

	@Override
	public boolean isFlush() {
		return true;
	}

	@Override
	void forward(String member) {
		if (!this.remoteSender.sendFlush(recordId(), member,
				write(recordId(), this.correlation, hops(), this.remoteSender.millisUntil(deadline()), this.origin))) {
			end();
		}
	}

	@Override
	public void returnToSender(ProcessHubException why) {
		end();
	}

	@Override
	public boolean rejectWithoutQuorum(ProcessHubException why) {
		end();
		return true;
	}

	@Override
	public Object message() {
		throw new MessageHandlerException(this.remoteSender.hub(), processId(), "A flush is not a message");
	}

	@Override
	public boolean isCall() {
		return true;
	}

	@Override
	public void reply(@Nullable Object reply) {
		end();
	}

	@Override
	public void fail(Throwable error) {
		end();
	}

}
