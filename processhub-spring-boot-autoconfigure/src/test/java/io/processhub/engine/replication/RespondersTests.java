/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mockito.Mockito;

import io.processhub.HubNode;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.ListedMembers;
import io.processhub.engine.view.Nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Responders} and {@link RosterReport}. Each letter is a node, and a
 * capital letter is the same node before its restart.
 */
class RespondersTests {

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|',
			textBlock = """
					# case                                    | quorum | informed | new | missing | last view | attempted | result
					too few nodes                             | 3      | ab       |     |         | ab        |           | false
					informed quorum                           | 2      | ab       |     | c       | abc       |           | true
					quorum only with a restarted node         | 2      | a        | b   | c       | aBc       |           | false
					no node lost since the last view          | 2      | a        | b   | c       | a         |           | true
					all running nodes                         | 2      | a        | bc  |         | aBC       |           | true
					a missing node has replied                | 2      | a        | bc  | b       | abC       |           | true
					the others were too few for a quorum      | 3      | ab       | c   | d       | abCd      |           | true
					half of the last view                     | 2      | ab       |     | cd      | abcd      |           | false
					majority of the last view                 | 2      | abc      |     | de      | abcde     |           | true
					minority, but no second quorum            | 3      | abc      |     | de      | ade       |           | true
					one absent node is no second quorum       | 1      | a        |     | b       | ab        |           | true
					one of two missing nodes has replied      | 2      | ab       |     | bc      | ac        |           | true
					half of an attempted view                 | 2      | ab       |     | cd      | abc       | abcd      | false
					majority of an attempted view             | 2      | ab       |     | cd      | abc       | abd       | true
					second quorum with a node that restarted  | 2      | ab       | c   | d       | abCd      |           | false
					the restarted node has synchronized       | 2      | abc      |     | d       | abCd      |           | true
					a missing node that restarted counts once | 2      | ab       |     | d       | aD        |           | true
					""")
	void respondersKnowAllHolderSetsOnlyIfNoQuorumCanHaveWorkedWithoutThem(String description, int quorum,
			String informed, String uninformed, String missing, String lastView, String attempted, boolean result) {
		Responders responders = responders(ids(informed), ids(uninformed), ids(missing), ids(lastView), ids(attempted));
		assertThat(responders.knowAllHolderSets(nodes(quorum))).isEqualTo(result);
	}

	@ParameterizedTest
	@CsvSource({ "ab, true", "abc, false", "abcde, false" })
	void holderSetMayBeBypassedUnlessAMajorityHasAcceptedIt(String acceptors, boolean result) {
		Responders responders = responders(ids("abcde"), Set.of(), Set.of(), ids("abcde"), Set.of());
		assertThat(responders.mayBeBypassed(ids(acceptors), nodes(2))).isEqualTo(result);
	}

	private static Responders responders(Set<String> informed, Set<String> uninformed, Set<String> missing,
			Set<String> lastView, Set<String> attempted) {
		Set<String> present = new HashSet<>(informed);
		present.addAll(uninformed);
		List<String> lost = lastView.stream().filter((id) -> !present.contains(id)).toList();
		List<HubNode> restarted = lost.stream()
			.filter((id) -> !missing.contains(id))
			.map(RespondersTests::node)
			.toList();
		Map<String, RosterReport> reports = new HashMap<>();
		informed.forEach((id) -> reports.put(id,
				new RosterReport(true, lost.isEmpty(), present, missing.stream().map(RespondersTests::node).toList(),
						lost, restarted, lastView, lastView.size(),
						attempted.isEmpty() ? List.of() : List.of(attempted), ListStamp.NONE)));
		uninformed.forEach((id) -> reports.put(id, new RosterReport(false, false, present, List.of(), List.of(),
				List.of(), Set.of(), 0, List.of(), ListStamp.NONE)));
		return new Responders(reports, ListedMembers.NONE);
	}

	private static Nodes nodes(int quorum) {
		Cluster cluster = mock(Cluster.class);
		given(cluster.complete()).willReturn(true);
		return mock(Nodes.class, (call) -> switch (call.getMethod().getName()) {
			case "isQuorum", "isQuorumOf" -> call.<Collection<?>>getArgument(0).size() >= quorum;
			case "node" -> node(call.getArgument(0));
			case "cluster" -> cluster;
			default -> Mockito.RETURNS_DEFAULTS.answer(call);
		});
	}

	private static HubNode node(String id) {
		return new HubNode(id, Character.toString(Character.toLowerCase(id.charAt(0))));
	}

	private static Set<String> ids(String letters) {
		return (letters != null) ? Set.of(letters.split("")) : Set.of();
	}

}
