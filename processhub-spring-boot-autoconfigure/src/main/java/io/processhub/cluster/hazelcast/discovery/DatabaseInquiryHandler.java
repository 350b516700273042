/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import com.hazelcast.core.LifecycleListener;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.InboundHandler;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.NodeRegistration.Snapshot;
import io.processhub.cluster.hazelcast.MemberNodeContext;

/**
 * Replies to a {@link DatabaseInquiry} on the cluster port. The handler reads the first
 * byte of each accepted connection, and removes itself unless that byte begins an
 * inquiry.
 */
final class DatabaseInquiryHandler extends InboundHandler<ByteBuffer, ByteBuffer> {

	private static final Log logger = LogFactory.getLog(DatabaseInquiryHandler.class);

	private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

	private final NodeRegistration registration;

	private Phase phase = Phase.FIRST_BYTE;

	private DatabaseInquiryHandler(NodeRegistration registration) {
		this.registration = registration;
		this.src = ByteBuffer.allocate(DatabaseInquiry.ID_LENGTH).limit(1);
	}

	/**
	 * Return a listener that adds a handler to each connection that a member accepts.
	 */
	static LifecycleListener installer(NodeRegistration registration) {
		return new MemberNodeContext.Callback() {

			@Override
			public void accepted(Channel channel) {
				channel.inboundPipeline().addLast(new DatabaseInquiryHandler(registration));
			}

		};
	}

	@Override
	public HandlerStatus onRead() {
		if (this.src.hasRemaining()) {
			return HandlerStatus.CLEAN;
		}
		if (this.phase == Phase.FIRST_BYTE && this.src.get(0) != DatabaseInquiry.QUESTION) {
			this.dst.put(this.src.get(0));
			this.channel.inboundPipeline().remove(this);
			return HandlerStatus.CLEAN;
		}
		if (this.phase == Phase.ROW_ID) {
			lookUp(new String(this.src.array(), StandardCharsets.US_ASCII));
		}
		this.phase = (this.phase == Phase.FIRST_BYTE) ? Phase.ROW_ID : Phase.DONE;
		// Keep reading, to notice when the other node closes the connection
		this.src.clear();
		return HandlerStatus.CLEAN;
	}

	private void lookUp(String rowId) {
		this.registration.refresh()
			.orTimeout(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
			.thenApply((table) -> hasRow(table, rowId) ? DatabaseInquiry.ROW_FOUND : DatabaseInquiry.ROW_MISSING)
			.exceptionally((failure) -> DatabaseInquiry.TABLE_UNAVAILABLE)
			.thenAccept(this::reply);
	}

	private static boolean hasRow(Snapshot table, String rowId) {
		return table.rows().stream().anyMatch((row) -> row.node().id().equals(rowId));
	}

	/**
	 * Write to the socket directly, which does not block. Hazelcast's handlers write
	 * nothing before they have received the first bytes of their protocol.
	 */
	private void reply(byte reply) {
		try {
			this.channel.socket().getChannel().write(ByteBuffer.wrap(new byte[] { reply }));
		}
		catch (IOException ex) {
			logger.debug("Could not reply to a starting node", ex);
		}
	}

	private enum Phase {

		FIRST_BYTE, ROW_ID, DONE

	}

}
