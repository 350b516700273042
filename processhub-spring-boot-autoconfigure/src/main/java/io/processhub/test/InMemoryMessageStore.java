/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.store.CommitReader;
import io.processhub.store.CompletedMessage;
import io.processhub.store.HandledMessage;
import io.processhub.store.KeyedMessages;
import io.processhub.store.MessageChange;
import io.processhub.store.MessageStore;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.MessageTransaction;
import io.processhub.store.MissingMessageException;
import io.processhub.store.NewMessage;
import io.processhub.store.QueueHead;
import io.processhub.store.QueueRead;
import io.processhub.store.Replacement;
import io.processhub.store.RequestChange;
import io.processhub.store.RequestResolution;
import io.processhub.store.RunRecord;
import io.processhub.store.RunUpdate;
import io.processhub.store.StateCommit;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredRequest;
import io.processhub.store.TakenRequests;

/**
 * The durable messages of an {@link InMemoryProcessStore}. Code that needs the locks of
 * both stores must lock the process store first.
 */
final class InMemoryMessageStore implements MessageStore {

	private final Map<String, NavigableMap<Long, Entry>> hubs = new HashMap<>();

	private final Map<String, Set<String>> pausedTasks = new HashMap<>();

	private final InMemoryRequests requests = new InMemoryRequests();

	private long lastId;

	private long lastStamp;

	private final InMemoryProcessStore processes;

	private final KeyedMessages keyed;

	InMemoryMessageStore(InMemoryProcessStore processes) {
		this.keyed = new KeyedMessages(processes::now);
		this.processes = processes;
	}

	synchronized void clear(String hub) {
		this.hubs.remove(hub);
		this.pausedTasks.remove(hub);
		this.requests.clear(hub);
	}

	synchronized Runnable backUp(String hub) {
		List<Entry> saved = entries(hub).values().stream().map(Entry::copy).toList();
		Set<String> paused = Set.copyOf(this.pausedTasks.getOrDefault(hub, Set.of()));
		Runnable restoreRequests = this.requests.backUp(hub);
		long savedId = this.lastId;
		return () -> {
			synchronized (this) {
				clear(hub);
				saved.forEach((entry) -> entries(hub).put(entry.id, entry.copy()));
				this.pausedTasks.put(hub, new HashSet<>(paused));
				restoreRequests.run();
				this.lastId = this.hubs.values()
					.stream()
					.filter((entries) -> !entries.isEmpty())
					.mapToLong(NavigableMap::lastKey)
					.reduce(savedId, Math::max);
			}
		};
	}

	synchronized boolean isEmpty(String hub) {
		return entries(hub).isEmpty() && this.requests.isEmpty(hub)
				&& this.pausedTasks.getOrDefault(hub, Set.of()).isEmpty();
	}

	@Override
	public synchronized void add(String hub, List<NewMessage> messages) {
		for (NewMessage message : messages) {
			String key = message.key();
			if (key == null || claimKey(hub, key, message)) {
				Entry entry = new Entry(++this.lastId, ++this.lastStamp, message);
				entries(hub).put(entry.id, entry);
			}
		}
	}

	/**
	 * Return whether the key of a message is free, after any replacement.
	 */
	private boolean claimKey(String hub, String key, NewMessage message) {
		Entry holder = holder(hub, key);
		if (holder == null) {
			return true;
		}
		NewMessage old = holder.message;
		Replacement replacement = this.keyed.replacement(message);
		if (replacement == null) {
			this.keyed.reportIfDifferent(hub, message, old.processId(), old.name());
		}
		else if (replacement.spares(holder.id)) {
			holder.setKey(null);
		}
		else {
			entries(hub).remove(holder.id);
			if (holder.status == MessageStatus.WAITING) {
				replacement.onDeleted(holder.id);
			}
		}
		return replacement != null;
	}

	private @Nullable Entry holder(String hub, String key) {
		return entries(hub).values()
			.stream()
			.filter((entry) -> key.equals(entry.message.key()))
			.findFirst()
			.orElse(null);
	}

