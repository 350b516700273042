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
 * The first blocks that go over a connection, each with its length. They are short: until
 * the other side has proved who it is, nothing else is read.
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
	 * The connection is there.
	 */
	abstract void begin(ChannelHandlerContext context);

	/**
	 * Take a block of the other side.
	 * @return the connection if it may be used from now on
	 */
	abstract @Nullable NettyLink block(ChannelHandlerContext context, byte[] block);

	/**
	 * The connection has ended before it could be used.
	 */
	abstract void failed();

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		this.received = Unpooled.wrappedBuffer(this.received, (ByteBuf) message);
		while (this.received.readableBytes() >= 4) {
			int length = this.received.getInt(this.received.readerIndex());
			if (length < 0 || length > MAX_SIZE) {
				throw new WireException("A handshake of " + length + " bytes");
			}
			if (this.received.readableBytes() < 4 + length) {
				return;
			}
			byte[] block = new byte[length];
			this.received.skipBytes(4).readBytes(block);
			NettyLink link = block(context, block);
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
