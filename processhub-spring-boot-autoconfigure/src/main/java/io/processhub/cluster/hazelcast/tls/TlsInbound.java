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
import com.hazelcast.internal.networking.InboundHandler;

import io.processhub.cluster.tls.NodeTls;

/**
 * Decrypts incoming data, as the first handler after the socket. Between calls, its
 * buffers are in write mode.
 */
final class TlsInbound extends InboundHandler<ByteBuffer, ByteBuffer> {

	private final TlsLink link;

	private boolean begun;

	/**
	 * Decrypted bytes that wait for the check of the peer, or that did not fit into the
	 * buffer of the next handler, which may be as small as three bytes. This buffer is
	 * kept in read mode.
	 */
	private ByteBuffer overflow = ByteBuffer.allocate(0);

	TlsInbound(TlsLink link) {
		this.link = link;
	}

	@Override
	public void handlerAdded() {
		initSrcBuffer(this.link.bufferSize(ChannelOption.SO_RCVBUF));
	}

	@Override
	public HandlerStatus onRead() {
		this.src.flip();
		try {
			if (!this.begun && this.src.hasRemaining()) {
				this.begun = true;
				this.link.begin(this.src.get(0));
			}
			return switch (this.link.phase()) {
				case UNDECIDED -> HandlerStatus.CLEAN;
				case TLS -> decrypt();
				case PLAIN -> TlsLink.move(this.src, this.dst);
				case FAILED -> discard();
			};
		}
		catch (SSLException ex) {
			this.link.fail(ex);
			return discard();
		}
		finally {
			this.src.compact();
		}
	}

	private HandlerStatus decrypt() throws SSLException {
		while (true) {
			if (this.overflow.hasRemaining() && !this.link.checkPeer()) {
				return HandlerStatus.BLOCKED;
			}
			if (TlsLink.move(this.overflow, this.dst) == HandlerStatus.DIRTY) {
				return HandlerStatus.DIRTY;
			}
			if (!this.src.hasRemaining()) {
				return HandlerStatus.CLEAN;
			}
			SSLEngineResult result = unwrap();
			if (result.getStatus() == Status.CLOSED) {
				this.link.ended();
				return discard();
			}
			if (result.bytesProduced() > 0) {
				this.link.markAuthenticated();
			}
			HandshakeStatus handshake = result.getHandshakeStatus();
			if (handshake != HandshakeStatus.NOT_HANDSHAKING) {
				NodeTls.runTasks(this.link.engine());
				this.channel.outboundPipeline().wakeup();
			}
			if (result.getStatus() == Status.BUFFER_UNDERFLOW) {
				return HandlerStatus.CLEAN;
			}
			if (handshake == HandshakeStatus.NEED_WRAP && result.bytesConsumed() == 0) {
				// The handshake must send data first. TlsOutbound does that, and then
				// wakes up this pipeline.
				return HandlerStatus.BLOCKED;
			}
		}
	}

	private SSLEngineResult unwrap() throws SSLException {
		SSLEngine engine = this.link.engine();
		if (this.link.isPeerTrusted()) {
			SSLEngineResult result = engine.unwrap(this.src, this.dst);
			if (result.getStatus() != Status.BUFFER_OVERFLOW) {
				return result;
			}
		}
		int size = engine.getSession().getApplicationBufferSize();
		this.overflow = (this.overflow.capacity() < size) ? ByteBuffer.allocate(size) : this.overflow.clear();
		SSLEngineResult result = engine.unwrap(this.src, this.overflow);
		this.overflow.flip();
		if (result.getStatus() == Status.BUFFER_OVERFLOW) {
			throw new SSLException("A TLS record is larger than " + size + " bytes");
		}
		return result;
	}

	/**
	 * Discard the input of a connection that has failed or ended, but keep reading.
	 * Closing a socket with unread bytes would reset the connection, and the peer would
	 * not receive the TLS alert that explains the failure.
	 */
	private HandlerStatus discard() {
		this.src.position(this.src.limit());
		return HandlerStatus.CLEAN;
	}

	@Override
	public void interceptError(Throwable error) {
		this.link.socketFailed(error);
	}

}
