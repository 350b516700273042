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

import io.processhub.cluster.netty.Proof.Side;
import io.processhub.wire.WireException;

/**
 * The handshake of the member that has accepted the connection.
 */
final class ServerHandshake extends Handshake {

	private static final SecureRandom random = new SecureRandom();

	private final byte[] secret;

	private final Function<String, NettyLinks.@Nullable Hub> hubs;

	private final byte[] challenge = new byte[Greeting.NONCE];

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
	@Nullable NettyLink block(ChannelHandlerContext context, byte[] block) {
		byte[] before = this.greeting;
		if (before == null) {
			this.greeting = block;
			greeted(context, Greeting.fromBytes(block), block);
			return null;
		}
		if (!Proof.isEqual(block, Proof.of(this.secret, Side.CLIENT, before, this.challenge))) {
			throw new WireException("The client does not know the secret");
		}
		Greeting said = Greeting.fromBytes(before);
		NettyLinks.Hub hub = this.hubs.apply(said.hub());
		if (hub == null) {
			throw new WireException("Hub '" + said.hub() + "' was just closed");
		}
		return new NettyLink(said.client(), false, context.channel(), hub.listener());
	}

	private void greeted(ChannelHandlerContext context, Greeting said, byte[] bytes) {
		NettyLinks.Hub hub = this.hubs.apply(said.hub());
		if (hub == null || said.version() != Greeting.VERSION) {
			write(context);
			return;
		}
		if (!said.server().equals(hub.contacts().local()) || !hub.contacts().isMember(said.client())) {
			// One of the two members has not seen the latest membership change yet
			context.close();
			return;
		}
		write(context, this.challenge, Proof.of(this.secret, Side.SERVER, bytes, this.challenge));
	}

	@Override
	void failed() {
		// Nothing to do, because the client handles the failure
	}

}
