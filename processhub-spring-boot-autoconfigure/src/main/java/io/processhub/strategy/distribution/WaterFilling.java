/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy.distribution;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

import io.processhub.strategy.NodeLoad;

/**
 * Water-filling algorithm that distributes processes so that all nodes reach the same
 * ratio of processes to capacity.
 */
final class WaterFilling {

	private WaterFilling() {
	}

	/**
	 * Return how many additional processes each node gets, in the order of the given
	 * loads. A node whose ratio of processes to capacity already exceeds the resulting
	 * common ratio gets none.
	 * @param more the number of processes to distribute
	 */
	static double[] distribute(List<NodeLoad> loads, double more) {
		List<Integer> emptiest = IntStream.range(0, loads.size())
			.boxed()
			.sorted(Comparator.comparingDouble((index) -> height(loads.get(index))))
			.toList();
		double water = more;
		double width = 0;
		double level = 0;
		for (int index : emptiest) {
			NodeLoad load = loads.get(index);
			if (width > 0 && height(load) >= level) {
				break;
			}
			water += load.processes();
			width += load.capacity();
			level = water / width;
		}
		double[] room = new double[loads.size()];
		for (int i = 0; i < room.length; i++) {
			room[i] = Math.max(0, level * loads.get(i).capacity() - loads.get(i).processes());
		}
		return room;
	}

	private static double height(NodeLoad load) {
		return load.processes() / load.capacity();
	}

}
