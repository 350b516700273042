/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.annotation.Durability;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.process.When;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for starts of a process that a reminder is just waking.
 */
class WakingProcessTests {

	private static final Duration IDLE = Duration.ofMinutes(1);

	private static final String ID = "room-1";

	private final TestCluster cluster = new TestCluster();

	private CompletableFuture<StartResult> start = new CompletableFuture<>();

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void startedProcessIsThereThoughItWasStoppedBefore(boolean stopped) {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("room-*", IDLE);
		List<Member> members = List.of(this.cluster.join("m1"), this.cluster.join("m2"));
		Member member = members.get(0);
		this.cluster.<Object>await(member.hub.call(ID, Map.of("close", When.in(IDLE.multipliedBy(5)))));
		this.cluster.advance(IDLE.multipliedBy(3));
		assertThat(member.hub.size()).isZero();
		this.cluster.stoppedWhenDue = stopped;
		this.cluster.commands = (command) -> {
			if (isClaim(command)) {
				this.cluster.commands = (next) -> {
				};
				this.cluster.executor.execute(() -> this.start = start(member));
			}
		};
		this.cluster.advance(IDLE.multipliedBy(2).plusSeconds(5));
		assertThat(this.start.join().errors()).isEmpty();
		assertThat(members).allSatisfy((each) -> assertThat(each.hub.lookup(ID)).isPresent());
		assertThat(this.cluster.<Object>await(member.hub.call(ID, "get"))).isEqualTo(stopped ? 0L : 1L);
	}

	private static boolean isClaim(SlotCommand command) {
		return command instanceof SlotCommand.Change change && change.operations()
			.stream()
			.anyMatch((each) -> each instanceof SlotOperation.Claim && each.id().equals(ID));
	}

	private static CompletableFuture<StartResult> start(Member member) {
		return member.hub
			.start(List.of(ProcessSpec.of(ID, TestCluster.TYPE)), StartOptions.defaults().withCheckExisting(false))
			.toCompletionStage()
			.toCompletableFuture();
	}

}
