/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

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
 * Responds with problem details when a Spring MVC controller fails with a hub exception
 * that no other handler deals with.
 *
 * @since 0.1.0
 */
@RestControllerAdvice
@Order(Ordered.LOWEST_PRECEDENCE)
public final class ServletHubExceptionHandler {

	@ExceptionHandler({ ProcessNotFoundException.class, ProcessAlreadyStartedException.class,
			InvalidProcessException.class, ProcessUnavailableException.class, HubPartitionedException.class,
			HubNotRunningException.class, MailboxFullException.class, CallTimeoutException.class,
			IdempotencyKeyMismatchException.class })
	@Nullable ProblemDetail handle(Throwable thrown, ProcessHubException failure, HttpServletRequest request,
			HttpServletResponse response) throws Throwable {
		if (!HubProblems.isThrownDirectly(thrown, failure)) {
			// Rethrow to leave the exception to the remaining exception resolvers
			throw thrown;
		}
		if (response.isCommitted()) {
			if (HubProblems.isEventStream(response.getContentType())) {
				return null;
			}
			throw thrown;
		}
		if (HubProblems.acceptsHtml(request.getHeader(HttpHeaders.ACCEPT))) {
			// Trigger an error dispatch, so that a browser gets the application's error
			// page
			response.sendError(HubProblems.status(failure).value());
			return null;
		}
		return HubProblems.of(failure);
	}

}
