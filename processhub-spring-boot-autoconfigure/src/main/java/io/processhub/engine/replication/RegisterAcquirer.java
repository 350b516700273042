/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.ListedMembers;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;

/**
 * Carries out the steps in which this node acquires the register (the replicated state)
 * of a process: {@link #prepare}, {@link #read} and {@link #install}. A step that fails
 * with a {@link RegisterException} ends the attempt, and the next attempt uses a higher
 * term.
 */
final class RegisterAcquirer {

	private static final Log logger = EscapingLog.of(RegisterAcquirer.class);

	private static final int MAX_INCARNATIONS = 4;

	private final HubContext context;

	private final Nodes nodes;

	private final RegisterTable table;

	private final RegisterChannels channels;

	private final HolderSelector selector;

	private final RemovedIncarnations removed;

	private final RateLimitedLog warnings;

	RegisterAcquirer(HubContext context, Nodes nodes, RegisterTable table, RegisterChannels channels,
			HolderSelector selector, RemovedIncarnations removed) {
		this.context = context;
		this.nodes = nodes;
		this.table = table;
		this.channels = channels;
		this.selector = selector;
		this.removed = removed;
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Run the prepare phase of Paxos: choose a new term (ballot number), and ask all
	 * nodes to promise that they reject lower terms from then on. The replies also show
	 * which node has the newest state.
	 * @param process the process that is to use the state, or {@code null} if the state
	 * is only to be copied to other holders
	 */
	CompletionStage<Promises> prepare(String id, @Nullable ProcessRecord process) {
		if (!this.nodes.cluster().quorum()) {
			return CompletableFuture.failedStage(RegisterException.retry("this node has no quorum"));
		}
		ListedMembers listed = this.nodes.memberList().listed();
		this.table.observeTerm(RegisterTable.firstTerm(listed.generation()));
		long term = this.table.nextTerm();
		return this.channels.broadcast(RegisterCommand.prepare(id, term)).thenCompose((responses) -> {
			Responders responders = responders(responses, listed);
			HolderSet newest = responses.values()
				.stream()
				.map((response) -> response.reply().holders())
				.filter(Objects::nonNull)
				.max(Comparator.comparingLong(HolderSet::term).thenComparingLong(HolderSet::epoch))
				.orElse(null);
			if (process == null) {
				return CompletableFuture.completedStage(promises(id, term, responses, responders, newest));
			}
			return unlessVoid(newest, process)
				.thenApply((holders) -> promises(id, term, responses, responders, holders));
		});
	}

	private Responders responders(Map<String, RegisterChannels.Response> responses, ListedMembers listed) {
		Map<String, RosterReport> reports = new LinkedHashMap<>();
		responses.forEach((node, response) -> {
			RosterReport report = response.report();
			if (!response.reply().accepted()) {
				throw RegisterException.retry("another node is acquiring its state");
			}
			if (report != null && report.present().contains(this.context.node().id())) {
				reports.put(node, report);
			}
		});
		Responders responders = new Responders(reports, listed);
		if (responders.knowAllHolderSets(this.nodes)) {
			return responders;
		}
		if (!responders.isBlocked()) {
			throw RegisterException.retry("too few nodes have replied");
		}
		throw unreachable(responders.awaited());
	}

	/**
	 * Decide whether a process may use the replicated state that exists under its id.
	 * That state may stem from a previous incarnation, which is an earlier start of the
	 * same id. The process inherits it, unless that incarnation was stopped or had
	 * another type.
	 * @return completes with the holder set, or with {@code null} if its state must not
	 * be used
	 */
	private CompletionStage<@Nullable HolderSet> unlessVoid(@Nullable HolderSet holders, ProcessRecord process) {
		if (holders == null || holders.lastIncarnation() == process.incarnation()) {
			return CompletableFuture.completedStage(holders);
		}
		return this.removed.among(process.id(), List.of(holders.lastIncarnation(), process.incarnation()))
			.thenApply((stopped) -> {
				if (stopped.contains(process.incarnation())) {
					throw new RegisterException(RegisterException.Reason.SUPERSEDED, "it was stopped");
				}
				boolean inherited = !stopped.contains(holders.lastIncarnation())
						&& holders.type().equals(process.spec().type());
				return (inherited || holders.incarnations().contains(process.incarnation())) ? holders : null;
			});
	}

	private Promises promises(String id, long term, Map<String, RegisterChannels.Response> responses,
			Responders responders, @Nullable HolderSet holders) {
		String source = this.context.node().id();
		StateCopy newest = null;
		if (holders != null) {
			if (holders.term() < RegisterTable.firstTerm(responders.listed().generation())) {
				this.warnings
					.warn(() -> ("Process '%s' in hub '%s' continues from state that may be outdated, because all "
							+ "members of the cluster have been replaced, or the quorum has been reset, since it was saved")
						.formatted(id, this.context.hubId()));
			}
			if (holders.holders().stream().noneMatch(responses::containsKey)) {
				checkHoldersAreGone(id, holders, responders);
			}
			for (Map.Entry<String, RegisterChannels.Response> response : responses.entrySet()) {
				StateCopy copy = response.getValue().reply().copy();
				if (copy != null && copy.term() >= holders.term() && copy.isNewerThan(newest)) {
					newest = copy;
					source = response.getKey();
				}
			}
		}
		return new Promises(id, term, responders, holders, newest, source);
	}

	private void checkHoldersAreGone(String id, HolderSet holders, Responders responders) {
		if (responders.unresponsive().stream().anyMatch(holders.holders()::contains)) {
			throw RegisterException.retry("the nodes that hold its state have not replied");
		}
		List<HubNode> missing = responders.missing()
			.stream()
			.filter((node) -> holders.holders().contains(node.id()))
			.toList();
		if (!missing.isEmpty()) {
			throw unreachable(missing);
		}
		this.warnings.warn(() -> ("All nodes that held the state of process '%s' in hub '%s' have lost their memory or "
				+ "were declared gone. The process continues from the checkpoint in the directory, which may be older "
				+ "or absent. Raise 'processhub.cluster.backup-count' to survive such a loss")
			.formatted(id, this.context.hubId()));
	}

	private RegisterException unreachable(List<HubNode> missing) {
		Set<String> present = this.nodes.cluster().members().keySet();
		return new RegisterException(RegisterException.Reason.UNREACHABLE,
				UnreachableStates.describe(missing, present, this.nodes.memberList().listed()));
	}

	/**
	 * Read the newest state.
	 * @return completes with {@code null} if the process has no replicated state
	 */
	CompletionStage<@Nullable StateCopy> read(Promises promises) {
		StateCopy newest = promises.newest();
		if (newest == null) {
			return CompletableFuture.completedStage(null);
		}
		RegisterTable.Register register = this.table.find(promises.id());
		StateCopy local = (register != null) ? register.copy() : null;
		// Use the local copy if it is the newest. Copies are identified by term and
		// sequence number. The session id would not do in place of the term, because two
		// attempts to acquire the register in one session can write different states with
		// the same sequence number
		if (local != null && local.term() == newest.term() && local.sequence() == newest.sequence()) {
			return CompletableFuture.completedStage(local);
		}
		return this.channels
			.send(List.of(promises.source()), RegisterCommand.read(promises.id(), promises.term(), newest))
			.thenApply((responses) -> {
				RegisterChannels.Response response = responses.get(promises.source());
				if (response == null || response.reply().copy() == null) {
					throw RegisterException.retry("its state could not be read");
				}
				return response.reply().copy();
			});
	}

	/**
	 * Choose new holders, write a state to them, and publish the new holder set to all
	 * nodes.
	 * @param process the process that is to use the state on this node, or {@code null}
	 * if the state is only to be copied to other holders
	 * @return completes with the holder set once a quorum has accepted it
	 */
	CompletionStage<HolderSet> install(Promises promises, @Nullable ProcessRecord process, StateCopy copy) {
		Cluster cluster = this.nodes.cluster();
		String id = promises.id();
		HolderSet before = promises.holders();
		List<String> holders = this.selector.select(cluster, id, promises.responders().knownToAQuorum(this.nodes),
				(process != null) ? this.context.node().id() : null, (before != null) ? before.holders() : List.of());
		if (holders.size() < this.selector.required(cluster)) {
			return CompletableFuture.failedStage(RegisterException.retry("too few nodes can hold its state"));
		}
		HolderSet set = promises.nextHolderSet(holders, process);
		return sendToAll(set, RegisterCommand.write(id, copy.withTerm(set.term())))
			.thenCompose((written) -> this.channels.broadcast(RegisterCommand.publish(id, set)))
			.thenApply((responses) -> {
				// A quorum is not enough: every node that holds a copy of the state must
				// also accept the new holder set. A holder that does not know the set
				// would delete its copy as unused
				if (!areAccepted(responses) || !responses.keySet().containsAll(holders)
						|| !promises.responders().isPublished(set, responses, this.nodes)) {
					throw RegisterException.retry("no quorum has accepted the holders of its state");
				}
				return set;
			});
	}

	/**
	 * Send a command that every holder must accept.
	 */
	CompletionStage<Void> sendToAll(HolderSet set, RegisterCommand command) {
		return this.channels.send(set.holders(), command).thenAccept((responses) -> {
			if (responses.size() < set.holders().size() || !areAccepted(responses)) {
				throw RegisterException.retry("a holder of its state has not accepted a write");
			}
			// A new generation of members has not fenced the holders
			if (this.nodes.memberList().mayBeReplaced()) {
				throw RegisterException.retry("other nodes may have replaced the member list");
			}
		});
	}

	private static boolean areAccepted(Map<String, RegisterChannels.Response> responses) {
		return responses.values().stream().allMatch((response) -> response.reply().accepted());
	}

	/**
	 * The result of {@link RegisterAcquirer#prepare}.
	 *
	 * @param id the process id
	 * @param term the term that was promised
	 * @param responders the nodes that have promised it
	 * @param holders the newest holder set, or {@code null} if there is none or its state
	 * must not be used
	 * @param newest the header of the newest copy, or {@code null} if there is none
	 * @param source the id of a node that has the newest copy
	 */
	record Promises(String id, long term, Responders responders, @Nullable HolderSet holders,
			@Nullable StateCopy newest, String source) {

		/**
		 * Return the highest epoch under which an instance has acquired the state, or 0
		 * if none is known.
		 */
		long epoch() {
			return (this.holders != null) ? this.holders.epoch() : 0;
		}

		private HolderSet nextHolderSet(List<String> nodes, @Nullable ProcessRecord process) {
			if (process == null) {
				HolderSet before = Objects.requireNonNull(this.holders);
				return new HolderSet(this.term, before.type(), nodes, before.incarnations(), before.epoch());
			}
			return new HolderSet(this.term, process.spec().type(), nodes, incarnationsWith(process.incarnation()),
					Math.max(epoch(), process.epoch()));
		}

		/**
		 * Return the last incarnations that have used the state, ending with the given
		 * one.
		 */
		private List<Long> incarnationsWith(long incarnation) {
			List<Long> all = new ArrayList<>((this.holders != null) ? this.holders.incarnations() : List.of());
			all.remove(Long.valueOf(incarnation));
			all.add(incarnation);
			return List.copyOf(all.subList(Math.max(0, all.size() - MAX_INCARNATIONS), all.size()));
		}

	}

}
