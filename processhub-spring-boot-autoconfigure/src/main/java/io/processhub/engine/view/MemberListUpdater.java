/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.HubPartitionedException;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.MemberListStore;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.logging.ErrorText;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Renews the heartbeat of the member list of {@code store-quorum}, and changes the list
 * when nodes join, leave or fail. Every node does so, and the compare-and-set decides
 * between them. An attempt with an unknown outcome needs no special care, because the
 * next round reads the list again.
 */
public final class MemberListUpdater {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final Duration RETRY_DELAY = Duration.ofMillis(200);

	private static final Duration ROLL_CALL_TIMEOUT = Duration.ofSeconds(1);

	private static final Duration STORE_TIMEOUT = Duration.ofSeconds(3);

	/**
	 * The time in which a member notices that the database is available again.
	 */
	private static final Duration RECONNECT_TIME = STORE_TIMEOUT.plus(INTERVAL.multipliedBy(2));

	private final HubContext context;

	private final Nodes nodes;

	private final MemberListQuorum quorum;

	private final Requests requests;

	private final MemberListStore store;

	private final MemberListWarnings warnings;

	private final CoalescingTask rounds;

	private final AtomicBoolean retryScheduled = new AtomicBoolean();

	/**
	 * The last time at which two requests in a row had failed.
	 */
	private volatile @Nullable Long lastOutage;

	private volatile @Nullable Long firstReply;

	private volatile @Nullable MemberListView lastView;

	/**
	 * Whether the database has executed the last heartbeat, or {@code null} before the
	 * first one.
	 */
	private volatile @Nullable Boolean writable;

	private volatile boolean resetting;

	private volatile boolean running;

	public MemberListUpdater(HubContext context, Nodes nodes, Requests requests, MemberListStore store) {
		this.context = context;
		this.nodes = nodes;
		this.quorum = nodes.memberList();
		this.requests = requests;
		this.store = store;
		this.warnings = new MemberListWarnings(context, nodes);
		this.rounds = new CoalescingTask(context.background(), "The member list of hub '" + context.hubId() + "'",
				this::round);
	}

	/**
	 * Start the rounds.
	 * @return completes when this node is a member with a quorum, or has waited in vain
	 * for an abandoned list to expire
	 */
	public CompletionStage<Boolean> start() {
		this.running = true;
		tick();
		return await(this::isAdmitted, this.quorum.expiry().plus(RollCall.NEW_NODE_DELAY).plus(STORE_TIMEOUT))
			.whenComplete((decided, failure) -> {
				this.quorum.started();
				this.nodes.refresh();
			});
	}

	private boolean isAdmitted() {
		MemberListView view = this.quorum.view();
		return this.nodes.cluster().quorum() && (view.isMember() || view.adopting());
	}

	private void tick() {
		if (this.running) {
			this.context.pollLater(INTERVAL, this::tick);
			this.quorum.secondPassed();
			publishChanges();
			this.warnings.log();
			this.rounds.trigger();
		}
	}

	public List<String> warnings() {
		return this.warnings.current();
	}

	public void clusterChanged(Cluster before, Cluster after) {
		if (after.undecided() && !before.undecided()) {
			this.context.later(MemberListQuorum.GRACE_PERIOD, this.nodes::refresh);
		}
		if (before.view() != after.view() || before.silent() != after.silent()
				|| before.complete() != after.complete()) {
			this.rounds.trigger();
		}
	}

	/**
	 * Declare the absent nodes gone, so that no process waits for their state. A reset
	 * never takes the list from another side.
	 */
	public CompletionStage<Void> resetQuorum() {
		if (!this.nodes.cluster().quorum()) {
			return CompletableFuture.failedStage(new HubPartitionedException(this.context.hubId(), null,
					"With 'store-quorum', a reset cannot restore a quorum. " + String.join(". ", warnings())));
		}
		this.resetting = true;
		this.rounds.trigger();
		return await(() -> this.quorum.listed().awaited().isEmpty(), STORE_TIMEOUT).thenCompose((replaced) -> {
			this.resetting = false;
			if (!replaced) {
				throw new ProcessUnavailableException(this.context.hubId(), null,
						"The member list in the database could not be changed in time. Repeat the reset");
			}
			return this.nodes.resetQuorum().thenApply((announced) -> null);
		});
	}

