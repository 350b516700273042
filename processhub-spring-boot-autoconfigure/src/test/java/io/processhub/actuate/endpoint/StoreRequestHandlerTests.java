/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessUnavailableException;
import io.processhub.store.EntryRefusedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link StoreRequestHandler} when the store cannot answer.
 */
@Tag("integration")
class StoreRequestHandlerTests {

	private final ProcessHubOperations hub = mock(ProcessHubOperations.class);

	private final StoreRequestHandler answers = new StoreRequestHandler(true, Duration.ofMillis(10));

	@Test
	void missingTableIsNotFound() {
		given(this.hub.dropMessage(1)).willThrow(new IllegalStateException("Run the script"));
		assertRefused(404, "Run the script");
	}

	@Test
	void databaseThatFailsIsUnavailable() {
		given(this.hub.dropMessage(1)).willReturn(
				CompletableFuture.failedFuture(new ProcessUnavailableException("orders", null, "No connection", null)));
		assertRefused(503, "No connection");
	}

	@Test
	void databaseThatHangsIsUnavailable() {
		given(this.hub.dropMessage(1)).willReturn(new CompletableFuture<>());
		assertRefused(503, "not answered in time");
	}

	@Test
	void parameterThatTheDatabaseRefusesIsABadRequest() {
		Throwable cause = new EntryRefusedException("Invalid byte", new SQLException());
		given(this.hub.dropMessage(1)).willReturn(
				CompletableFuture.failedFuture(new ProcessUnavailableException("orders", null, "Failed", cause)));
		assertRefused(400, "Invalid byte");
	}

	private void assertRefused(int status, String reason) {
		WebEndpointResponse<Object> response = EndpointResponses.execute(() -> this.answers.drop(this.hub, 1));
		assertThat(response.getStatus()).isEqualTo(status);
		assertThat(response.getBody()).asString().contains(reason);
	}

}
