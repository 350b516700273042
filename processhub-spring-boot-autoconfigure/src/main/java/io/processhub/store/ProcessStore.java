/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Stores processes and their state, so that they survive even if no node is running.
 * Implementations must be thread-safe and may block. The data store must be able to
 * change several entries and their messages in one commit.
 * <p>
 * The epoch of an entry is the fencing token. A node that is about to run a process
 * raises the epoch and reads the state in one atomic step, after which no state can be
 * saved under a lower epoch. Operations must be idempotent, because they are retried if
 * their result was lost. An exception means that the operation may have been partly or
 * fully executed and should be retried, unless it is a {@link StoreRefusedException}.
 *
 * @since 0.1.0
 */
public interface ProcessStore {

	/**
	 * Take ownership of processes that are about to run: raise their epochs, and return
	 * their state. An id can be started again after its removal, and the
	 * <em>incarnation</em> distinguishes these processes.
	 * <ul>
	 * <li>If the id has no entry, or its entry belongs to another incarnation that was
	 * removed, a new entry is created. A removed entry with a higher epoch should not be
	 * replaced, because delayed saves under the lower epoch would be accepted again.</li>
	 * <li>If the entry has a higher epoch than the request, it is left unchanged.</li>
	 * <li>If the entry belongs to another incarnation that was not removed, the process
	 * takes over the entry with its state. The other side of a network partition may have
	 * started that incarnation.</li>
	 * <li>If the requested incarnation has itself been removed, the process is not taken.
	 * This rule never applies to a process that has just been
	 * {@linkplain TakeCause#STARTED started}.</li>
	 * </ul>
	 * @param hub the hub id
	 * @param requests the processes
	 * @return the results, in the order of the requests
	 */
	List<TakeResult> take(String hub, List<TakeRequest> requests);

	/**
	 * Replace the specs of processes whose metadata has been updated. An entry is left
	 * unchanged if it was removed, belongs to another incarnation, or has a higher epoch.
	 * @param hub the hub id
	 * @param processes the processes with their new specs; the node is ignored
	 */
	void updateSpecs(String hub, List<StoredProcess> processes);

	/**
	 * Save the state of processes.
	 * @param hub the hub id
	 * @param saves the saves, at most one for each process
	 * @return for each save, in the same order, whether it is now durable; {@code false}
	 * if the entry does not exist, has another epoch, was removed, or has a revision
	 * below the {@linkplain StateSave#base() base} of the save
	 */
	List<Boolean> save(String hub, List<StateSave> saves);

	/**
	 * Return the current epochs of the given processes, leaving out those that are
	 * passivated or removed. The result must reflect every change that has completed
	 * before this call.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @return the epochs by process id
	 */
	Map<String, Long> runningEpochs(String hub, Collection<String> ids);

	/**
	 * Return the versions of entries. The result must reflect every change that has
	 * completed before this call. When a handler has not changed the state, there is no
	 * save that could be rejected, so the node uses this method to confirm that it still
	 * owns the process, and that the store has lost none of its saves, before it replies.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @return the versions by process id, for the processes that have an entry
	 */
	Map<String, EntryVersion> versions(String hub, Collection<String> ids);

	/**
	 * Return the current transaction of the calling thread, if state can be saved in it.
	 * The state is then committed atomically with the writes of the application.
	 * @return the transaction, or {@code null} if there is none
	 */
	@Nullable StoreTransaction transaction();

	/**
	 * Return whether the calling thread is within the scope of a transaction, even of one
	 * in which state cannot be saved. The handler of a stored process does not run on
	 * such a thread of its caller. Must not block.
	 * @return whether the thread is within a transaction
	 */
	boolean isInTransaction();

	/**
	 * Remove processes that have ended permanently. Their epochs are kept as tombstones
	 * for a while, so that an instance that has missed the removal cannot bring them
	 * back. A tombstone must not retain the spec, the state or any other data of the
	 * application except the process id.
	 * @param hub the hub id
	 * @param requests the processes
	 */
	void remove(String hub, List<RemoveRequest> requests);

	/**
	 * {@linkplain #remove Remove} processes, and report the tombstones. If the entry of
	 * such a process turns up again, the store has lost commits, and the process
	 * continues.
	 * @param hub the hub id
	 * @param requests the processes
	 * @return the requests whose entry is now a tombstone of their incarnation
	 */
	List<RemoveRequest> removeAndConfirm(String hub, List<RemoveRequest> requests);

	/**
	 * Passivate processes. A passivated process keeps its state, but is not started after
	 * a full cluster restart. {@link #take Taking} it activates it again.
	 * @param hub the hub id
	 * @param requests the processes
	 * @return whether each process is now passivated, in the order of the requests;
	 * {@code false} if the entry has another epoch, or was removed
	 */
	List<Boolean> sleep(String hub, List<SleepRequest> requests);

