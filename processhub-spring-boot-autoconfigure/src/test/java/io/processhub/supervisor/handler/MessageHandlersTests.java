/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.Test;

import io.processhub.annotation.OnMessage;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MessageHandlers}.
 */
class MessageHandlersTests {

	private final MessageHandlers handlers = OnMessageHandlers.of(Echo.class, UnaryOperator.identity(), "hub", "echo");

	@Test
	void onWorkersKeepsDeclaredValues() {
		assertThat(this.handlers.onWorkers().declaredValues()).isNotEmpty()
			.hasSameSizeAs(this.handlers.declaredValues());
	}

	@Test
	void onWorkersOverridesEveryMethod() {
		assertThat(Arrays.stream(this.handlers.onWorkers().getClass().getMethods())
			.filter(Method::isDefault)
			.map(Method::getName)).containsExactly("onWorkers");
	}

	static class Echo {

		@OnMessage
		String echo(String text) {
			return text;
		}

	}

}
