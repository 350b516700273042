/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.arena;

import org.springframework.context.ApplicationEventPublisher;

import io.processhub.ProcessRole;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.RoleAware;

/**
 * A replicated process of which only the active instance publishes events.
 */
@HubProcess(value = "high-score", hub = "scores")
class HighScore implements RoleAware {

	private final ApplicationEventPublisher events;

	private transient boolean active;

	private transient int best;

	HighScore(ApplicationEventPublisher events) {
		this.events = events;
	}

	@Override
	public void roleChanged(ProcessRole role) {
		this.active = (role == ProcessRole.ACTIVE);
	}

	@OnMessage
	void submit(Score score) {
		if (score.points() > this.best) {
			this.best = score.points();
			if (this.active) {
				this.events.publishEvent(score);
			}
		}
	}

	record Score(int points) {
	}

}
