/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.tls;

import java.io.EOFException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

import com.hazelcast.cluster.Address;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelOption;
import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;

import io.processhub.cluster.Registration;
import io.processhub.cluster.hazelcast.MemberAddresses;
import io.processhub.cluster.tls.NodeTls;

/**
 * The TLS state of one Hazelcast connection. It is shared by {@link TlsInbound} and
 * {@link TlsOutbound}, which run on different threads.
 * <p>
 * No {@code close_notify} is sent. Hazelcast has no hook for it, and truncation is
 * harmless: packets carry their length, and any closed connection is treated as lost.
 */
public final class TlsLink {

	/**
	 * How long a failed connection stays open so that its TLS alert can be sent. Closing
	 * the socket immediately could discard the unsent alert, because the socket does not
	 * linger ({@code SO_LINGER}).
	 */
	private static final Duration ALERT_CLOSE_DELAY = Duration.ofMillis(500);

	private static final int FIRST_RECORD_TYPE = 20;

	private static final int LAST_RECORD_TYPE = 23;

	private final Channel channel;

	private final ServerContext context;

	private final NodeTls tls;

	private final SSLEngine engine;

	private final AtomicReference<Phase> phase;

	/**
	 * Completes with {@code true} when application data arrives, or with {@code false}
	 * when the handshake timeout expires first. The connection is then closed, because
	 * Hazelcast itself would leave it open.
	 */
	private final CompletableFuture<Boolean> authenticated = new CompletableFuture<>();

	private final AtomicBoolean protocolRequested = new AtomicBoolean();

	private final AtomicBoolean peerCheckStarted = new AtomicBoolean();

	private volatile boolean peerTrusted;

