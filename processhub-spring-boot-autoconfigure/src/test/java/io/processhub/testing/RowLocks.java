/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.util.ReflectionUtils;

import io.processhub.store.CompletedMessage;
import io.processhub.store.EntryLockedException;
import io.processhub.store.JournalStore;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.store.ProcessStore;
import io.processhub.store.StateCommit;

/**
 * The row locks of an in-memory store, as an open transaction holds them in a database. A
 * write that needs a locked row or key fails as a whole with an
 * {@link EntryLockedException}. Queries are not affected, and neither is
 * {@link MessageStore#release}.
 */
public final class RowLocks {

	private final Set<String> held = new HashSet<>();

	private int conflicts;

	private boolean outage;

	/**
	 * Set whether additions and cancellations of messages fail as in an outage.
	 */
	public void setOutage(boolean outage) {
		this.outage = outage;
	}

	public void lockProcess(String id) {
		this.held.add("process " + id);
	}

	public void unlockProcess(String id) {
		this.held.remove("process " + id);
	}

	public void lockKey(String key) {
		this.held.add("key " + key);
	}

	public void unlockKey(String key) {
		this.held.remove("key " + key);
	}

	public void lockMessage(long id) {
		this.held.add("message " + id);
	}

	public void unlockAll() {
		this.held.clear();
	}

	/**
	 * Return the number of requests that have met a lock.
	 */
	public int conflicts() {
		return this.conflicts;
	}

	/**
	 * Return a view of a store whose writes respect these locks.
	 */
	public ProcessStore guard(ProcessStore store) {
		return guard(ProcessStore.class, store);
	}

	private <T> T guard(Class<T> type, Object target) {
		return type
			.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, (proxy, method, arguments) -> {
				if (this.outage && Set.of("add", "cancel").contains(method.getName())) {
					throw new IllegalStateException("The store is away");
				}
				if (!this.held.isEmpty()) {
					switch (method.getName()) {
						case "take", "save", "remove", "removeAndConfirm", "sleep", "sleepIf", "updateSpecs",
								"removeAsleep", "removeIf", "removeWithJournalIf", "add", "complete", "fail", "repeat",
								"drop", "replaceWithDeadLetter" ->
							check(arguments[1]);
						case "cancel" -> checkRow("key " + arguments[1]);
						default -> {
						}
					}
				}
				Object result = ReflectionUtils.invokeMethod(method, target, arguments);
				if (result instanceof JournalStore) {
					return guard(JournalStore.class, result);
				}
				return (result instanceof MessageStore) ? guard(MessageStore.class, result) : result;
			}));
	}

	private void check(@Nullable Object entry) {
		if (entry instanceof Collection<?> entries) {
			entries.forEach(this::check);
		}
		else if (entry instanceof StateCommit commit) {
			check(commit.save());
			check(commit.missingFrom(Long.MIN_VALUE));
		}
		else if (entry instanceof CompletedMessage completed) {
			check(completed.message());
			check(completed.outcome());
			check((completed.epoch() != 0) ? completed.processId() : null);
		}
		else if (entry instanceof NewMessage message) {
			checkRow("key " + message.key());
		}
		else if (entry instanceof Record) {
			check(new DirectFieldAccessor(entry).getPropertyValue("id"));
		}
		else if (entry != null) {
			checkRow(((entry instanceof Long) ? "message " : "process ") + entry);
		}
	}

	private void checkRow(String row) {
		if (this.held.contains(row)) {
			this.conflicts++;
			throw new EntryLockedException("The " + row + " is locked", null);
		}
	}

}
