/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.unserializable;

import java.util.HashMap;
import java.util.Map;

import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;

/**
 * Adds a process to the sample application whose state can be made unserializable.
 */
@RestController
@RequestMapping("/board/thread")
@Import(BoardController.BoardProcess.class)
public class BoardController {

	private final ProcessHubOperations hub;

	BoardController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@PostMapping
	void pin() {
		this.hub.client(Board.class, "board-1").pinThread("<b>key</b>");
	}

	@DeleteMapping
	void clear() {
		this.hub.client(Board.class, "board-1").clear();
	}

	interface Board {

		void pinThread(String key);

		void clear();

	}

	@HubProcess(value = "board", onDemand = "board-*")
	static class BoardProcess implements Board {

		@ProcessState
		private final Map<String, Object> notes = new HashMap<>();

		@Override
		public void pinThread(String key) {
			this.notes.put(key, Thread.currentThread());
		}

		@Override
		public void clear() {
			this.notes.clear();
		}

	}

}
