/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubTask;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.store.MessageStore;
import io.processhub.store.WorkflowMessageStore;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.test.ProcessHubTestAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.BDDMockito.willCallRealMethod;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link TaskRequestHandler}.
 */
@Tag("integration")
class TaskRequestHandlerTests {

	private final TaskRequestHandler handler = new TaskRequestHandler(
			new StoreRequestHandler(false, StoreRequestHandler.TIMEOUT));

	@ParameterizedTest
	@ValueSource(strings = { TaskRequestHandler.PAUSE, TaskRequestHandler.RESUME })
	void storeWithoutPausesIsAConflict(String action) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class,
					ProcessHubAutoConfiguration.class, ProcessHubTestAutoConfiguration.class))
			.withBean(StoreWithoutPauses.class)
			.withBean(Mailer.class)
			.run((context) -> {
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				WebEndpointResponse<Object> response = EndpointResponses
					.execute(() -> this.handler.change(hub, action, "mail", null));
				assertThat(response.getStatus()).isEqualTo(409);
				assertThat(response.getBody()).asString().contains("implement WorkflowMessageStore.setTaskPaused()");
			});
	}

	static class StoreWithoutPauses extends InMemoryProcessStore {

		@Override
		public MessageStore messages() {
			WorkflowMessageStore messages = mock(WorkflowMessageStore.class, delegatesTo(super.messages()));
			willCallRealMethod().given(messages).setTaskPaused(any(), any(), anyBoolean());
			return messages;
		}

	}

	static class Mailer {

		@HubTask(name = "mail")
		void mail(String address) {
		}

	}

}
