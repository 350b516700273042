/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.keptstate;

import java.util.BitSet;
import java.util.List;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;

@HubProcess(value = "hall", onDemand = "hall-*")
class HallProcess implements HandoverAware<HallProcess.Seats> {

	private final BitSet taken = new BitSet();

	@OnMessage
	int reserve(Integer seat) {
		this.taken.set(seat);
		return this.taken.cardinality();
	}

	@Override
	public Seats handoverState() {
		return new Seats(this.taken.stream().boxed().toList());
	}

	@Override
	public void restoreState(Seats state) {
		state.taken().forEach(this.taken::set);
	}

	record Seats(List<Integer> taken) {
	}

}
