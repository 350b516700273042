/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

@HubProcess(value = "show", onDemand = "show-*")
class ShowProcess implements Show {

	@ProcessState
	private final Set<Integer> sold = new HashSet<>();

	private final ProcessContext context;

	ShowProcess(ProcessContext context) {
		this.context = context;
	}

	@Override
	public Ticket book(int seat) {
		if (!this.sold.add(seat)) {
			throw new IllegalStateException("Seat " + seat + " is taken");
		}
		return new Ticket(this.context.id(), seat);
	}

	@Override
	public void release(int seat) {
		this.sold.remove(seat);
	}

	@Override
	@OnMessage(readOnly = true)
	public boolean isFree(int seat) {
		return !this.sold.contains(seat);
	}

	@Override
	public CompletableFuture<Integer> soldSeats() {
		return CompletableFuture.completedFuture(this.sold.size());
	}

}
