/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireException;

/**
 * Base class for the authentication handshake, which exchanges length-prefixed blocks at
 * the start of a connection. The size of a block is limited, and no other data is read
 * until the peer is authenticated.
 */
abstract class Handshake extends ChannelInboundHandlerAdapter {

	private static final Log logger = LogFactory.getLog(Handshake.class);

	private static final int MAX_SIZE = 2048;

	private final Duration timeout;

	private ByteBuf received = Unpooled.EMPTY_BUFFER;

	private boolean done;

	Handshake(Duration timeout) {
		this.timeout = timeout;
	}

	@Override
	public void channelActive(ChannelHandlerContext context) {
		context.executor().schedule(() -> {
			if (!this.done) {
				context.close();
			}
		}, this.timeout.toMillis(), TimeUnit.MILLISECONDS);
		begin(context);
	}

	/**
	 * Called when the connection has been established.
	 */
	abstract void begin(ChannelHandlerContext context);

	/**
	 * Handle a block from the peer.
	 * @return the link if the handshake is complete, otherwise {@code null}
	 */
	abstract @Nullable NettyLink handleBlock(ChannelHandlerContext context, byte[] block);

	/**
	 * Called when the connection has been closed before the handshake completed.
	 */
	abstract void failed();

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		this.received = Unpooled.wrappedBuffer(this.received, (ByteBuf) message);
		while (this.received.readableBytes() >= 4) {
			int length = this.received.getInt(this.received.readerIndex());
			if (length < 0 || length > MAX_SIZE) {
				throw new WireException("Invalid handshake length of " + length + " bytes");
			}
			if (this.received.readableBytes() < 4 + length) {
				return;
			}
			byte[] block = new byte[length];
			this.received.skipBytes(4).readBytes(block);
			NettyLink link = handleBlock(context, block);
			if (link != null) {
				this.done = true;
				ByteBuf rest = this.received;
				this.received = Unpooled.EMPTY_BUFFER;
				context.pipeline().replace(this, "packets", link);
				link.begin(rest);
				return;
			}
		}
	}

	static void write(ChannelHandlerContext context, byte[]... parts) {
		int length = 0;
		for (byte[] part : parts) {
			length += part.length;
		}
		ByteBuf buffer = context.alloc().buffer(4 + length).writeInt(length);
		for (byte[] part : parts) {
			buffer.writeBytes(part);
		}
		context.writeAndFlush(buffer);
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		logger.debug("Connection to " + context.channel().remoteAddress() + " failed", cause);
		context.close();
	}

	@Override
	public void handlerRemoved(ChannelHandlerContext context) {
		this.received.release();
		this.received = Unpooled.EMPTY_BUFFER;
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		if (!this.done) {
			this.done = true;
			failed();
		}
	}

}
