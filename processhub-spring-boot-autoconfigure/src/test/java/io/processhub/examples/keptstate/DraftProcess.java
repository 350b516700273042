/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.keptstate;

import java.util.concurrent.CompletableFuture;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

@HubProcess(value = "draft", onDemand = "draft-*", durable = Durability.PERIODIC, atomic = false)
class DraftProcess implements ProcessLifecycle {

	@ProcessState
	private String text = "";

	@Override
	public void started(ProcessContext context) {
		if (!context.isStateRestored()) {
			this.text = "Notes for " + context.id();
		}
	}

	@OnMessage
	String append(String words) {
		this.text += words;
		return this.text;
	}

	@OnMessage
	CompletableFuture<Void> save(Save save, ProcessContext context) {
		return context.checkpoint();
	}

	record Save() {
	}

}
