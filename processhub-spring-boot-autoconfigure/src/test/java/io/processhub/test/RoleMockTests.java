/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.MessagingOperations;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.test.slice.SliceApplication;

import static org.mockito.Mockito.verify;

/**
 * Tests that one role of {@link ProcessHubOperations} can be mocked in a context that has
 * a hub.
 */
@ProcessHubTest
@ContextConfiguration(classes = SliceApplication.class)
@Import(RoleMockTests.Forwarder.class)
class RoleMockTests {

	@MockitoBean
	private MessagingOperations messaging;

	@Test
	void processGetsTheMockWhileTheQualifierSelectsTheRealHub(@Qualifier("default") ProcessHubOperations hub) {
		hub.call(ProcessSpec.of("forwarder", "forwarder"), "hello").join();
		verify(this.messaging).send("next", "hello");
	}

	@HubProcess("forwarder")
	static class Forwarder {

		private final MessagingOperations messaging;

		Forwarder(MessagingOperations messaging) {
			this.messaging = messaging;
		}

		@OnMessage
		void forward(String text) {
			this.messaging.send("next", text);
		}

	}

}