	/**
	 * Determine whether this node has just joined nodes that its side had excluded. The
	 * roll call reveals if those nodes have a newer list, which has excluded this node.
	 */
	public CompletionStage<Boolean> hasWonPartition() {
		return hasWonPartition(this.context.now() + MemberListQuorum.MERGE_TIME.toNanos());
	}

	private CompletionStage<Boolean> hasWonPartition(long deadline) {
		return rollCall().thenCompose((replies) -> {
			Set<String> side = this.quorum.membersBeforeMerge();
			if (side.isEmpty() || this.quorum.isRegistryOutdated()) {
				return CompletableFuture.completedStage(false);
			}
			Cluster cluster = this.nodes.cluster();
			boolean allReplied = cluster.complete() && !replies.isEmpty() && replies.size() >= cluster.others().size();
			// The excluded nodes can fail before they reply, and leave their directory
			// behind. The result then depends on the members that have not merged yet
			boolean won = replies.stream().anyMatch((reply) -> !side.contains(reply.node().id()))
					|| this.quorum.haveAllMembersMerged();
			boolean decided = allReplied && (won || this.quorum.view().hasAllMembers());
			return (decided || this.context.now() - deadline >= 0) ? CompletableFuture.completedStage(won)
					: this.context.after(RETRY_DELAY, () -> hasWonPartition(deadline));
		});
	}

	/**
	 * Leave the list, after a joining node has had the time to synchronize with this one.
	 */
	public CompletionStage<Boolean> leave() {
		return await(() -> !isLastInSync(this.quorum.view()), STORE_TIMEOUT).thenCompose((replaced) -> {
			this.quorum.leave();
			return rollCall();
		}).thenCompose((notified) -> {
			this.rounds.trigger();
			return await(() -> !this.quorum.view().isMember(), STORE_TIMEOUT);
		});
	}

	private static boolean isLastInSync(MemberListView view) {
		return !view.adopting() && view.hasAllMembers()
				&& view.reachable().stream().filter((node) -> !view.left().contains(node)).count() > 1
				&& view.required()
					.stream()
					.filter(view.list().inSync()::contains)
					.toList()
					.equals(List.of(view.node()));
	}

	public void close() {
		this.running = false;
	}

	private CompletionStage<Boolean> await(BooleanSupplier condition, Duration timeout) {
		return TimeLimit
			.await(this.context, () -> !this.running || condition.getAsBoolean(),
					this.context.now() + timeout.toNanos())
			.thenApply((ended) -> condition.getAsBoolean());
	}

	private CompletionStage<?> round() {
		MemberListView view = this.quorum.view();
		boolean leaving = view.hasLeft(view.node());
		if (!this.running || (view.adopting() && !leaving && !mayAdopt())) {
			return done();
		}
		CompletionStage<Boolean> current = renews(view) ? heartbeat(view.list())
				: CompletableFuture.completedStage(false);
		return current
			.thenCompose((unchanged) -> (unchanged && view.isSettled()) ? done() : rollCall().thenCompose(this::review))
			.whenComplete((result, failure) -> {
				publishChanges();
				Cluster cluster = this.nodes.cluster();
				if (leaving || (cluster.quorum() ? cluster.undecided() : failure != null)) {
					retrySoon();
				}
			});
	}

	private static boolean renews(MemberListView view) {
		return view.hasAllMembers() && !view.adopting() && !view.hasLeft(view.node());
	}

	private void retrySoon() {
		if (this.retryScheduled.compareAndSet(false, true)) {
			this.context.later(RETRY_DELAY, () -> {
				this.retryScheduled.set(false);
				this.rounds.trigger();
			});
		}
	}

	private boolean mayAdopt() {
		return this.nodes.cluster().sharedSettings().usesMemberList();
	}

	private CompletionStage<Boolean> heartbeat(MemberList list) {
		int pauses = this.quorum.countPauses();
		long sent = this.context.scheduler().housekeeping().nanoTime();
		return observe(this.store.heartbeat(this.context.hubId(), list.version())).handle((unchanged, failure) -> {
			this.writable = failure == null;
			if (failure == null && unchanged) {
				this.quorum.renewed(sent);
				this.quorum.confirm(pauses);
			}
			return failure == null && unchanged;
		});
	}

