/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.processhub.HubEvent;
import io.processhub.HubNode;
import io.processhub.HubNotRunningException;
import io.processhub.ProcessInstance;
import io.processhub.ProcessRole;
import io.processhub.ProcessState;
import io.processhub.StateProblems;

import static io.processhub.dashboard.FakeHub.ONE;
import static io.processhub.dashboard.FakeHub.TWO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

/**
 * Tests for {@link DashboardHubSnapshot} and {@link DashboardNodeSnapshot}.
 */
class DashboardHubSnapshotTests {

	private static final long SECOND = 1_000_000_000;

	private final FakeHub hub = new FakeHub();

	@Test
	void cellsAreInTheOrderOfTheirIds() {
		this.hub.run(ONE, "c", "a", "b");
		assertThat(take(null, 0).nodes().get("1").cells()).extracting(DrawnInstance::id).containsExactly("a", "b", "c");
	}

	@Test
	void cellsShowStateAndRole() {
		this.hub.run(ONE, "a", "b");
		this.hub.put("c", instance(ProcessRole.ACTIVE, ProcessState.FAILED, 3),
				new ProcessInstance(TWO, ProcessRole.PASSIVE, 7, ProcessState.RUNNING, 0));
		this.hub.put("d", instance(ProcessRole.ACTIVE, ProcessState.WAITING, 0));
		DashboardHubSnapshot picture = take(null, 0);
		assertThat(text(picture, "1")).isEqualTo("2rfw");
		assertThat(text(picture, "2")).isEqualTo("p");
	}

	@Test
	void stateProblemsAreAChange() {
		DashboardHubSnapshot first = take(null, 0);
		given(this.hub.operations.stateProblems()).willReturn(new StateProblems(1, 2, Map.of("a", "a cycle")));
		DashboardHubSnapshot second = take(first, SECOND);
		assertThat(second.differsFrom(first)).isTrue();
		assertThat(DashboardJson.write(first, null)).doesNotContain("stateProblems");
		assertThat(DashboardJson.write(second, first))
			.contains("\"stateProblems\":{\"count\":3,\"reasons\":{\"a\":\"a cycle\"}}");
	}

	@Test
	void nothingHasChangedAtRest() {
		this.hub.run(ONE, "a", "b");
		DashboardHubSnapshot first = take(null, 0);
		assertThat(take(first, SECOND).differsFrom(first)).isFalse();
	}

	@Test
	void whatArrivesIsPointedOutForAWhile() {
		this.hub.run(ONE, "a", "b", "c");
		DashboardHubSnapshot first = take(null, 0);
		this.hub.run(TWO, "b");
		DashboardHubSnapshot moved = take(first, SECOND);
		assertThat(moved.differsFrom(first)).isTrue();
		assertThat(text(moved, "1")).isEqualTo("2r");
		assertThat(text(moved, "2")).isEqualTo("R");
		DashboardHubSnapshot soonAfter = take(moved, 5 * SECOND);
		assertThat(text(soonAfter, "2")).isEqualTo("R");
		assertThat(text(take(soonAfter, 20 * SECOND), "2")).isEqualTo("r");
	}

	@Test
	void whatIsRestartedIsPointedOut() {
		this.hub.run(ONE, "a", "b");
		DashboardHubSnapshot first = take(null, 0);
		this.hub.put("b", instance(ProcessRole.ACTIVE, ProcessState.RUNNING, 1));
		DashboardHubSnapshot restarted = take(first, SECOND);
		assertThat(restarted.differsFrom(first)).isTrue();
		assertThat(text(restarted, "1")).isEqualTo("rx");
		assertThat(restarted.nodes().get("1").restarts()).isOne();
	}

	@Test
	void nodeThatIsGoneIsThereAsLongAsItHasProcesses() {
		this.hub.run(ONE, "a");
		this.hub.run(TWO, "b");
		DashboardHubSnapshot first = take(null, 0);
		this.hub.nodes.remove(TWO);
		this.hub.run(new HubNode("2", "2"), "b");
		DashboardHubSnapshot lost = take(first, SECOND);
		assertThat(lost.differsFrom(first)).isTrue();
		assertThat(lost.nodes().get("2").present()).isFalse();
		assertThat(lost.nodes().get("2").node().name()).isEqualTo("node-2");
		this.hub.run(ONE, "b");
		assertThat(take(lost, 2 * SECOND).nodes()).containsOnlyKeys("1");
	}

	@Test
	void eventThatGrowsIsNews() {
		this.hub.history.add(takeover(Instant.EPOCH, "a"));
		DashboardHubSnapshot first = take(null, 0);
		DashboardHubSnapshot same = take(first, 1);
		assertThat(same.hasNewEvents(first)).isFalse();
		this.hub.history.set(0, takeover(Instant.EPOCH, "a", "b"));
		assertThat(take(same, 2).hasNewEvents(same)).isTrue();
	}

	@Test
	void hubThatDoesNotRunHereIsEmpty() {
		DashboardHubSnapshot running = take(null, 0);
		this.hub.nodes.clear();
		given(this.hub.operations.isAlive()).willReturn(false);
		given(this.hub.operations.localNode()).willThrow(new HubNotRunningException("orders", null, "Not running"));
		DashboardHubSnapshot stopped = take(running, SECOND);
		assertThat(stopped.local()).isNull();
		assertThat(stopped.nodes()).isEmpty();
		assertThat(stopped.differsFrom(running)).isTrue();
	}

	@Test
	void findsByPrefix() {
		this.hub.run(ONE, "a", "twin-1", "twin-12", "twin-2", "z");
		DashboardNodeSnapshot node = take(null, 0).nodes().get("1");
		assertThat(node.startingWith("twin-1")).extracting(DrawnInstance::id).containsExactly("twin-1", "twin-12");
		assertThat(node.indexOf("twin-1", DrawnInstance.ORDER)).isOne();
		assertThat(node.startingWith("")).hasSize(5);
		assertThat(node.startingWith("y")).isEmpty();
	}

	private DashboardHubSnapshot take(DashboardHubSnapshot last, long now) {
		return DashboardHubSnapshot.take(this.hub.operations, last, now);
	}

	private static String text(DashboardHubSnapshot picture, String node) {
		return picture.nodes().get(node).text(picture.takenAt());
	}

	private static ProcessInstance instance(ProcessRole role, ProcessState state, int restarts) {
		return new ProcessInstance(ONE, role, 7, state, restarts);
	}

	private static HubEvent takeover(Instant time, String... processes) {
		return new HubEvent(time, HubEvent.Kind.TAKEN_OVER, TWO, ONE, List.of(processes), 0);
	}

}
