/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The state that the contenders store. A line takes about 100 bytes of JSON.
 */
public record Cart(long changes, List<Line> lines) {

	private static final List<String> WORDS = List.of("cotton", "walnut", "copper", "garden", "winter", "travel",
			"folding", "compact", "kettle", "jacket", "lantern", "blanket");

	public static Cart empty() {
		return new Cart(0, new ArrayList<>());
	}

	/**
	 * Raise the quantity of one line. The first change also fills the cart.
	 */
	public Cart change(int size) {
		List<Line> changed = new ArrayList<>(this.lines.isEmpty() ? randomLines(size) : this.lines);
		int index = (int) (this.changes % size);
		Line line = changed.get(index);
		changed.set(index, new Line(line.sku(), line.name(), line.quantity() + 1, line.price()));
		return new Cart(this.changes + 1, changed);
	}

	/**
	 * Equal lines would compress much better than real data.
	 */
	private static List<Line> randomLines(int size) {
		SplittableRandom random = new SplittableRandom(size);
		List<Line> lines = new ArrayList<>();
		while (lines.size() < size) {
			String name = random.ints(4, 0, WORDS.size()).mapToObj(WORDS::get).collect(Collectors.joining(" "));
			lines.add(new Line(Long.toHexString(random.nextLong()), name, 0,
					BigDecimal.valueOf(random.nextInt(100_000), 2)));
		}
		return lines;
	}

	public record Line(String sku, String name, int quantity, BigDecimal price) {

	}

}
