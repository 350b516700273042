/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples;

import java.util.HashSet;
import java.util.Set;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.ConflictAware;

@HubProcess(value = "petition", onDemand = "petition-*", durable = Durability.CLUSTER)
class PetitionProcess implements ConflictAware<Set<String>> {

	private Set<String> signers = new HashSet<>();

	@OnMessage
	int sign(String name) {
		this.signers.add(name);
		return this.signers.size();
	}

	@Override
	public Set<String> handoverState() {
		return Set.copyOf(this.signers);
	}

	@Override
	public void restoreState(Set<String> state) {
		this.signers = new HashSet<>(state);
	}

	@Override
	public void mergeState(Set<String> other) {
		this.signers.addAll(other);
	}

}
