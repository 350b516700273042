/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.store.EntryVersion;
import io.processhub.store.JournalStore;
import io.processhub.store.ListedProcess;
import io.processhub.store.MessageStore;
import io.processhub.store.ProcessStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateSave;
import io.processhub.store.StoreTransaction;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredState;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.TakenRequests;

/**
 * In-memory {@link ProcessStore} for tests, in which the state of processes survives the
 * loss of all nodes.
 *
 * @since 0.1.0
 */
public class InMemoryProcessStore implements ProcessStore {

	private final Map<String, Map<String, Entry>> hubs = new HashMap<>();

	private @Nullable InMemoryMessageStore messages;

	private @Nullable InMemoryJournalStore journal;

	private final InstantSource clock;

	private boolean used;

	/**
	 * Create a store that uses the system clock.
	 */
	public InMemoryProcessStore() {
		this(InstantSource.system());
	}

	/**
	 * Create a store with the given clock.
	 * @param clock provides the times of changes, from which processes expire
	 */
	public InMemoryProcessStore(InstantSource clock) {
		this.clock = clock;
	}

	/**
	 * Remove all processes, durable messages and journals of a hub.
	 * @param hub the id of the hub
	 */
	public synchronized void clear(String hub) {
		this.hubs.remove(hub);
		messageStore().clear(hub);
		journalStore().clear(hub);
	}

	/**
	 * Take a backup of the processes, durable messages and journals of a hub. Like a
	 * database, the store assigns the ids of the discarded messages again after a
	 * restore.
	 * @param hub the id of the hub
	 * @return an action that restores the backup, even while the hub is running
	 */
	public synchronized Runnable backUp(String hub) {
		List<Entry> saved = entries(hub).values().stream().map(Entry::copy).toList();
		Runnable restoreMessages = messageStore().backUp(hub);
		Runnable restoreJournals = journalStore().backUp(hub);
		return () -> {
			synchronized (this) {
				entries(hub).clear();
				saved.forEach((entry) -> entries(hub).put(entry.id, entry.copy()));
				restoreMessages.run();
				restoreJournals.run();
			}
		};
	}

	/**
	 * Return whether the store has neither processes nor messages for a hub.
	 */
	synchronized boolean isEmpty(String hub) {
		return entries(hub).isEmpty() && messageStore().isEmpty(hub);
	}

	/**
	 * Record that a test context uses this store.
	 * @return whether that context is the first one
	 */
	synchronized boolean markUsed() {
		boolean first = !this.used;
		this.used = true;
		return first;
	}

	private Map<String, Entry> entries(String hub) {
		return this.hubs.computeIfAbsent(hub, (key) -> new TreeMap<>());
	}

	@Override
	public synchronized List<TakeResult> take(String hub, List<TakeRequest> requests) {
		List<TakeResult> states = new ArrayList<>();
		for (TakeRequest request : requests) {
			Entry entry = entries(hub).get(request.id());
			if (request.cause() == TakeCause.WOKEN && (entry == null || entry.removed)) {
				if (entry != null) {
					entry.ended.add(request.incarnation());
				}
				states.add(new TakeResult(0, true, null));
				continue;
			}
			boolean missing = entry == null;
			boolean created = entry == null || (entry.removed && entry.incarnation != request.incarnation()
					&& !entry.ended.contains(request.incarnation()));
			if (entry != null && created && request.epoch() < entry.epoch) {
				// The lower epoch would admit delayed saves that have been fenced
				states.add(new TakeResult(entry.epoch, false, null));
				continue;
			}
			if (entry == null || created) {
				Set<Long> ended = (entry != null) ? entry.ended() : Set.of();
				entry = new Entry(request);
				entry.ended.addAll(ended);
				entries(hub).put(request.id(), entry);
			}
			boolean taken = !entry.removed && entry.epoch <= request.epoch()
					&& (request.cause() == TakeCause.STARTED || entry.incarnation == request.incarnation()
							|| (entry.epoch < request.epoch() && !entry.ended.contains(request.incarnation())));
			StateSave copy = request.copy();
			boolean late = copy != null && (missing ? !copy.isAheadOf(0, 0)
					: !copy.isIn(entry.epoch, entry.revision) && !copy.isAheadOf(entry.epoch, entry.revision));
			if (taken) {
				boolean newEpoch = entry.epoch < request.epoch();
				entry.revision = newEpoch ? -Math.abs(entry.revision) : entry.revision;
				entry.passivated = false;
				entry.wakeAt = null;
				entry.epoch = request.epoch();
				entry.incarnation = request.incarnation();
				entry.node = request.node();
				entry.changedAt = this.clock.instant();
				entry.spec = request.spec();
			}
			if (taken && copy != null && late) {
				entry.state = copy.state();
				entry.revision = copy.takenUnder(entry.epoch).revision();
			}
			boolean removed = entry.removed || (!taken && entry.ended.contains(request.incarnation()));
			states.add(new TakeResult(entry.epoch, removed, taken ? entry.state : null, created,
					(taken && !created) ? messageStore().takeRequests(hub, request.id()) : TakenRequests.NONE));
		}
		return states;
	}

