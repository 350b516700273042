/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.upgrade;

import java.sql.Timestamp;
import java.util.List;

import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;

/**
 * Adds orders to the sample application of any release, so this package only uses the API
 * of the last one.
 */
@RestController("upgradeOrderController")
@RequestMapping("/orders/{id}")
@Import({ OrderProcess.Moved.class, OrderProcess.Stored.class, OrderProcess.Archived.class })
public class OrderController {

	private final ProcessHubOperations hub;

	OrderController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@GetMapping
	List<String> changes(@PathVariable String id) {
		return this.hub.client(Order.class, id).changes().stream().map(Change::describe).toList();
	}

	@PostMapping("/calls/{status}")
	void call(@PathVariable String id, @PathVariable Status status) {
		this.hub.client(Order.class, id).record(Change.to(status));
	}

	@PostMapping("/durable-messages/{status}")
	void send(@PathVariable String id, @PathVariable Status status) {
		this.hub.sender(Order.class, id, SendOptions.durable()).record(Change.to(status));
	}

	@PostMapping("/here")
	void moveHere(@PathVariable String id) {
		this.hub.move(id, this.hub.localNode()).join();
	}

	@GetMapping("/timestamp")
	String echoTimestamp(@PathVariable String id) {
		return this.hub.client(Order.class, id).echo(Timestamp.valueOf("2026-01-02 03:04:05.123456")).toString();
	}

}
