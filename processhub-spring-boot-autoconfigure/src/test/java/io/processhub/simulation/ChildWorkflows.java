/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.SendOptions;
import io.processhub.StopOptions;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;
import io.processhub.process.RequestOptions;
import io.processhub.state.ProcessResult;
import io.processhub.state.Reminders;
import io.processhub.state.SnapshotFormat;

/**
 * A workload of parents that complete with the result of their child, and of callers that
 * wait for both. Two parents share a child, and some children are stopped. Checks that
 * all requests and waits end, and only with committed results.
 */
final class ChildWorkflows {

	static final String TYPE = "relative";

	private static final String HUB = "sim";

	private final List<Wait> waits = new ArrayList<>();

	private final Map<String, String> childByParent = new LinkedHashMap<>();

	private final Set<String> stopped = new HashSet<>();

	private final SimulatedCluster cluster;

	private int values;

	ChildWorkflows(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	Object newProcess() {
		return new Relative();
	}

	void act(SimulatedMember member, RandomStream random) {
		String parent = TYPE + "-parent-" + this.childByParent.size();
		String child = TYPE + "-child-" + this.childByParent.size() / 2;
		this.childByParent.put(parent, child);
		member.hub().send(parent, child, SendOptions.durable());
		for (String id : List.of(parent, child)) {
			this.waits.add(new Wait(member, id, member.hub().reference(id).result(String.class, Duration.ofDays(1))));
		}
		if (random.chance(0.1)) {
			this.stopped.add(child);
			member.later(random.nanosBetween(0, 2_000_000), () -> {
				if (member.isUp()) {
					member.hub().stop(List.of(child), StopOptions.defaults());
				}
			});
		}
	}

	void check() {
		this.childByParent.forEach((parent, child) -> {
			String result = committedResult(parent);
			require(this.cluster.store().reliableMessages().countRequests(HUB, parent) == 0,
					parent + " still waits for " + child);
			require(result == null || this.stopped.contains(child) || result.equals(committedResult(child)),
					"%s got %s, which is not the result of %s".formatted(parent, result, child));
		});
		for (Wait wait : this.waits) {
			if (wait.member().isUp() && !this.stopped.contains(wait.id())) {
				String seen = wait.result().isCompletedExceptionally() ? wait.result().toString()
						: wait.result().getNow(null);
				String committed = committedResult(wait.id());
				require(Objects.equals(seen, committed), "a caller on %s got %s from %s, whose result is %s"
					.formatted(wait.member().name(), seen, wait.id(), committed));
			}
		}
	}

	private @Nullable String committedResult(String id) {
		ProcessResult result = ProcessResult.of(reminders(id));
		return (result != null) ? result.text().strip().replace("\"", "") : null;
	}

	private Reminders reminders(String id) {
		return SnapshotFormat.fromColumns(this.cluster.store().state(HUB, id)).reminders();
	}

	private static void require(boolean condition, String problem) {
		if (!condition) {
			throw new Violation("D11", problem);
		}
	}

	private record Wait(SimulatedMember member, String id, CompletableFuture<String> result) {
	}

	/**
	 * A parent or a child.
	 */
	final class Relative {

		private final RandomStream random = ChildWorkflows.this.cluster.world().random(Concern.HANDLERS);

		@OnMessage
		void startChild(String child, ProcessContext context) {
			context.request(child, this.random.nextInt(4000), RequestOptions.named("child").untilComplete());
		}

		@OnMessage
		void begin(Integer millis, ProcessContext context) {
			context.remind("finish", Duration.ofMillis(millis), true);
		}

		@OnMessage
		void finish(Boolean due, ProcessContext context) {
			context.complete("value " + ChildWorkflows.this.values++);
			Assert.state(ChildWorkflows.this.cluster.isQuiet() || this.random.chance(0.8), "After the completion");
		}

		@OnReply
		void replied(Integer request, String result, ProcessContext context) {
			context.complete(result);
		}

		@OnFailure
		void failed(Integer request, RequestFailure failure, ProcessContext context) {
			context.complete(failure.message());
		}

	}

}
