/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.processhub.HubNode;

/**
 * The member list of {@code store-quorum}, as far as the replication depends on it.
 *
 * @param version the version of the list, or 0 if no list is in effect
 * @param generation increases whenever nodes begin without the replicated state of the
 * previous members
 * @param required the ids of the members, all of which must take part in a quorum
 * @param inSync whether this node is a member and knows which nodes hold each replicated
 * state
 * @param awaited the nodes of which one must return before replicated state can be used
 */
public record ListedMembers(long version, int generation, Set<String> required, boolean inSync, List<HubNode> awaited) {

	/**
	 * The value while no list is in effect.
	 */
	public static final ListedMembers NONE = new ListedMembers(0, 0, Set.of(), false, List.of());

	static ListedMembers of(MemberListView view) {
		MemberList list = view.list();
		return new ListedMembers(list.version(), list.generation(),
				view.required().stream().map(HubNode::id).collect(Collectors.toSet()),
				list.awaited().isEmpty() && list.isInSync(view.node(), view.synchronizedAt()), list.awaited());
	}

	public boolean isInEffect() {
		return this.version > 0;
	}

	public boolean isQuorum(Set<String> nodeIds) {
		return !this.required.isEmpty() && nodeIds.containsAll(this.required);
	}

}
