/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link ProcessBudget} that the processes of one type use. Thread-safe.
 * <p>
 * The size of a process is unknown until its state has been loaded, or created by its
 * first message. Until then, the process holds a <em>reservation</em>, which is based on
 * the sizes that the type has had recently.
 */
public final class ProcessShare {

	/**
	 * How long a process that has arrived on the node keeps its reservation if its state
	 * is not measured.
	 */
	private static final long RESERVATION_GRACE = TimeUnit.MILLISECONDS.toNanos(100);

	/**
	 * The number of measurements over which {@link #typicalSize} is averaged.
	 */
	private static final int WINDOW = 64;

	private final ProcessBudget budget;

	private final boolean passivatable;

	private final Map<String, Reservation> reservations = new HashMap<>();

	private final Deque<Reservation> arrived = new ArrayDeque<>();

	private volatile long used;

	private long reserved;

	private double typicalSize;

	private int measurements = 1;

	ProcessShare(ProcessBudget budget, boolean passivatable, long guess) {
		this.budget = budget;
		this.passivatable = passivatable;
		this.typicalSize = guess;
	}

	/**
	 * Return the estimated size of the active processes of the type, in bytes.
	 */
	public long used() {
		return this.used;
	}

	/**
	 * Return how many processes of the type may begin to start now. The reservations of a
	 * type take at most half of the free memory, so that starts that hang leave room for
	 * other types.
	 */
	public synchronized int room() {
		long limit = this.budget.limit();
		long free = Math.max(limit / 8 * 7 - this.budget.used() - this.budget.reserved(),
				this.budget.guaranteed() - this.used - this.reserved);
		long size = reservationSize();
		long count = (free - this.reserved) / 2 / size;
		if (count > 0) {
			return (int) Math.min(count, Integer.MAX_VALUE);
		}
		// Admit one process at a time, even if it may be larger than the whole budget
		return (this.reserved == 0 && (free >= Math.min(size, limit / 8) || this.used <= spared())) ? 1 : 0;
	}

	/**
	 * Return twice the typical size, because a state is copied while it is loaded or
	 * saved.
	 */
	private long reservationSize() {
		return Math.max(1, (long) (2 * this.typicalSize));
	}

	/**
	 * Return the usage up to which the type can always start a process, and has none
	 * evicted.
	 */
	long spared() {
		return this.budget.guaranteed() / 2;
	}

	/**
	 * Return whether eviction may passivate processes of the type now.
	 */
	public boolean isEvictable() {
		return this.passivatable && this.used > spared();
	}

	public synchronized boolean hasReservations() {
		return this.reserved > 0;
	}

	public synchronized boolean isReserved(String id) {
		return this.reservations.containsKey(id);
	}

	/**
	 * Reserve room for a process that is about to start. The caller has checked that
	 * there is {@link #room()}.
	 * @param now the current value of the monotonic clock
	 * @return the reservation, or {@code null} if the process already has one
	 */
	public synchronized @Nullable Reservation reserve(String id, long now) {
		if (isReserved(id)) {
			return null;
		}
		Reservation reservation = new Reservation(id, reservationSize(), now);
		this.reservations.put(id, reservation);
		this.reserved += reservation.size;
		this.budget.change(0, reservation.size, 0);
		return reservation;
	}

	/**
	 * Count a process that has arrived on this node.
	 * @param now the current value of the monotonic clock
	 */
	public synchronized void add(String id, long size, long now) {
		change(size, 1);
		Reservation reservation = this.reservations.get(id);
		if (reservation != null && reservation.sizeOnArrival == 0) {
			reservation.sizeOnArrival = size;
			reservation.arrivedAt = now;
			this.arrived.add(reservation);
		}
	}

	/**
	 * Record the size of a process whose state has been measured.
	 */
	public synchronized void resize(String id, long before, long after) {
		change(after - before, 0);
		learn(after);
		release(this.reservations.get(id));
	}

	public synchronized void remove(long size) {
		change(-size, -1);
	}

	private void change(long size, int processes) {
		this.used += size;
		this.budget.change(size, 0, processes);
	}

	private void learn(long size) {
		this.measurements = Math.min(this.measurements + 1, WINDOW);
		this.typicalSize += (size - this.typicalSize) / this.measurements;
	}

	synchronized void expire(long now) {
		while (!this.arrived.isEmpty() && now - this.arrived.element().arrivedAt >= RESERVATION_GRACE) {
			Reservation reservation = this.arrived.remove();
			if (release(reservation)) {
				learn(reservation.sizeOnArrival);
			}
		}
	}

	public synchronized void releaseReservedBefore(long time) {
		this.reservations.values()
			.stream()
			.filter((reservation) -> reservation.reservedAt - time < 0)
			.toList()
			.forEach(this::release);
	}

	synchronized void releaseAll() {
		List.copyOf(this.reservations.values()).forEach(this::release);
	}

	private boolean release(@Nullable Reservation reservation) {
		if (reservation == null || !this.reservations.remove(reservation.id, reservation)) {
			return false;
		}
		this.reserved -= reservation.size;
		this.budget.change(0, -reservation.size, 0);
		return true;
	}

	/**
	 * The room that is reserved for one process.
	 */
	public final class Reservation {

		private final String id;

		private final long size;

		private final long reservedAt;

		private long sizeOnArrival;

		private long arrivedAt;

		private Reservation(String id, long size, long reservedAt) {
			this.reservedAt = reservedAt;
			this.id = id;
			this.size = size;
		}

		/**
		 * Release the room if the start has ended without the process arriving.
		 */
		public void releaseIfUnused() {
			synchronized (ProcessShare.this) {
				if (this.sizeOnArrival == 0) {
					release(this);
				}
			}
		}

	}

}
