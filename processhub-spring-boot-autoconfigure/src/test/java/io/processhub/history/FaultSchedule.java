/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.processhub.history.Fault.Block;
import io.processhub.history.Fault.NetworkFault;
import io.processhub.history.Fault.NodeFault;
import io.processhub.history.Fault.Traffic;

/**
 * The faults of one round, drawn at random. They overlap, end in any order, and have all
 * ended when the round does.
 * <p>
 * At most {@code backup-count} different nodes are killed or restarted in a round,
 * because backups cannot be restored while the network is faulty. For the same reason a
 * graceful restart counts: the node may have no other node to hand over to.
 * <p>
 * With {@code store-quorum}, a node that is left alone may continue with the only copy of
 * a state. A node therefore loses its memory only if no fault of the round has separated
 * it from a node that keeps its memory.
 */
final class FaultSchedule {

	private static final int SHORTEST_FAULT = 2;

	private static final int SHORTEST_ROUND = 50;

	private static final int LONGEST_ROUND = 130;

	/**
	 * The second from which a standby is held back at the earliest, so that it already
	 * has rows of the round.
	 */
	private static final int EARLIEST_PROMOTION = 8;

	private final Random random;

	private final int seconds;

	private final List<Integer> nodes;

	private final List<Integer> mayLoseMemory;

	private final Map<Integer, Integer> faultyUntil = new HashMap<>();

	private final Setup setup;

	private final Set<Integer> separated = new HashSet<>();

	private final List<Step> steps = new ArrayList<>();

	private FaultSchedule(Random random, int nodes, int backupCount, Setup setup, int seconds) {
		this.setup = setup;
		this.random = random;
		this.seconds = seconds;
		this.nodes = IntStream.rangeClosed(1, nodes).boxed().toList();
		this.mayLoseMemory = shuffledNodes().subList(0, Math.min(backupCount, nodes));
	}

	/**
	 * Draw the steps of each round of a run.
	 */
	static List<List<Step>> drawRounds(HistorySettings settings) {
		// The first values of generators with neighbouring seeds would be almost equal
		Random random = new Random(new SplittableRandom(settings.seed()).nextLong());
		List<List<Step>> rounds = new ArrayList<>();
		int remaining = settings.seconds();
		while (remaining > 0) {
			int drawn = random.nextInt(SHORTEST_ROUND, LONGEST_ROUND);
			int seconds = (remaining - drawn < SHORTEST_ROUND) ? remaining : drawn;
			rounds.add(draw(random, settings, seconds));
			remaining -= seconds;
		}
		return rounds;
	}

	/**
	 * Draw the steps of a round.
	 * @param random the only source of randomness
	 * @param settings the size of the cluster and the types of faults
	 * @param seconds the length of the round
	 * @return the steps in the order of their time
	 */
	static List<Step> draw(Random random, HistorySettings settings, int seconds) {
		FaultSchedule schedule = new FaultSchedule(random, settings.nodes(), settings.backupCount(), settings.setup(),
				seconds);
		List<FaultType> ends = settings.faults()
			.stream()
			.filter(Set.of(FaultType.KILL, FaultType.RESTART)::contains)
			.toList();
		// Later in the round, most nodes have been separated and must keep their memory
		if (settings.setup() == Setup.DATABASE && !ends.isEmpty() && random.nextInt(3) == 0) {
			schedule.add(ends.get(random.nextInt(ends.size())), 2);
		}
		for (int second = 3; second + SHORTEST_FAULT <= seconds; second += random.nextInt(2, 22)) {
			schedule.add(settings.faults().get(random.nextInt(settings.faults().size())), second);
		}
		return schedule.steps.stream().sorted(Comparator.comparingInt(Step::second)).toList();
	}

