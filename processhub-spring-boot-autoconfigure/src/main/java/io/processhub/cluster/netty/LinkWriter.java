/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.nio.AbstractNioChannel.NioUnsafe;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.direct.Packet;

/**
 * Writes the packets of a connection. Only one thread at a time is the writer: either the
 * event loop of the channel, which sends the queued packets in batches, or a sending
 * thread, which writes a single short packet. The event loop remains the writer until the
 * socket has accepted all bytes that were passed to Netty, so that a sending thread
 * cannot overtake it.
 */
final class LinkWriter {

	/**
	 * The attribute that marks a channel as using TLS.
	 */
	static final AttributeKey<Boolean> ENCRYPTED = AttributeKey.valueOf(LinkWriter.class, "encrypted");

	private static final Log logger = LogFactory.getLog(LinkWriter.class);

	/**
	 * The maximum number of bytes that are passed to the channel in one write.
	 */
	private static final int CHUNK_SIZE = 64 * 1024;

	/**
	 * The maximum size of a packet that the sending thread writes itself.
	 */
	private static final int MAX_DIRECT_WRITE_SIZE = 4 * 1024;

	private final Channel channel;

	/**
	 * The socket for writes by sending threads. Is {@code null} if the channel uses TLS,
	 * because only the event loop can encrypt.
	 */
	private final @Nullable SocketChannel socket;

	private final Queue<Packet> waiting = new ConcurrentLinkedQueue<>();

	/**
	 * Whether a thread has the exclusive right to write to the socket. It is initially
	 * {@code true}, so that no packet is written before the handshake has been flushed.
	 */
	private final AtomicBoolean writing = new AtomicBoolean(true);

	private final Runnable send = this::send;

	private volatile boolean closing;

	/**
	 * The packet that has been partly written. Accessed only by the current writer.
	 */
	private @Nullable PacketWriter current;

	private @Nullable ByteBuffer buffer;

	/**
	 * Whether the send buffer of the socket is full. Accessed only by the event loop.
	 */
	private boolean blocked;

	LinkWriter(Channel channel) {
		this.channel = channel;
		this.socket = (!channel.hasAttr(ENCRYPTED) && channel.unsafe() instanceof NioUnsafe nio
				&& nio.ch() instanceof SocketChannel plain) ? plain : null;
	}

	/**
	 * Start writing packets once the handshake has been flushed.
	 */
	void begin() {
		this.channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(this::sendAfter);
	}

	void add(Packet packet) {
		this.waiting.add(packet);
	}

	void flush() {
		if (tryAcquireWriter()) {
			execute(this.send);
		}
	}

	void flushOnCallingThread() {
		if (!tryAcquireWriter()) {
			return;
		}
		boolean sent = false;
		try {
			sent = this.socket != null && sendOne(this.socket);
		}
		finally {
			if (sent) {
				releaseWriter();
			}
			else {
				execute(this.send);
			}
		}
	}

	private boolean tryAcquireWriter() {
		return !this.writing.get() && this.writing.compareAndSet(false, true);
	}

	private void releaseWriter() {
		this.writing.set(false);
		if (this.closing || !this.waiting.isEmpty()) {
			flush();
		}
	}

	/**
	 * Write the first queued packet on the calling thread, if it is short. The socket is
	 * non-blocking, so an interrupt of this thread does not close it.
	 * @return whether the packet was written completely
	 */
	private boolean sendOne(SocketChannel socket) {
		Packet packet = this.waiting.peek();
		if (packet == null
				|| packet.body().length > MAX_DIRECT_WRITE_SIZE - PacketWriter.PREFIX_SIZE - Packet.HEADER_SIZE) {
			return false;
		}
		if (this.buffer == null) {
			this.buffer = ByteBuffer.allocateDirect(MAX_DIRECT_WRITE_SIZE);
		}
		PacketWriter writer = new PacketWriter(packet);
		this.current = writer;
		this.waiting.poll();
		try {
			if (!writer.writeTo(socket, this.buffer)) {
				return false;
			}
		}
		catch (IOException ex) {
			// Leave the packet to the event loop, which will hit the same error and
			// report it
			return false;
		}
		this.current = null;
		return true;
	}

	/**
	 * Write the next chunk of queued packets, and continue once the socket has accepted
	 * it.
	 */
	private void send() {
		ByteBuf chunk;
		try {
			chunk = next();
		}
		catch (RuntimeException | Error ex) {
			this.channel.pipeline().fireExceptionCaught(ex);
			return;
		}
		if (chunk == null) {
			end();
			return;
		}
		ChannelFuture written = this.channel.writeAndFlush(chunk);
		if (written.isSuccess() && this.current == null && !this.closing) {
			releaseWriter();
			return;
		}
		this.blocked = !written.isDone();
		written.addListener(this::sendAfter);
		if (this.blocked && this.closing) {
			this.channel.close();
		}
	}

	private void sendAfter(Future<?> written) {
		this.blocked = false;
		if (written.isSuccess()) {
			execute(this.send);
		}
		else {
			this.channel.close();
		}
	}

	private void end() {
		if (this.closing) {
			this.channel.close();
		}
		else {
			releaseWriter();
		}
	}

	private @Nullable ByteBuf next() {
		ByteBuf chunk = null;
		while (chunk == null || chunk.readableBytes() < CHUNK_SIZE) {
			if (this.current == null) {
				Packet next = this.waiting.poll();
				if (next == null) {
					break;
				}
				this.current = new PacketWriter(next);
			}
			if (chunk == null) {
				chunk = this.channel.alloc().ioBuffer(Math.min(CHUNK_SIZE, this.current.remaining()), CHUNK_SIZE);
			}
			if (this.current.writeTo(chunk)) {
				this.current = null;
			}
		}
		return chunk;
	}

	/**
	 * Close the channel after the queued packets have been written, or immediately if the
	 * peer has stopped reading.
	 */
	void close() {
		execute(() -> {
			this.closing = true;
			if (this.blocked) {
				this.channel.close();
			}
			else if (tryAcquireWriter()) {
				send();
			}
		});
	}

	/**
	 * Discard the queued packets, because the channel is closed.
	 */
	void clear() {
		this.waiting.clear();
	}

	private void execute(Runnable task) {
		try {
			this.channel.eventLoop().execute(task);
		}
		catch (RejectedExecutionException ex) {
			logger.debug("The connection to " + this.channel.remoteAddress() + " is closed", ex);
		}
	}

}
