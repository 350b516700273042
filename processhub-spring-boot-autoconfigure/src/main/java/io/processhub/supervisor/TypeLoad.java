/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;

import io.processhub.diagnostics.MessageStatistics;
import io.processhub.diagnostics.MethodStatistics;
import io.processhub.memory.MemoryBudget;
import io.processhub.memory.ProcessShare;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.supervisor.persistence.PersistenceContext;
import io.processhub.work.GroupedTask;

/**
 * The number of queued messages, the concurrency limit (bulkhead) and the handler
 * statistics of one process type on this node. Thread-safe.
 */
final class TypeLoad {

	/**
	 * The number of messages in the mailboxes of the type.
	 */
	final LongAdder waiting = new LongAdder();

	/**
	 * The share of the memory budget for the queues of the type.
	 */
	final MemoryBudget memory;

	/**
	 * The share of the budget for active processes.
	 */
	final ProcessShare share;

	/**
	 * Runs application code on the workers, in the task group of the type.
	 */
	final Executor workers;

	final PersistenceContext persistence;

	final @Nullable Bulkhead bulkhead;

	final ConnectionShare connections = new ConnectionShare();

	private final String name;

	private final MessageStatistics statistics;

	/**
	 * The handler statistics, keyed by the signature of an interface method or by the
	 * class of a message.
	 */
	private final Map<Object, MethodStatistics> methods = new ConcurrentHashMap<>();

	/**
	 * The time at which a call last missed its deadline, if any has.
	 */
	private volatile @Nullable Long missedAt;

	TypeLoad(SupervisorContext context, ProcessType type) {
		this.name = type.currentName();
		this.memory = context.memory.share(type.currentName());
		this.share = context.processMemory.share(type);
		this.workers = GroupedTask.executor(this, context::execute);
		this.persistence = context.persistence.with(this.workers, this.memory);
		this.statistics = context.statistics;
		this.bulkhead = (type.maxConcurrency() > 0) ? new Bulkhead(context, this, type) : null;
	}

	MethodStatistics statisticsOf(Object message) {
		if (message instanceof MessageNames.Named named) {
			return this.statistics.of(this.name, named.messageName());
		}
		Object key = (message instanceof MethodInvocation) ? message.toString() : message.getClass();
		MethodStatistics method = this.methods.get(key);
		if (method == null) {
			method = this.statistics.of(this.name, MessageNames.of(message));
			if (this.methods.size() < MessageStatistics.MAX_METHODS) {
				this.methods.put(key, method);
			}
		}
		return method;
	}

	/**
	 * Return whether a call should be dropped because its reply would miss the deadline.
	 * <p>
	 * Dropping only expired calls is not enough. Under sustained overload, the next call
	 * in a mailbox is always close to its deadline, so every reply would be late. A call
	 * is therefore dropped shortly before its deadline if the type has a backlog and has
	 * recently missed a deadline. The backlog must take longer than the remaining time of
	 * the call, and that time must be less than a tenth of the timeout or less than twice
	 * the expected duration of the handler.
	 * @param handlerNanos the expected duration of the handler
	 */
	boolean isTooLate(Envelope call, long now, long handlerNanos) {
		long timeout = call.timeout();
		long remaining = call.deadline() - now;
		if (timeout == 0 || remaining >= timeout / 2) {
			return false;
		}
		Long missed = this.missedAt;
		boolean late = remaining < 0
				|| (missed != null && now - missed < timeout && remaining < Math.max(timeout / 10, 2 * handlerNanos)
						&& (double) this.waiting.sum() * handlerNanos > remaining);
		if (late) {
			this.missedAt = now;
		}
		return late;
	}

	/**
	 * Record that the handler of a message has ended, and whether the message has missed
	 * its deadline.
	 */
	void handled(Envelope envelope, long now) {
		if (envelope.isExpired(now)) {
			this.missedAt = now;
		}
	}

}
