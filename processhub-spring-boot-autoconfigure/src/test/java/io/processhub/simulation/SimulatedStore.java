/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.directory.Slots;
import io.processhub.engine.messages.LostRunsException;
import io.processhub.store.CommitReader;
import io.processhub.store.CompletedMessage;
import io.processhub.store.EntryVersion;
import io.processhub.store.JournalStore;
import io.processhub.store.ListedProcess;
import io.processhub.store.MessageChange;
import io.processhub.store.MessageStore;
import io.processhub.store.MissingMessageException;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.QueueRead;
import io.processhub.store.RemoveRequest;
import io.processhub.store.RequestChange;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoredProcess;
import io.processhub.store.StoredRequest;
import io.processhub.store.StoredState;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.UncertainCommitException;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.testing.RowLocks;

/**
 * A store that fails now and then, before or after it has carried out what it was told.
 */
class SimulatedStore extends InMemoryProcessStore {

	private static final String HUB = "sim";

	private static final double FAILURES = 0.03;

	private final SimulatedWorld world;

	private final RandomStream random;

	private final RowLocks locks = new RowLocks();

	private boolean away;

	private boolean staying;

	/**
	 * The epochs under which messages were last committed, by process id.
	 */
	private final Map<String, Long> committedUnder = new HashMap<>();

	private final Set<String> overwritten = new HashSet<>();

	private final Map<String, List<StoredState>> removedStates = new HashMap<>();

	/**
	 * When the replies were stored, by request id.
	 */
	private final Map<String, Long> repliedAt = new HashMap<>();

	private final Set<String> requesters = new TreeSet<>();

	private final List<String> lostRunFailures = new ArrayList<>();

	private final double failures;

	SimulatedStore(SimulatedWorld world) {
		this(world, FAILURES);
	}

	SimulatedStore(SimulatedWorld world, double failures) {
		this.failures = failures;
		this.world = world;
		this.random = this.world.random(Concern.STORE);
	}

	RowLocks locks() {
		return this.locks;
	}

	/**
	 * Return the view that the nodes use, whose writes respect the {@link #locks()}.
	 */
	ProcessStore withLocks() {
		return this.locks.guard(this);
	}

	boolean isAway() {
		return this.away && !this.staying;
	}

	void away(boolean away) {
		this.away = away;
	}

	/**
	 * Stay from now on, whatever is planned.
	 */
	void stay() {
		this.staying = true;
	}

	private <T> T maybe(Supplier<T> request) {
		if (isAway()) {
			throw new IllegalStateException("The store is away");
		}
		if (this.random.chance(this.failures)) {
			throw new IllegalStateException("Nothing was done");
		}
		T answer = request.get();
		if (this.random.chance(this.failures)) {
			throw new IllegalStateException("It is not known what was done");
		}
		return answer;
	}

	@Override
	public List<TakeResult> take(String hub, List<TakeRequest> requests) {
		return maybe(() -> {
			List<TakeResult> results = super.take(hub, requests);
			for (TakeRequest request : requests) {
				StateSave copy = request.copy();
				if (copy != null && copy.epoch() < this.committedUnder.getOrDefault(copy.id(), 0L)
						&& state(hub, copy.id()) == copy.state()) {
					this.overwritten.add(copy.id());
				}
			}
			return results;
		});
	}

	@Override
	public List<Boolean> save(String hub, List<StateSave> saves) {
		return maybe(() -> super.save(hub, saves));
	}

	@Override
	public Map<String, Long> runningEpochs(String hub, Collection<String> ids) {
		return maybe(() -> super.runningEpochs(hub, ids));
	}

	@Override
	public Map<String, EntryVersion> versions(String hub, Collection<String> ids) {
		return maybe(() -> super.versions(hub, ids));
	}

	@Override
	public List<Boolean> sleep(String hub, List<SleepRequest> requests) {
		return maybe(() -> super.sleep(hub, requests));
	}

	@Override
	public Set<String> sleepIf(String hub, Collection<String> ids,
			Function<ListedProcess, @Nullable SleepRequest> decision) {
		return maybe(() -> super.sleepIf(hub, ids, decision));
	}

	@Override
	public List<StoredProcess> due(String hub, Instant until, int limit) {
		return maybe(() -> super.due(hub, until, limit));
	}

	@Override
	public void remove(String hub, List<RemoveRequest> requests) {
		maybe(() -> {
			for (RemoveRequest request : requests) {
				StoredState last = state(hub, request.id());
				super.remove(hub, List.of(request));
				if (state(hub, request.id()) != last) {
					this.removedStates.computeIfAbsent(request.id(), (id) -> new ArrayList<>()).add(last);
				}
			}
			return true;
		});
	}

	/**
	 * Return the ids of the processes whose rows are marked as running.
	 */
	List<String> runningIds() {
		return processes(HUB, 0, Slots.COUNT - 1).stream().map(StoredProcess::id).toList();
	}

	/**
	 * Return the messages, without failures.
	 */
	MessageStore reliableMessages() {
		return super.messages();
	}

	/**
	 * Return the first few messages of each status.
	 */
	List<MessageInfo> someMessages() {
		return Stream.of(MessageStatus.WAITING, MessageStatus.DELAYED, MessageStatus.FAILED)
			.flatMap((status) -> reliableMessages().listAfter(HUB, status, "", 3).stream())
			.toList();
	}

