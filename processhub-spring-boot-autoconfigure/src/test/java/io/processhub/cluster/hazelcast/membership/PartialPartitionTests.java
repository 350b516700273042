/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.cluster.hazelcast.FaultyNetwork;
import io.processhub.cluster.hazelcast.TestMembers;
import io.processhub.cluster.hazelcast.discovery.OpenPortDiscovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for three members of which two do not reach each other, and for
 * {@link MemberRejoin}. Member 0 is the oldest.
 */
@Tag("slow")
class PartialPartitionTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	/**
	 * Long enough for several searches for other clusters.
	 */
	private static final Duration STABLE = Duration.ofSeconds(10);

	private final TestMembers members = new TestMembers(3);

	private final FaultyNetwork network = new FaultyNetwork();

	private List<HazelcastInstance> instances;

	@BeforeEach
	void start() {
		this.instances = IntStream.range(0, 3)
			.mapToObj((index) -> this.members.register(this.network.start(this.members.config())))
			.toList();
		this.instances.forEach(OpenPortDiscovery::attach);
		awaitOneCluster();
	}

	@AfterEach
	void terminate() {
		this.members.close();
	}

	@ParameterizedTest
	@CsvSource({ "1, 2, true", "1, 2, false", "0, 1, true", "0, 2, false" })
	void oneOfTheTwoIsRemovedAndStaysOutUntilTheHeal(int from, int to, boolean bothDirections) {
		drop(from, to);
		if (bothDirections) {
			drop(to, from);
		}
		HazelcastInstance removed = awaitRemoval();
		assertThat(this.instances.indexOf(removed)).isIn(from, to);
		List<List<String>> views = views();
		await().during(STABLE).atMost(STABLE.plusSeconds(5)).until(() -> views().equals(views));
		this.network.heal();
		awaitOneCluster();
	}

	@Test
	void removedMemberReturnsWhenTheUnreachableOneHasDied() {
		drop(1, 2);
		drop(2, 1);
		HazelcastInstance removed = awaitRemoval();
		this.instances.get(3 - this.instances.indexOf(removed)).getLifecycleService().terminate();
		await().atMost(TIMEOUT).until(() -> view(removed).size() == 2);
		assertThat(view(removed)).contains(new InstanceMembership(this.instances.get(0)).local());
	}

	@Test
	void membersRejoinUnderNewNamesAndKeepTheirData() {
		Map<Integer, Integer> data = IntStream.range(0, 500)
			.boxed()
			.collect(Collectors.toMap((key) -> key, (key) -> -key));
		this.instances.get(0).getMap("data").putAll(data);
		for (List<Integer> indexes : List.of(List.of(2), List.of(0), List.of(0, 1, 2))) {
			await().atMost(TIMEOUT)
				.until(() -> this.instances.stream()
					.noneMatch((instance) -> instance.getUserContext().containsKey(MemberRejoin.IN_PROGRESS)));
			this.members.awaitBackups();
			List<InstanceMembership> rejoining = indexes.stream()
				.map((index) -> new InstanceMembership(this.instances.get(index)))
				.toList();
			List<String> names = rejoining.stream().map(InstanceMembership::local).toList();
			assertThat(rejoining).allMatch(InstanceMembership::rejoin);
			await().atMost(TIMEOUT).until(() -> views().stream().flatMap(List::stream).noneMatch(names::contains));
			awaitOneCluster();
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(Map.copyOf(this.instances.get(1).getMap("data"))).isEqualTo(data));
		}
	}

	@Test
	void earlierRejoinThatIsStillMergingDataDoesNotCountAsANewOne() {
		HazelcastInstance instance = this.instances.get(2);
		instance.getUserContext().put(MemberRejoin.IN_PROGRESS, UUID.randomUUID());
		assertThat(new InstanceMembership(instance).rejoin()).isFalse();
		instance.getUserContext().put(MemberRejoin.IN_PROGRESS, instance.getCluster().getLocalMember().getUuid());
		assertThat(new InstanceMembership(instance).rejoin()).isTrue();
	}

	@Test
	void memberThatMissesHeartbeatsOfHazelcastDoesNotRejoin() {
		assertThat(MemberRejoin.start(this.instances.get(2), Duration.ofSeconds(-1))).isFalse();
	}

	private void drop(int from, int to) {
		this.network.drop(this.members.port(from), this.members.port(to));
	}

	private HazelcastInstance awaitRemoval() {
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(views()).extracting(List::size).containsExactlyInAnyOrder(1, 2, 2));
		return this.instances.stream().filter((instance) -> view(instance).size() == 1).findAny().orElseThrow();
	}

	private void awaitOneCluster() {
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(views()).containsOnly(view(this.instances.get(0)))
				.allMatch((view) -> view.size() == 3));
	}

	private List<List<String>> views() {
		return this.instances.stream().map(PartialPartitionTests::view).toList();
	}

	private static List<String> view(HazelcastInstance instance) {
		return new InstanceMembership(instance).members();
	}

}
