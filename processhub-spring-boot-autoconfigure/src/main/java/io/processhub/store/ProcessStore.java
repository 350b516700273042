/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.Slots;

/**
 * Keeps processes and their states while no node is there. Implementations are
 * thread-safe, and may block. Any store will do that can change an entry on a condition.
 * <p>
 * The epoch of an entry is the fence: a node that runs a process raises it and reads the
 * state in one step, and from then on nobody can save under a lower one. Operations may
 * be repeated when their answer was lost. An exception means that it is not known how
 * much of them was carried out, and that they are to be repeated, unless it is a
 * {@link StoreRefusedException}.
 *
 * @since 0.1.0
 */
public interface ProcessStore {

	/**
	 * Take processes, which are about to run: raise their epochs, and return their
	 * states. A process without an entry, or whose entry was removed under another
	 * incarnation, gets a new one, unless it was removed itself before.
	 * @param hub the hub id
	 * @param requests the processes
	 * @return the results in the same order; an entry with a higher epoch is left as it
	 * is. That of another incarnation, which the other side of a split may have started,
	 * is taken with its state, unless the process was removed itself before; one that has
	 * just been started was not
	 */
	List<TakeResult> take(String hub, List<TakeRequest> requests);

	/**
	 * Save states.
	 * @param hub the hub id
	 * @param saves the states, one at most of each process
	 * @return for each state, in the same order, whether it is durable now; {@code false}
	 * if there is no entry, or it has another epoch, or was removed
	 */
	List<Boolean> save(String hub, List<StateSave> saves);

	/**
	 * Return the epochs of those processes among some that are neither asleep nor
	 * removed. The result must reflect every change that has completed before this call,
	 * because a node relies on it to reply from a state that it has not changed.
	 * <p>
	 * The default implementation reads all {@linkplain #processes processes} of the slots
	 * of the ids. Override it with a lookup by id.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @return the epochs by process id
	 */
	default Map<String, Long> runningEpochs(String hub, Collection<String> ids) {
		Set<String> wanted = Set.copyOf(ids);
		Map<String, Long> epochs = new HashMap<>();
		for (int slot : ids.stream().mapToInt(Slots::of).distinct().toArray()) {
			for (StoredProcess process : processes(hub, slot, slot)) {
				if (wanted.contains(process.id())) {
					epochs.put(process.id(), process.epoch());
				}
			}
		}
		return epochs;
	}

	/**
	 * Return the transaction that the calling thread has open, if a state can be part of
	 * it, so that it is saved together with what the application writes.
	 * @return the transaction, or {@code null} if there is none
	 */
	default @Nullable StoreTransaction transaction() {
		return null;
	}

	/**
	 * Remove processes, which have ended for good. Their epochs are kept for a while, so
	 * that an instance which does not know of it cannot bring them back.
	 * @param hub the hub id
	 * @param requests the processes
	 */
	void remove(String hub, List<RemoveRequest> requests);

	/**
	 * Put processes to sleep: they are not to be started when all nodes were down, and
	 * keep their states. {@link #take Taking} one wakes it. Needed only for processes
	 * that start on demand and are idle at times.
	 * @param hub the hub id
	 * @param requests the processes
	 * @return whether each sleeps, in the order of the requests; {@code false} if the
	 * entry has another epoch, or was removed
	 */
	default List<Boolean> sleep(String hub, List<SleepRequest> requests) {
		throw new UnsupportedOperationException("This store cannot let processes sleep");
	}

	/**
	 * Return those processes among some that sleep.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @return the processes, in any order
	 */
	default List<StoredProcess> asleep(String hub, Collection<String> ids) {
		return List.of();
	}

	/**
	 * Return whether a process has an entry that was not removed, whether it is active or
	 * passivated.
	 * <p>
	 * The default implementation needs several queries, and misses a process that is
	 * passivated and activated again between them. Override it with a single lookup.
	 * @param hub the hub id
	 * @param id the process id
	 * @return whether there is such an entry
	 */
	default boolean contains(String hub, String id) {
		List<String> ids = List.of(id);
		return !asleep(hub, ids).isEmpty() || !runningEpochs(hub, ids).isEmpty() || !asleep(hub, ids).isEmpty();
	}

	/**
	 * Return processes that sleep and are to be woken by now.
	 * @param hub the hub id
	 * @param until the present time
	 * @param limit how many to return at most
	 * @return the processes, those that have waited longest first
	 */
	default List<StoredProcess> due(String hub, Instant until, int limit) {
		return List.of();
	}

	/**
	 * Remove processes that sleep.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @return the ids of those that slept
	 */
	default Set<String> removeAsleep(String hub, Collection<String> ids) {
		return Set.of();
	}

	/**
	 * Forget processes that were removed long ago.
	 * @param hub the hub id
	 * @param age how long ago that must be
	 */
	void forgetRemoved(String hub, Duration age);

	/**
	 * Return the processes that have not been removed.
	 * @param hub the hub id
	 * @param fromSlot the first slot
	 * @param toSlot the last slot
	 * @return the processes of these slots, without their states
	 */
	List<StoredProcess> processes(String hub, int fromSlot, int toSlot);

	/**
	 * Return the highest epochs of all entries in some slots, those of removed processes
	 * included. There may be millions of entries.
	 * @param hub the hub id
	 * @param slots the slots
	 * @return the epochs of those slots that have entries
	 */
	Map<Integer, Long> epochs(String hub, Collection<Integer> slots);

	/**
	 * List the processes that have not been removed, in the store's order of ids.
	 * @param hub the hub id
	 * @param prefix what their ids begin with, which may be empty
	 * @param after the id to begin after, which is empty at first
	 * @param limit how many to return at most
	 * @return the processes
	 */
	default List<ListedProcess> list(String hub, String prefix, String after, int limit) {
		throw new UnsupportedOperationException("This store cannot list its processes");
	}

	/**
	 * Read the state of a process without taking it.
	 * @param hub the hub id
	 * @param id the process id
	 * @return the state, {@link StoredState#NONE} if there is no such process
	 */
	default StoredState state(String hub, String id) {
		throw new UnsupportedOperationException("This store cannot show states");
	}

	/**
	 * Return the durable messages in this store. Does not block.
	 * @return the messages
	 * @throws UnsupportedOperationException if it cannot have any; says what to do
	 */
	default MessageStore messages() {
		throw new UnsupportedOperationException("The ProcessStore of the application does not implement messages()");
	}

}
