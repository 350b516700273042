/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Runs the processes (actors) of a hub on one node: their mailboxes, timers, restarts and
 * state persistence.
 * <p>
 * {@link io.processhub.supervisor.ProcessSupervisor} is the entry point. It keeps one
 * {@code Cell} per process, and the {@code nextWork()} method of the cell determines the
 * next piece of work. A thread claims a {@code Turn} on the cell and works until nothing
 * is left to do: it starts and stops an {@code Instance}, handles messages, and persists
 * the state through the {@code StatePersistence} of the cell.
 * <p>
 * A request from another thread modifies the cell under the monitor of the cell, and
 * claims a turn if none is in progress. User code never runs under the monitor, and
 * methods that require the monitor assert that it is held.
 * <p>
 * Each field is written only by the class that declares it. A cell is a single object
 * that is split into a chain of superclasses. Data that a cell needs only temporarily is
 * kept in separate objects:
 * <ul>
 * <li>{@code Cell}, with its superclasses {@code Mailbox}, {@code CellPhase},
 * {@code CellProcess} and {@code StoppableCell}, holds the messages, the phase, the
 * assignment and any pending request to suspend or stop.</li>
 * <li>{@code TypeLoad} holds the backlog and the {@code Bulkhead} of a process type. All
 * cells of the type share it.</li>
 * <li>{@code NextStart} holds the initial state of the next instance. It exists until
 * that instance has started.</li>
 * <li>{@code Turn} holds the working thread, the current message and the messages that
 * its handler has sent. It exists while the cell has work.</li>
 * <li>{@code StatePersistence} persists the state and buffers the replies that wait for a
 * write. Every cell has one.</li>
 * <li>{@code ReminderScheduler} holds the reminders and their timer. It is created with
 * the first reminder.</li>
 * <li>{@code StopRequest} holds the stop reason and the successor of the cell. It exists
 * once a stop has been requested.</li>
 * </ul>
 */
@NullMarked
package io.processhub.supervisor;

import org.jspecify.annotations.NullMarked;
