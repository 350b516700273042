/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageSerializationException;

/**
 * Collects serialization failures of state and messages during a test that verifies
 * serialization. They could otherwise go unnoticed, because not every message has a
 * waiting caller.
 */
final class SerializationFailures implements Consumer<MessageSerializationException> {

	private final TaskTracker work;

	private final AtomicReference<@Nullable MessageSerializationException> first = new AtomicReference<>();

	SerializationFailures(TaskTracker work) {
		this.work = work;
	}

	@Override
	public void accept(MessageSerializationException failure) {
		this.first.compareAndSet(null, failure);
	}

	/**
	 * Wait until the messages that the test has sent have been handled, because resetting
	 * the hubs would discard them unchecked.
	 */
	void awaitMessages() {
		this.work.await(ProcessHubTester.PATIENCE);
	}

	/**
	 * Throw the first failure since the last invocation, if there is one.
	 */
	void verify() {
		MessageSerializationException failure = this.first.getAndSet(null);
		if (failure != null) {
			throw new AssertionError("A value would fail between nodes. " + failure.getMessage(), failure);
		}
	}

}
