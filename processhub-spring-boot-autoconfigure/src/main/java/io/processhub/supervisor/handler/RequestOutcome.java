/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import org.jspecify.annotations.Nullable;

import io.processhub.process.RequestFailure;

/**
 * The reply to a request or its failure, as a message for the requester.
 *
 * @param handler the {@code @OnReply} or {@code @OnFailure} method
 * @param messageName the name in statistics and observations
 * @param request the request
 * @param result the reply or the {@link RequestFailure}
 */
public record RequestOutcome(MessageHandler handler, String messageName, Object request,
		@Nullable Object result) implements MessageNames.Named {

	/**
	 * Stands for an outcome that is not passed to the application.
	 */
	public static final RequestOutcome IGNORED = new RequestOutcome(
			new MessageHandler((instance, message, context) -> null), "(ignored outcome)", "", null);

}
