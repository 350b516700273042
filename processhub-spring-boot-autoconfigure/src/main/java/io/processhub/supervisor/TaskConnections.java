/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntSupplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.logging.EscapingLog;

/**
 * The share of a connection pool that the transactional tasks of all hubs may use
 * together. A task method that has no connection may exceed the share, so that one slow
 * method does not block the others. For the same reason, one key of a method leaves a
 * connection of the share to the other keys. The last connection of the pool is always
 * left to the application, unless the pool has only one. Thread-safe.
 */
public final class TaskConnections {

	private static final Log logger = EscapingLog.of(TaskConnections.class);

	/**
	 * The smallest pool that serves two task methods and the application at once.
	 */
	private static final int MIN_SHARED_POOL = 3;

	private final Map<Borrower, Integer> borrowed = new HashMap<>();

	private final Map<Key, Integer> borrowedByKey = new HashMap<>();

	private final Set<Permit> pending = new LinkedHashSet<>();

	private final Set<Borrower> waiting = new LinkedHashSet<>();

	private final IntSupplier poolSize;

	private int used;

	private boolean warned;

	/**
	 * Create a share.
	 * @param poolSize supplies the size of the pool, or 0 if it is unknown
	 */
	public TaskConnections(IntSupplier poolSize) {
		this.poolSize = poolSize;
	}

	/**
	 * Return how many more connections a borrower may use. If there are none, the
	 * borrower is notified when its turn comes.
	 * @param key the key of the tasks, or {@code null} to apply no limit for a key
	 */
	public synchronized int availableTo(Borrower borrower, @Nullable String key) {
		int available = count(borrower, key);
		if (available == 0) {
			this.waiting.add(borrower);
			warnIfBlockedByAnother(borrower);
		}
		return available;
	}

	private int count(Borrower borrower, @Nullable String key) {
		int size = this.poolSize.getAsInt();
		if (size == 0) {
			return Integer.MAX_VALUE;
		}
		int share = Math.max(1, Math.min(size - 2, ConnectionShare.limit(size)));
		int reserved = (this.used < size - 1 && !this.borrowed.containsKey(borrower)) ? 1 : 0;
		int available = Math.max(reserved, share - this.used);
		if (key == null) {
			return available;
		}
		int held = this.borrowedByKey.getOrDefault(new Key(borrower, key), 0);
		return Math.min(available, Math.max(0, Math.max(1, share - 1) - held));
	}

	private void warnIfBlockedByAnother(Borrower borrower) {
		if (!this.warned && !this.borrowed.containsKey(borrower) && this.poolSize.getAsInt() < MIN_SHARED_POOL) {
			this.warned = true;
			logger
				.warn(("A transactional task method is waiting for another one, because a pool of size %d has only one connection for tasks. "
						+ "Increase the size to at least %d, for example with spring.datasource.hikari.maximum-pool-size")
					.formatted(this.poolSize.getAsInt(), MIN_SHARED_POOL));
		}
	}

	/**
	 * Request a connection without blocking. The permit must be released, even if it is
	 * never granted.
	 * @param key the key of the task, or {@code null} if the method has no keys
	 */
	public synchronized Permit request(Borrower borrower, @Nullable String key) {
		Permit permit = new Permit(borrower, key);
		this.pending.add(permit);
		grantInOrder();
		warnIfBlockedByAnother(borrower);
		return permit;
	}

	private void grantInOrder() {
		for (Iterator<Permit> permits = this.pending.iterator(); permits.hasNext();) {
			Permit permit = permits.next();
			if (count(permit.borrower, permit.key) > 0) {
				permits.remove();
				account(permit, 1);
				permit.granted.countDown();
			}
		}
	}

	private void account(Permit permit, int change) {
		this.used += change;
		this.borrowed.merge(permit.borrower, change, TaskConnections::sumUnlessZero);
		this.borrowedByKey.merge(new Key(permit.borrower, permit.key), change, TaskConnections::sumUnlessZero);
	}

	private static @Nullable Integer sumUnlessZero(Integer count, Integer change) {
		return (count + change != 0) ? count + change : null;
	}

	private void release(Permit permit) {
		List<Borrower> candidates;
		synchronized (this) {
			if (!this.pending.remove(permit)) {
				account(permit, -1);
			}
			grantInOrder();
			candidates = List.copyOf(this.waiting);
		}
		for (Borrower borrower : candidates) {
			if (takeTurn(borrower)) {
				borrower.onAvailable();
			}
		}
	}

	private synchronized boolean takeTurn(Borrower borrower) {
		return count(borrower, null) > 0 && this.waiting.remove(borrower);
	}

	private record Key(Borrower borrower, @Nullable String value) {
	}

	/**
	 * A task method that uses the pool.
	 */
	@FunctionalInterface
	public interface Borrower {

		void onAvailable();

	}

	/**
	 * The right of one attempt to take a connection.
	 */
	public final class Permit {

		private final CountDownLatch granted = new CountDownLatch(1);

		private final Borrower borrower;

		private final @Nullable String key;

		private Permit(Borrower borrower, @Nullable String key) {
			this.borrower = borrower;
			this.key = key;
		}

		public void await() throws InterruptedException {
			this.granted.await();
		}

		public void release() {
			TaskConnections.this.release(this);
		}

	}

}
