/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import reactor.core.publisher.Mono;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.SendOptions;
import io.processhub.process.TaskContext;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;

/**
 * A workload of tasks whose first attempt ends only by its timeout or by a deletion.
 * Checks that a deleted task neither starts nor continues, unless a fault may have
 * delayed the announcement.
 */
final class HungTasks {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	/**
	 * For the key of each task whose deletion has completed, when the deletion began.
	 */
	private final Map<String, Long> deleted = new HashMap<>();

	private final SimulatedCluster cluster;

	private int numbers;

	HungTasks(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	ProcessType queueType(SimulatedMember member) {
		return new TaskType("hung", String.class, HandlerMethod.NONE, (task, context) -> {
			watch(member, context);
			return (context.attempt() == 1) ? Mono.never().toFuture() : null;
		}, 2, Duration.ZERO, (task) -> "", TIMEOUT).queueType(null);
	}

	private void watch(SimulatedMember member, TaskContext attempt) {
		if (attempt.isCancelled()) {
			return;
		}
		Long since = this.deleted.get(attempt.idempotencyKey());
		if (since != null) {
			// Faults are sampled, so only a later sample shows whether there is one now
			member.later(Duration.ofSeconds(1).toNanos(), () -> {
				if (this.cluster.calmMillis() > this.cluster.world().millis() - since + 1000) {
					this.cluster.ledger()
						.violated("D12",
								"the deleted task %s ran on %s".formatted(attempt.idempotencyKey(), member.name()));
				}
			});
		}
		else if (attempt.attempt() == 1) {
			member.later(Duration.ofMillis(250).toNanos(), () -> watch(member, attempt));
		}
	}

	void act(SimulatedMember member, RandomStream random, DeletionsPlan plan) {
		List<MessageInfo> waiting = this.cluster.store()
			.reliableMessages()
			.listOf(member.hub().hubId(), MessageStatus.WAITING, TaskType.PREFIX + "hung:", 0, 10);
		if (waiting.isEmpty()) {
			for (int i = 0; i < 5; i++) {
				member.hub().submit("hang", SendOptions.durable().key("hung-" + this.numbers++));
			}
			return;
		}
		MessageInfo task = waiting.get(random.nextInt(waiting.size()));
		long began = this.cluster.world().millis();
		plan.delete(member, task.id()).thenAccept((existed) -> {
			if (existed) {
				this.deleted.put(task.key(), began);
			}
		});
	}

}