	/**
	 * Return the first few requests that have a due time or wait for a result.
	 */
	List<StoredRequest> somePendingRequests() {
		return this.requesters.stream()
			.flatMap((id) -> reliableMessages().listRequests(HUB, id, Integer.MAX_VALUE).stream())
			.filter((request) -> request.dueAt() != null || request.status() == StoredRequest.Status.AWAITING_RESULT)
			.limit(3)
			.toList();
	}

	/**
	 * Return the last state of each removed process with the given id.
	 */
	List<StoredState> removedStates(String id) {
		return this.removedStates.getOrDefault(id, List.of());
	}

	@Override
	public MessageStore messages() {
		return (MessageStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { MessageStore.class },
				(proxy, method, arguments) -> {
					Supplier<Object> request = () -> ReflectionUtils.invokeMethod(method, reliableMessages(),
							arguments);
					return switch (method.getName()) {
						case "transaction" -> null;
						case "prepareReplacement" -> request.get();
						case "beginRequests" -> maybe(() -> beginRequests(attemptsOf(arguments[1])));
						case "add" -> addMaybe(request);
						case "save" -> withReads(arguments, () -> commit(listOf(StateCommit.class, arguments[1])));
						case "complete" ->
							withReads(arguments, () -> complete(listOf(CompletedMessage.class, arguments[1])));
						default -> maybe(request);
					};
				});
	}

	/**
	 * Return the journals, without failures.
	 */
	JournalStore reliableJournal() {
		return super.journal();
	}

	@Override
	public JournalStore journal() {
		return (JournalStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { JournalStore.class },
				(proxy, method, arguments) -> {
					Supplier<Object> request = () -> ReflectionUtils.invokeMethod(method, reliableJournal(), arguments);
					return method.getName().equals("initialize") ? request.get() : maybe(request);
				});
	}

	Set<Long> beginRequests(Map<Long, String> ids) {
		return reliableMessages().beginRequests(HUB, ids);
	}

	private static Map<Long, String> attemptsOf(Object map) {
		Map<Long, String> attempts = new TreeMap<>();
		((Map<?, ?>) map).forEach((id, requestId) -> attempts.put((Long) id, (String) requestId));
		return attempts;
	}

	private Object addMaybe(Supplier<Object> request) {
		maybe(() -> true);
		AtomicBoolean committed = new AtomicBoolean();
		try {
			return maybe(() -> {
				committed.set(true);
				return request.get();
			});
		}
		catch (IllegalStateException ex) {
			throw new UncertainCommitException(ex, () -> {
				Assert.state(!isAway(), "The store is unavailable");
				return committed.get();
			});
		}
	}

	private static <T> List<T> listOf(Class<T> type, Object list) {
		return ((List<?>) list).stream().map(type::cast).toList();
	}

	/**
	 * Serve the reader of a commit, as the store for PostgreSQL does.
	 */
	private List<Boolean> withReads(Object[] arguments, Supplier<List<Boolean>> commit) {
		CommitReader reader = (arguments.length > 2) ? (CommitReader) arguments[2] : CommitReader.NONE;
		List<QueueRead> reads = reader.begin();
		List<Boolean> results = maybeLate(commit);
		reader.onRead(reliableMessages().readAll(HUB, reads));
		return results;
	}

	private List<Boolean> maybeLate(Supplier<List<Boolean>> commit) {
		if (this.random.chance(this.failures)) {
			this.world.at(this.random.between(0, 8_000_000), () -> {
				try {
					commit.get();
				}
				catch (MissingMessageException ex) {
					// The node has stopped waiting for the result
				}
			});
			throw new IllegalStateException("The commit is still on its way");
		}
		return maybe(commit);
	}

	List<Boolean> complete(List<CompletedMessage> messages) {
		List<Boolean> completed = reliableMessages().complete(HUB, messages);
		IntStream.range(0, messages.size()).filter(completed::get).forEach((i) -> onStored(messages.get(i).outcome()));
		return completed;
	}

	private void onStored(@Nullable MessageChange change) {
		if (change instanceof RequestChange.Open request) {
			this.requesters.add(request.requester());
		}
		String body = (change instanceof NewMessage message) ? new String(message.body(), StandardCharsets.UTF_8) : "";
		if (body.contains(LostRunsException.class.getName())) {
			this.lostRunFailures.add(body);
		}
		if (change instanceof NewMessage message && message.name().endsWith("(reply)")) {
			this.repliedAt.putIfAbsent(message.requestId(), this.world.millis());
		}
	}

	boolean hasFailedAfterLostRuns(@Nullable String requestId) {
		return requestId != null && this.lostRunFailures.stream().anyMatch((body) -> body.contains(requestId));
	}

	/**
	 * Return when the reply to a request was stored, or {@code Long.MAX_VALUE} if there
	 * is none.
	 */
	long repliedAt(@Nullable String requestId) {
		return this.repliedAt.getOrDefault(requestId, Long.MAX_VALUE);
	}

	List<Boolean> commit(List<StateCommit> commits) {
		List<Boolean> saved = reliableMessages().save(HUB, commits);
		for (int i = 0; i < commits.size(); i++) {
			if (saved.get(i) && !commits.get(i).changes().isEmpty()) {
				commits.get(i).changes().forEach((each) -> onStored(each.change()));
				this.committedUnder.put(commits.get(i).save().id(), commits.get(i).save().epoch());
			}
		}
		return saved;
	}

	/**
	 * Return whether a state that one side of a split has copied during an outage has
	 * replaced the state that the other side had committed. Without a quorum, that is the
	 * price of answers in outages.
	 */
	boolean hasLostCommits(String id) {
		return this.overwritten.contains(id);
	}

}
