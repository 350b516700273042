/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the rows of a type that runs without the store for a while, and is then
 * stored again.
 */
@ExtendWith(OutputCaptureExtension.class)
class OutdatedRowsTests {

	private static final Duration IDLE = Duration.ofMinutes(1);

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final TestCluster cluster = new TestCluster();

	private Member first;

	/**
	 * Leave a passivated row and two running rows, each with the count 1.
	 */
	@BeforeEach
	void storeProcesses() {
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.first = join("first", Durability.STORE);
		call(this.first, "room-1", "add");
		for (String id : List.of("kept", "stopped")) {
			this.cluster.await(this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE))).orThrow();
			call(this.first, id, "add");
		}
		this.cluster.advance(IDLE.multipliedBy(2));
	}

	@Test
	void rowsDoNotComeBackAfterFullRestartsAndAreNotDeleted(CapturedOutput output) {
		stopAll(this.first);
		stopAll(join("second", Durability.CLUSTER));
		Member third = join("third", Durability.STORE);
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(call(third, "room-1", "get")).isEqualTo(0L);
		Matcher hub = Pattern.compile("set aside 3 stored processes of type 'counter'.*? the hub id '(.*?)'")
			.matcher(output.getAll());
		assertThat(hub.find()).isTrue();
		assertThat(this.cluster.store.states(hub.group(1), List.of("room-1", "kept", "stopped")).values()).hasSize(3)
			.allSatisfy((state) -> assertThat(state.state()).asString().isEqualToIgnoringWhitespace("1"));
		assertThat(this.cluster.store.asleep(hub.group(1), List.of("room-1", "kept"))).hasSize(1);
	}

	@Test
	void rowsDoNotComeBackAfterARollingDeploymentAndAFullRestart() {
		Member second = join("second", Durability.CLUSTER);
		this.cluster.leave(this.first);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(call(second, "kept", "add")).isEqualTo(2L);
		stopAll(second);
		Member third = join("third", Durability.STORE);
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(call(third, "room-1", "get")).isEqualTo(0L);
	}

	@Test
	void rowsDoNotComeBackInARollingDeploymentFromNodesThatCannotReachTheStore() {
		Member second = joinWithoutStore();
		call(second, "kept", "add");
		this.cluster.await(second.hub.stop("stopped")).orThrow();
		Member third = join("third", Durability.STORE);
		this.cluster.leave(second);
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.cluster.directory()).containsOnlyKeys("kept");
		assertThat(call(third, "kept", "get")).isEqualTo(2L);
		assertThat(call(third, "room-1", "get")).isEqualTo(0L);
	}

	@Test
	void rowsStayIfTheDeploymentIsRolledBackWhileANodeStillStoresTheType() {
		Member second = join("second", Durability.CLUSTER);
		this.cluster.advance(Duration.ofSeconds(30));
		Member third = join("third", Durability.STORE);
		this.cluster.leave(second);
		assertThat(List.of("room-1", "kept", "stopped"))
			.allSatisfy((id) -> assertThat(call(third, id, "get")).isEqualTo(1L));
	}

	@Test
	void rowsOfOtherTypesStay() {
		stopAll(this.first);
		this.cluster.types = (node) -> List.of(TestCluster.TYPE, "other");
		this.cluster.typeChange = (type) -> type.name().equals("other")
				? type.withDurability(Durability.CLUSTER).withOnDemand(new OnDemand("r*", null)) : type;
		Member second = join("second", Durability.STORE);
		assertThat(List.of("room-1", "kept", "stopped"))
			.allSatisfy((id) -> assertThat(call(second, id, "get")).isEqualTo(1L));
	}

	@Test
	void processThatAReminderHasActivatedKeepsItsStateWhenItsRowIsGone() {
		call(this.first, "room-1", Map.of("wake", IDLE.multipliedBy(2)));
		this.cluster.advance(IDLE.multipliedBy(2).plusSeconds(5));
		Member second = join("second", Durability.CLUSTER);
		this.cluster.leave(this.first);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.cluster.store.contains("test", "room-1")).isFalse();
		Member third = join("third", Durability.STORE);
		this.cluster.leave(second);
		assertThat(call(third, "room-1", "get")).isEqualTo(2L);
	}

	private Member joinWithoutStore() {
		Member second = join("second", Durability.CLUSTER);
		this.cluster.withoutStore.add(second);
		this.cluster.leave(this.first);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.cluster.store.states("test", List.of("stopped"))).isNotEmpty();
		return second;
	}

	private Member join(String name, Durability durability) {
		this.cluster.durability = durability;
		this.cluster.onDemand = new OnDemand("room-*", (durability == Durability.STORE) ? IDLE : null);
		return this.cluster.join(name);
	}

	private void stopAll(Member last) {
		this.cluster.leave(last);
		this.cluster.slots.clear();
	}

	private Object call(Member member, String id, Object message) {
		return this.cluster.<Object>await(member.hub.call(id, message));
	}

}
