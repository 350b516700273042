/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessError.Reason;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.events.HookEvents;
import io.processhub.engine.lifecycle.StartOutcome.Failed;
import io.processhub.engine.placement.Loads;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.time.Backoff;
import io.processhub.wire.WireReader;

/**
 * Starts processes on the nodes that the distribution strategy chooses. Sends each node
 * its part of the request, and retries the parts that failed because a node was lost.
 */
public final class Starter {

	private static final int BATCH = 16_384;

	private static final int MAX_HOPS = 3;

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(20));

	/**
	 * How long before its deadline a start stops waiting for a node with the required
	 * labels, so that it can report the missing labels instead of a timeout.
	 */
	private static final Duration LAST_ATTEMPT = Duration.ofMillis(200);

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final HookEvents events;

	private final Loads loads;

	private final NodeReadiness readiness;

	private final LocalStart localStart;

	private final StartErrors startErrors;

	private final SupersededStarts superseded;

	public Starter(HubContext context, Nodes nodes, Requests requests, HookEvents events, Loads loads,
			NodeReadiness readiness, LocalStart localStart, StartErrors startErrors, DirectoryClient directory) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.events = events;
		this.loads = loads;
		this.readiness = readiness;
		this.localStart = localStart;
		this.startErrors = startErrors;
		this.superseded = new SupersededStarts(context, directory);
	}

	/**
	 * Start processes on their target nodes.
	 * @param deadline the deadline on the monotonic clock
	 * @return the outcomes by process id
	 */
	CompletionStage<Map<String, StartOutcome>> start(ProcessStartRequest startRequest, long deadline) {
		return this.superseded.markAfter(startRequest.token(), distribute(startRequest, deadline), deadline);
	}

	private CompletionStage<Map<String, StartOutcome>> distribute(ProcessStartRequest startRequest, long deadline) {
		Map<HubNode, List<StoredSpec>> byTarget = new LinkedHashMap<>();
		Map<String, StartOutcome> outcomes = new HashMap<>(startRequest.specs().size() * 2);
		Cluster cluster = this.loads.batch();
		List<StoredSpec> unplaced = new ArrayList<>();
		for (StoredSpec spec : startRequest.specs()) {
			HubNode target = cluster.target(spec);
			Failed stopped = this.localStart.findStop(spec, startRequest);
			if (stopped != null) {
				outcomes.put(spec.id(), stopped);
			}
			else if (target == null && cluster.isAbsent(spec)) {
				outcomes.put(spec.id(), new Failed(this.startErrors.absent(spec, cluster)));
			}
			else if (target == null && cluster.lacks(cluster.labels(spec)) && !mayWait(startRequest, deadline)) {
				outcomes.put(spec.id(), new Failed(this.startErrors.missingLabels(spec, cluster)));
			}
			else if (target == null) {
				unplaced.add(spec);
			}
			else {
				byTarget.computeIfAbsent(target, (node) -> new ArrayList<>()).add(spec);
			}
		}
		List<CompletableFuture<?>> parts = new ArrayList<>();
		if (!unplaced.isEmpty()) {
			parts.add(retry(startRequest.withSpecs(unplaced), deadline,
					"Hub '%s' has no node to run it on%s".formatted(this.context.hubId(),
							cluster.describeInactive(List.of(), List.of()).map(". "::concat).orElse("")))
				.thenAccept((part) -> putAll(outcomes, part))
				.toCompletableFuture());
		}
		byTarget.forEach((target, specs) -> {
			if (startRequest.hops() > 0 && !target.equals(this.context.node())) {
				this.events.forwarded(target, ids(specs));
			}
			for (int from = 0; from < specs.size(); from += BATCH) {
				List<StoredSpec> batch = specs.subList(from, Math.min(from + BATCH, specs.size()));
				parts.add(startOn(target, startRequest.withSpecs(batch), deadline)
					.thenAccept((part) -> putAll(outcomes, part))
					.toCompletableFuture());
			}
		});
		return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
			.thenCompose((all) -> retryUnavailable(startRequest, outcomes, deadline));
	}

	/**
	 * Return whether a start may wait for a node with the required labels to join. Two
	 * kinds of request never wait:
	 * <ul>
	 * <li>A request from {@code ProcessCommands.startWithRetries}, because it is retried
	 * anyway and must not delay application startup.</li>
	 * <li>The activation of passivated processes, because waiting would delay the
	 * reminders of other processes.</li>
	 * </ul>
	 */
	private boolean mayWait(ProcessStartRequest startRequest, long deadline) {
		return !startRequest.retrying() && !startRequest.activating()
				&& TimeLimit.remaining(this.context, deadline).compareTo(LAST_ATTEMPT) > 0;
	}

	/**
	 * Retry the start of the processes that failed because a node was lost or did not
	 * reply. The retry has the same request token, by which the directory recognizes the
	 * processes that this request has already claimed.
	 */
	private CompletionStage<Map<String, StartOutcome>> retryUnavailable(ProcessStartRequest startRequest,
			Map<String, StartOutcome> outcomes, long deadline) {
		List<StoredSpec> unavailable = new ArrayList<>();
		String why = null;
		for (StoredSpec spec : startRequest.specs()) {
			if (outcomes.get(spec.id()) instanceof Failed failed && failed.error().reason() == Reason.UNAVAILABLE) {
				unavailable.add(spec);
				why = failed.error().message();
			}
		}
		if (startRequest.hops() > 0 || unavailable.isEmpty()) {
			return CompletableFuture.completedStage(outcomes);
		}
		return retryInDoubt(startRequest.withSpecs(unavailable), deadline, why).thenApply((part) -> {
			putAll(outcomes, part);
			return outcomes;
		});
	}

	private static void putAll(Map<String, StartOutcome> outcomes, Map<String, StartOutcome> part) {
		synchronized (outcomes) {
			outcomes.putAll(part);
		}
	}

	private CompletionStage<Map<String, StartOutcome>> startOn(HubNode target, ProcessStartRequest startRequest,
			long deadline) {
		if (target.equals(this.context.node())) {
			return this.localStart.start(startRequest, deadline);
		}
		String member = this.nodes.cluster().member(target.id());
		Duration left = TimeLimit.remaining(this.context, deadline);
		if (member == null || left.isNegative() || left.isZero()) {
			return retry(startRequest, deadline, "Node %s has left".formatted(target));
		}
		return this.requests
			.ask(member, MessageKind.START, startRequest.size() * 48, left,
					(writer) -> startRequest.writeTo(writer, left.toMillis() * 9 / 10))
			.thenApply(StartOutcome::readAll)
			.handle((outcomes, failure) -> (failure == null)
					? CompletableFuture.<Map<String, StartOutcome>>completedStage(outcomes)
					: retryInDoubt(startRequest, deadline, FailureCode.unwrap(failure).getMessage()))
			.thenCompose((stage) -> stage);
	}

	/**
	 * Retry a start that may have taken effect, or may still do so.
	 */
	private CompletionStage<Map<String, StartOutcome>> retryInDoubt(ProcessStartRequest startRequest, long deadline,
			@Nullable String why) {
		this.superseded.attemptFailed(startRequest);
		return retry(startRequest, deadline, why);
	}

	private CompletionStage<Map<String, StartOutcome>> retry(ProcessStartRequest startRequest, long deadline,
			@Nullable String why) {
		boolean tooLate = this.context.now() + BACKOFF.maxDelay().toNanos() - deadline >= 0;
		if (tooLate || startRequest.hops() > 0) {
			return CompletableFuture.completedStage(this.startErrors.fail(startRequest.specs(),
					tooLate ? Reason.TIMEOUT : Reason.UNAVAILABLE, String.valueOf(why)));
		}
		return this.context.retry(BACKOFF, () -> startWhenCertain(startRequest, deadline));
	}

	/**
	 * Start processes once this node's view of the cluster is current. This waits just
	 * after a network partition has healed, because the nodes that this node has rejoined
	 * do not know yet which processes were stopped here during the partition.
	 */
	private CompletionStage<Map<String, StartOutcome>> startWhenCertain(ProcessStartRequest startRequest,
			long deadline) {
		return this.readiness.whenViewCurrent(TimeLimit.remaining(this.context, deadline))
			.handle((certain, failure) -> (failure == null) ? distribute(startRequest, deadline)
					: CompletableFuture.completedStage(this.startErrors.fail(startRequest.specs(), Reason.TIMEOUT,
							String.valueOf(FailureCode.unwrap(failure).getMessage()))))
			.thenCompose((stage) -> stage);
	}

	/**
	 * Handle a start request from another node: start the processes here, or forward the
	 * request if they belong on other nodes.
	 * @return the outcomes by process id
	 */
	public CompletionStage<Map<String, StartOutcome>> requested(WireReader request) {
		long deadline = this.context.now() + Frame.readTimeout(request).toNanos();
		ProcessStartRequest startRequest = ProcessStartRequest.readFrom(request);
		Cluster cluster = this.nodes.cluster();
		boolean misplaced = startRequest.hops() < MAX_HOPS && startRequest.specs()
			.stream()
			.anyMatch((spec) -> cluster.target(spec) != null
					&& !this.loads.isStillValidTarget(cluster, spec, cluster.view().local()));
		return misplaced ? distribute(startRequest.forwarded(), deadline)
				: this.localStart.start(startRequest, deadline);
	}

	private static Supplier<List<String>> ids(List<StoredSpec> specs) {
		return () -> specs.stream().map(StoredSpec::id).toList();
	}

}