	synchronized KeyPreview preview(String hub, String key) {
		return new KeyPreview(key, holder(hub, key));
	}

	@Override
	public void prepareReplacement(NewMessage message, Replacement replacement) {
		this.keyed.prepareReplacement(message, replacement);
	}

	@Override
	public @Nullable MessageTransaction transaction() {
		return InMemoryTransaction.open(this.processes);
	}

	@Override
	public List<Boolean> save(String hub, List<StateCommit> commits) {
		synchronized (this.processes) {
			return commits.stream().map((commit) -> save(hub, commit)).toList();
		}
	}

	private boolean save(String hub, StateCommit commit) {
		List<MessageChange> missing = commit.missingFrom(this.processes.revision(hub, commit.save().id()));
		if (this.processes.accepts(hub, commit.save())) {
			checkRequired(hub, missing);
		}
		if (!this.processes.write(hub, commit.save())) {
			return false;
		}
		missing.forEach((change) -> apply(hub, change));
		return true;
	}

	private synchronized void apply(String hub, MessageChange change) {
		switch (change) {
			case NewMessage entry when entry.isJournalEntry() -> this.processes.journalStore().add(hub, entry);
			case NewMessage sent -> add(hub, List.of(sent));
			case HandledMessage handled -> remove(hub, List.of(handled));
			case RequestChange request -> this.requests.apply(hub, request);
		}
	}

	synchronized void checkRequired(String hub, List<MessageChange> changes) {
		for (MessageChange change : changes) {
			if (change instanceof HandledMessage handled && handled.required() && entry(hub, handled) == null) {
				throw new MissingMessageException(handled.id());
			}
		}
	}

	synchronized boolean isUnhandled(String hub, HandledMessage message) {
		Entry entry = entry(hub, message);
		return entry != null && entry.status != null;
	}

	private @Nullable Entry entry(String hub, HandledMessage message) {
		Entry entry = entry(hub, message.id(), message.stamp());
		String key = message.key();
		return (entry != null && (key == null || key.equals(entry.message.key()))) ? entry : null;
	}

	private @Nullable Entry entry(String hub, long id, long stamp) {
		Entry entry = entries(hub).get(id);
		return (entry != null && (stamp == 0 || (entry.stamp == stamp && entry.status != null))) ? entry : null;
	}

	private @Nullable Entry waiting(String hub, long id, long stamp) {
		Entry entry = entry(hub, id, stamp);
		return (entry != null && entry.status == MessageStatus.WAITING) ? entry : null;
	}

	@Override
	public synchronized Map<String, Slice<StoredMessage>> read(String hub, List<String> processIds, int limit) {
		Map<String, Slice<StoredMessage>> queues = new HashMap<>();
		for (String id : processIds) {
			Slice<StoredMessage> first = readAfter(hub, id, 0, limit);
			if (!first.items().isEmpty()) {
				queues.put(id, first);
			}
		}
		return queues;
	}

	@Override
	public synchronized void remove(String hub, List<HandledMessage> messages) {
		for (HandledMessage message : messages) {
			Entry entry = entry(hub, message);
			if (entry != null && message.keepKeyUntil() != null) {
				entry.become(null, message.keepKeyUntil());
			}
			else if (entry != null) {
				entries(hub).remove(message.id());
			}
		}
	}

	@Override
	public void fail(String hub, StoredMessage message, int attempts, String error, @Nullable Instant retryAt) {
		tryFail(hub, message, attempts, error, retryAt);
	}

	synchronized boolean tryFail(String hub, StoredMessage message, int attempts, String error,
			@Nullable Instant retryAt) {
		Entry entry = waiting(hub, message.id(), message.stamp());
		if (entry != null && entry.attempts < attempts) {
			entry.become((retryAt != null) ? MessageStatus.DELAYED : MessageStatus.FAILED, retryAt);
			entry.attempts = attempts;
			entry.error = error;
			entry.runs = RunRecord.NONE;
			return true;
		}
		return false;
	}

