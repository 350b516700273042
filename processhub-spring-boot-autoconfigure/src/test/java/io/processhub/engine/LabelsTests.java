/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.InvalidProcessException;
import io.processhub.ProcessError.Reason;
import io.processhub.ProcessInfo;
import io.processhub.ProcessInstance;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.ProcessUnavailableException;
import io.processhub.StartFuture;
import io.processhub.annotation.Durability;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;
import io.processhub.strategy.distribution.ConsistentHashing;
import io.processhub.strategy.distribution.LoadBalanced;
import io.processhub.strategy.distribution.Sticky;
import io.processhub.strategy.redundancy.Replication;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for processes that ask for labels. Members whose names begin with "gpu" have one.
 */
@ExtendWith(OutputCaptureExtension.class)
class LabelsTests {

	private final TestCluster cluster = new TestCluster();

	private String[] asked = {};

	LabelsTests() {
		this.cluster.placement = (name) -> new HubEnginePlacement(null,
				Map.of("gpu", name.startsWith("gpu") ? "a100" : "false"), null);
	}

	private void ask(Asker asker) {
		if (asker == Asker.TYPE) {
			this.cluster.typeChange = (type) -> type.withLabels(List.of("gpu"));
		}
		else {
			this.asked = new String[] { "gpu=a100" };
		}
	}

	static Stream<Arguments> strategies() {
		return Stream.of(Asker.values())
			.flatMap((asker) -> Stream
				.of(new ConsistentHashing(64), new Sticky(64), new LoadBalanced(Duration.ofSeconds(1), 3, 0.9))
				.map((strategy) -> Arguments.of(asker, strategy)));
	}

	@ParameterizedTest
	@MethodSource("strategies")
	void processesRunOnlyWhereTheLabelIs(Asker asker, DistributionStrategy strategy) {
		ask(asker);
		this.cluster.distribution = () -> strategy;
		Member plain = this.cluster.join("m1");
		Member first = this.cluster.join("gpu1");
		Member second = this.cluster.join("gpu2");
		this.cluster
			.await(plain.hub.start(IntStream.range(0, 40).mapToObj((i) -> spec("p" + i)).toArray(ProcessSpec[]::new)))
			.orThrow();
		assertThat(first.hub.localProcesses()).isNotEmpty();
		assertThat(second.hub.localProcesses()).isNotEmpty();
		Member another = this.cluster.join("m2");
		this.cluster.await(plain.hub.rebalance());
		this.cluster.kill(first);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(second.parts().supervisor().size()).isEqualTo(40);
		this.cluster.await(second.hub.drain());
		assertThat(second.parts().supervisor().size()).isEqualTo(40);
		assertThat(plain.hub.localProcesses()).isEmpty();
		assertThat(another.hub.localProcesses()).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(Asker.class)
	void processWaitsWithItsStateUntilANodeHasTheLabel(Asker asker, CapturedOutput output) {
		ask(asker);
		Member plain = this.cluster.join("m1");
		Member labelled = this.cluster.join("gpu1");
		this.cluster.<Object>await(plain.hub.call(spec("p"), "add"));
		this.cluster.leave(labelled);
		this.cluster.advance(Duration.ofSeconds(60));
		ProcessInstance waiting = plain.hub.lookup("p").orElseThrow().instance();
		assertThat(waiting.state()).isEqualTo(ProcessState.WAITING);
		assertThat(waiting.node().name()).startsWith("a node with the label 'gpu");
		assertThat(output).containsOnlyOnce("Processes of hub 'test' wait for a node with the label 'gpu");
		assertThatFails(plain.hub.call("p", "get"), "waits for a node with the label 'gpu");
		this.cluster.join("gpu2");
		assertThat(this.cluster.<Object>await(plain.hub.call("p", "get"))).isEqualTo(1L);
	}

	@ParameterizedTest
	@EnumSource(Asker.class)
	void startWaitsForANodeAndSaysWhatItLacks(Asker asker) {
		ask(asker);
		Member plain = this.cluster.join("m1");
		assertThat(this.cluster.await(plain.hub.start(spec("p"))).errors()).singleElement().satisfies((error) -> {
			assertThat(error.reason()).isEqualTo(Reason.NODE_ABSENT);
			assertThat(error.message()).contains("needs a node with the label 'gpu");
		});
		assertThatFails(plain.hub.call(spec("p"), "get"), "waits for a node with the label 'gpu");
		StartFuture start = plain.hub.start(spec("q"));
		Member labelled = this.cluster.join("gpu1");
		this.cluster.await(start).orThrow();
		assertThat(labelled.parts().supervisor().contains("q")).isTrue();
	}

	@ParameterizedTest
	@EnumSource(Asker.class)
	void configuredProcessDoesNotHoldUpTheStartOfItsHub(Asker asker) {
		ask(asker);
		this.cluster.configured = List.of(spec("p"));
		Member plain = this.cluster.begin("m1");
		CompletableFuture<Void> started = plain.engine.start().toCompletableFuture();
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(started).isCompleted();
		this.cluster.configured = List.of();
		Member labelled = this.cluster.join("gpu1");
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(labelled.parts().supervisor().contains("p")).isTrue();
	}

	@ParameterizedTest
	@EnumSource(Asker.class)
	void replicasAreOnlyWhereTheLabelIs(Asker asker) {
		ask(asker);
		this.cluster.redundancy = new Replication(3, ReplicationModel.ACTIVE_PASSIVE, RedundancySignal.NONE);
		Member plain = this.cluster.join("m1");
		this.cluster.join("gpu1");
		this.cluster.join("gpu2");
		this.cluster.await(plain.hub.start(spec("p"))).orThrow();
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(plain.hub.lookup("p").orElseThrow().instances()).extracting((each) -> each.node().name())
			.containsExactlyInAnyOrder("address of gpu1", "address of gpu2");
		assertThatFails(plain.hub.move("p", plain.hub.localNode()), "lacks its type or its labels");
	}

	@ParameterizedTest
	@EnumSource(value = Durability.class, names = { "NONE", "CLUSTER", "STORE" })
	void declaredProcessGoesWithItsStateWhereItsNewLabelsAre(Durability durability) {
		this.cluster.durability = durability;
		this.cluster.distribution = () -> new Sticky(64);
		Member plain = this.cluster.join("m1");
		this.cluster.await(plain.hub.ensure("set", List.of(spec("p"), spec("q"))));
		this.cluster.<Object>await(plain.hub.call("p", "add"));
		this.cluster.<Object>await(plain.hub.call("q", "add"));
		ProcessSpec waiting = spec("p").withLabels("gpu");
		assertThat(this.cluster.await(plain.hub.ensure("set", List.of(waiting, spec("q")))).restarted())
			.containsExactly("p");
		assertThat(plain.hub.lookup("p").orElseThrow().instance().state()).isEqualTo(ProcessState.WAITING);
		Member labelled = this.cluster.join("gpu1");
		assertThat(
				this.cluster.await(plain.hub.ensure("set", List.of(waiting, spec("q").withLabels("gpu")))).restarted())
			.containsExactly("q");
		assertThat(plain.parts().supervisor().ids()).isEmpty();
		assertThat(labelled.parts().supervisor().ids()).containsExactlyInAnyOrder("p", "q");
		assertThat(this.cluster.<Object>await(plain.hub.call("p", "get"))).isEqualTo(1L);
		assertThat(this.cluster.<Object>await(plain.hub.call("q", "get"))).isEqualTo(1L);
	}

	@Test
	void sleeperWithoutANodeDoesNotHoldUpTheRemindersOfOthers() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("room-*", Duration.ofSeconds(2));
		Member plain = this.cluster.join("m1");
		Member labelled = this.cluster.join("gpu1");
		this.cluster
			.<Object>await(plain.hub.call(spec("room-1").withLabels("gpu"), Map.of("r", Duration.ofSeconds(60))));
		this.cluster.<Object>await(plain.hub.call("room-2", Map.of("r", Duration.ofSeconds(63))));
		this.cluster.advance(Duration.ofSeconds(30));
		this.cluster.leave(labelled);
		assertThat(plain.hub.processes()).isEmpty();
		this.cluster.advance(Duration.ofMillis(34_500));
		assertThat(plain.hub.processes()).extracting(ProcessInfo::id).containsExactly("room-2");
	}

