/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.annotation.Durability;
import io.processhub.directory.SlotCommand;
import io.processhub.strategy.partition.StoreQuorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for a node whose member merges into another cluster while its hub starts.
 */
@ParameterizedClass
@ValueSource(booleans = { false, true })
class MergeDuringStartupTests {

	private final TestCluster cluster = new TestCluster();

	private final Member first;

	private final Member starting;

	private int rejectedRejoins;

	MergeDuringStartupTests(boolean storeQuorum) {
		if (storeQuorum) {
			this.cluster.partitionTolerance = new StoreQuorum();
			this.cluster.durability = Durability.STORE;
		}
		this.first = this.cluster.join("m1");
		this.starting = this.cluster.begin("m2");
	}

	@ParameterizedTest(name = "before read {0} of the member id")
	@MethodSource("reads")
	void hubStartsWheneverTheMemberIdChanges(int read) {
		AtomicInteger reads = new AtomicInteger();
		this.starting.beforeNameRead = () -> {
			if (reads.incrementAndGet() == read) {
				this.cluster.renameUnheard(this.starting, "m3");
				this.cluster.members.values().forEach(Member::tell);
			}
		};
		this.cluster.await(this.starting.engine.start());
		assertThat(this.starting.name).isEqualTo("m3");
		assertRunsProcesses();
	}

	static IntStream reads() {
		return IntStream.rangeClosed(1, 20);
	}

	@Test
	void hubStartsAfterASlowRecovery() {
		CompletableFuture<?> started = startWithBlockedRecovery();
		this.cluster.advance(Duration.ofSeconds(25));
		assertThat(started).isNotDone();
		this.cluster.commands = (command) -> {
		};
		this.cluster.await(started);
		assertRunsProcesses();
	}

	@Test
	void startFailsAndStopsRetryingIfTheRecoveryNeverCompletes() {
		CompletableFuture<?> started = startWithBlockedRecovery();
		this.cluster.advance(Duration.ofMinutes(1));
		assertThatException().isThrownBy(() -> this.cluster.await(started)).withMessageContaining("has not caught up");
		this.cluster.advance(Duration.ofSeconds(1));
		this.rejectedRejoins = 0;
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.rejectedRejoins).isZero();
	}

	private CompletableFuture<?> startWithBlockedRecovery() {
		this.cluster.commands = (command) -> {
			if (command instanceof SlotCommand.Rejoin) {
				this.rejectedRejoins++;
				throw new IllegalStateException("The partition is migrating");
			}
		};
		CompletableFuture<?> started = this.starting.engine.start().toCompletableFuture();
		this.cluster.rename(this.starting, "m3");
		return started;
	}

	private void assertRunsProcesses() {
		this.cluster.advance(Duration.ofSeconds(1));
		String id = this.cluster.startOn(this.starting);
		assertThat(this.cluster.<Long>await(this.first.hub.call(id, "add"))).isOne();
		assertThat(this.starting.parts().supervisor().contains(id)).isTrue();
	}

}