	@Override
	public synchronized void updateSpecs(String hub, List<StoredProcess> processes) {
		for (StoredProcess process : processes) {
			Entry entry = entries(hub).get(process.id());
			if (entry != null && !entry.removed && entry.incarnation == process.incarnation()
					&& entry.epoch <= process.epoch()) {
				entry.spec = process.spec();
			}
		}
	}

	@Override
	public synchronized List<Boolean> save(String hub, List<StateSave> saves) {
		return saves.stream().map((save) -> write(hub, save)).toList();
	}

	synchronized boolean write(String hub, StateSave save) {
		Entry entry = entries(hub).get(save.id());
		return entry != null && entry.save(save, this.clock.instant());
	}

	synchronized boolean accepts(String hub, StateSave save) {
		Entry entry = entries(hub).get(save.id());
		return entry != null && entry.accepts(save);
	}

	@Override
	public synchronized Map<String, Long> runningEpochs(String hub, Collection<String> ids) {
		Map<String, Long> epochs = new HashMap<>();
		for (String id : ids) {
			Entry entry = entries(hub).get(id);
			if (entry != null && !entry.removed && !entry.passivated) {
				epochs.put(id, entry.epoch);
			}
		}
		return epochs;
	}

	@Override
	public synchronized Map<String, EntryVersion> versions(String hub, Collection<String> ids) {
		Map<String, EntryVersion> versions = new HashMap<>();
		for (String id : ids) {
			Entry entry = entries(hub).get(id);
			if (entry != null) {
				versions.put(id, new EntryVersion(entry.status(), entry.epoch, entry.revision));
			}
		}
		return versions;
	}

	@Override
	public @Nullable StoreTransaction transaction() {
		InMemoryTransaction transaction = InMemoryTransaction.open(this);
		return (transaction != null && !transaction.isReadOnly()) ? transaction : null;
	}

	@Override
	public boolean isInTransaction() {
		return InMemoryTransaction.open(this) != null;
	}

	@Override
	public synchronized void remove(String hub, List<RemoveRequest> requests) {
		requests.forEach((request) -> {
			Entry entry = entries(hub).get(request.id());
			boolean same = entry != null && entry.incarnation == request.incarnation();
			if (entry != null && !same && request.epoch() == 0) {
				entry.ended.add(request.incarnation());
			}
			if (entry == null || (!same && entry.epoch >= request.below())) {
				return;
			}
			if (request.epoch() == 0) {
				entry.passivated = false;
				entry.removed = true;
				entry.removedAt = System.nanoTime();
				entry.state = StoredState.NONE;
				entry.spec = new byte[0];
				if (this.messages != null) {
					this.messages.onProcessRemoved(hub, request.id());
				}
			}
			else if (request.epoch() == entry.epoch) {
				entries(hub).remove(request.id());
				messageStore().onProcessRemoved(hub, request.id());
			}
		});
	}

	@Override
	public synchronized List<RemoveRequest> removeAndConfirm(String hub, List<RemoveRequest> requests) {
		remove(hub, requests);
		return requests.stream().filter((request) -> {
			Entry entry = entries(hub).get(request.id());
			return entry != null && entry.removed && entry.incarnation == request.incarnation();
		}).toList();
	}

	@Override
	public synchronized List<Boolean> sleep(String hub, List<SleepRequest> requests) {
		List<Boolean> asleep = new ArrayList<>();
		for (SleepRequest request : requests) {
			Entry entry = entries(hub).get(request.id());
			boolean fits = entry != null && !entry.removed && entry.epoch == request.epoch()
					&& entry.revision >= request.base();
			if (entry != null && fits) {
				entry.passivate(request.wakeAt(), this.clock.instant());
			}
			asleep.add(fits);
		}
		return asleep;
	}

