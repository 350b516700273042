/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.util.concurrent.atomic.AtomicReference;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.cluster.Lane;
import io.processhub.cluster.Messaging.MessageReceiver;
import io.processhub.cluster.Registration;
import io.processhub.logging.RateLimitedLog;

/**
 * Delegates to the currently registered handler and logs its exceptions, so that they do
 * not reach the threads of the transport.
 */
public final class GuardedReceiver implements MessageReceiver {

	private static final Log logger = LogFactory.getLog(GuardedReceiver.class);

	private final AtomicReference<@Nullable MessageReceiver> handler = new AtomicReference<>();

	private final RateLimitedLog warnings;

	/**
	 * Create a receiver without a handler.
	 * @param warnings the log for the exceptions that a handler throws
	 */
	public GuardedReceiver(RateLimitedLog warnings) {
		this.warnings = warnings;
	}

	/**
	 * Pass messages to the given handler until the returned registration is closed.
	 */
	public Registration register(MessageReceiver handler) {
		Assert.state(this.handler.compareAndSet(null, handler), "There is a handler already");
		return () -> this.handler.compareAndSet(handler, null);
	}

	@Override
	public void receive(String member, Lane lane, byte[] message, @Nullable Runnable replying) {
		MessageReceiver current = this.handler.get();
		if (current == null) {
			logger.debug("Dropped a message from member " + member + ": the hub is not started yet, or has stopped");
			return;
		}
		try {
			current.receive(member, lane, message, replying);
		}
		catch (RuntimeException | Error ex) {
			this.warnings.warn(() -> "Failed to handle a message from member " + member, ex);
		}
	}

}
