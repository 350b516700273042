/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.database;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.PeriodicTask;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.store.StateSave;
import io.processhub.store.StoredState;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.wire.WireReader;

/**
 * Detects that this node cannot reach the store while other nodes can, and announces this
 * so that stored processes are placed elsewhere.
 * <p>
 * When requests to the store lag, the node probes the store once a second. If the probes
 * fail too, it asks a few other nodes to probe. It hands over its stored processes only
 * if one of those nodes succeeds, so an outage of the store itself moves nothing. It
 * accepts stored processes again once its own probes have succeeded for several seconds.
 * <p>
 * A probe is a write that matches no row, because a node that can only read the store,
 * for example from a standby, cannot run stored processes either.
 */
public final class StoreReachability {

	private static final Log logger = EscapingLog.of(StoreReachability.class);

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	/**
	 * How long this node waits before it hands over its stored processes, once another
	 * node has reported that it can reach the store. This node's own probes must keep
	 * failing for that time.
	 */
	private static final Duration FAILOVER_DELAY = Duration.ofSeconds(2);

	/**
	 * The delay that replaces {@link #FAILOVER_DELAY} if the other nodes could not reach
	 * the store either. It is longer because nodes reconnect at different times when an
	 * outage ends: a connection pool backs off, and a request on an unresponsive
	 * connection takes ten seconds to time out.
	 */
	private static final Duration FAILOVER_DELAY_AFTER_OUTAGE = Duration.ofSeconds(15);

	/**
	 * How many probes in a row must succeed before this node takes stored processes
	 * again.
	 */
	private static final int PROBES_TO_RECOVER = 5;

	private static final int MAX_PEERS = 3;

