/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.processhub.diagnostics.MethodStatistics;
import io.processhub.diagnostics.ProcessLoad;
import io.processhub.diagnostics.ThreadStack;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandler;

/**
 * Finds the busy threads, the deepest mailboxes and the slowest handlers in a single pass
 * over all cells. Not thread-safe.
 */
final class LoadInspection {

	/**
	 * The running time from which a handler is listed as slow.
	 */
	private static final long SLOW_NANOS = Duration.ofMillis(200).toNanos();

	private final long now;

	private final Map<String, TypeTally> types = new TreeMap<>();

	private final Queue<ProcessLoad.Mailbox> deepest = new PriorityQueue<>(
			Comparator.comparingInt(ProcessLoad.Mailbox::depth));

	private final Map<MethodStatistics, Slow> slowest = new LinkedHashMap<>();

	private LoadInspection(long now) {
		this.now = now;
	}

	/**
	 * Inspect the cells of a supervisor.
	 * @param withStacks whether to take stack traces, each of which pauses the JVM
	 * briefly
	 */
	static ProcessLoad run(SupervisorContext context, boolean withStacks) {
		LoadInspection inspection = new LoadInspection(context.scheduler.nanoTime());
		context.cells.values().forEach(inspection::visit);
		context.stopping.forEach((id, cell) -> {
			if (context.cells.get(id) != cell) {
				inspection.visit(cell);
			}
		});
		return inspection.result(withStacks);
	}

	private void visit(Cell cell) {
		if (cell.turn() == null && cell.isEmpty()) {
			return;
		}
		synchronized (cell) {
			TypeTally type = this.types.computeIfAbsent(cell.type().currentName(), (name) -> new TypeTally(cell));
			type.waiting += cell.waiting();
			type.deepest = Math.max(type.deepest, cell.waiting());
			if (!cell.isEmpty()) {
				this.deepest
					.add(new ProcessLoad.Mailbox(cell.id, cell.type().currentName(), cell.waiting(), cell.bytes()));
				if (this.deepest.size() > ProcessLoad.LISTED) {
					this.deepest.remove();
				}
			}
			Turn turn = cell.turn();
			if (turn != null) {
				visit(turn, type);
			}
		}
	}

	private void visit(Turn turn, TypeTally type) {
		type.busyThreads += (turn.thread() != null) ? 1 : 0;
		MethodStatistics method = turn.method();
		long nanos = this.now - turn.methodStartedAt();
		if (method != null && nanos >= SLOW_NANOS) {
			type.longestNanos = Math.max(type.longestNanos, nanos);
			this.slowest.merge(method, new Slow(turn.cell().id, method, nanos, turn.thread(), 1), Slow::plus);
		}
	}

	private ProcessLoad result(boolean withStacks) {
		return new ProcessLoad(this.types.values().stream().map(TypeTally::result).toList(),
				this.deepest.stream().sorted(Comparator.comparingInt((mailbox) -> -mailbox.depth())).toList(),
				this.slowest.values()
					.stream()
					.sorted(Comparator.comparingLong((slow) -> -slow.nanos()))
					.limit(ProcessLoad.LISTED)
					.map((slow) -> slow.result(withStacks))
					.toList());
	}

	private static final class TypeTally {

		private final ProcessType type;

		private final @Nullable Bulkhead bulkhead;

		private int busyThreads;

		private int waiting;

		private int deepest;

		private long longestNanos;

		TypeTally(Cell cell) {
			this.type = cell.type();
			this.bulkhead = cell.load.bulkhead;
		}

		ProcessLoad.Type result() {
			return new ProcessLoad.Type(this.type.currentName(), this.busyThreads, this.waiting, this.deepest,
					Duration.ofNanos(this.longestNanos), this.type.maxConcurrency(),
					(this.bulkhead != null) ? this.bulkhead.waiting() : 0);
		}

	}

	private record Slow(String process, MethodStatistics method, long nanos, @Nullable Thread thread, int count) {

		Slow plus(Slow other) {
			Slow slower = (other.nanos > this.nanos) ? other : this;
			return new Slow(slower.process, this.method, slower.nanos, slower.thread, this.count + other.count);
		}

		ProcessLoad.Handler result(boolean withStack) {
			return new ProcessLoad.Handler(this.process, this.method.type(), this.method.method(),
					Duration.ofNanos(this.nanos), this.count, (this.thread != null) ? this.thread.getName() : null,
					(this.thread != null && withStack) ? ThreadStack.of(this.thread, MessageHandler.class).frames()
							: List.of());
		}

	}

}