	synchronized boolean hasDue(String hub, Instant now) {
		return due(hub, now).findAny().isPresent() || this.requests.hasDue(hub, now);
	}

	@Override
	public synchronized Slice<String> release(String hub, Instant now, int limit) {
		List<Entry> due = due(hub, now).sorted(Comparator.comparing((entry) -> Objects.requireNonNull(entry.dueAt)))
			.limit(limit)
			.toList();
		Set<String> ids = new LinkedHashSet<>();
		for (Entry entry : due) {
			if (entry.status != null) {
				entry.become(MessageStatus.WAITING, null);
				ids.add(entry.processId());
			}
			else {
				entries(hub).remove(entry.id);
			}
		}
		return new Slice<>(List.copyOf(ids), due.size() == limit);
	}

	@Override
	public Slice<String> recipients(String hub, String after, int limit) {
		List<MessageInfo> waiting = listAfter(hub, MessageStatus.WAITING, after, limit);
		return new Slice<>(waiting.stream().map(MessageInfo::processId).distinct().toList(), waiting.size() == limit);
	}

	@Override
	public synchronized List<MessageInfo> listOf(String hub, MessageStatus status, String processId, long after,
			int limit) {
		return find(hub, status, processId::equals).filter((entry) -> entry.id > after)
			.limit(limit)
			.map((entry) -> entry.info(status))
			.toList();
	}

	@Override
	public synchronized List<MessageInfo> listAfter(String hub, MessageStatus status, String processId, int limit) {
		return find(hub, status, (id) -> id.compareTo(processId) > 0).sorted(Comparator.comparing(Entry::processId))
			.limit(limit)
			.map((entry) -> entry.info(status))
			.toList();
	}

	@Override
	public synchronized Optional<String> repeat(String hub, long id) {
		Entry entry = entries(hub).get(id);
		if (entry == null || entry.status == null || entry.status == MessageStatus.WAITING) {
			return Optional.empty();
		}
		entry.become(MessageStatus.WAITING, null);
		entry.attempts = 0;
		return Optional.of(entry.processId());
	}

	@Override
	public synchronized Set<Long> repeatAll(String hub, MessageStatus status, List<Long> ids) {
		return withStatus(hub, status, ids).stream()
			.filter((id) -> repeat(hub, id).isPresent())
			.collect(Collectors.toSet());
	}

	@Override
	public Set<Long> dropDeadLetters(String hub, List<Long> ids,
			Function<StoredMessage, Optional<NewMessage>> outcomes) {
		synchronized (this.processes) {
			synchronized (this) {
				return withStatus(hub, MessageStatus.FAILED, ids).stream()
					.flatMap((id) -> find(hub, id).stream())
					.filter((letter) -> complete(hub,
							List.of(new CompletedMessage(HandledMessage.of(letter, null),
									outcomes.apply(letter).orElse(null), "", 0)))
						.getFirst())
					.map(StoredMessage::id)
					.collect(Collectors.toSet());
			}
		}
	}

	private List<Long> withStatus(String hub, MessageStatus status, List<Long> ids) {
		return ids.stream()
			.map(entries(hub)::get)
			.filter((entry) -> entry != null && entry.status == status)
			.map((entry) -> entry.id)
			.toList();
	}

	@Override
	public synchronized boolean drop(String hub, long id) {
		Entry entry = entries(hub).get(id);
		return entry != null && entry.status != null && entries(hub).remove(id, entry);
	}

	@Override
	public List<Boolean> complete(String hub, List<CompletedMessage> messages) {
		synchronized (this.processes) {
			return messages.stream().map((message) -> complete(hub, message)).toList();
		}
	}

	private synchronized boolean complete(String hub, CompletedMessage message) {
		if (!isUnhandled(hub, message.message())
				|| (message.epoch() != 0 && message.epoch() != this.processes.epoch(hub, message.processId()))) {
			return false;
		}
		remove(hub, List.of(message.message()));
		add(hub, Stream.ofNullable(message.outcome()).toList());
		return true;
	}