	/**
	 * Exchange views with the reachable nodes.
	 * @return completes with the replies; never fails
	 */
	private CompletionStage<List<MemberListView>> rollCall() {
		Cluster cluster = this.nodes.cluster();
		int pauses = this.quorum.countPauses();
		MemberListView own = this.quorum.view();
		List<CompletableFuture<Optional<MemberListView>>> replies = cluster.others()
			.stream()
			.filter((node) -> own.reaches(node) && cluster.sharedSettings().usesMemberList())
			.map((node) -> this.requests
				.ask(Objects.requireNonNull(cluster.member(node.id())), MessageKind.ROLL_CALL, 256, ROLL_CALL_TIMEOUT,
						own::writeTo)
				.thenApply((reply) -> Optional.of(replied(MemberListView.readFrom(reply), pauses)))
				.exceptionally((failure) -> Optional.empty()))
			.toList();
		return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
			.thenApplyAsync((all) -> replies.stream().flatMap((reply) -> reply.join().stream()).toList(),
					this.context.background());
	}

	private MemberListView replied(MemberListView other, int pauses) {
		this.quorum.learn(other);
		if (other.canConfirmList()) {
			this.quorum.confirm(pauses);
		}
		publishChanges();
		return other;
	}

	/**
	 * Handle the roll call of another node.
	 * @return a callback that writes the reply
	 */
	public Consumer<WireWriter> rollCallReceived(WireReader request) {
		MemberListView other = MemberListView.readFrom(request);
		this.quorum.learn(other);
		publishChanges();
		if (other.canConfirmList() && !this.quorum.isConfirmed()) {
			// The request may be older than the pause, so only a reply confirms the list.
			// The next round may still have to wait for the database
			rollCall();
		}
		return this.quorum.view()::writeTo;
	}

	private CompletionStage<Void> review(List<MemberListView> replies) {
		MemberListView known = this.quorum.view();
		if (!this.nodes.cluster().replication().isUsed() && isKnownToAllMembers(known, replies)) {
			// There are no holder sets to copy
			this.quorum.synchronizedAt(known.list().version());
		}
		int pauses = this.quorum.countPauses();
		CompletionStage<Stored> read = this.store.read(this.context.hubId())
			.thenApply((entry) -> new Stored(MemberList.parse(entry.version(), entry.members()), entry.age()));
		return observe(read).thenCompose((stored) -> {
			long version = stored.list().version();
			if (version < known.list().version()) {
				// The row was deleted, or the database was restored from a backup
				return replace(version, known.list());
			}
			learn(stored.list());
			this.quorum.confirm(pauses);
			MemberList next = nextList(stored, replies);
			publishChanges();
			return (next != null) ? announceAndReplace(stored.list(), next, replies) : done();
		});
	}

	/**
	 * Write the new list if every member that has replied knows which nodes the list
	 * adds. Otherwise, start another round, which first sends the ids of those nodes to
	 * the members.
	 */
	private CompletionStage<Void> announceAndReplace(MemberList current, MemberList next,
			List<MemberListView> replies) {
		Set<String> candidates = next.members()
			.keySet()
			.stream()
			.filter((node) -> !current.members().containsKey(node))
			.map(HubNode::id)
			.collect(Collectors.toSet());
		Boolean writable = this.writable;
		if (!candidates.isEmpty() && renews(this.quorum.view()) && !Boolean.TRUE.equals(writable)) {
			// A database that accepts no writes could neither admit nor drop candidates
			if (writable == null) {
				this.rounds.trigger();
			}
			return done();
		}
		this.quorum.propose(current.version(), candidates);
		boolean announced = candidates.isEmpty() || replies.stream()
			.filter((reply) -> current.members().containsKey(reply.node()))
			.allMatch((reply) -> reply.list().version() == current.version()
					&& reply.candidates().containsAll(candidates));
		if (announced) {
			return replace(current.version(), next);
		}
		this.rounds.trigger();
		return done();
	}

	private static boolean isKnownToAllMembers(MemberListView own, List<MemberListView> replies) {
		return own.required()
			.stream()
			.allMatch((member) -> member.equals(own.node()) || replies.stream()
				.anyMatch((reply) -> reply.node().equals(member) && reply.list().version() == own.list().version()));
	}

