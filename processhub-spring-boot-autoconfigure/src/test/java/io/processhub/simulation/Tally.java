/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.concurrent.CompletableFuture;

import io.processhub.StopReason;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

/**
 * A counter of the {@link IsolationRun} that hangs where its {@link IsolationPlan} says.
 */
final class Tally implements ProcessLifecycle {

	/**
	 * A message whose handler hangs. Any other message is added to the count.
	 */
	static final long HANG = -1;

	private final IsolationPlan plan;

	private final SimulatedMember member;

	private String id = "";

	private long count;

	Tally(IsolationPlan plan, SimulatedMember member) {
		this.plan = plan;
		this.member = member;
	}

	@Override
	public void started(ProcessContext context) {
		this.id = context.id();
		this.plan.hangIfDue(this.member, this.id, Hang.START);
	}

	Object handle(long message) {
		if (message != HANG) {
			this.count += message;
			return this.count;
		}
		this.count += this.plan.unfinishedChange;
		return this.plan.hangIfDue(this.member, this.id, Hang.HANDLER) ? this.count : new CompletableFuture<>();
	}

	@Override
	public void stopping(StopReason reason) {
		this.plan.hangIfDue(this.member, this.id, Hang.STOP);
	}

	/**
	 * Return the access that {@code @ProcessState} fields would have.
	 */
	HandoverAware<Long> fields() {
		return new HandoverAware<>() {

			@Override
			public Long handoverState() {
				Tally.this.plan.beforeRead(Tally.this.member);
				return Tally.this.plan.keepsChanging ? Tally.this.count++ : Tally.this.count;
			}

			@Override
			public void restoreState(Long state) {
				Tally.this.count = state;
			}

		};
	}

	/**
	 * The places where a process can hang.
	 */
	enum Hang {

		/** A handler blocks. */
		HANDLER,

		/** A handler returns a future that never completes. */
		FUTURE,

		/** The {@code stopping} callback blocks. */
		STOP,

		/** The {@code started} callback of the next instance blocks. */
		START,

		/** An open transaction has locked the row of the process. */
		ROW_LOCK

	}

}
