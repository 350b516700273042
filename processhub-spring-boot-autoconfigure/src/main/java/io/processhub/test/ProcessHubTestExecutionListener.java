/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.function.Consumer;

import org.springframework.core.Ordered;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/**
 * Resets the hubs after each test method, and fails the test if a value could not be
 * serialized. During the method, it runs the {@link TestWatch}, which advances manual
 * time if the test would otherwise block forever.
 */
final class ProcessHubTestExecutionListener extends AbstractTestExecutionListener {

	/**
	 * Return a low precedence. After a test, listeners run in reverse order, so this
	 * listener runs before mocks are reset and contexts are closed.
	 */
	@Override
	public int getOrder() {
		return Ordered.LOWEST_PRECEDENCE - 50;
	}

	@Override
	public void beforeTestMethod(TestContext testContext) {
		with(testContext, ProcessHubTester.class, ProcessHubTester::prepare);
		with(testContext, TestWatch.class, TestWatch::begin);
	}

	@Override
	public void afterTestMethod(TestContext testContext) {
		with(testContext, TestWatch.class, TestWatch::end);
		with(testContext, SerializationFailures.class, SerializationFailures::awaitMessages);
		with(testContext, ProcessHubTester.class, ProcessHubTester::reset);
		with(testContext, SerializationFailures.class, SerializationFailures::verify);
	}

	private static <T> void with(TestContext testContext, Class<T> type, Consumer<T> action) {
		if (testContext.hasApplicationContext()) {
			testContext.getApplicationContext().getBeanProvider(type).ifAvailable(action);
		}
	}

}
