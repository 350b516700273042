/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.cluster.PayloadCodec;
import io.processhub.memory.SizeLimit;
import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;

/**
 * Handles states that are too large for the directory. When a node shuts down, such a
 * state is serialized with a higher limit and sent directly to the next owner, where it
 * is staged until the process starts. Thread-safe.
 * <p>
 * The handover loses at least the changes since the last backup in these cases:
 * <ul>
 * <li>The serialized state exceeds both 32 MB and twice the threshold for the heap that
 * oversized state may use. The state can reach that size between two measurements.</li>
 * <li>No other node can run the process, or the instance is abandoned.</li>
 * <li>The migration strategy is a hot swap without a handover.</li>
 * <li>The transfer does not finish within the shutdown timeout.</li>
 * <li>The next owner has no room for the state, or already runs another replica of the
 * process.</li>
 * </ul>
 */
public final class OversizedStates {

	private static final int MAX_GROWTH = 512 << 20;

	/**
	 * How long a state that another node has sent is kept if its process does not start
	 * on this node.
	 */
	private static final Duration RETENTION = Duration.ofMinutes(2);

	private final SupervisorContext context;

	/**
	 * Allows only one state to be serialized at a time, because serialization temporarily
	 * needs several times the size of the state.
	 */
	private final Semaphore serializing = new Semaphore(1);

	private final Map<String, Staged> staged = new HashMap<>();

	OversizedStates(SupervisorContext context) {
		this.context = context;
	}

	/**
	 * Return the total heap size, in bytes, that oversized states may reach before their
	 * processes refuse messages that enlarge them.
	 */
	long growthLimit() {
		return Math.min(this.context.memory.limit() / 3, MAX_GROWTH);
	}

	/**
	 * Return the maximum size of a serialized state that is handed over. It is higher
	 * than the growth limit, because the last accepted message may have exceeded that
	 * limit, and because the serialized form may be larger than the objects.
	 */
	public int handoverLimit() {
		return (int) (2 * Math.max(growthLimit(), PayloadCodec.MAX_SIZE));
	}

	/**
	 * Serialize a state with the size limit raised to {@link #handoverLimit()}. Runs
	 * application code.
	 */
	StateCapture capture(Cell cell, RetainedState retained) {
		this.serializing.acquireUninterruptibly();
		try {
			EncodedState state = SizeLimit.raisedTo(handoverLimit(),
					() -> retained.encode(cell.type().serializer(this.context.codec)));
			return new StateCapture(cell.persistence().snapshot(state), null);
		}
		catch (Throwable ex) {
			InstanceCallbacks.restoreInterrupt(ex);
			return new StateCapture(null, ex);
		}
		finally {
			this.serializing.release();
		}
	}

	/**
	 * Return the total size in bytes of the received states that wait for their processes
	 * to start, not counting the state of the given process.
	 */
	public synchronized long stagedBytesExcept(String id) {
		return this.staged.entrySet()
			.stream()
			.filter((entry) -> !entry.getKey().equals(id))
			.mapToLong((entry) -> entry.getValue().size())
			.sum();
	}

	/**
	 * Keep a snapshot for the next instance of a process on this node.
	 * @param token the token of the only assignment that may start with the snapshot
	 */
	public void stage(String id, long token, Snapshot snapshot) {
		EncodedState state = snapshot.state();
		Assert.notNull(state, "'snapshot' must have a state");
		// Let the expiry timer refer to a separate key, so that it does not keep the
		// snapshot from being garbage collected
		Object key = new Object();
		synchronized (this) {
			this.staged.put(id, new Staged(key, token, snapshot, state.bytes().length));
		}
		this.context.scheduler.schedule(RETENTION, () -> expire(id, key));
	}

	private synchronized void expire(String id, Object key) {
		this.staged.computeIfPresent(id, (same, entry) -> (entry.key() == key) ? null : entry);
	}

	/**
	 * Remove and return the snapshot that {@link #stage} has kept for the assignment with
	 * the given token, or {@code null} if there is none.
	 */
	synchronized @Nullable Snapshot take(String id, long token) {
		Staged entry = this.staged.get(id);
		if (entry == null || entry.token() != token) {
			return null;
		}
		this.staged.remove(id);
		return entry.snapshot();
	}

	private record Staged(Object key, long token, Snapshot snapshot, int size) {

	}

}
