/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.live;

import java.util.ArrayList;
import java.util.List;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

@HubProcess(value = "match", onDemand = "match-*")
class MatchProcess implements Match {

	@ProcessState
	private final List<Goal> goals = new ArrayList<>();

	private final Sinks.Many<Goal> live = Sinks.many().multicast().directBestEffort();

	private final ProcessContext context;

	MatchProcess(ProcessContext context) {
		this.context = context;
	}

	@Override
	public void goal(String scorer) {
		Goal goal = new Goal(this.goals.size() + 1, scorer);
		this.goals.add(goal);
		this.live.tryEmitNext(goal);
	}

	@Override
	public Flux<Goal> goals() {
		int seen = this.context.lastItem(Goal.class).map(Goal::number).orElse(0);
		return this.live.asFlux().startWith(this.goals.subList(seen, this.goals.size()));
	}

}