	/**
	 * Passivate some of the given processes, whose node is gone, without reading their
	 * state. An entry must not change between the decision and its passivation. The entry
	 * gets the epoch of the request, as in a {@linkplain #take take}, and the
	 * {@link SleepRequest#base()} is ignored. Missing and removed entries are skipped.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @param decision receives each entry with its {@link ListedProcess#calls()}, and
	 * returns the request for it, or {@code null} to leave the entry unchanged
	 * @return the ids of the processes that were passivated
	 */
	Set<String> sleepIf(String hub, Collection<String> ids, Function<ListedProcess, @Nullable SleepRequest> decision);

	/**
	 * Return those of the given processes that are passivated.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @return the processes, in any order
	 */
	List<StoredProcess> asleep(String hub, Collection<String> ids);

	/**
	 * Return whether a process has an entry that was not removed, whether it is active or
	 * passivated.
	 * @param hub the hub id
	 * @param id the process id
	 * @return whether there is such an entry
	 */
	boolean contains(String hub, String id);

	/**
	 * Return passivated processes whose {@link SleepRequest#wakeAt()} has been reached.
	 * @param hub the hub id
	 * @param until the current time
	 * @param limit the maximum number of processes
	 * @return the processes, the most overdue first; fewer than the limit if they are
	 * large
	 */
	List<StoredProcess> due(String hub, Instant until, int limit);

	/**
	 * Remove those of the given processes that are passivated, as {@link #remove} does.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @return the ids of the processes that were removed
	 */
	Set<String> removeAsleep(String hub, Collection<String> ids);

	/**
	 * Delete the tombstones of processes that were removed long ago.
	 * @param hub the hub id
	 * @param age the minimum time since the removal
	 */
	void forgetRemoved(String hub, Duration age);

	/**
	 * Return the processes in a range of slots that are neither passivated nor removed.
	 * @param hub the hub id
	 * @param fromSlot the first slot, inclusive
	 * @param toSlot the last slot, inclusive
	 * @return the processes, without their state
	 */
	List<StoredProcess> processes(String hub, int fromSlot, int toSlot);

	/**
	 * Return the highest epoch in each of the given slots, including the entries of
	 * removed processes. Implementations should expect millions of entries.
	 * @param hub the hub id
	 * @param slots the slots
	 * @return the highest epoch by slot, for the slots that have entries
	 */
	Map<Integer, Long> epochs(String hub, Collection<Integer> slots);

	/**
	 * List the processes that have not been removed, in the store's order of ids.
	 * @param hub the hub id
	 * @param prefix the prefix that the ids must have, which may be empty
	 * @param after the id to begin after, or an empty string for the first page
	 * @param limit the maximum number of processes
	 * @return the processes
	 */
	List<ListedProcess> list(String hub, String prefix, String after, int limit);

	/**
	 * Read the state of a process without {@linkplain #take taking} ownership of it.
	 * @param hub the hub id
	 * @param id the process id
	 * @return the state, or {@link StoredState#NONE} if there is no such process
	 */
	StoredState state(String hub, String id);

	/**
	 * Read the committed {@linkplain #state state} of several processes.
	 * @param hub the hub id
	 * @param ids a small number of distinct process ids
	 * @return the state of each process that the store {@linkplain #contains contains}
	 */
	Map<String, StoredState> states(String hub, List<String> ids);

	/**
	 * Atomically {@linkplain #remove remove} those of the given processes that meet a
	 * condition. If the calling thread has a {@linkplain #transaction() transaction}, the
	 * removal is part of it.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @param condition receives each process that has not been removed yet, and whether
	 * the process is passivated
	 * @return the processes that this call has removed
	 */
	List<StoredProcess> removeIf(String hub, Collection<String> ids, BiPredicate<StoredProcess, Boolean> condition);

	/**
	 * Read the state of a process, and keep others from changing the state until the
	 * transaction of the calling thread ends.
	 * @param hub the hub id
	 * @param id the process id
	 * @return the state, or {@link StoredState#NONE} if there is no such process
	 * @throws IllegalStateException if there is no {@linkplain #transaction()
	 * transaction}
	 */
	StoredState lockState(String hub, String id);

	/**
	 * Return the store for durable messages. This method does not block.
	 * @return the message store
	 */
	MessageStore messages();

	/**
	 * Return the store for journals. This method does not block.
	 * @return the journal store
	 */
	JournalStore journal();

	/**
	 * Return the clock of the database, which all nodes then follow for the due times of
	 * messages and reminders. This method does not block, but reading the clock may. Each
	 * hub reads the clock when it starts, and about twice a minute.
	 * @return the clock, or {@code null} if each node uses its own
	 */
	@Nullable InstantSource clock();

}
