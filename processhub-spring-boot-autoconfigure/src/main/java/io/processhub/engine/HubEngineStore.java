/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.processhub.logging.ErrorText;
import io.processhub.store.MessagePolicy;
import io.processhub.store.ProcessStore;

/**
 * The store of the processes that survive when all nodes are down.
 *
 * @param store the store
 * @param executor asks it, which may block
 * @param messages how durable messages are kept, or {@code null} if there are none
 * @since 0.1.0
 */
public record HubEngineStore(ProcessStore store, Executor executor, @Nullable MessagePolicy messages) {

	/**
	 * Return what it takes to have durable messages.
	 * @return {@code null} if nothing is missing
	 */
	static @Nullable String whyNoMessages(@Nullable HubEngineStore store) {
		if (store == null || store.messages() == null) {
			return "Add spring-boot-starter-jdbc, Jackson and the driver of your database, and set "
					+ "'processhub.store.type' to 'jdbc'";
		}
		try {
			store.store().messages();
			return null;
		}
		catch (UnsupportedOperationException ex) {
			return ErrorText.message(ex);
		}
	}

}