	@Override
	public synchronized void replaceWithDeadLetter(String hub, StoredMessage replaced, NewMessage message, int attempts,
			String error) {
		if (waiting(hub, replaced.id(), replaced.stamp()) != null) {
			Entry letter = new Entry(replaced.id(), ++this.lastStamp, message);
			entries(hub).put(letter.id, letter);
			fail(hub, letter.stored(), attempts, error, null);
		}
	}

	@Override
	public synchronized Slice<StoredMessage> readAfter(String hub, String processId, long after, int limit) {
		List<StoredMessage> found = find(hub, MessageStatus.WAITING, processId::equals)
			.filter((entry) -> entry.id > after)
			.limit(limit)
			.map(Entry::stored)
			.toList();
		return new Slice<>(found, found.size() == limit);
	}

	@Override
	public synchronized Optional<StoredMessage> find(String hub, long id) {
		return Optional.ofNullable(entries(hub).get(id)).filter((entry) -> entry.status != null).map(Entry::stored);
	}

	@Override
	public synchronized Optional<Long> findDelayed(String hub, String key) {
		return find(hub, MessageStatus.DELAYED, (id) -> true).filter((entry) -> key.equals(entry.message.key()))
			.map((entry) -> entry.id)
			.findFirst();
	}

	@Override
	public synchronized Optional<Long> findHandled(String hub, String key) {
		return entries(hub).values()
			.stream()
			.filter((entry) -> entry.status == null && key.equals(entry.message.key()))
			.map((entry) -> entry.id)
			.findFirst();
	}

	@Override
	public synchronized boolean cancel(String hub, String key) {
		findHandled(hub, key).ifPresent(entries(hub)::remove);
		return findDelayed(hub, key).map((id) -> drop(hub, id)).orElse(false);
	}

	@Override
	public synchronized Set<Long> beginRequests(String hub, Map<Long, String> requestIds) {
		Set<Long> admitted = new HashSet<>();
		requestIds.forEach((id, requestId) -> {
			Entry entry = entries(hub).get(id);
			if (entry != null && entry.status == MessageStatus.WAITING && requestId.equals(entry.message.requestId())
					&& this.requests.begin(hub, requestId)) {
				admitted.add(id);
			}
		});
		return admitted;
	}

	@Override
	public synchronized Slice<RequestResolution> resolveRequests(String hub, Instant now, int limit,
			BiFunction<StoredRequest, List<StoredMessage>, RequestResolution> resolver) {
		Map<String, List<Entry>> messages = this.requests.hasDue(hub, now) ? byRequest(hub) : Map.of();
		Slice<RequestResolution> resolved = this.requests.resolve(hub, now, limit, (request) -> resolver.apply(request,
				messages.getOrDefault(request.id(), List.of()).stream().map(Entry::stored).toList()));
		for (RequestResolution resolution : resolved.items()) {
			remove(hub, Stream.ofNullable(resolution.removed()).toList());
			add(hub, resolution.added());
		}
		return resolved;
	}

	private Map<String, List<Entry>> byRequest(String hub) {
		return entries(hub).values()
			.stream()
			.filter((entry) -> entry.status != null && entry.message.requestId() != null)
			.collect(Collectors.groupingBy((entry) -> Objects.requireNonNull(entry.message.requestId())));
	}

	@Override
	public synchronized void markHandlerLost(String hub, String requestId) {
		this.requests.markHandlerLost(hub, requestId);
	}

	@Override
	public synchronized List<StoredRequest> listRequests(String hub, String requester, int limit) {
		return this.requests.list(hub, requester).limit(limit).toList();
	}

	@Override
	public synchronized int countRequests(String hub, String requester) {
		return (int) this.requests.list(hub, requester).count();
	}

	@Override
	public synchronized Map<String, List<MessageInfo>> listRequestMessages(String hub, Collection<String> requestIds) {
		Map<String, List<Entry>> all = byRequest(hub);
		return requestIds.stream()
			.filter(all::containsKey)
			.collect(Collectors.toMap(Function.identity(),
					(id) -> all.getOrDefault(id, List.of())
						.stream()
						.map((entry) -> entry.info(Objects.requireNonNull(entry.status)))
						.toList()));
	}