	@Test
	void specOfAnEarlierReleaseHasNoLabels() {
		String json = "{\"id\":\"p\",\"type\":\"t\",\"metadata\":{}}";
		assertThat(JsonMapper.shared().readValue(json, ProcessSpec.class)).isEqualTo(ProcessSpec.of("p", "t"));
	}

	@Test
	void storedProcessKeepsItsLabelsWhenAllNodesWereDown() {
		ask(Asker.SPEC);
		this.cluster.durability = Durability.STORE;
		Member labelled = this.cluster.join("gpu1");
		this.cluster.<Object>await(labelled.hub.call(spec("p"), "add"));
		this.cluster.kill(labelled);
		this.cluster.slots.clear();
		Member plain = this.cluster.join("m1");
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(plain.hub.lookup("p").orElseThrow().spec()).isEqualTo(spec("p"));
		assertThat(plain.parts().supervisor().ids()).isEmpty();
		this.cluster.join("gpu2");
		assertThat(this.cluster.<Object>await(plain.hub.call("p", "get"))).isEqualTo(1L);
	}

	@Test
	void processesMoveWhenANewVersionOfTheirTypeAsksForALabel() {
		Member old = this.cluster.join("m1");
		this.cluster.<Object>await(old.hub.call(spec("p"), "add"));
		ask(Asker.TYPE);
		Member plain = this.cluster.join("m2");
		Member labelled = this.cluster.join("gpu1");
		this.cluster.leave(old);
		assertThat(labelled.parts().supervisor().ids()).containsExactly("p");
		assertThat(this.cluster.<Object>await(plain.hub.call("p", "get"))).isEqualTo(1L);
		assertThat(plain.hub.labels(labelled.hub.localNode())).isEqualTo(Map.of("gpu", "a100"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "gpu=", "=a", "a=b=c", "two words" })
	void labelThatNoNodeCouldHaveIsRefused(String label) {
		Member plain = this.cluster.join("m1");
		assertThatExceptionOfType(InvalidProcessException.class)
			.isThrownBy(() -> plain.hub.start(spec("p").withLabels(label)))
			.withMessageContaining("'name=value'");
	}

	private ProcessSpec spec(String id) {
		return ProcessSpec.of(id, TestCluster.TYPE).withLabels(this.asked);
	}

	private void assertThatFails(CompletableFuture<?> future, String text) {
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> this.cluster.await(future))
			.withCauseInstanceOf(ProcessUnavailableException.class)
			.withMessageContaining(text);
	}

	/**
	 * What asks for the label.
	 */
	enum Asker {

		TYPE, SPEC

	}

}
