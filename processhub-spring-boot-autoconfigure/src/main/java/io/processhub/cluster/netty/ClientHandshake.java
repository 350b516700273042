/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.netty;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;

import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.direct.Links.LinkListener;
import io.processhub.cluster.netty.HandshakeProof.Side;
import io.processhub.wire.WireException;

/**
 * The handshake of the member that has initiated the connection.
 */
final class ClientHandshake extends Handshake {

	private static final SecureRandom random = new SecureRandom();

	private final String member;

	private final byte[] greeting;

	private final byte[] secret;

	private final LinkListener listener;

	private boolean refused;

	ClientHandshake(String hub, String local, String member, byte[] secret, LinkListener listener, Duration timeout) {
		super(timeout);
		byte[] nonce = new byte[HandshakeRequest.NONCE_SIZE];
		random.nextBytes(nonce);
		this.member = member;
		this.greeting = new HandshakeRequest(HandshakeRequest.VERSION, hub, local, member, nonce).toBytes();
		this.secret = secret;
		this.listener = listener;
	}

	@Override
	void begin(ChannelHandlerContext context) {
		write(context, this.greeting);
	}

	@Override
	@Nullable NettyLink handleBlock(ChannelHandlerContext context, byte[] block) {
		if (block.length == 0) {
			this.refused = true;
			context.close();
			return null;
		}
		if (block.length != HandshakeRequest.NONCE_SIZE + HandshakeProof.SIZE) {
			throw new WireException("Invalid handshake reply of " + block.length + " bytes");
		}
		byte[] challenge = Arrays.copyOf(block, HandshakeRequest.NONCE_SIZE);
		byte[] proof = Arrays.copyOfRange(block, HandshakeRequest.NONCE_SIZE, block.length);
		if (!HandshakeProof.isEqual(proof, HandshakeProof.of(this.secret, Side.SERVER, this.greeting, challenge))) {
			throw new WireException("The server could not prove that it is the expected member");
		}
		write(context, HandshakeProof.of(this.secret, Side.CLIENT, this.greeting, challenge));
		return new NettyLink(this.member, true, context.channel(), this.listener);
	}

	@Override
	void failed() {
		this.listener.failed(this.member, this.refused);
	}

}
