/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.database;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.store.StateSave;

/**
 * Remembers the last save that the store has acknowledged for each process of this node.
 * The state in memory is derived from that save, so a row that lacks it must not be
 * overwritten. A save whose outcome is unknown is not remembered, and can therefore be
 * retried whether or not it has been committed. Thread-safe.
 */
public final class AcknowledgedSaves {

	/**
	 * The base of an instance that has taken its row, but has not saved yet.
	 */
	private static final long TAKEN = StateSave.NO_BASE + 1;

	/**
	 * The base of an instance whose row has lost commits. No row has this revision.
	 */
	private static final long LOST = Long.MAX_VALUE;

	private final Map<String, Save> saves = new ConcurrentHashMap<>();

	private final Map<String, Loss> losses = new ConcurrentHashMap<>();

	public void add(StateSave save) {
		this.saves.merge(save.id(), new Save(save.epoch(), save.revision()),
				(known, next) -> known.isBefore(next) ? next : known);
	}

	/**
	 * Return the {@linkplain StateSave#base() base} for a save or a check of an instance.
	 * A request that begins after this call must find that revision, or a higher one.
	 */
	public long base(String id, long epoch) {
		if (loss(id, epoch) != null) {
			return LOST;
		}
		Save last = this.saves.get(id);
		return (last != null && last.epoch() == epoch) ? last.revision() : TAKEN;
	}

	/**
	 * Record that the row of an instance has lost commits.
	 * @return whether that was unknown
	 */
	public boolean addLoss(String id, Loss loss) {
		return this.losses.merge(id, loss, (known, next) -> (known.epoch() < next.epoch()) ? next : known) == loss;
	}

	/**
	 * Return the loss that has ended the instance with an epoch, if any.
	 */
	public @Nullable Loss loss(String id, long epoch) {
		Loss loss = this.losses.get(id);
		return (loss != null && loss.epoch() == epoch) ? loss : null;
	}

	/**
	 * Forget what no longer applies to a process whose row has been created with an
	 * epoch.
	 */
	public void forget(String id, long epoch) {
		this.saves.remove(id);
		this.losses.computeIfPresent(id, (key, loss) -> (loss.epoch() < epoch) ? loss : null);
	}

	public void retain(Predicate<String> needed) {
		this.saves.keySet().removeIf(needed.negate());
		this.losses.keySet().removeIf(needed.negate());
	}

	public int size() {
		return this.saves.size() + this.losses.size();
	}

	private record Save(long epoch, long revision) {

		boolean isBefore(Save other) {
			return (this.epoch == other.epoch) ? this.revision < other.revision : this.epoch < other.epoch;
		}

	}

	/**
	 * The loss of commits from which an instance is derived.
	 *
	 * @param epoch the epoch under which the instance took its row
	 * @param endsProcess whether the process ends, because its start has been lost too
	 */
	public record Loss(long epoch, boolean endsProcess) {
	}

}
