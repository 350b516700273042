/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessRole;
import io.processhub.StopReason;
import io.processhub.annotation.Durability;
import io.processhub.process.ConflictAware;
import io.processhub.process.HandoverAware;
import io.processhub.process.MoveAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.process.RoleAware;

/**
 * A process that counts its messages, and has what it does written down in the ledger.
 */
class SimulatedTwin implements ProcessLifecycle, HandoverAware<Object>, RoleAware, MoveAware {

	/**
	 * Marks a message that changes nothing, although its handler is not read-only.
	 */
	static final long READ = 1L << 59;

	private final SimulatedMember member;

	private long count;

	/**
	 * What it has handled, if none of that must be lost.
	 */
	private final Set<Long> messages = new TreeSet<>();

	private Ledger.@Nullable Entry entry;

	private @Nullable ProcessContext context;

	SimulatedTwin(SimulatedMember member) {
		this.member = member;
	}

	static boolean isRead(long message) {
		return (message & READ) != 0;
	}

	@Override
	public void started(ProcessContext context) {
		this.context = context;
		this.entry = ledger().started(this.member, context, this.count, this.messages);
	}

	@Override
	public void roleChanged(ProcessRole role) {
		entry().told(role);
	}

	@Override
	public boolean mayMove() {
		SimulatedCluster cluster = this.member.cluster();
		return !cluster.plan().hasRooms() || cluster.isQuiet() || cluster.world().random(Concern.HANDLERS).chance(0.7);
	}

	private boolean isSavedFirst() {
		return this.member.cluster().plan().isSavedFirst();
	}

	private Durability durability() {
		return this.member.cluster().plan().durability();
	}

	private Ledger ledger() {
		return this.member.cluster().ledger();
	}

	@Nullable Object handle(long message) {
		Ledger.Entry present = entry();
		ProcessContext self = this.context;
		if (self != null && Rooms.isWish(message)) {
			self.remind("reminder " + message, Rooms.delay(message), Rooms.reminder(message));
		}
		present.begin(message);
		if (this.member.cluster().handlerFails()) {
			present.end(false);
			if (isSavedFirst()) {
				// It goes back to the last saved state; what was answered is in that
				present.excuse();
			}
			throw new IllegalStateException("On purpose");
		}
		long delay = this.member.cluster().handlerDelayNanos();
		if (delay == 0) {
			return handled(present, message);
		}
		long now = this.member.cluster().world().millis();
		this.member.cluster()
			.slowHandlers()
			.record(present.id(), this.member.name(), this.member.cluster().plan().maxConcurrency(this.member), now,
					now + delay / 1_000_000);
		CompletableFuture<Object> answer = new CompletableFuture<>();
		this.member.later(delay, () -> answer.complete(handled(present, message)));
		return answer;
	}

	private Object handled(Ledger.Entry present, long message) {
		if (isRead(message)) {
			present.end(false);
			return present.reply();
		}
		this.count++;
		if (isSavedFirst() && !this.messages.add(message)) {
			ledger().answered().appliedTwice(present.id(), message);
		}
		present.end(true);
		return isSavedFirst() ? present.reply() : (Object) this.count;
	}

	private Ledger.Entry entry() {
		Ledger.Entry present = this.entry;
		if (present == null) {
			ledger().violated("I5", "a message came before the start");
			throw new IllegalStateException("Not started");
		}
		return present;
	}

	@Override
	public Object handoverState() {
		if (durability() != Durability.NONE) {
			entry().copied();
		}
		else {
			entry().exported();
		}
		return isSavedFirst() ? new Handled(this.count, List.copyOf(this.messages)) : (Object) this.count;
	}

	@Override
	public void stopping(StopReason reason) {
		if (durability() != Durability.NONE) {
			entry().exported();
		}
		if (isSavedFirst() && (reason == StopReason.FENCED || reason == StopReason.PARTITIONED)) {
			// Its last changes may have been neither saved nor answered
			entry().excuse();
		}
	}

	@Override
	public void restoreState(Object state) {
		this.count = count(state);
		this.messages.clear();
		this.messages.addAll(messages(state));
	}

	private void merge(Object other) {
		ledger().answered().stateMerged(messages(other));
		this.count += count(other);
		this.messages.addAll(messages(other));
		entry().merged(this.count);
	}

	private static long count(Object state) {
		return (state instanceof Handled handled) ? handled.count() : (Long) state;
	}

	private static Set<Long> messages(Object state) {
		return new HashSet<>((state instanceof Handled handled) ? handled.messages() : List.of());
	}

	void destroyed() {
		if (this.entry != null) {
			this.entry.stopped();
		}
	}

	/**
	 * A twin that adds the state of an instance from another side to its own.
	 */
	static final class Merging extends SimulatedTwin implements ConflictAware<Object> {

		Merging(SimulatedMember member) {
			super(member);
		}

		@Override
		public void mergeState(Object other) {
			super.merge(other);
		}

	}

	/**
	 * The state of a process of which nothing must be lost.
	 *
	 * @param count what it has counted to
	 * @param messages what it has handled
	 */
	record Handled(long count, List<Long> messages) {

	}

}
