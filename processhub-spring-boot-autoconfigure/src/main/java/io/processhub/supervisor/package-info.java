/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Running processes on a node: mailbox, timers, restarts, and saving what must outlive
 * the node.
 * <p>
 * {@link io.processhub.supervisor.ProcessSupervisor} is the entry point. It has a
 * {@code Cell} for each process, whose {@code next()} says what is to be done. A thread
 * takes a {@code Turn}, and does it until nothing is left: it starts and ends an
 * {@code Instance}, handles messages, and has states saved by its
 * {@code StatePersistence}.
 * <p>
 * Each field has one owner, and only that writes it. A cell is one object in layers, from
 * {@code Mailbox} and {@code CellPhase} to {@code Cell}; what it has only at times are
 * objects of their own: {@code NextStart}, {@code Turn}, {@code Reminding} and
 * {@code Ending}.
 * <p>
 * A request changes the cell under its lock, and takes a turn if nobody has one. No user
 * code runs under the lock, and methods that need it assert it.
 * <ul>
 * <li>{@code Cell}, with the layers {@code Mailbox}, {@code CellPhase},
 * {@code CellProcess} and {@code CellEnding} knows the messages, the phase, the
 * assignment, who waits for a move or the end. It exists always.</li>
 * <li>{@code TypeLoad} knows the backlog of a process type, and its {@code Bulkhead}. The
 * cells of the type share it.</li>
 * <li>{@code NextStart} knows what the next instance begins with. It exists until that is
 * up.</li>
 * <li>{@code Turn} knows the thread, the message at work, what its handler has sent. It
 * exists during work.</li>
 * <li>{@code StatePersistence} knows how the state is persisted, and buffers the replies
 * that wait for a write. It exists always.</li>
 * <li>{@code Reminding} knows the reminders and their timer. It exists if the process has
 * any.</li>
 * <li>{@code Ending} knows why the process stops, and who takes its place. It exists once
 * it stops.</li>
 * </ul>
 */
@NullMarked
package io.processhub.supervisor;

import org.jspecify.annotations.NullMarked;
