/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.mapstore;

import io.processhub.contract.ProcessStoreContract;
import io.processhub.store.ProcessStore;

class MapProcessStoreTests extends ProcessStoreContract {

	private final ProcessStore store = new MapProcessStore();

	@Override
	protected ProcessStore store() {
		return this.store;
	}

}
