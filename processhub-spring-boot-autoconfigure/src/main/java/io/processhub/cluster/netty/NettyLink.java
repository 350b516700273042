/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.cluster.direct.Link;
import io.processhub.cluster.direct.Links.LinkListener;
import io.processhub.cluster.direct.Packet;

/**
 * A {@link Link} on an authenticated Netty channel.
 */
final class NettyLink extends ChannelInboundHandlerAdapter implements Link {

	private static final Log logger = LogFactory.getLog(NettyLink.class);

	private final String member;

	private final boolean outbound;

	private final LinkWriter writer;

	private final LinkListener listener;

	private final PacketReader reader = new PacketReader();

	NettyLink(String member, boolean outbound, Channel channel, LinkListener listener) {
		this.member = member;
		this.outbound = outbound;
		this.writer = new LinkWriter(channel);
		this.listener = listener;
	}

	@Override
	public String member() {
		return this.member;
	}

	@Override
	public boolean isOutbound() {
		return this.outbound;
	}

	/**
	 * Start the link, and process the bytes that were received after the handshake.
	 */
	void begin(ByteBuf rest) {
		this.writer.begin();
		this.listener.connected(this);
		readPackets(rest);
	}

	@Override
	public void write(Packet packet) {
		this.writer.add(packet);
	}

	@Override
	public void flush() {
		this.writer.flush();
	}

	@Override
	public void flushOnCallingThread() {
		this.writer.flushOnCallingThread();
	}

	@Override
	public void close() {
		this.writer.close();
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		readPackets((ByteBuf) message);
	}

	private void readPackets(ByteBuf bytes) {
		try {
			for (Packet packet = this.reader.read(bytes); packet != null; packet = this.reader.read(bytes)) {
				this.listener.received(this, packet);
			}
		}
		finally {
			bytes.release();
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		this.writer.clear();
		this.listener.closed(this);
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		logger.debug("The connection to member " + this.member + " has failed", cause);
		context.close();
	}

}