	@Override
	public synchronized Set<String> findWithRequests(String hub, Collection<String> processIds) {
		return processIds.stream().filter((id) -> !takeRequests(hub, id).isEmpty()).collect(Collectors.toSet());
	}

	synchronized TakenRequests takeRequests(String hub, String processId) {
		return this.requests.take(hub, processId);
	}

	synchronized void onProcessRemoved(String hub, String processId) {
		this.requests.onProcessRemoved(hub, processId);
	}

	@Override
	public synchronized Map<String, byte[]> findCallReplies(String hub, List<String> keys) {
		return entries(hub).values()
			.stream()
			.map((entry) -> entry.message)
			.filter((message) -> message.isCallReply() && keys.contains(message.key()))
			.collect(Collectors.toMap((message) -> Objects.requireNonNull(message.key()), NewMessage::body));
	}

	@Override
	public synchronized void setTaskPaused(String hub, String task, boolean paused) {
		Set<String> tasks = this.pausedTasks.computeIfAbsent(hub, (key) -> new HashSet<>());
		if (paused) {
			tasks.add(task);
		}
		else {
			tasks.remove(task);
		}
	}

	@Override
	public synchronized Set<String> findPausedTasks(String hub, Set<String> tasks) {
		return this.pausedTasks.getOrDefault(hub, Set.of())
			.stream()
			.filter(tasks::contains)
			.collect(Collectors.toSet());
	}

	@Override
	public synchronized long lastMessageId() {
		return this.lastId;
	}

	@Override
	public synchronized Map<Long, RunRecord> findRuns(String hub, Collection<Long> ids) {
		return ids.stream()
			.flatMap((id) -> Stream.ofNullable(waiting(hub, id, 0)))
			.collect(Collectors.toMap((entry) -> entry.id, (entry) -> entry.runs));
	}

	@Override
	public synchronized void updateRuns(String hub, List<RunUpdate> updates) {
		for (RunUpdate update : updates) {
			Entry entry = waiting(hub, update.id(), update.stamp());
			if (entry != null) {
				entry.runs = update.record();
			}
		}
	}

	@Override
	public synchronized void compareAndSetRun(String hub, RunRecord expected, RunUpdate update) {
		Entry entry = waiting(hub, update.id(), update.stamp());
		if (entry != null && entry.runs.equals(expected)) {
			entry.runs = update.record();
		}
	}

	@Override
	public synchronized void forgetKeys(String hub, Collection<String> processIds) {
		entries(hub).values().removeIf((entry) -> entry.status == null && processIds.contains(entry.processId()));
	}

	@Override
	public long settledId(long committedId) {
		// Ids are assigned by the commit
		return committedId;
	}

	private Stream<Entry> due(String hub, Instant now) {
		return entries(hub).values().stream().filter((entry) -> entry.dueAt != null && !entry.dueAt.isAfter(now));
	}

	private Stream<Entry> find(String hub, MessageStatus status, Predicate<String> process) {
		return entries(hub).values()
			.stream()
			.filter((entry) -> entry.status == status && process.test(entry.processId()));
	}

	private NavigableMap<Long, Entry> entries(String hub) {
		return this.hubs.computeIfAbsent(hub, (key) -> new TreeMap<>());
	}

	/**
	 * Tracks which message would hold a key after uncommitted writes, without changing
	 * the store.
	 */
	final class KeyPreview {

		private final String key;

		private @Nullable Entry holder;

		private KeyPreview(String key, @Nullable Entry stored) {
			this.key = key;
			if (stored != null) {
				this.holder = stored.copy();
			}
		}

