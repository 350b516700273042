/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.util.BitSet;
import java.util.List;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;

/**
 * Supplies and restores its state through callbacks.
 */
@HubProcess("floor")
class Floor implements HandoverAware<Floor.State> {

	private final BitSet occupied = new BitSet();

	@OnMessage
	int park(Park message) {
		int bay = this.occupied.nextClearBit(0);
		this.occupied.set(bay);
		return bay;
	}

	@Override
	public State handoverState() {
		return new State(this.occupied.stream().boxed().toList());
	}

	@Override
	public void restoreState(State state) {
		state.bays().forEach(this.occupied::set);
	}

	record State(List<Integer> bays) {
	}

	record Park() {
	}

}
