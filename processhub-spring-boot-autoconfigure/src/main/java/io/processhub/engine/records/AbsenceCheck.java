/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import io.processhub.ProcessUnavailableException;
import io.processhub.directory.WireFields;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.time.Backoff;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Confirms that processes do not exist before that is reported to a caller. A missing
 * record in the directory is no proof: the slot may have been lost, it may be an outdated
 * backup, or this node may be isolated without having noticed. A process is absent only
 * if every other node replies that it does not know the process, and the store has no
 * running row for it.
 * <p>
 * One round of requests is in flight at a time, and covers the ids that have accumulated
 * since the previous round.
 */
public final class AbsenceCheck {

	private static final int MAX_IDS_PER_ROUND = 1000;

	private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

	private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(5);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(100));

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final Requests requests;

	private final NodeReadiness readiness;

	private final Function<List<String>, CompletionStage<List<String>>> runningInStore;

	private final CoalescingTask rounds;

	private final Map<String, CompletableFuture<Boolean>> pending = new LinkedHashMap<>();

	public AbsenceCheck(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			Nodes nodes, Requests requests, NodeReadiness readiness,
			Function<List<String>, CompletionStage<List<String>>> runningInStore) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.requests = requests;
		this.readiness = readiness;
		this.runningInStore = runningInStore;
		this.rounds = new CoalescingTask(context.background(), "Absence check of hub '" + context.hubId() + "'",
				this::runRound);
	}

	/**
	 * Check once whether a process is absent.
	 * @return completes with {@code true} if the process was absent at some point after
	 * this call, and with {@code false} if it exists or this node currently cannot
	 * determine that
	 */
	public CompletionStage<Boolean> isAbsent(String id) {
		CompletableFuture<Boolean> result;
		synchronized (this.pending) {
			result = this.pending.computeIfAbsent(id, (key) -> new CompletableFuture<>());
		}
		this.rounds.trigger();
		return result;
	}

	/**
	 * Check processes repeatedly until each is either confirmed absent or found in the
	 * registry.
	 * @param deadline the deadline on the monotonic clock
	 * @return completes with the ids of the absent processes, or fails with a
	 * {@link ProcessUnavailableException} at the deadline
	 */
	public CompletionStage<Set<String>> awaitAbsent(Collection<String> ids, long deadline) {
		return TimeLimit.withTimeout(this.context, repeat(ids, new HashSet<>(), deadline),
				TimeLimit.remaining(this.context, deadline), () -> {
					throw undecided();
				});
	}

	private CompletionStage<Set<String>> repeat(Collection<String> ids, Set<String> absent, long deadline) {
		if (!this.nodes.cluster().quorum()) {
			return CompletableFuture.failedStage(this.context.noQuorumException(null));
		}
		if (this.context.now() - deadline > 0) {
			return CompletableFuture.failedStage(undecided());
		}
		Map<String, CompletableFuture<Boolean>> checks = new LinkedHashMap<>();
		ids.forEach((id) -> checks.put(id, isAbsent(id).toCompletableFuture()));
		return CompletableFuture.allOf(checks.values().toArray(CompletableFuture[]::new)).thenCompose((checked) -> {
			List<String> open = new ArrayList<>();
			checks.forEach((id, check) -> {
				if (check.join()) {
					absent.add(id);
				}
				else if (!isRegistered(id)) {
					open.add(id);
				}
			});
			return open.isEmpty() ? CompletableFuture.completedStage(absent)
					: this.context.retry(BACKOFF, () -> repeat(open, absent, deadline));
		});
	}

	private ProcessUnavailableException undecided() {
		return new ProcessUnavailableException(this.context.hubId(), null,
				"Hub '%s' could not determine in time whether the process exists, because a node or the store does not respond"
					.formatted(this.context.hubId()));
	}

	private CompletionStage<?> runRound() {
		Map<String, CompletableFuture<Boolean>> round = new LinkedHashMap<>();
		boolean more;
		synchronized (this.pending) {
			this.pending.entrySet()
				.stream()
				.limit(MAX_IDS_PER_ROUND)
				.forEach((entry) -> round.put(entry.getKey(), entry.getValue()));
			round.keySet().forEach(this.pending::remove);
			more = !this.pending.isEmpty();
		}
		if (more) {
			this.rounds.trigger();
		}
		CompletionStage<List<String>> absent = CompletableFuture.completedStage(List.copyOf(round.keySet()))
			.thenCompose(this::missingInDirectory)
			.thenCompose(this::unknownToOtherNodes)
			.thenCompose(this::missingInStore);
		return TimeLimit.withTimeout(this.context, absent, ROUND_TIMEOUT, List::of).whenComplete((ids, failure) -> {
			Set<String> confirmed = (failure == null && hasValidView()) ? Set.copyOf(ids) : Set.of();
			round.forEach((id, result) -> result.complete(confirmed.contains(id) && !isRegistered(id)));
		});
	}

	private CompletionStage<List<String>> missingInDirectory(List<String> ids) {
		if (ids.isEmpty() || !hasValidView()) {
			return CompletableFuture.completedStage(List.of());
		}
		return restoreRegistered(ids).thenCompose((registered) -> this.directory.read(ids))
			.thenApply((directoryReplies) -> {
				// A record that an earlier removal hides reaches the registry only later
				Set<String> found = new HashSet<>();
				directoryReplies.forEach((id, reply) -> {
					if (reply.done() && this.synchronizer.learn(id, reply) != null) {
						found.add(id);
					}
				});
				return ids.stream().filter((id) -> !found.contains(id) && !isRegistered(id)).toList();
			});
	}

	private CompletionStage<List<String>> unknownToOtherNodes(List<String> ids) {
		Cluster cluster = this.nodes.cluster();
		if (ids.isEmpty()) {
			return CompletableFuture.completedStage(ids);
		}
		List<CompletableFuture<List<String>>> replies = cluster.others()
			.stream()
			.map((node) -> cluster.member(node.id()))
			.filter(Objects::nonNull)
			.map((member) -> findOn(member, ids))
			.toList();
		return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
			.thenApply((all) -> without(ids, replies.stream().flatMap((reply) -> reply.join().stream()).toList()));
	}

	private CompletableFuture<List<String>> findOn(String member, List<String> ids) {
		return this.requests
			.ask(member, MessageKind.FIND, ids.size() * 24, PEER_TIMEOUT,
					(writer) -> writer.writeAll(ids, WireWriter::writeString))
			.thenApply((reply) -> reply.readAll(WireFields::readProcess));
	}

	private CompletionStage<List<String>> missingInStore(List<String> ids) {
		return ids.isEmpty() ? CompletableFuture.completedStage(ids)
				: this.runningInStore.apply(ids).thenApply((running) -> without(ids, running));
	}

	/**
	 * Handle the request of another node.
	 * @param request the ids of the processes that the other node cannot find
	 * @return completes with the ids that this node knows
	 */
	public CompletionStage<List<String>> requested(WireReader request) {
		return restoreRegistered(request.readAll(WireFields::readProcess));
	}

	/**
	 * Compare those of the given processes that are in the registry with the directory.
	 * This restores lost records, and applies the removals that this node has missed.
	 * @return completes with the ids that remain in the registry
	 */
	private CompletionStage<List<String>> restoreRegistered(List<String> ids) {
		List<String> registered = ids.stream().filter(this::isRegistered).toList();
		if (registered.isEmpty() || !hasValidView()) {
			return CompletableFuture.completedStage(registered);
		}
		return this.synchronizer.resolve(registered)
			.handle((directoryReplies, failure) -> registered.stream().filter(this::isRegistered).toList());
	}

	private boolean isRegistered(String id) {
		return this.registry.get(id) != null;
	}

	private boolean hasValidView() {
		return this.nodes.cluster().quorum() && !this.readiness.isRecovering();
	}

	private static List<String> without(List<String> ids, List<String> found) {
		Set<String> excluded = Set.copyOf(found);
		return ids.stream().filter((id) -> !excluded.contains(id)).toList();
	}

}
