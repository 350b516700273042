/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import io.processhub.contract.MessageStoreContract;
import io.processhub.store.ProcessStore;

/**
 * Tests for the store that other tests use.
 */
class InMemoryProcessStoreTests extends MessageStoreContract {

	private final InMemoryProcessStore store = new InMemoryProcessStore();

	@Override
	protected ProcessStore store() {
		return this.store;
	}

}