		void apply(MessageChange change) {
			Entry current = this.holder;
			if (change instanceof NewMessage sent && this.key.equals(sent.key())
					&& (current == null || InMemoryMessageStore.this.keyed.replacement(sent) != null)) {
				this.holder = new Entry(0, 0, sent);
			}
			else if (change instanceof HandledMessage handled && current != null && current.id == handled.id()) {
				current.become(null, handled.keepKeyUntil());
				this.holder = (handled.keepKeyUntil() != null) ? current : null;
			}
		}

		boolean cancel() {
			MessageStatus status = (this.holder != null) ? this.holder.status : null;
			if (status == null || status == MessageStatus.DELAYED) {
				this.holder = null;
			}
			return status == MessageStatus.DELAYED;
		}

	}

	private static final class Entry {

		private final long id;

		private final long stamp;

		private NewMessage message;

		/**
		 * The status, or {@code null} if the message was handled and is kept only for its
		 * idempotency key.
		 */
		private @Nullable MessageStatus status;

		private @Nullable Instant dueAt;

		private int attempts;

		private @Nullable String error;

		private RunRecord runs = RunRecord.NONE;

		Entry(long id, long stamp, NewMessage message) {
			this.id = id;
			this.stamp = stamp;
			this.message = message;
			MessageStatus unhandled = (message.dueAt() != null) ? MessageStatus.DELAYED : MessageStatus.WAITING;
			become(message.isCallReply() ? null : unhandled, message.dueAt());
		}

		void become(@Nullable MessageStatus status, @Nullable Instant dueAt) {
			this.status = status;
			this.dueAt = dueAt;
		}

		void setKey(@Nullable String key) {
			NewMessage old = this.message;
			this.message = new NewMessage(old.processId(), key, old.name(), old.body(), old.sentAt(), old.dueAt(),
					old.requestId());
		}

		StoredMessage stored() {
			return new StoredMessage(this.id, this.message.key(), this.attempts, this.message.body(), this.stamp);
		}

		Entry copy() {
			Entry copy = new Entry(this.id, this.stamp, this.message);
			copy.become(this.status, this.dueAt);
			copy.attempts = this.attempts;
			copy.error = this.error;
			copy.runs = this.runs;
			return copy;
		}

		String processId() {
			return this.message.processId();
		}

		MessageInfo info(MessageStatus status) {
			return new MessageInfo(this.id, processId(), this.message.name(), this.message.key(), status,
					this.message.sentAt(), this.dueAt, this.attempts, this.error, this.runs.starts());
		}

	}

	@Override
	public List<Boolean> save(String hub, List<StateCommit> commits, CommitReader reader) {
		return save(hub, commits);
	}

	@Override
	public List<Boolean> complete(String hub, List<CompletedMessage> messages, CommitReader reader) {
		return complete(hub, messages);
	}

	@Override
	public Slice<QueueHead> heads(String hub, String after, int limit) {
		Slice<String> ids = recipients(hub, after, limit);
		return new Slice<>(ids.items().stream().map((id) -> new QueueHead(id, 0)).toList(), ids.more());
	}

	@Override
	public boolean isIdle(String hub, Instant now) {
		return false;
	}

	@Override
	public Map<String, Slice<StoredMessage>> readAll(String hub, List<QueueRead> reads) {
		Map<String, Slice<StoredMessage>> queues = new HashMap<>();
		for (QueueRead read : reads) {
			Slice<StoredMessage> queue = readAfter(hub, read.processId(), read.after(), read.limit());
			if (queue.more() || !queue.items().isEmpty()) {
				queues.put(read.processId(), queue);
			}
		}
		return queues;
	}

	@Override
	public Map<Long, byte[]> findBodies(String hub, Collection<Long> ids, int maxSize) {
		return ids.stream()
			.flatMap((id) -> find(hub, id).stream())
			.filter((message) -> message.body().length <= maxSize)
			.collect(Collectors.toMap(StoredMessage::id, StoredMessage::body));
	}

	@Override
	public Set<Long> findExisting(String hub, Collection<Long> ids) {
		return ids.stream().filter((id) -> find(hub, id).isPresent()).collect(Collectors.toSet());
	}

}
