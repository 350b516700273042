/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;

import org.springframework.util.Assert;

import io.processhub.HubNode;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.directory.Slots;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.database.StoreAccess;
import io.processhub.engine.database.StoreTime;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.view.Nodes;
import io.processhub.state.PersistenceSettings;
import io.processhub.state.Projection;
import io.processhub.store.SleepRequest;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TypeNames;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.test.ManualTime;
import io.processhub.time.HubScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

/**
 * Tests for {@link ProcessExpiry} with a wrong clock, and removals that hang or fail.
 */
@Tag("integration")
class ProcessExpiryTests {

	private final ManualTime time = new ManualTime();

	private final InMemoryProcessStore store = new InMemoryProcessStore(() -> Instant.EPOCH);

	private int attempts;

	private int hungAttempts;

	private int failingAttempts;

	@Test
	void hungRemovalIsNotRepeatedAndAllOthersExpire() {
		this.hungAttempts = 1;
		expire();
		assertThat(this.store.list("hub", "", "", 10)).hasSize(1);
		assertThat(this.attempts).isEqualTo(1000);
	}

	@Test
	void failedRemovalIsRepeatedAndAllOthersExpire() {
		this.failingAttempts = 1;
		expire();
		assertThat(this.store.list("hub", "", "", 10)).isEmpty();
		assertThat(this.attempts).isEqualTo(1001);
	}

	@Test
	void typeWhoseRemovalsAllHangHoldsOnlyFourConnections() {
		this.hungAttempts = Integer.MAX_VALUE;
		expire();
		assertThat(this.attempts).isEqualTo(4);
	}

	@Test
	void nodeWhoseClockIsAheadOfTheDatabaseDeletesNothingEarly() {
		StoreTime skewed = new StoreTime(this.time, "hub", () -> Instant.EPOCH, Runnable::run);
		skewed.refresh();
		expire(skewed);
		assertThat(this.attempts).isZero();
		this.time.advance(Duration.ofMinutes(4));
		assertThat(this.store.list("hub", "", "", 10)).isEmpty();
	}

	private void expire() {
		expire(this.time);
	}

	private void expire(HubScheduler scheduler) {
		IntStream.range(1000, 2000).mapToObj((index) -> "p-" + index).forEach((id) -> {
			this.store.take("hub",
					List.of(new TakeRequest(id, Slots.of(id), 1, 1, "node", new byte[1], TakeCause.STARTED)));
			this.store.sleep("hub", List.of(new SleepRequest(id, 1, null)));
		});
		ProcessType type = mock();
		given(type.name()).willReturn("p");
		given(type.currentName()).willReturn("p");
		given(type.names()).willReturn(TypeNames.of("p", List.of()));
		given(type.onDemand()).willReturn(new OnDemand("p-*", Duration.ofSeconds(1), Duration.ofMinutes(5)));
		Projection projection = new Projection(mock(), (transaction) -> {
			Assert.state(this.attempts > this.failingAttempts, "Lock timeout");
			transaction.run();
		});
		given(type.states()).willReturn(new PersistenceSettings(Durability.STORE, 1, null, null, projection));
		Nodes nodes = mock(Nodes.class, Answers.RETURNS_DEEP_STUBS);
		given(nodes.cluster().isFirstWithStoreOf(any())).willReturn(true);
		HubContext context = new HubContext("hub", new HubNode("1", "m1"), Map.of("p", type), Duration.ZERO, scheduler,
				Runnable::run, new Random(1));
		new ProcessExpiry(context, nodes, mock(NodeReadiness.class, (call) -> true), requests(context), (id) -> false)
			.start();
		this.time.advance(Duration.ofMinutes(2));
	}

	private StoreRequests requests(HubContext context) {
		ProjectedRows rows = spy(new ProjectedRows(context, this.store, (transaction) -> {
			if (++this.attempts > this.hungAttempts) {
				transaction.run();
			}
		}, mock(RemovalListener.class)));
		willReturn(new StoredSpec("p-0", "p", null, RestartPolicy.PERMANENT, 0, null, Map.of(), List.of())).given(rows)
			.specOf(any());
		StoreRequests requests = mock();
		given(requests.projected()).willReturn(rows);
		given(requests.skippingLocked(any(), any())).willAnswer((call) -> CompletableFuture.completedStage(
				call.<StoreAccess.EntryRequest<String, ?>>getArgument(1).execute(this.store, call.getArgument(0))));
		given(requests.attempt(any())).willAnswer((call) -> CompletableFuture
			.completedStage(call.<StoreAccess.Request<?>>getArgument(0).execute(this.store)));
		return requests;
	}

}