	private @Nullable MemberList nextList(Stored stored, List<MemberListView> replies) {
		Cluster cluster = this.nodes.cluster();
		if (mayAdopt() && !stored.list().members().isEmpty() && stored.age().compareTo(this.quorum.expiry()) < 0) {
			this.quorum.adopted();
		}
		MemberListView own = this.quorum.view();
		if (own.list().version() != stored.list().version()
				|| (!own.hasLeft(own.node()) && isPremature(own, cluster))) {
			return null;
		}
		Map<HubNode, MemberListView> side = new LinkedHashMap<>(Map.of(own.node(), own));
		replies.stream().filter((reply) -> own.reaches(reply.node())).forEach((reply) -> side.put(reply.node(), reply));
		boolean replicated = cluster.replication().isUsed();
		return new RollCall(own, side, this.quorum.expiry(), replicated).nextList(silence(stored, replicated),
				this.resetting);
	}

	/**
	 * Return how long the members have failed to renew the heartbeat although the
	 * database was available. A node that has just started cannot rule out an outage. If
	 * replicated state is at stake, the node therefore watches the end of the expiry time
	 * itself.
	 */
	private Duration silence(Stored stored, boolean replicated) {
		long now = this.context.now();
		long silence = TimeUnit.NANOSECONDS.convert(stored.age());
		Long outage = this.lastOutage;
		if (outage != null) {
			silence = Math.min(silence, now - outage);
		}
		Long firstReply = this.firstReply;
		if (replicated && firstReply != null) {
			silence = Math.min(silence,
					this.quorum.expiry().plus(RollCall.NEW_NODE_DELAY).minus(RECONNECT_TIME).toNanos() + now
							- firstReply);
		}
		return Duration.ofNanos(Math.max(0, silence));
	}

	/**
	 * Return whether this node should learn more about the cluster first. A member that
	 * has not announced itself yet may be a missing node that has returned.
	 */
	private boolean isPremature(MemberListView own, Cluster cluster) {
		if (own.adopting()) {
			return !mayAdopt() || !cluster.quorum() || !cluster.complete();
		}
		boolean unannounced = !cluster.complete()
				&& (own.synchronizedAt() == 0 || this.quorum.incompleteFor().compareTo(ROLL_CALL_TIMEOUT) < 0);
		return !own.hasAllMembers() && (unannounced || this.quorum.isMerging());
	}

	private CompletionStage<Void> replace(long expected, MemberList next) {
		return observe(this.store.replace(this.context.hubId(), expected, next.version(), next.toText()))
			.thenAccept((replaced) -> {
				if (replaced) {
					learn(next);
				}
				this.rounds.trigger();
			});
	}

	/**
	 * Apply a list from the database, and pass a new one on to the nodes that may not
	 * reach the database.
	 */
	private void learn(MemberList stored) {
		MemberListView before = this.quorum.view();
		this.quorum.learn(stored);
		if (stored.version() > before.list().version()) {
			this.warnings.listChanged(before, stored);
			rollCall();
		}
	}

	private <T> CompletionStage<T> observe(CompletionStage<T> request) {
		return TimeLimit.withTimeout(this.context, request, STORE_TIMEOUT, () -> {
			throw new ProcessUnavailableException(this.context.hubId(), null,
					"The database has not replied within " + STORE_TIMEOUT.toSeconds() + " s");
		}).whenCompleteAsync((result, failure) -> {
			if (failure == null) {
				this.firstReply = Objects.requireNonNullElse(this.firstReply, this.context.now());
				this.quorum.storeReplied();
			}
			else {
				if (this.quorum.storeFailure() != null) {
					this.lastOutage = this.context.now();
				}
				this.quorum.storeFailed(ErrorText.message(FailureCode.unwrap(failure)));
			}
		}, this.context.background());
	}

	private void publishChanges() {
		MemberListView view = this.quorum.view();
		if (this.running && !view.equals(this.lastView)) {
			this.lastView = view;
			this.nodes.refresh();
		}
	}

	private static CompletionStage<Void> done() {
		return CompletableFuture.completedStage(null);
	}

	private record Stored(MemberList list, Duration age) {
	}

}
