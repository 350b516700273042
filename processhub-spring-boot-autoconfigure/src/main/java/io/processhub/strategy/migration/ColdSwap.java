/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.migration;

import java.util.concurrent.CompletionStage;

import io.processhub.strategy.MigrationStrategy;

/**
 * Migration strategy that stops the old instance before it creates and starts the new one
 * on the target node. See {@link HotSwap} for how both strategies handle failures.
 * <p>
 * If a {@code NONE} or {@code PERIODIC} process has not stopped after three seconds, its
 * node copies the state to the cluster. The next instance starts with that copy if the
 * node is killed or the instance is abandoned. The copy depends on where the instance
 * hangs:
 * <ul>
 * <li>In {@code stopping} or a {@code @PreDestroy} method: the state after the last
 * message.</li>
 * <li>In its constructor or {@code started}: the state with which the instance was
 * started.</li>
 * <li>In a handler, if the last checkpoint contains all changes made before that handler:
 * that checkpoint.</li>
 * <li>In an atomic handler that is not read-only: the state to which a rollback would
 * return.</li>
 * <li>In any other handler, or in its {@code HubRunnable} loop: the {@code @ProcessState}
 * fields, including the changes that the hung code has made so far. The fields are read
 * from another thread. If they change too quickly to be read consistently, or are too
 * large for a checkpoint, the process continues from its last checkpoint, if it has one.
 * So does a {@code HandoverAware} process, because {@code handoverState()} is not called
 * concurrently with the hung code.</li>
 * </ul>
 *
 * @since 0.1.0
 */
public final class ColdSwap implements MigrationStrategy {

	@Override
	public CompletionStage<Void> migrate(Move move) {
		return move.stopHere()
			.thenCompose((stopped) -> move.transfer())
			.thenCompose((transferred) -> move.startThere())
			.thenCompose((started) -> move.forward());
	}

}
