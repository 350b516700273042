/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.arena;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.MoveAware;

/**
 * A game that stays on its node while a round is being played.
 */
@HubProcess("game")
class Game implements MoveAware {

	@ProcessState
	private boolean playing;

	@OnMessage
	void handle(Round round) {
		this.playing = (round == Round.BEGIN);
	}

	@Override
	public boolean mayMove() {
		return !this.playing;
	}

	enum Round {

		BEGIN, END

	}

}
