/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.dashboard.DrawnInstance.Highlight;

/**
 * A snapshot of the process instances on one node. The dashboard draws them as a grid
 * with one cell for each instance.
 *
 * @param node the node
 * @param present whether the node is still in the hub; if not, its processes are awaiting
 * failover
 * @param drained whether the node is present but accepts no processes
 * @param cells the instances on the node, sorted by process id
 * @param changed whether anything visible has changed since the previous snapshot
 */
record DashboardNodeSnapshot(HubNode node, boolean present, boolean drained, List<DrawnInstance> cells,
		boolean changed) {

	/**
	 * How long a change is highlighted.
	 */
	private static final long HIGHLIGHT_NANOS = 8_000_000_000L;

	/**
	 * Take a snapshot, and mark the instances that have arrived or restarted since the
	 * previous one.
	 * @param cells the instances in any order; the list is sorted and modified in place
	 * @param last the previous snapshot of this node, or {@code null} if there is none
	 * @param newCellHighlight the highlight for an instance that is not in the previous
	 * snapshot
	 * @param now the current time, in nanoseconds of a monotonic clock
	 */
	static DashboardNodeSnapshot take(HubNode node, boolean present, boolean drained, List<DrawnInstance> cells,
			@Nullable DashboardNodeSnapshot last, Highlight newCellHighlight, long now) {
		cells.sort(Comparator.comparing(DrawnInstance::id, DrawnInstance.ORDER));
		List<DrawnInstance> before = (last != null) ? last.cells : List.of();
		boolean changed = last == null || last.present != present || last.drained != drained
				|| before.size() != cells.size();
		int next = 0;
		for (int i = 0; i < cells.size(); i++) {
			DrawnInstance cell = cells.get(i);
			while (next < before.size() && DrawnInstance.ORDER.compare(before.get(next).id(), cell.id()) < 0) {
				next++;
			}
			DrawnInstance known = (next < before.size() && before.get(next).id().equals(cell.id())) ? before.get(next)
					: null;
			if (known != null && known.looksLike(cell)) {
				cells.set(i, known);
				continue;
			}
			changed = true;
			if (known == null) {
				cells.set(i, cell.with(newCellHighlight, now));
			}
			else if (cell.restarts() > known.restarts()) {
				cells.set(i, cell.with(Highlight.RESTARTED, now));
			}
		}
		return new DashboardNodeSnapshot(node, present, drained, cells, changed);
	}

	/**
	 * Return the {@linkplain DrawnInstance#letter() state letters} of all cells in
	 * run-length encoding. Each run is written as its length, omitted if it is 1,
	 * followed by the letter. The letter is upper case for instances that arrived
	 * recently, and {@code x} for running instances that were restarted recently.
	 * @param now the current time, in nanoseconds of a monotonic clock
	 * @return the encoded cells, such as {@code 1200r3Rf}
	 */
	String text(long now) {
		StringBuilder text = new StringBuilder();
		int run = 0;
		for (int i = 0; i < this.cells.size(); i++) {
			run++;
			char letter = letter(this.cells.get(i), now);
			if (i + 1 == this.cells.size() || letter(this.cells.get(i + 1), now) != letter) {
				if (run > 1) {
					text.append(run);
				}
				text.append(letter);
				run = 0;
			}
		}
		return text.toString();
	}

	private static char letter(DrawnInstance cell, long now) {
		if (cell.highlight() == Highlight.NONE || now - cell.highlightedAt() > HIGHLIGHT_NANOS) {
			return cell.letter();
		}
		if (cell.highlight() == Highlight.ARRIVED) {
			return Character.toUpperCase(cell.letter());
		}
		return (cell.letter() == 'r') ? 'x' : cell.letter();
	}

	int restarts() {
		return this.cells.stream().mapToInt(DrawnInstance::restarts).sum();
	}

	/**
	 * Return the index of the first cell whose process id is greater than or equal to the
	 * given text.
	 * @param order the order of ids, which may treat distinct ids as equal
	 */
	int indexOf(String text, Comparator<String> order) {
		int low = 0;
		int high = this.cells.size();
		while (low < high) {
			int middle = (low + high) >>> 1;
			if (order.compare(this.cells.get(middle).id(), text) < 0) {
				low = middle + 1;
			}
			else {
				high = middle;
			}
		}
		return low;
	}

	/**
	 * Return the contiguous range of cells whose process ids start with the given prefix,
	 * ignoring case.
	 */
	List<DrawnInstance> startingWith(String prefix) {
		// Appending the highest character gives an upper bound for all ids with the
		// prefix
		return this.cells.subList(indexOf(prefix, String.CASE_INSENSITIVE_ORDER),
				indexOf(prefix + Character.MAX_VALUE, String.CASE_INSENSITIVE_ORDER));
	}

}
