/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.Slots;

/**
 * This node's part of the replicated state, with one register per replicated process. A
 * register lists the nodes that hold the state (the holder set), and contains a copy of
 * the state if this node is one of them. Thread-safe.
 */
final class RegisterTable {

	private static final long MAX_EPOCH_SECOND = (1L << 32) - 2;

	private static final int TERM_BITS_PER_SECOND = 28;

	/**
	 * Exceeds the initial term of every node that has started since 2004.
	 */
	private static final long GENERATION_BASE = 3L << 58;

	private static final int TERM_BITS_PER_GENERATION = 36;

	private static final long MAX_GENERATION = (1L << 22) - 1;

	private final Predicate<String> replicatedTypes;

	private final List<Map<String, Register>> slots = new ArrayList<>(Slots.COUNT);

	private final long[] digests = new long[Slots.COUNT];

	private long highestTerm;

	/**
	 * The highest term of any deleted register. New terms must exceed it, because a node
	 * that was unreachable may still have that register.
	 */
	private long floor;

	/**
	 * Create an empty table.
	 * <p>
	 * The later a node starts, the lower its initial term. A new node may work alone
	 * before it finds the cluster, and the state that it writes in that time must lose
	 * against the cluster's state, which has higher terms. The clock is not used for
	 * anything else.
	 * @param startMillis the time at which this node started
	 * @param replicatedTypes returns whether the table may keep processes of a type
	 */
	RegisterTable(long startMillis, Predicate<String> replicatedTypes) {
		long second = Math.max(0, Math.min(startMillis / 1000, MAX_EPOCH_SECOND));
		this.highestTerm = (MAX_EPOCH_SECOND - second) << TERM_BITS_PER_SECOND;
		this.replicatedTypes = replicatedTypes;
		for (int slot = 0; slot < Slots.COUNT; slot++) {
			this.slots.add(new HashMap<>(0));
		}
	}

	synchronized long nextTerm() {
		return ++this.highestTerm;
	}

	synchronized void observeTerm(long term) {
		this.highestTerm = Math.max(this.highestTerm, term);
	}

	/**
	 * Return the lowest term of a generation of the member list. It exceeds the terms of
	 * earlier generations, whose nodes may return with older state.
	 */
	static long firstTerm(int generation) {
		return (generation > 0) ? GENERATION_BASE + (Math.min(generation, MAX_GENERATION) << TERM_BITS_PER_GENERATION)
				: 0;
	}

	synchronized long floor() {
		return this.floor;
	}

	synchronized void raiseFloor(long term) {
		this.floor = Math.max(this.floor, term);
		observeTerm(term);
	}

	synchronized RegisterReply execute(RegisterCommand command) {
		String id = command.id();
		long term = command.term();
		observeTerm(term);
		Register register = find(id);
		long promised = (register != null) ? register.promised() : this.floor;
		boolean current = register != null && promised == term;
		return switch (command.kind()) {
			case PREPARE -> prepare(id, term, (register != null) ? register : Register.EMPTY);
			case READ ->
				new RegisterReply(current, promised, null, (register != null && current) ? register.copy() : null);
			case CONFIRM -> RegisterReply.of(current, promised);
			case WRITE -> {
				StateCopy copy = Objects.requireNonNull(command.copy());
				if (register != null && current && copy.isNewerThan(register.copy())) {
					put(id, new Register(promised, register.holders(), copy));
				}
				yield RegisterReply.of(current, promised);
			}
			case PUBLISH ->
				RegisterReply.of(term >= promised && learn(id, Objects.requireNonNull(command.holders())), promised);
			case DELETE ->
				RegisterReply.of(register != null && register.term() <= term && delete(id, register), promised);
		};
	}

	private RegisterReply prepare(String id, long term, Register register) {
		long promised = Math.max(register.promised(), this.floor);
		if (term <= promised) {
			return RegisterReply.of(false, promised);
		}
		StateCopy copy = register.copy();
		put(id, new Register(term, register.holders(), copy));
		return new RegisterReply(true, term, register.holders(), (copy != null) ? copy.header() : null);
	}

	/**
	 * Store a holder set unless a newer one is known. A local copy of the state from an
	 * earlier term is dropped, which is safe because a set is published only after its
	 * holders have the state.
	 * @return {@code false} if the type of the process is not replicated
	 */
	synchronized boolean learn(String id, HolderSet holders) {
		if (!this.replicatedTypes.test(holders.type())) {
			return false;
		}
		observeTerm(holders.term());
		Register register = Objects.requireNonNullElse(find(id), Register.EMPTY);
		if (holders.term() > register.term()) {
			StateCopy copy = register.copy();
			put(id, new Register(Math.max(register.promised(), holders.term()), holders,
					(copy != null && copy.term() >= holders.term()) ? copy : null));
		}
		return true;
	}

	/**
	 * Store the final state of a suspended instance in the local copy, if that copy was
	 * written by the same instance ({@code session}) and has a lower sequence number.
	 * Unlike a {@code WRITE} command, this succeeds even if this node has promised a
	 * higher term in the meantime.
	 */
	synchronized void advance(String id, long session, long sequence, byte @Nullable [] state) {
		Register register = find(id);
		StateCopy copy = (register != null) ? register.copy() : null;
		if (register != null && copy != null && copy.session() == session && copy.sequence() < sequence) {
			put(id, new Register(register.promised(), register.holders(),
					StateCopy.of(copy.term(), session, sequence, state)));
		}
	}

	synchronized @Nullable Register find(String id) {
		return this.slots.get(Slots.of(id)).get(id);
	}

	/**
	 * Delete a register unless it has changed.
	 * @param expected the register as the caller has seen it
	 * @return whether the register was deleted
	 */
	synchronized boolean delete(String id, Register expected) {
		if (find(id) != expected) {
			return false;
		}
		int slot = Slots.of(id);
		this.slots.get(slot).remove(id);
		this.digests[slot] -= digest(id, expected);
		this.floor = Math.max(this.floor, expected.promised());
		return true;
	}

	private void put(String id, Register register) {
		int slot = Slots.of(id);
		Register before = this.slots.get(slot).put(id, register);
		this.digests[slot] += digest(id, register) - digest(id, before);
	}

	private static long digest(String id, @Nullable Register register) {
		return (register != null && register.term() > 0) ? Slots.digest(id, register.term()) : 0;
	}

	/**
	 * Return the digest over the holder sets of each slot.
	 */
	synchronized long[] digests() {
		return this.digests.clone();
	}

	synchronized boolean hasHolderSets() {
		return this.slots.stream()
			.flatMap((slot) -> slot.values().stream())
			.anyMatch((register) -> register.holders() != null);
	}

	synchronized Map<String, Register> snapshot(int slot) {
		return new HashMap<>(this.slots.get(slot));
	}

	/**
	 * Visit all registers without holding the lock.
	 */
	void forEach(BiConsumer<String, Register> action) {
		for (int slot = 0; slot < Slots.COUNT; slot++) {
			snapshot(slot).forEach(action);
		}
	}

	/**
	 * The knowledge of one node about the replicated state of one process.
	 *
	 * @param promised the highest term that the node has promised
	 * @param holders the newest holder set, or {@code null} if none is known
	 * @param copy the copy on the node, or {@code null} if the node holds none
	 */
	record Register(long promised, @Nullable HolderSet holders, @Nullable StateCopy copy) {

		static final Register EMPTY = new Register(0, null, null);

		long term() {
			return (this.holders != null) ? this.holders.term() : 0;
		}

	}

}
