/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.memory.MemoryBudget;
import io.processhub.state.EncodedState;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.OversizedStates;
import io.processhub.wire.WireReader;

/**
 * Reassembles a state that another node sends in parts because it is too large for the
 * directory. The complete state is then <em>staged</em>: it is kept in memory until its
 * process starts. Thread-safe.
 *
 * @see StatePartSender
 */
public final class StatePartReceiver {

	/**
	 * The interval at which a transfer is checked for progress. A transfer that has
	 * received nothing since the previous check is discarded, 30 to 60 seconds after its
	 * last part.
	 */
	private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

	private final HubContext context;

	private final OversizedStates states;

	private final MemoryBudget memory;

	private final Map<String, Assembly> assemblies = new HashMap<>();

	public StatePartReceiver(HubContext context, OversizedStates states, MemoryBudget memory) {
		this.context = context;
		this.states = states;
		this.memory = memory;
	}

	/**
	 * Accept a part. A part that has arrived before is acknowledged again.
	 * @return an empty string, or the reason why the state is refused
	 */
	public synchronized String receive(WireReader request) {
		StatePart part = StatePart.readFrom(request);
		Assembly assembly = this.assemblies.get(part.id());
		if (part.offset() == 0 && (assembly == null || assembly.token != part.token())) {
			this.assemblies.remove(part.id());
			if (!hasRoom(part)) {
				return "the memory-limit of %s leaves no room for %d bytes".formatted(this.context.node(),
						part.total());
			}
			assembly = new Assembly(part);
			this.assemblies.put(part.id(), assembly);
			expireLater(part.id(), assembly);
		}
		if (assembly == null || assembly.token != part.token() || assembly.total != part.total()
				|| part.offset() > assembly.received) {
			return "%s has not received the preceding parts".formatted(this.context.node());
		}
		if (part.offset() == assembly.received) {
			append(assembly, part);
		}
		return "";
	}

	private boolean hasRoom(StatePart part) {
		long held = this.states.stagedBytesExcept(part.id())
				+ this.assemblies.values().stream().mapToLong(Assembly::heldBytes).sum();
		int limit = this.states.handoverLimit();
		return part.total() <= limit && held + part.total() <= Math.max(limit, this.memory.limit());
	}

	private void append(Assembly assembly, StatePart part) {
		byte[] bytes = assembly.bytes;
		if (bytes == null) {
			return;
		}
		EncodedState content = part.content();
		System.arraycopy(content.bytes(), 0, bytes, part.offset(), content.bytes().length);
		if (part.isLast()) {
			this.states.stage(part.id(), part.token(), SnapshotFormat.read(part.reminders())
				.withState(new EncodedState(content.encoding(), content.version(), bytes)));
			assembly.bytes = null;
		}
		assembly.received = part.end();
	}

	private void expireLater(String id, Assembly assembly) {
		int received = assembly.received;
		this.context.later(IDLE_TIMEOUT, () -> expire(id, assembly, received));
	}

	private synchronized void expire(String id, Assembly assembly, int receivedBefore) {
		if (assembly.received == receivedBefore) {
			this.assemblies.remove(id, assembly);
		}
		else {
			expireLater(id, assembly);
		}
	}

	private static final class Assembly {

		private final long token;

		private final int total;

		/**
		 * The bytes received so far, or {@code null} once the state is complete and has
		 * been passed on for the start of its process.
		 */
		private byte @Nullable [] bytes;

		private int received;

		Assembly(StatePart first) {
			this.token = first.token();
			this.total = first.total();
			this.bytes = new byte[first.total()];
		}

		long heldBytes() {
			return (this.bytes != null) ? this.total : 0;
		}

	}

}