	TlsLink(Channel channel, ServerContext context, NodeTls tls) throws SSLException {
		this.channel = channel;
		this.context = context;
		this.tls = tls;
		this.phase = new AtomicReference<>(Phase.UNDECIDED);
		this.engine = tls.engine(channel.isClientMode());
		this.engine.beginHandshake();
		channel.addCloseListener((closed) -> this.authenticated.cancel(false));
		this.authenticated.completeOnTimeout(false, NodeTls.HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
			.thenAccept((inTime) -> {
				if (!inTime) {
					timedOut();
				}
			});
	}

	private void timedOut() {
		String reason = "no handshake within %d s".formatted(NodeTls.HANDSHAKE_TIMEOUT.toSeconds());
		// Do not log an inbound connection that has sent nothing, which is a port probe
		if (this.channel.isClientMode() || phase() != Phase.UNDECIDED) {
			recordFailure(reason);
		}
		close(reason);
	}

	SSLEngine engine() {
		return this.engine;
	}

	Phase phase() {
		return Objects.requireNonNull(this.phase.get());
	}

	/**
	 * Return a buffer size that fits any TLS record, even if the socket buffers are
	 * configured to be smaller.
	 */
	int bufferSize(ChannelOption<Integer> socketBuffer) {
		return Math.max(this.channel.options().getOption(socketBuffer),
				2 * this.engine.getSession().getPacketBufferSize());
	}

	/**
	 * Detect from the first byte whether the peer uses TLS. This cannot be left to the
	 * {@code SSLEngine}, which needs five bytes to decide: a member without TLS sends
	 * only three, and then waits for a reply.
	 */
	void begin(byte first) {
		if (first >= FIRST_RECORD_TYPE && first <= LAST_RECORD_TYPE) {
			select(Phase.TLS);
		}
		else if (!this.channel.isClientMode() && this.tls.mode().acceptsPlainText()) {
			select(Phase.PLAIN);
		}
		else if (phase() != Phase.PLAIN) {
			refuse("it uses plain text, and 'processhub.cluster.ssl.mode' is '%s' here".formatted(this.tls.mode()));
		}
	}

	/**
	 * Choose between TLS and plain text if this member has opened the connection.
	 * @return {@code BLOCKED}, because the choice wakes up the outbound pipeline
	 */
	HandlerStatus awaitProtocol() {
		if (this.channel.isClientMode() && this.protocolRequested.compareAndSet(false, true)) {
			if (this.channel.attributeMap().get(Address.class) instanceof Address address) {
				this.tls.connectsWithTls(MemberAddresses.format(address))
					.thenAccept((encrypted) -> select(encrypted ? Phase.TLS : Phase.PLAIN));
			}
			else {
				select(Phase.TLS);
			}
		}
		return HandlerStatus.BLOCKED;
	}

	private void select(Phase protocol) {
		if (this.phase.compareAndSet(Phase.UNDECIDED, protocol) && protocol == Phase.PLAIN) {
			reportPlainText(this.channel, this.tls);
			markAuthenticated();
		}
		this.channel.outboundPipeline().wakeup();
	}

	boolean isPeerTrusted() {
		return this.peerTrusted;
	}

	/**
	 * Return whether application data may pass. The first call after the handshake starts
	 * the check of the peer's certificate, which either wakes up both pipelines or closes
	 * the connection.
	 */
	boolean checkPeer() {
		if (!this.peerTrusted && this.peerCheckStarted.compareAndSet(false, true)) {
			try {
				this.tls.authenticate(this.engine)
					.thenAccept((rejection) -> rejection.ifPresentOrElse(this::refuse, this::trustPeer));
			}
			catch (SSLException ex) {
				// The handshake has failed in the other handler, which reports the cause
			}
		}
		return this.peerTrusted;
	}

	private void trustPeer() {
		this.peerTrusted = true;
		this.channel.outboundPipeline().wakeup();
		this.channel.inboundPipeline().wakeup();
	}

	static void reportPlainText(Channel channel, NodeTls tls) {
		Registration open = tls.usesPlainText(channel.remoteSocketAddress());
		channel.addCloseListener((closed) -> open.close());
		// Hazelcast does not call a listener that is added to a closed channel
		if (channel.isClosed()) {
			open.close();
		}
	}

	/**
	 * Record that application data has arrived, which ends the handshake timeout. A TLS
	 * 1.3 client has no earlier proof that the server has accepted it, because its
	 * handshake ends before the server has validated the client certificate.
	 */
	void markAuthenticated() {
		if (!this.authenticated.isDone()) {
			this.authenticated.complete(true);
		}
	}

	/**
	 * Close the connection after sending an alert with the reason to the peer.
	 */
	void fail(SSLException failure) {
		String reason = NodeTls.reason(failure);
		if (recordFailure(reason)) {
			closeAfterAlert(reason);
		}
	}

	/**
	 * Close the connection because its {@code SSLEngine} is closed. During the handshake
	 * the close is delayed, because the outbound handler may have closed the engine and
	 * may still have to send its TLS alert.
	 */
	void ended() {
		String reason = "the peer has ended TLS";
		if (this.authenticated.isDone()) {
			close(reason);
		}
		else {
			closeAfterAlert(reason);
		}
	}

	private void closeAfterAlert(String reason) {
		CompletableFuture.delayedExecutor(ALERT_CLOSE_DELAY.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
			.execute(() -> close(reason));
		this.channel.outboundPipeline().wakeup();
	}

	private void refuse(String reason) {
		recordFailure(reason);
		close(reason);
	}

	private boolean recordFailure(String reason) {
		if (this.phase.getAndSet(Phase.FAILED) == Phase.FAILED) {
			return false;
		}
		this.tls.failed(this.channel.remoteSocketAddress(), reason);
		markAddressFailed();
		return true;
	}

	/**
	 * Handle an I/O error of the socket.
	 */
	void socketFailed(Throwable error) {
		if (this.authenticated.isDone()) {
			return;
		}
		String reason = "the connection ended during the handshake: " + NodeTls.reason(error);
		// Log the failure only if this member has opened the connection. An inbound one
		// may be a port probe, which always disconnects during the handshake.
		if (this.channel.isClientMode()) {
			recordFailure(reason);
		}
		close(reason);
	}

	/**
	 * Report a failed outbound connection to Hazelcast, so that a joining member
	 * continues without this peer. Hazelcast regards an attempt as successful once it has
	 * received any bytes, and would otherwise retry for five minutes.
	 */
	private void markAddressFailed() {
		if (this.channel.isClientMode() && this.channel.attributeMap().get(Address.class) instanceof Address address) {
			this.context.onFailedConnection(address);
		}
	}

	void close(String reason) {
		this.phase.set(Phase.FAILED);
		if (!this.channel.isClosed()
				&& this.channel.attributeMap().get(ServerConnection.class) instanceof ServerConnection connection) {
			// Pass an EOFException, because Hazelcast logs any other type of exception
			// with a stack trace
			connection.close(reason, new EOFException(reason));
			// Wake up the inbound and outbound pipelines, because the socket is not
			// really closed until the NIO selector of each has run once more
			this.channel.outboundPipeline().wakeup();
			this.channel.inboundPipeline().wakeup();
		}
	}

	/**
	 * Copy as many bytes as fit into the target buffer.
	 * @return {@code DIRTY} if bytes remain in the source, otherwise {@code CLEAN}
	 */
	public static HandlerStatus move(ByteBuffer from, ByteBuffer to) {
		int count = Math.min(from.remaining(), to.remaining());
		to.put(to.position(), from, from.position(), count).position(to.position() + count);
		from.position(from.position() + count);
		return from.hasRemaining() ? HandlerStatus.DIRTY : HandlerStatus.CLEAN;
	}

	/**
	 * The protocol state of the connection.
	 */
	enum Phase {

		UNDECIDED, TLS, PLAIN, FAILED

	}

}
