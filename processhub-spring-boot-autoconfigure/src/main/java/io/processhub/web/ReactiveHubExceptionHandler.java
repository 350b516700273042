/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.web;

import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.ServerWebExchange;

import io.processhub.CallTimeoutException;
import io.processhub.HubNotRunningException;
import io.processhub.HubPartitionedException;
import io.processhub.IdempotencyKeyMismatchException;
import io.processhub.InvalidProcessException;
import io.processhub.MailboxFullException;
import io.processhub.ProcessAlreadyStartedException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessUnavailableException;

/**
 * Responds with problem details when a Spring WebFlux controller fails with a hub
 * exception that no other handler deals with.
 *
 * @since 0.1.0
 */
@RestControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
public final class ReactiveHubExceptionHandler {

	@ExceptionHandler({ ProcessNotFoundException.class, ProcessAlreadyStartedException.class,
			InvalidProcessException.class, ProcessUnavailableException.class, HubPartitionedException.class,
			HubNotRunningException.class, MailboxFullException.class, CallTimeoutException.class,
			IdempotencyKeyMismatchException.class })
	@Nullable ProblemDetail handle(Throwable thrown, ProcessHubException failure, ServerWebExchange exchange) throws Throwable {
		ServerHttpResponse response = exchange.getResponse();
		if (response.isCommitted()) {
			if (HubProblems.isThrownDirectly(thrown, failure)
					&& HubProblems.isEventStream(response.getHeaders().getContentType())) {
				return null;
			}
			throw thrown;
		}
		boolean page = HubProblems.acceptsHtml(exchange.getRequest().getHeaders().getFirst(HttpHeaders.ACCEPT));
		if (page || !HubProblems.isThrownDirectly(thrown, failure)) {
			// Rethrow to leave the exception to the default error handling
			throw thrown;
		}
		return HubProblems.of(failure);
	}

}