	private void add(FaultType type, int start) {
		List<Integer> all = shuffledNodes();
		List<Integer> one = all.subList(0, 1);
		List<Integer> others = all.subList(1, all.size());
		int half = all.size() / 2;
		this.separated.addAll(switch (type) {
			case ISOLATE, REJECT, CLUSTER_PORT -> one;
			case SPLIT, SHATTER, BRIDGE, ONE_WAY -> all;
			default -> List.<Integer>of();
		});
		switch (type) {
			case ISOLATE -> addLinks(type, start, links(one, others, Traffic.DROP_ALL));
			case SPLIT ->
				addLinks(type, start, links(all.subList(0, half), all.subList(half, all.size()), Traffic.DROP_ALL));
			case SHATTER -> addLinks(type, start,
					links(all, all, Traffic.DROP_ALL).stream().filter((link) -> link.from() < link.to()).toList());
			case BRIDGE -> addLinks(type, start,
					links(others.subList(0, half), others.subList(half, others.size()), Traffic.DROP_ALL));
			case ONE_WAY -> {
				List<Integer> some = others.subList(0, 1 + this.random.nextInt(others.size()));
				addBlocks(type, start, this.random.nextBoolean() ? links(one, some, Traffic.DROP_ALL)
						: links(some, one, Traffic.DROP_ALL));
			}
			case REJECT -> addBlocks(type, start, links(others, one, Traffic.RESET_ALL));
			case CLUSTER_PORT -> addLinks(type, start, links(one, others, Traffic.DROP_CLUSTER_PORT));
			case MESSAGE_PORT -> addLinks(type, start, links(one, others, Traffic.DROP_MESSAGE_PORT));
			case DATABASE_CUT -> addLinks(type, start, links(one, List.of(Fault.DATABASE_HOST), Traffic.DROP_ALL));
			case DATABASE_OUTAGE -> addLinks(type, start, links(all, List.of(Fault.DATABASE_HOST), Traffic.DROP_ALL));
			case DATABASE_CRASH -> addNodeFault(type, start, List.of(Fault.DATABASE_HOST));
			case SYNC_PROMOTION, ASYNC_PROMOTION -> addNodeFault(type,
					Math.max(start, Math.min(EARLIEST_PROMOTION, this.seconds / 2)), List.of(Fault.DATABASE_HOST));
			case PAUSE -> addNodeFault(type, start, all);
			case KILL, RESTART -> addNodeFault(type, start, all.stream().filter(this::mayEnd).toList());
		}
	}

	private boolean mayEnd(int node) {
		boolean hasBackup = !this.separated.contains(node) && this.nodes.stream()
			.anyMatch((other) -> !this.separated.contains(other) && !this.mayLoseMemory.contains(other));
		return this.mayLoseMemory.contains(node) && (this.setup == Setup.MEMBERS || hasBackup);
	}

	/**
	 * Block links in both directions. They heal either together, or each at its own time.
	 */
	private void addLinks(FaultType type, int start, List<Block> links) {
		List<List<Block>> groups = this.random.nextBoolean() ? List.of(links) : links.stream().map(List::of).toList();
		for (List<Block> group : groups) {
			addBlocks(type, start,
					group.stream()
						.flatMap((link) -> Stream.of(link, new Block(link.to(), link.from(), link.traffic())))
						.toList());
		}
	}

	private void addBlocks(FaultType type, int start, List<Block> blocks) {
		// Two nodes have no bridge
		if (!blocks.isEmpty()) {
			add(new NetworkFault(type, blocks), start, drawEnd(start));
		}
	}

	private void addNodeFault(FaultType type, int start, List<Integer> candidates) {
		candidates.stream()
			.filter((node) -> this.faultyUntil.getOrDefault(node, 0) < start)
			.findFirst()
			.ifPresent((node) -> {
				int end = drawEnd(start);
				this.faultyUntil.put(node, end);
				if (type == FaultType.PAUSE) {
					this.separated.add(node);
				}
				add(new NodeFault(type, node), start, end);
			});
	}

	private void add(Fault fault, int start, int end) {
		this.steps.add(new Step(start, true, fault));
		this.steps.add(new Step(end, false, fault));
	}

	/**
	 * A quarter of the faults end before the default failure detection notices them.
	 */
	private int drawEnd(int start) {
		int length = (this.random.nextInt(4) == 0) ? this.random.nextInt(SHORTEST_FAULT, 10)
				: this.random.nextInt(10, 45);
		return Math.min(start + length, this.seconds);
	}

	private List<Integer> shuffledNodes() {
		List<Integer> shuffled = new ArrayList<>(this.nodes);
		Collections.shuffle(shuffled, this.random);
		return shuffled;
	}

	private static List<Block> links(List<Integer> sources, List<Integer> targets, Traffic traffic) {
		return sources.stream().flatMap((from) -> targets.stream().map((to) -> new Block(from, to, traffic))).toList();
	}

	/**
	 * The start or the end of a fault, at a second of the round.
	 */
	record Step(int second, boolean starts, Fault fault) {

		@Override
		public String toString() {
			return "%3d s %s %s".formatted(this.second, this.starts ? "start" : "end  ", this.fault);
		}

	}

}
