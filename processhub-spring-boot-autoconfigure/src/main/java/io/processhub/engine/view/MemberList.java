/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;

import io.processhub.HubNode;
import io.processhub.wire.WireException;

/**
 * An immutable snapshot of the member list of {@code store-quorum}.
 *
 * @param version increases with each compare-and-set
 * @param generation increases whenever nodes begin without the replicated state of the
 * previous members
 * @param members the members, each with the version since which it has been a member
 * without interruption
 * @param inSync the nodes that know which nodes hold each replicated state. Either all of
 * them are members, or none is. In that case, replicated state cannot be used until one
 * of them returns
 */
record MemberList(long version, int generation, Map<HubNode, Long> members, List<HubNode> inSync) {

	static final MemberList NONE = new MemberList(0, 0, Map.of(), List.of());

	/**
	 * Return the next version, with other members. The last nodes that were in sync stay
	 * in the list even if they are no longer members.
	 * @param synchronizedAt returns the newest version under which a node is known to
	 * have synchronized
	 */
	MemberList with(Collection<HubNode> nodes, ToLongFunction<HubNode> synchronizedAt) {
		Map<HubNode, Long> members = new LinkedHashMap<>();
		nodes.forEach((node) -> members.put(node, this.members.getOrDefault(node, this.version + 1)));
		List<HubNode> inSync = members.keySet()
			.stream()
			.filter((node) -> isInSync(node, synchronizedAt.applyAsLong(node)))
			.toList();
		return new MemberList(this.version + 1, this.generation, members, inSync.isEmpty() ? this.inSync : inSync);
	}

	/**
	 * Return the next version, in which the given nodes continue with whatever replicated
	 * state they have.
	 */
	MemberList nextGeneration(List<HubNode> founders) {
		Map<HubNode, Long> members = new LinkedHashMap<>();
		founders.forEach((node) -> members.put(node, this.version + 1));
		return new MemberList(this.version + 1, (this.version == 0) ? 0 : this.generation + 1, members, founders);
	}

	/**
	 * Return whether a node is recorded as in sync, or has synchronized since it became a
	 * member.
	 */
	boolean isInSync(HubNode node, long synchronizedAt) {
		return this.inSync.contains(node) || synchronizedAt >= this.members.getOrDefault(node, Long.MAX_VALUE);
	}

	/**
	 * Return the nodes of which one must return before replicated state can be used.
	 */
	List<HubNode> awaited() {
		return this.inSync.stream().filter((node) -> !this.members.containsKey(node)).toList();
	}

	boolean hasSameContent(MemberList other) {
		return this.members.equals(other.members) && Set.copyOf(this.inSync).equals(Set.copyOf(other.inSync));
	}

	/**
	 * Return the stored format, which has one line for each fact.
	 */
	String toText() {
		StringJoiner lines = new StringJoiner("\n").add("generation " + this.generation);
		this.members.forEach((node, since) -> lines.add("member " + toText(node) + " " + since));
		this.inSync.forEach((node) -> lines.add("in-sync " + toText(node)));
		return lines.toString();
	}

	private static String toText(HubNode node) {
		return node.id() + " " + URLEncoder.encode(node.name(), StandardCharsets.UTF_8);
	}

	/**
	 * Parse the stored format. Unknown lines and additional words are skipped, so that a
	 * later release can add them.
	 */
	static MemberList parse(long version, String text) {
		int generation = 0;
		Map<HubNode, Long> members = new LinkedHashMap<>();
		List<HubNode> inSync = new ArrayList<>();
		for (String line : text.lines().toList()) {
			String[] words = line.split(" ");
			try {
				if (line.startsWith("generation ")) {
					generation = Integer.parseInt(words[1]);
				}
				else if (line.startsWith("member ")) {
					members.put(parseNode(words), Long.parseLong(words[3]));
				}
				else if (line.startsWith("in-sync ")) {
					inSync.add(parseNode(words));
				}
			}
			catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
				throw new WireException("The member list has the invalid line '%s'. Delete its row".formatted(line));
			}
		}
		return new MemberList(version, generation, members, inSync);
	}

	private static HubNode parseNode(String[] words) {
		return new HubNode(words[1], URLDecoder.decode(words[2], StandardCharsets.UTF_8));
	}

}