	@Override
	public synchronized Set<String> sleepIf(String hub, Collection<String> ids,
			Function<ListedProcess, @Nullable SleepRequest> decision) {
		Set<String> passivated = new HashSet<>();
		for (String id : ids) {
			Entry entry = entries(hub).get(id);
			SleepRequest request = (entry != null && !entry.removed) ? decision.apply(new ListedProcess(entry.process(),
					entry.passivated, entry.wakeAt, entry.state.calls(), entry.changedAt)) : null;
			if (entry != null && request != null) {
				entry.revision = (entry.epoch != request.epoch()) ? -Math.abs(entry.revision) : entry.revision;
				entry.epoch = request.epoch();
				entry.passivate(request.wakeAt(), this.clock.instant());
				passivated.add(id);
			}
		}
		return passivated;
	}

	@Override
	public synchronized List<StoredProcess> asleep(String hub, Collection<String> ids) {
		return ids.stream()
			.map(entries(hub)::get)
			.filter((entry) -> entry != null && entry.passivated)
			.map(Entry::process)
			.toList();
	}

	@Override
	public synchronized boolean contains(String hub, String id) {
		List<String> ids = List.of(id);
		return !asleep(hub, ids).isEmpty() || !runningEpochs(hub, ids).isEmpty();
	}

	@Override
	public synchronized List<StoredProcess> due(String hub, Instant until, int limit) {
		return entries(hub).values()
			.stream()
			.filter((entry) -> entry.passivated && entry.wakeAt != null && !entry.wakeAt.isAfter(until))
			.sorted(Comparator.comparing((entry) -> Objects.requireNonNull(entry.wakeAt)))
			.limit(limit)
			.map(Entry::process)
			.toList();
	}

	@Override
	public synchronized Set<String> removeAsleep(String hub, Collection<String> ids) {
		Set<String> removed = new HashSet<>();
		asleep(hub, ids).forEach((process) -> {
			remove(hub, List.of(new RemoveRequest(process.id(), process.incarnation(), 0, 0)));
			removed.add(process.id());
		});
		return removed;
	}

	@Override
	public synchronized List<StoredProcess> removeIf(String hub, Collection<String> ids,
			BiPredicate<StoredProcess, Boolean> condition) {
		List<StoredProcess> found = ids.stream()
			.map(entries(hub)::get)
			.filter((entry) -> entry != null && !entry.removed && condition.test(entry.process(), entry.passivated))
			.map(Entry::process)
			.toList();
		onCommit(() -> remove(hub,
				found.stream()
					.map((process) -> new RemoveRequest(process.id(), process.incarnation(), 0, 0))
					.toList()));
		return found;
	}

	/**
	 * Apply a change when the current transaction commits, or at once if there is none.
	 */
	void onCommit(Runnable change) {
		InMemoryTransaction transaction = InMemoryTransaction.open(this);
		if (transaction != null) {
			transaction.onCommit(change);
		}
		else {
			change.run();
		}
	}

	/**
	 * {@inheritDoc} This implementation only reads the state, because its transactions
	 * have no locks.
	 */
	@Override
	public StoredState lockState(String hub, String id) {
		return state(hub, id);
	}

	@Override
	public synchronized void forgetRemoved(String hub, Duration age) {
		long now = System.nanoTime();
		entries(hub).values().removeIf((entry) -> entry.removed && now - entry.removedAt >= age.toNanos());
	}

	@Override
	public synchronized List<StoredProcess> processes(String hub, int fromSlot, int toSlot) {
		return entries(hub).values()
			.stream()
			.filter((entry) -> !entry.removed && !entry.passivated && entry.slot >= fromSlot && entry.slot <= toSlot)
			.map(Entry::process)
			.toList();
	}

	@Override
	public synchronized Map<Integer, Long> epochs(String hub, Collection<Integer> slots) {
		Map<Integer, Long> epochs = new HashMap<>();
		entries(hub).values().forEach((entry) -> epochs.merge(entry.slot, entry.epoch, Math::max));
		epochs.keySet().retainAll(Set.copyOf(slots));
		return epochs;
	}

