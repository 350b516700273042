/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.web;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;

import io.processhub.CallTimeoutException;
import io.processhub.IdempotencyKeyMismatchException;
import io.processhub.InvalidProcessException;
import io.processhub.NodeOverloadedException;
import io.processhub.NonTransientProcessException;
import io.processhub.ProcessAlreadyStartedException;
import io.processhub.ProcessCallException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessUnavailableException;

/**
 * Converts hub exceptions to problem details. The detail names the process but no node,
 * and omits the exception message, which is meant for operators rather than for clients.
 */
final class HubProblems {

	private HubProblems() {
	}

	/**
	 * Return whether the hub exception was thrown directly, or is only wrapped by a
	 * future or by a call whose handler did not catch it. If the application has wrapped
	 * it in an exception of its own, handling is left to the application.
	 */
	static boolean isThrownDirectly(Throwable thrown, ProcessHubException failure) {
		if (unwrap(thrown) != failure) {
			return false;
		}
		// Spring matches any cause, but passes the outermost hub exception
		Throwable cause = failure.getCause();
		return !(failure instanceof ProcessCallException) || (cause != null
				&& unwrap(cause) instanceof ProcessHubException nested && isThrownDirectly(cause, nested));
	}

	private static Throwable unwrap(Throwable thrown) {
		Throwable current = thrown;
		while ((current instanceof CompletionException || current instanceof ExecutionException)
				&& current.getCause() != null) {
			current = current.getCause();
		}
		return current;
	}

	static boolean acceptsHtml(@Nullable String accept) {
		return accept != null && accept.contains("text/html");
	}

	static ProblemDetail of(ProcessHubException failure) {
		return ProblemDetail.forStatusAndDetail(status(failure), detail(failure));
	}

	static HttpStatus status(ProcessHubException failure) {
		if (failure instanceof ProcessNotFoundException) {
			return HttpStatus.NOT_FOUND;
		}
		if (failure instanceof ProcessAlreadyStartedException) {
			return HttpStatus.CONFLICT;
		}
		if (failure instanceof IdempotencyKeyMismatchException) {
			return HttpStatus.UNPROCESSABLE_CONTENT;
		}
		if (failure instanceof InvalidProcessException) {
			return HttpStatus.BAD_REQUEST;
		}
		if (failure instanceof NonTransientProcessException) {
			return HttpStatus.INTERNAL_SERVER_ERROR;
		}
		return (failure instanceof CallTimeoutException) ? HttpStatus.GATEWAY_TIMEOUT : HttpStatus.SERVICE_UNAVAILABLE;
	}

	private static String detail(ProcessHubException failure) {
		String process = (failure.getProcessId() != null) ? "process '" + failure.getProcessId() + "'" : "process";
		if (failure instanceof NodeOverloadedException) {
			return "The %s cannot be started at the moment. Try again later.".formatted(process);
		}
		if (failure instanceof NonTransientProcessException) {
			return "The %s cannot handle this request, and a retry would fail too.".formatted(process);
		}
		if (failure instanceof ProcessUnavailableException) {
			return "The %s is unavailable. The request may or may not have been handled.".formatted(process);
		}
		return switch (status(failure)) {
			case NOT_FOUND -> "There is no %s.".formatted(process);
			case CONFLICT -> "The %s already exists.".formatted(process);
			case BAD_REQUEST -> "The %s is not valid.".formatted(process);
			case UNPROCESSABLE_CONTENT ->
				"The %s has received a different request with this idempotency key.".formatted(process);
			case GATEWAY_TIMEOUT -> "The %s did not answer in time.".formatted(process);
			default -> "The %s cannot be reached at the moment. Try again later.".formatted(process);
		};
	}

	/**
	 * Return whether a response is a stream of server-sent events. If a hub exception
	 * occurs after such a response has been committed, the exception handlers just end
	 * the stream, and the browser reconnects.
	 */
	static boolean isEventStream(@Nullable Object contentType) {
		return String.valueOf(contentType).startsWith(MediaType.TEXT_EVENT_STREAM_VALUE);
	}

}
