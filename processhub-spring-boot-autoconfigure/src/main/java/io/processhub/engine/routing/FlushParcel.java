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
 * A marker that follows the earlier messages from a node to a process along the same
 * route. Its sender is notified when the marker reaches the node of the process or cannot
 * be forwarded any further.
 */
final class FlushParcel extends PassedParcel {

	private FlushParcel(Courier courier, String processId, int replica, long correlation, String origin, long deadline,
			int hops) {
		super(courier, processId, replica, correlation, origin, deadline, hops);
	}

	static FlushParcel readFrom(Courier courier, String sender, long correlation, WireReader reader) {
		String processId = WireFields.readProcess(reader);
		int replica = reader.readInt();
		if (replica < 0 || replica > ReplicaId.MAX_NUMBER) {
			throw new WireException("There is no replica " + replica);
		}
		int hops = reader.readByte();
		Duration patience = Frame.readPatience(reader);
		String origin = reader.readString();
		return new FlushParcel(courier, processId, replica, correlation, origin.isEmpty() ? sender : origin,
				courier
					.deadline((patience.compareTo(MessageSequence.PATIENCE) < 0) ? patience : MessageSequence.PATIENCE),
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
	 * Notify the sender that its earlier messages have reached the node of the process,
	 * or will be forwarded from there in order.
	 */
	private void end() {
		this.courier.tellFlushed(this.origin, this.correlation, recordId());
	}

	@Override
	public boolean isFlush() {
		return true;
	}

	@Override
	void passOn(String member) {
		if (!this.courier.sendFlush(recordId(), member,
				write(recordId(), this.correlation, hops(), this.courier.millisUntil(deadline()), this.origin))) {
			end();
		}
	}

	@Override
	public void giveBack(ProcessHubException why) {
		end();
	}

	@Override
	public boolean refuse(ProcessHubException why) {
		end();
		return true;
	}

	@Override
	public Object message() {
		throw new MessageHandlerException(this.courier.hub(), processId(), "A flush is not a message");
	}

	@Override
	public boolean isCall() {
		return true;
	}

	@Override
	public void reply(@Nullable Object answer) {
		end();
	}

	@Override
	public void fail(Throwable error) {
		end();
	}

}
