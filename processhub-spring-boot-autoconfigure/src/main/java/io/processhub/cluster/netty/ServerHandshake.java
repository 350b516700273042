/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.function.Function;

import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.netty.HandshakeProof.Side;
import io.processhub.wire.WireException;

/**
 * The handshake of the member that has accepted the connection.
 */
final class ServerHandshake extends Handshake {

	private static final SecureRandom random = new SecureRandom();

	private final byte[] secret;

	private final Function<String, NettyLinks.@Nullable Hub> hubs;

	private final byte[] challenge = new byte[HandshakeRequest.NONCE_SIZE];

	private byte @Nullable [] greeting;

	ServerHandshake(byte[] secret, Function<String, NettyLinks.@Nullable Hub> hubs, Duration timeout) {
		super(timeout);
		this.secret = secret;
		this.hubs = hubs;
	}

	@Override
	void begin(ChannelHandlerContext context) {
		random.nextBytes(this.challenge);
	}

	@Override
	@Nullable NettyLink handleBlock(ChannelHandlerContext context, byte[] block) {
		byte[] before = this.greeting;
		if (before == null) {
			this.greeting = block;
			handleRequest(context, HandshakeRequest.fromBytes(block), block);
			return null;
		}
		if (!HandshakeProof.isEqual(block, HandshakeProof.of(this.secret, Side.CLIENT, before, this.challenge))) {
			throw new WireException("The client does not know the secret");
		}
		HandshakeRequest request = HandshakeRequest.fromBytes(before);
		NettyLinks.Hub hub = this.hubs.apply(request.hub());
		if (hub == null) {
			throw new WireException("Hub '" + request.hub() + "' was just closed");
		}
		return new NettyLink(request.client(), false, context.channel(), hub.listener());
	}

	private void handleRequest(ChannelHandlerContext context, HandshakeRequest request, byte[] bytes) {
		NettyLinks.Hub hub = this.hubs.apply(request.hub());
		if (hub == null || request.version() != HandshakeRequest.VERSION) {
			write(context);
			return;
		}
		if (!request.server().equals(hub.contacts().local()) || !hub.contacts().isMember(request.client())) {
			// Close without an explicit refusal, because the client or this member may
			// just not have seen the latest membership change yet
			context.close();
			return;
		}
		write(context, this.challenge, HandshakeProof.of(this.secret, Side.SERVER, bytes, this.challenge));
	}

	@Override
	void failed() {
		// Nothing to do, because the client handles the failure
	}

}
