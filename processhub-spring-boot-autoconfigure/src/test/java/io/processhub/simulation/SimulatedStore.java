/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import org.springframework.util.ReflectionUtils;

import io.processhub.store.MessageStore;
import io.processhub.store.RemoveRequest;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateCommit;
import io.processhub.store.StateSave;
import io.processhub.store.StoredProcess;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.UncertainCommitException;
import io.processhub.test.InMemoryProcessStore;

/**
 * A store that fails now and then, before or after it has carried out what it was told.
 */
class SimulatedStore extends InMemoryProcessStore {

	private static final String HUB = "sim";

	private static final double FAILURES = 0.03;

	private final SimulatedWorld world;

	private final RandomStream random;

	private boolean away;

	private boolean staying;

	/**
	 * The epochs under which messages were last committed, by process id.
	 */
	private final Map<String, Long> committedUnder = new HashMap<>();

	private final Set<String> overwritten = new HashSet<>();

	SimulatedStore(SimulatedWorld world) {
		this.world = world;
		this.random = this.world.random(Concern.STORE);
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
		if (this.random.chance(FAILURES)) {
			throw new IllegalStateException("Nothing was done");
		}
		T answer = request.get();
		if (this.random.chance(FAILURES)) {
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
	public List<Boolean> sleep(String hub, List<SleepRequest> requests) {
		return maybe(() -> super.sleep(hub, requests));
	}

	@Override
	public List<StoredProcess> due(String hub, Instant until, int limit) {
		return maybe(() -> super.due(hub, until, limit));
	}

	@Override
	public void remove(String hub, List<RemoveRequest> requests) {
		maybe(() -> {
			super.remove(hub, requests);
			return true;
		});
	}

	/**
	 * Return the messages, without failures.
	 */
	MessageStore reliableMessages() {
		return super.messages();
	}

	@Override
	public MessageStore messages() {
		return (MessageStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { MessageStore.class },
				(proxy, method, arguments) -> {
					Supplier<Object> request = () -> ReflectionUtils.invokeMethod(method, reliableMessages(),
							arguments);
					return switch (method.getName()) {
						case "transaction" -> null;
						case "add" -> addMaybe(request);
						case "save" ->
							saveMaybe(((List<?>) arguments[1]).stream().map(StateCommit.class::cast).toList());
						default -> maybe(request);
					};
				});
	}

	private Object addMaybe(Supplier<Object> request) {
		maybe(() -> true);
		try {
			return maybe(request);
		}
		catch (IllegalStateException ex) {
			throw new UncertainCommitException(ex);
		}
	}

	private List<Boolean> saveMaybe(List<StateCommit> commits) {
		if (this.random.chance(FAILURES)) {
			this.world.at(this.random.between(0, 8_000_000), () -> commit(commits));
			throw new IllegalStateException("The commit is still on its way");
		}
		return maybe(() -> commit(commits));
	}

	List<Boolean> commit(List<StateCommit> commits) {
		List<Boolean> saved = reliableMessages().save(HUB, commits);
		for (int i = 0; i < commits.size(); i++) {
			if (saved.get(i) && !commits.get(i).changes().isEmpty()) {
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
