/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.supervisor.persistence.SavedMark;

/**
 * The states of the processes of this node, for those who keep them elsewhere: which have
 * changed, which are saved, and which were left by a split. Thread-safe; no method
 * blocks.
 *
 * @since 0.1.0
 */
public final class ProcessStates {

	private final Supervision supervision;

	ProcessStates(Supervision supervision) {
		this.supervision = supervision;
	}

	/**
	 * Return the processes that have handled messages since their states were copied.
	 * Each is returned once. Only those of types that ask for it.
	 * @return the process ids
	 */
	public List<String> takeChanged() {
		List<String> ids = new ArrayList<>(this.supervision.changed);
		ids.forEach(this.supervision.changed::remove);
		return ids;
	}

	/**
	 * Copy the states of processes between two of their messages. Loops have none that
	 * could be copied.
	 * @param ids the process ids
	 * @param limit how long to wait for those that are busy; they count as changed again
	 * @param deferred receives, on any thread, the processes that were not copied because
	 * the others take too much memory; they count as changed again
	 * @return completes with the copies by process id
	 */
	public CompletionStage<Map<String, Suspended>> copyStates(Collection<String> ids, Duration limit,
			Consumer<String> deferred) {
		StateCopies copies = new StateCopies(deferred);
		for (String id : ids) {
			Cell cell = this.supervision.cells.get(id);
			if (cell != null && !copies.request(cell) && !cell.isRunnable()) {
				this.supervision.changed.add(id);
			}
		}
		return copies.seal(this.supervision.scheduler, limit);
	}

	/**
	 * Return the processes whose state could not be serialized at the last attempt.
	 * @return a live view of the reasons by process id
	 */
	public Map<String, String> unserializable() {
		return this.supervision.stateWatch.reasons();
	}

	/**
	 * Return the processes that keep restarting because their state cannot be restored.
	 * @return a live view of the reasons by process id
	 */
	public Map<String, String> unreadable() {
		return this.supervision.stateWatch.unreadable();
	}

	public OversizedStates oversized() {
		return this.supervision.oversized;
	}

	/**
	 * Note that the copies of states are safe.
	 * @param copies the copies by process id
	 */
	public void copied(Map<String, Suspended> copies) {
		copies.forEach((id, copy) -> {
			Cell cell = this.supervision.cells.get(id);
			if (cell != null) {
				byte[] state = copy.state();
				cell.persistence().onSaved((state != null) ? state.length : 0);
			}
		});
	}

	/**
	 * Return what is known of the saved state of a process.
	 * @param id the process id
	 * @return the last state that was saved here, or {@code null} if none was
	 */
	public @Nullable SavedMark saved(String id) {
		Cell cell = this.supervision.cells.get(id);
		return (cell != null) ? cell.persistence().saved() : null;
	}

	/**
	 * Let the states of processes be copied again, because their last copies may be lost.
	 * @param ids the process ids
	 */
	public void copyAgain(Collection<String> ids) {
		for (String id : ids) {
			Cell cell = this.supervision.cells.get(id);
			if (cell != null) {
				cell.saveAgain();
			}
		}
	}

	/**
	 * Return the states of instances that were stopped because this side of the cluster
	 * must not work, and of those that another has taken the place of and that can be
	 * united with it. A process that is started under the assignment that it had takes
	 * its state from here.
	 * @return the states by process id
	 */
	public Map<String, UnmergedState> leftStates() {
		return new TreeMap<>(this.supervision.left);
	}

	/**
	 * Take a state from those that are left.
	 * @param id the process id
	 * @param state the state
	 * @return {@code false} if it is not there any more
	 */
	public boolean takeLeftState(String id, UnmergedState state) {
		return this.supervision.left.remove(id, state);
	}

}
