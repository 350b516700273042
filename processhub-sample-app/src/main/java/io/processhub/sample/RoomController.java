/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.util.List;

import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;

/**
 * Lets guests into rooms, which nobody has to make first.
 */
@RestController
@RequestMapping("/api/rooms/{number}/guests")
@Profile("!memory")
class RoomController {

	private final ProcessHubOperations hub;

	RoomController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@PostMapping
	List<String> enter(@PathVariable int number, @RequestParam String name) {
		return this.hub.client(Room.class, "room-" + number).enter(name);
	}

	@PostMapping("/refer")
	ResponseEntity<Void> refer(@PathVariable int number, @RequestParam String name, @RequestParam int to) {
		boolean found = this.hub.clientIfPresent(Room.class, "room-" + number)
			.map((room) -> room.refer(name, "room-" + to))
			.orElse(false);
		return ResponseEntity.status(found ? HttpStatus.ACCEPTED : HttpStatus.NOT_FOUND).build();
	}

	@GetMapping
	List<String> guests(@PathVariable int number) {
		return this.hub.clientIfPresent(Room.class, "room-" + number).map(Room::guests).orElse(List.of());
	}

	@ExceptionHandler
	ProblemDetail handle(RoomFullException ex) {
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, ex.getMessage());
	}

}
