/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.contract.JournalStoreContract;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the store that other tests use.
 */
class InMemoryProcessStoreTests extends JournalStoreContract {

	private final InMemoryProcessStore store = new InMemoryProcessStore();

	@Override
	protected ProcessStore store() {
		return this.store;
	}

	@Test
	void removedProcessLeavesNoSpec() {
		this.store.take("hub", List.of(new TakeRequest("id", 7, 1, 10, "node", new byte[] { 42 }, TakeCause.STARTED)));
		this.store.remove("hub", List.of(new RemoveRequest("id", 1, 0, 0)));
		assertThat(this.store).extracting("hubs.hub.id.spec").isEqualTo(new byte[0]);
	}

}
