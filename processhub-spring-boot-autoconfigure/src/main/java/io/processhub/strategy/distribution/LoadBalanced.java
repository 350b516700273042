/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.distribution;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

import org.springframework.util.Assert;

import io.processhub.HubNode;
import io.processhub.strategy.HubView;
import io.processhub.strategy.LoadAwareStrategy;
import io.processhub.strategy.LoadSample;
import io.processhub.strategy.NodeLoad;

/**
 * Distribution strategy that places processes on the least loaded nodes. The load of a
 * node is its number of processes relative to its capacity, and the capacity decreases
 * with CPU usage, heap usage and the number of queued messages. Running processes stay on
 * their node until it leaves or the hub is rebalanced.
 * <p>
 * Every {@code push-interval}, all nodes report their load to the oldest one, which
 * computes the <em>capacity</em> of each. It uses a weighted mean of the last
 * {@code max-history-size} reports, in which each report has {@code weight-decay-factor}
 * times the weight of the next newer one. The capacity is the product of three factors:
 * <ul>
 * <li>CPU: 95 % at a usage of 22 %, 75 % at a usage of 50 %, and 19 % at a usage of 90
 * %</li>
 * <li>heap: 100 % up to a usage of 75 %, then falling linearly to zero for a full
 * heap</li>
 * <li>queued messages: 50 % at 1,000 messages, and 25 % at 3,000</li>
 * </ul>
 * <p>
 * The capacity is never less than 1 %. A new process is placed on the node with the
 * fewest processes relative to its capacity. A joining node receives only new processes,
 * and {@code rebalance()} moves no more processes than necessary. The oldest node logs
 * the capacities to {@code io.processhub.engine.Loads} at level {@code DEBUG}.
 *
 * @since 0.1.0
 */
public final class LoadBalanced implements LoadAwareStrategy {

	/**
	 * The lower bound of the capacity. It is so small that a saturated node practically
	 * gets no more processes while another node is available.
	 */
	private static final double MIN_CAPACITY = 0.01;

	/**
	 * The heap usage above which capacity decreases. Usage below this threshold is
	 * ignored, because much of it may be garbage that has not been collected yet.
	 */
	private static final double HEAP_THRESHOLD = 0.75;

	/**
	 * The number of queued messages that halves the capacity.
	 */
	private static final double BUSY_QUEUE = 1000;

	private final Duration pushInterval;

	private final int maxHistorySize;

	private final double weightDecayFactor;

	/**
	 * Create a new strategy.
	 * @param pushInterval how often each node reports its load
	 * @param maxHistorySize how many samples of each node are kept
	 * @param weightDecayFactor the weight of each sample relative to the next newer one;
	 * greater than 0, and at most 1
	 */
	public LoadBalanced(Duration pushInterval, int maxHistorySize, double weightDecayFactor) {
		Assert.isTrue(!pushInterval.isNegative() && !pushInterval.isZero(), "'pushInterval' must be positive");
		Assert.isTrue(maxHistorySize > 0, "'maxHistorySize' must be positive");
		Assert.isTrue(weightDecayFactor > 0 && weightDecayFactor <= 1,
				"'weightDecayFactor' must be more than 0, and 1 at most");
		this.pushInterval = pushInterval;
		this.maxHistorySize = maxHistorySize;
		this.weightDecayFactor = weightDecayFactor;
	}

	@Override
	public Duration pushInterval() {
		return this.pushInterval;
	}

	@Override
	public int maxHistorySize() {
		return this.maxHistorySize;
	}

	@Override
	public String signature() {
		return "load-balanced";
	}

	@Override
	public double capacity(List<LoadSample> history) {
		double cpu = mean(history, LoadSample::cpu);
		double heap = mean(history, LoadSample::heap);
		double queue = mean(history, LoadSample::queue);
		double capacity = (1 - cpu * cpu) * (1 - Math.max(0, heap - HEAP_THRESHOLD) / (1 - HEAP_THRESHOLD)) * BUSY_QUEUE
				/ (BUSY_QUEUE + queue);
		return Math.max(MIN_CAPACITY, Math.min(1, capacity));
	}

	private double mean(List<LoadSample> history, ToDoubleFunction<LoadSample> value) {
		double sum = 0;
		double weights = 0;
		double weight = 1;
		for (int i = history.size() - 1; i >= 0; i--) {
			sum += weight * value.applyAsDouble(history.get(i));
			weights += weight;
			weight *= this.weightDecayFactor;
		}
		return sum / weights;
	}

	@Override
	public Placement placement(HubView view) {
		return takeover(view, Map.of());
	}

	@Override
	public Placement takeover(HubView view, Map<String, NodeLoad> loads) {
		double orphans = 0;
		Map<String, NodeLoad> gone = new HashMap<>(loads);
		view.nodes().forEach((node) -> gone.remove(node.id()));
		for (NodeLoad load : gone.values()) {
			orphans += load.processes();
		}
		List<NodeLoad> current = view.targets().stream().map((node) -> load(loads, node)).toList();
		return new RendezvousPlacement(view.targets(),
				WaterFilling.distribute(current, Math.max(orphans, view.targets().size())));
	}

	@Override
	public Placement batch(HubView view, Map<String, NodeLoad> loads) {
		return new LeastLoaded(view.targets(), view.targets().stream().map((node) -> load(loads, node)).toList());
	}

	@Override
	public Map<HubNode, Integer> shares(HubView view, Map<String, NodeLoad> loads) {
		List<NodeLoad> empty = view.targets()
			.stream()
			.map((node) -> new NodeLoad(load(loads, node).capacity(), 0))
			.toList();
		int total = view.targets().stream().mapToInt((node) -> load(loads, node).processes()).sum();
		double[] room = WaterFilling.distribute(empty, total);
		Map<HubNode, Integer> shares = new LinkedHashMap<>();
		int rest = total;
		for (int i = 0; i < room.length; i++) {
			shares.put(view.targets().get(i), (int) room[i]);
			rest -= (int) room[i];
		}
		// The shares were rounded down. Add the remainder to the nodes that currently
		// exceed their share the most, so that fewer processes have to move
		List<HubNode> fullest = new ArrayList<>(view.targets());
		fullest.sort(Comparator.comparingInt((node) -> shares.getOrDefault(node, 0) - load(loads, node).processes()));
		for (int i = 0; i < rest; i++) {
			shares.merge(fullest.get(i % fullest.size()), 1, Integer::sum);
		}
		return shares;
	}

	private static NodeLoad load(Map<String, NodeLoad> loads, HubNode node) {
		return loads.getOrDefault(node.id(), new NodeLoad(1, 0));
	}

}