	@Override
	public synchronized List<ListedProcess> list(String hub, String prefix, String after, int limit) {
		return entries(hub).values()
			.stream()
			.filter((entry) -> !entry.removed && entry.id.startsWith(prefix) && entry.id.compareTo(after) > 0)
			.limit(limit)
			.map((entry) -> new ListedProcess(entry.process(), entry.passivated, entry.wakeAt,
					entry.passivated ? null : entry.state.calls(), entry.changedAt))
			.toList();
	}

	@Override
	public synchronized StoredState state(String hub, String id) {
		Entry entry = entries(hub).get(id);
		return (entry != null) ? entry.state : StoredState.NONE;
	}

	@Override
	public MessageStore messages() {
		return messageStore();
	}

	synchronized InMemoryMessageStore messageStore() {
		if (this.messages == null) {
			this.messages = new InMemoryMessageStore(this);
		}
		return this.messages;
	}

	@Override
	public JournalStore journal() {
		return journalStore();
	}

	synchronized InMemoryJournalStore journalStore() {
		if (this.journal == null) {
			this.journal = new InMemoryJournalStore(this);
		}
		return this.journal;
	}

	synchronized boolean exists(String hub, String id) {
		Entry entry = entries(hub).get(id);
		return entry != null && !entry.removed;
	}

	boolean hasDueMessages(String hub, Instant now) {
		return messageStore().hasDue(hub, now);
	}

	synchronized long revision(String hub, String id) {
		Entry entry = entries(hub).get(id);
		return (entry != null) ? entry.revision : 0;
	}

	synchronized long epoch(String hub, String id) {
		Entry entry = entries(hub).get(id);
		return (entry != null) ? entry.epoch : 0;
	}

	private static final class Entry {

		private final String id;

		private final int slot;

		private long incarnation;

		private long epoch;

		private String node;

		private byte[] spec;

		private long revision;

		private StoredState state = StoredState.NONE;

		private boolean passivated;

		private @Nullable Instant wakeAt;

		private boolean removed;

		private long removedAt;

		private Instant changedAt = Instant.EPOCH;

		/**
		 * The incarnations of this process id that have been removed. An incarnation
		 * distinguishes a process from earlier ones with the same id.
		 */
		private final Set<Long> ended = new HashSet<>();

		private Entry(TakeRequest request) {
			this.id = request.id();
			this.slot = request.slot();
			this.incarnation = request.incarnation();
			this.epoch = request.epoch();
			this.node = request.node();
			this.spec = request.spec();
		}

		private StoredProcess process() {
			return new StoredProcess(this.id, this.incarnation, this.epoch, this.node, this.spec);
		}

		private void passivate(@Nullable Instant wakeAt, Instant now) {
			this.passivated = true;
			this.wakeAt = wakeAt;
			this.changedAt = now;
		}

		private Set<Long> ended() {
			Set<Long> all = new HashSet<>(this.ended);
			all.add(this.incarnation);
			return all;
		}

		private boolean accepts(StateSave save) {
			return !this.removed && !this.passivated && this.epoch == save.epoch() && this.revision >= save.base();
		}

		private EntryVersion.Status status() {
			if (this.removed) {
				return EntryVersion.Status.REMOVED;
			}
			return this.passivated ? EntryVersion.Status.PASSIVATED : EntryVersion.Status.RUNNING;
		}

		private Entry copy() {
			Entry copy = new Entry(new TakeRequest(this.id, this.slot, this.incarnation, this.epoch, this.node,
					this.spec, TakeCause.CONTINUED));
			copy.revision = this.revision;
			copy.state = this.state;
			copy.passivated = this.passivated;
			copy.wakeAt = this.wakeAt;
			copy.removed = this.removed;
			copy.removedAt = this.removedAt;
			copy.changedAt = this.changedAt;
			copy.ended.addAll(this.ended);
			return copy;
		}

		private boolean save(StateSave save, Instant now) {
			boolean fits = accepts(save);
			if (fits && this.revision <= save.revision()) {
				this.state = save.state();
				this.revision = save.revision();
				this.changedAt = now;
			}
			return fits;
		}

	}

	Instant now() {
		return this.clock.instant();
	}

	@Override
	public Map<String, StoredState> states(String hub, List<String> ids) {
		Map<String, StoredState> states = new HashMap<>();
		for (String id : ids) {
			StoredState state = state(hub, id);
			if (state.state() != null || state.calls() != null || contains(hub, id)) {
				states.put(id, state);
			}
		}
		return states;
	}

	@Override
	public @Nullable InstantSource clock() {
		return null;
	}

}
