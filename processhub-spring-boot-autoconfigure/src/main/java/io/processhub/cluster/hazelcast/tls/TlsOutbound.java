/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.tls;

import java.nio.ByteBuffer;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

import com.hazelcast.internal.networking.ChannelOption;
import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.OutboundHandler;

import io.processhub.cluster.tls.NodeTls;

/**
 * Encrypts outgoing data, as the last handler before the socket. Between calls, its
 * buffers are in read mode.
 */
final class TlsOutbound extends OutboundHandler<ByteBuffer, ByteBuffer> {

	private final ByteBuffer nothing = ByteBuffer.allocate(0);

	private final TlsLink link;

	TlsOutbound(TlsLink link) {
		this.link = link;
	}

	@Override
	public void handlerAdded() {
		initDstBuffer(this.link.bufferSize(ChannelOption.SO_SNDBUF));
	}

	@Override
	public HandlerStatus onWrite() {
		this.dst.compact();
		try {
			return switch (this.link.phase()) {
				case UNDECIDED -> this.link.awaitProtocol();
				case TLS -> encrypt();
				case PLAIN -> TlsLink.move(this.src, this.dst);
				case FAILED -> alert();
			};
		}
		catch (SSLException ex) {
			this.link.fail(ex);
			return alert();
		}
		finally {
			this.dst.flip();
		}
	}

	private HandlerStatus encrypt() throws SSLException {
		SSLEngine engine = this.link.engine();
		while (true) {
			HandshakeStatus handshake = engine.getHandshakeStatus();
			if (handshake == HandshakeStatus.NEED_TASK || handshake == HandshakeStatus.NEED_UNWRAP) {
				// The handshake must first process data from the peer. TlsInbound does
				// that, and then wakes up this pipeline.
				return HandlerStatus.BLOCKED;
			}
			boolean handshaking = handshake == HandshakeStatus.NEED_WRAP;
			if (!handshaking && !this.src.hasRemaining()) {
				return HandlerStatus.CLEAN;
			}
			if (!handshaking && !this.link.checkPeer()) {
				return HandlerStatus.BLOCKED;
			}
			SSLEngineResult result = engine.wrap(handshaking ? this.nothing : this.src, this.dst);
			if (result.getStatus() == Status.BUFFER_OVERFLOW) {
				return HandlerStatus.DIRTY;
			}
			if (result.getStatus() == Status.CLOSED) {
				// Stop writing. The engine has just written the alert for a failure that
				// the inbound handler detected, and that handler closes the connection.
				return HandlerStatus.BLOCKED;
			}
			// If no data was consumed, the engine wrote a handshake message, such as the
			// reply to a key update that has just arrived. Wake up the inbound handler,
			// which may be waiting for that.
			if (result.bytesConsumed() == 0) {
				this.channel.inboundPipeline().wakeup();
			}
		}
	}

	/**
	 * Send the TLS alert that reports a failure to the peer, if the {@code SSLEngine} has
	 * one pending.
	 */
	private HandlerStatus alert() {
		try {
			if (this.link.engine().getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
				this.link.engine().wrap(this.nothing, this.dst);
			}
		}
		catch (SSLException ex) {
			this.link.close(NodeTls.reason(ex));
		}
		return HandlerStatus.BLOCKED;
	}

	@Override
	public void interceptError(Throwable error) {
		this.link.socketFailed(error);
	}

}