	private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);

	/**
	 * The write that a probe sends. It matches no row, because no process id begins with
	 * a space.
	 */
	private static final StateSave PROBE = new StateSave(" probe", 0, 0, StoredState.NONE);

	private final HubContext context;

	private final Nodes nodes;

	private final Requests requests;

	private final NodeReadiness readiness;

	private final StoreAccess store;

	private final Runnable handOver;

	private final List<String> storedTypes;

	private @Nullable CompletableFuture<Boolean> probe;

	/**
	 * The start time of the first probe that has not succeeded, or {@code null} if a
	 * write has succeeded since.
	 */
	private @Nullable Long failingSince;

	/**
	 * The time at which to hand over the stored processes if other nodes can reach the
	 * store, or {@code null} if they have not been asked since the probes began to fail.
	 */
	private @Nullable Long failoverAt;

	private int successes;

	private int rounds;

	/**
	 * The member that has last reported that it reaches the store.
	 */
	private volatile @Nullable String lastSuccessfulPeer;

	private volatile boolean failedOver;

	/**
	 * Create a new {@code StoreReachability}.
	 * @param handOver hands the stored processes of this node over to others; called
	 * repeatedly while it cannot reach the store
	 */
	public StoreReachability(HubContext context, Nodes nodes, Requests requests, NodeReadiness readiness,
			StoreAccess store, Runnable handOver) {
		this.context = context;
		this.nodes = nodes;
		this.requests = requests;
		this.readiness = readiness;
		this.store = store;
		this.handOver = handOver;
		this.storedTypes = context.types()
			.values()
			.stream()
			.filter((type) -> store.isPresent() && type.isStored())
			.map(ProcessType::name)
			.toList();
	}

	/**
	 * Watch the store until the hub stops.
	 */
	public void start() {
		if (!this.storedTypes.isEmpty()) {
			new PeriodicTask(this.context, this.readiness, "check its process store", this::check).start(INTERVAL);
		}
	}

	private CompletionStage<?> check() {
		boolean failing = isFailing();
		if (this.failedOver && hasRecovered(failing)) {
			this.failedOver = false;
			logger.info("Hub '%s' on %s reaches its process store again, and takes stored processes"
				.formatted(this.context.hubId(), this.context.node()));
			return this.nodes.announceTypesWithoutStore(List.of());
		}
		if (failing || this.failedOver || this.store.lag().compareTo(INTERVAL) >= 0) {
			probe();
		}
		if (this.failedOver) {
			return CompletableFuture.runAsync(this::handOver, this.context.background());
		}
		return failing ? askPeers().thenCompose(this::failOverIfDue) : CompletableFuture.completedStage(null);
	}

	private synchronized boolean isFailing() {
		if (this.failingSince != null && this.store.hasWrittenSince(this.failingSince)) {
			clearFailure();
		}
		return this.failingSince != null;
	}

	private synchronized void clearFailure() {
		this.failingSince = null;
		this.failoverAt = null;
	}

	private synchronized boolean hasRecovered(boolean failing) {
		this.successes = failing ? 0 : this.successes + 1;
		return this.successes >= PROBES_TO_RECOVER;
	}

	/**
	 * Probe the store, unless a probe is in flight already.
	 * @return completes with whether the probe has succeeded
	 */
	public CompletionStage<Boolean> probe() {
		if (this.storedTypes.isEmpty()) {
			return CompletableFuture.completedStage(false);
		}
		CompletableFuture<Boolean> result = new CompletableFuture<>();
		synchronized (this) {
			if (this.probe != null && !this.probe.isDone()) {
				return this.probe;
			}
			this.probe = result;
			this.failingSince = Objects.requireNonNullElse(this.failingSince, this.context.now());
		}
		CompletableFuture.runAsync(this::sendProbe, this.store.executor()).whenCompleteAsync((done, failure) -> {
			if (failure == null) {
				clearFailure();
			}
			result.complete(failure == null);
		}, this.context.background());
		return result;
	}

	private void sendProbe() {
		StoreAccess.Request<?> request = (store) -> store.save(this.context.hubId(), List.of(PROBE));
		if (this.failedOver) {
			// This node has handed over its stored processes and sends no more saves. Let
			// the probe count towards the lag instead, so that the health indicator still
			// reports the outage
			this.store.execute(RequestKind.WRITE, request);
		}
		else {
			this.store.executeUntracked(request);
		}
	}

	/**
	 * Ask a few nodes whether they can reach the store: the last one that could, and a
	 * rotating selection of others. If only failing nodes were asked, the failure would
	 * look like a general outage.
	 * @return completes with whether any of them can reach the store
	 */
	private CompletionStage<Boolean> askPeers() {
		Cluster cluster = this.nodes.cluster();
		if (!this.readiness.mayAct()) {
			return CompletableFuture.completedStage(false);
		}
		List<HubNode> peers = new ArrayList<>(cluster.view().targets());
		peers.removeIf((node) -> cluster.isHere(node) || this.storedTypes.stream()
			.noneMatch((type) -> cluster.knows(node, type) && !cluster.topology().lacksStore(node, type)));
		Collections.rotate(peers, this.rounds++);
		String preferred = this.lastSuccessfulPeer;
		peers.sort(Comparator.comparing((node) -> !Objects.equals(cluster.member(node.id()), preferred)));
		CompletableFuture<Boolean> any = new CompletableFuture<>();
		CompletableFuture<?>[] replies = peers.stream()
			.limit(MAX_PEERS)
			.map((node) -> cluster.member(node.id()))
			.filter(Objects::nonNull)
			.map((member) -> askPeer(member).thenAccept((reached) -> {
				if (reached) {
					this.lastSuccessfulPeer = member;
					any.complete(true);
				}
			}))
			.toArray(CompletableFuture[]::new);
		CompletableFuture.allOf(replies).whenComplete((all, failure) -> any.complete(false));
		return any;
	}

	private CompletableFuture<Boolean> askPeer(String member) {
		return this.requests.ask(member, MessageKind.PROBE_STORE, 0, PEER_TIMEOUT, (writer) -> {
		}).thenApply(WireReader::readBoolean);
	}

	private CompletionStage<?> failOverIfDue(boolean reachedByPeer) {
		if (!isFailoverDue(reachedByPeer)) {
			return CompletableFuture.completedStage(null);
		}
		this.failedOver = true;
		logger.warn(
				"Hub '%s' on %s cannot reach its process store while other nodes can, and hands its stored processes over to them"
					.formatted(this.context.hubId(), this.context.node()));
		return this.nodes.announceTypesWithoutStore(this.storedTypes).thenRun(this::handOver);
	}

	private synchronized boolean isFailoverDue(boolean reachedByPeer) {
		if (!isFailing()) {
			return false;
		}
		long now = this.context.now();
		if (!reachedByPeer || this.failoverAt == null) {
			this.failoverAt = now + (reachedByPeer ? FAILOVER_DELAY : FAILOVER_DELAY_AFTER_OUTAGE).toNanos();
		}
		this.successes = 0;
		return now - this.failoverAt >= 0;
	}

	private void handOver() {
		if (this.readiness.mayAct()) {
			this.handOver.run();
		}
	}

}
