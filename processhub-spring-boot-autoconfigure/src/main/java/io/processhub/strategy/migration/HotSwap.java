/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.migration;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.processhub.strategy.MigrationStrategy;
import io.processhub.time.Durations;

/**
 * Create the new instance there while the old one works, then switch: the old one pauses,
 * the new one continues, and only then does the old one stop. If anything fails before
 * the new one runs, the old one continues.
 * <p>
 * The steps:
 * <ol>
 * <li>The new node makes the instances of up to 64 processes: constructor, injection,
 * {@code @PostConstruct}.</li>
 * <li>The old instances finish their message and pause. {@code handoverState()} is
 * called. Timers go on, but the loop of a {@code HubRunnable} is interrupted. If the move
 * fails, a new instance of it continues with the state.</li>
 * <li>The directory assigns the processes to the new node.</li>
 * <li>The new node calls {@code restoreState} and {@code started}, and gets the messages
 * that waited.</li>
 * <li>The old node calls {@code stopping(MIGRATED)} and {@code @PreDestroy}.</li>
 * </ol>
 * <p>
 * What failures lead to. "Without the state" means with its last copy, if there is one.
 * <ul>
 * <li>If the new instance cannot be made. Cold swap: restarted on the new node. Hot swap:
 * the old one works on.</li>
 * <li>If the old instance is busy for too long. Cold swap: interrupted after its
 * {@code shutdown-timeout}. Its state moves if it then ends within 5 s without a crash.
 * Hot swap: it works on.</li>
 * <li>If {@code handoverState()} throws. Cold swap: the process moves without the state.
 * Hot swap: the old one works on.</li>
 * <li>If the state cannot be read, or {@code restoreState} throws. Cold swap: the process
 * stays, and is not sent to that node again. Hot swap: the same.</li>
 * <li>If {@code started} throws. Cold swap: restarted on the new node, with the state.
 * Hot swap: the old one works on.</li>
 * <li>If {@code started} takes longer than {@code retention}. Hot swap: the new node
 * keeps the process. With {@code confirm-handover}, the old one works on when the time
 * for the move is over.</li>
 * <li>If the new node dies before it runs the process. Cold swap: another node takes
 * over, with the state. Hot swap: the old one works on.</li>
 * <li>If the new node dies within {@code retention} after that. Cold swap: another node
 * takes over, without the state. Hot swap: the same, with the state.</li>
 * <li>If the new node does not answer. Cold swap: the process belongs to it, or to the
 * node that takes over from it. Hot swap: the same, once the time is over.</li>
 * <li>If the old node dies. Cold swap: before step 3, another node takes over, without
 * the state; after it, the new node runs the process, with the state. Hot swap: the
 * same.</li>
 * </ul>
 *
 * @param handover whether the new instance gets the state of the old one
 * @param retention how long what is left of the old instance is kept after the switch, in
 * case the new one fails
 * @param confirmHandover whether the old instance is kept until the other node has
 * confirmed that the new one runs
 * @param handoverDataWait how long the new instance waits for the state of the old one
 * before the move is given up
 * @param childMigrationTimeout how long the move of a process may take before it is given
 * up
 * @since 0.1.0
 */
public record HotSwap(boolean handover, Duration retention, boolean confirmHandover, Duration handoverDataWait,
		Duration childMigrationTimeout) implements MigrationStrategy {

	/**
	 * Few, for those of a batch wait for each other while they switch.
	 */
	private static final int BATCH = 64;

	public HotSwap {
		retention = Durations.bounded(retention);
		handoverDataWait = Durations.bounded(handoverDataWait);
		childMigrationTimeout = Durations.bounded(childMigrationTimeout);
	}

	@Override
	public int batchSize() {
		return BATCH;
	}

	@Override
	public CompletionStage<Void> migrate(Move move) {
		if (move.isUrgent()) {
			return move.stopHere()
				.thenCompose((stopped) -> move.transfer(this.handover))
				.thenCompose((transferred) -> move.startThere())
				.thenCompose((started) -> move.forward());
		}
		Duration pauseLimit = this.handover ? this.handoverDataWait : this.childMigrationTimeout;
		return move.prepareThere(this.childMigrationTimeout)
			.thenCompose((prepared) -> move.pauseHere(this.handover, pauseLimit))
			.thenCompose((paused) -> move.transfer(this.handover))
			.thenCompose((transferred) -> move.switchThere(this.retention, this.confirmHandover))
			.thenCompose((switched) -> move.forward());
	}

}
