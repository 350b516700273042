/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Arrays;

import io.processhub.StateProblems;
import io.processhub.engine.view.Cluster;
import io.processhub.hook.HookKey;
import io.processhub.observation.HubFigures;

/**
 * Reads the figures for metrics from the parts of a hub.
 *
 * @param hub the hub
 */
record Figures(HubParts hub) implements HubFigures {

	@Override
	public int nodes() {
		return this.hub.nodes.cluster().view().nodes().size();
	}

	@Override
	public boolean hasQuorum() {
		return this.hub.nodes.cluster().quorum();
	}

	@Override
	public int waitingMessages() {
		return this.hub.supervisor.mailboxDepth();
	}

	@Override
	public Duration registryLag() {
		return this.hub.synchronizer.lag();
	}

	@Override
	public int heldAnswers() {
		return this.hub.supervisor.heldAnswers();
	}

	@Override
	public int subscribers() {
		return this.hub.outlets.size();
	}

	@Override
	public StateProblems stateProblems() {
		return this.hub.diagnosis.problems();
	}

	@Override
	public Duration storeLag() {
		return this.hub.store.lag();
	}

	@Override
	public long hookErrors() {
		return Arrays.stream(HookKey.values()).mapToLong(this.hub.hooks::errors).sum();
	}

	@Override
	public void count(Census census) {
		Cluster cluster = this.hub.nodes.cluster();
		String local = this.hub.context.node().id();
		this.hub.registry.forEachInstance((record) -> {
			if (record.number() == 0) {
				census.process(this.hub.lookup.state(cluster, record));
			}
			if (record.node().equals(local)) {
				census.instance(record.spec().type(), this.hub.replicas.role(record), record.state());
			}
		});
	}

}
