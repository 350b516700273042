/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Selects the members that receive the next periodic announcement of this node. In a
 * large cluster, only some members are selected each time, in round-robin order, so that
 * the total traffic does not grow quadratically with the number of nodes.
 */
final class AnnouncementRoundRobin {

	/**
	 * The number of members that are selected per round.
	 */
	static final int SIZE = 32;

	private int cursor;

	/**
	 * Return the recipients of the next round. Each node starts with the members that
	 * follow it in the list, so that all members receive about the same number of
	 * announcements.
	 * @param members all members, in the same order on every node
	 * @param local this member
	 * @param missed the members that did not reply to an earlier announcement, which are
	 * always included
	 */
	synchronized Collection<String> next(List<String> members, String local, Collection<String> missed) {
		List<String> others = new ArrayList<>(members.size());
		int position = members.indexOf(local) + 1;
		others.addAll(members.subList(position, members.size()));
		others.addAll(members.subList(0, Math.max(0, position - 1)));
		if (others.size() <= SIZE) {
			return others;
		}
		LinkedHashSet<String> next = new LinkedHashSet<>();
		for (int i = 0; i < SIZE; i++) {
			next.add(others.get(this.cursor++ % others.size()));
		}
		this.cursor %= others.size();
		others.retainAll(missed);
		next.addAll(others);
		return next;
	}

}
