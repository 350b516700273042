/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.upgrade;

import java.util.ArrayList;
import java.util.List;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;

/**
 * An {@link Order} with a process type for each way in which state reaches another node.
 */
abstract class OrderProcess implements Order {

	@ProcessState
	private final List<Change> changes = new ArrayList<>();

	@Override
	public void record(Change change) {
		this.changes.add(change);
	}

	@Override
	public List<Change> changes() {
		return List.copyOf(this.changes);
	}

	@Override
	public Object echo(Object value) {
		return value;
	}

	@HubProcess(value = "moved", onDemand = "moved-*")
	static class Moved extends OrderProcess {

	}

	@HubProcess(value = "stored", onDemand = "stored-*", durable = Durability.STORE)
	static class Stored extends OrderProcess {

	}

	@HubProcess(value = "archived", onDemand = "archived-*", idle = "1s", durable = Durability.STORE)
	static class Archived extends OrderProcess {

	}

}
