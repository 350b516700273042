/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.StartOptions;
import io.processhub.StopOptions;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.lifecycle.ProcessCommands;
import io.processhub.engine.lifecycle.StopPreparation;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;

/**
 * Restarts a process with an empty state, to recover from a state that makes it fail
 * repeatedly.
 */
public final class ProcessReset {

	private final HubContext context;

	private final Synchronizer synchronizer;

	private final NodeReadiness readiness;

	private final ProcessCommands commands;

	public ProcessReset(HubContext context, Synchronizer synchronizer, NodeReadiness readiness,
			ProcessCommands commands) {
		this.context = context;
		this.synchronizer = synchronizer;
		this.readiness = readiness;
		this.commands = commands;
	}

	/**
	 * Stop a process and start it again with the same spec, but without its state and
	 * reminders.
	 * @return a stage that completes when the process is running, and fails if it does
	 * not exist
	 */
	public CompletionStage<Void> reset(String id, StopPreparation preparation) {
		Duration timeout = StartOptions.defaults().timeout();
		long deadline = this.context.now() + timeout.toNanos();
		return this.readiness.whenViewCurrent(timeout)
			.thenCompose((certain) -> TimeLimit.withDirectoryDeadline(this.context,
					this.synchronizer.learn(List.of(id)), deadline))
			.thenCompose((records) -> reset(id, preparation,
					records.stream().filter((record) -> record.id().equals(id)).findFirst().orElse(null)));
	}

	/**
	 * Stop a process and start it again.
	 * @param record the directory record, or {@code null} if the process is passivated,
	 * in which case it is only stopped and the next message starts it
	 */
	private CompletionStage<Void> reset(String id, StopPreparation preparation, @Nullable ProcessRecord record) {
		return this.commands.stop(List.of(id), StopOptions.defaults(), preparation).thenCompose((stopped) -> {
			stopped.orThrow();
			if (record == null) {
				return CompletableFuture.completedStage(null);
			}
			long deadline = this.context.now() + StartOptions.defaults().timeout().toNanos();
			return this.commands.startMissing(List.of(record.spec()), deadline).thenAccept((started) -> {
				started.orThrow();
			});
		});
	}

}
