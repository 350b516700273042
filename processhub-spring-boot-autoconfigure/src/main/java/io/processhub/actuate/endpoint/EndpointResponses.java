/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import io.processhub.CallTimeoutException;
import io.processhub.HubNotRunningException;
import io.processhub.HubPartitionedException;
import io.processhub.InvalidProcessException;
import io.processhub.MessageSerializationException;
import io.processhub.MissingChildMappingException;
import io.processhub.NonTransientProcessException;
import io.processhub.ProcessAlreadyStartedException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessUnavailableException;
import io.processhub.UnknownProcessTypeException;

/**
 * Creates endpoint responses, mapping failures to a suitable HTTP status and an error
 * body.
 */
final class EndpointResponses {

	private static final int CONFLICT = 409;

	private EndpointResponses() {
	}

	/**
	 * Execute a request and return its response, or an error response if it fails with a
	 * hub exception or an invalid argument.
	 */
	static WebEndpointResponse<Object> execute(Supplier<WebEndpointResponse<Object>> request) {
		try {
			return request.get();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof ProcessHubException failure) {
				return error(failure);
			}
			throw ex;
		}
		catch (ProcessHubException ex) {
			return error(ex);
		}
		catch (IllegalArgumentException ex) {
			return error(WebEndpointResponse.STATUS_BAD_REQUEST, String.valueOf(ex.getMessage()));
		}
	}

	private static WebEndpointResponse<Object> error(ProcessHubException failure) {
		return error(status(failure), String.valueOf(failure.getMessage()));
	}

	static WebEndpointResponse<Object> error(int status, String reason) {
		return new WebEndpointResponse<>(new ErrorBody(reason), status);
	}

	private static int status(ProcessHubException failure) {
		if (failure instanceof ProcessNotFoundException) {
			return WebEndpointResponse.STATUS_NOT_FOUND;
		}
		if (failure instanceof ProcessAlreadyStartedException) {
			return CONFLICT;
		}
		if (failure instanceof InvalidProcessException || failure instanceof UnknownProcessTypeException
				|| failure instanceof MissingChildMappingException
				|| failure instanceof MessageSerializationException) {
			return WebEndpointResponse.STATUS_BAD_REQUEST;
		}
		if (failure instanceof NonTransientProcessException) {
			return WebEndpointResponse.STATUS_INTERNAL_SERVER_ERROR;
		}
		if (failure instanceof HubNotRunningException || failure instanceof HubPartitionedException
				|| failure instanceof ProcessUnavailableException || failure instanceof CallTimeoutException) {
			return WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
		}
		return WebEndpointResponse.STATUS_INTERNAL_SERVER_ERROR;
	}

	/**
	 * The body of an error response.
	 *
	 * @param reason a description of the problem and, where possible, of how to fix it
	 */
	record ErrorBody(String reason) implements OperationResponseBody {

	}

}
