/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.processhub.EnsureResult;
import io.processhub.ProcessError;
import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.directory.Slots;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the updated metadata of a {@link Durability#STORE} process is durable.
 */
class StoredMetadataTests {

	private static final Map<String, String> BERLIN = Map.of("city", "Berlin");

	private final TestCluster cluster = new TestCluster();

	private final Member first;

	private final Member second;

	private final String id;

	StoredMetadataTests() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("p*", Duration.ofMinutes(1));
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
		this.id = this.cluster.startOn(this.second);
	}

	@Test
	void updatedMetadataSurvivesPassivation() {
		this.cluster.await(this.first.hub.updateMetadata(this.id, BERLIN));
		this.cluster.advance(Duration.ofMinutes(3));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(metadata(this.first, this.id)).isEqualTo(BERLIN);
	}

	@Test
	void updateFromANodeWithoutTheTypeSurvivesPassivation() {
		this.cluster.await(joinGateway().hub.updateMetadata(this.id, BERLIN));
		this.cluster.advance(Duration.ofMinutes(3));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(metadata(this.first, this.id)).isEqualTo(BERLIN);
	}

	@Test
	void updatesFromANodeWithoutTheTypeWaitForTheStoreAndTheLastOneWins() {
		Member gateway = joinGateway();
		this.cluster.locks.lockProcess(this.id);
		CompletableFuture<Void> earlier = gateway.hub.updateMetadata(this.id, Map.of("city", "Bonn"));
		this.cluster.advance(Duration.ofSeconds(1));
		CompletableFuture<Void> later = gateway.hub.updateMetadata(this.id, BERLIN);
		this.cluster.run();
		assertThat(List.of(earlier, later)).noneMatch(CompletableFuture::isDone);
		this.cluster.locks.unlockAll();
		this.cluster.await(CompletableFuture.allOf(earlier, later));
		this.cluster.kill(gateway);
		assertThat(metadata(restartCluster(), this.id)).isEqualTo(BERLIN);
	}

	@Test
	void forwardedUpdateIsStoredByAnotherNodeIfItsReceiverIsLost() {
		Member gateway = joinGateway();
		this.cluster.lost.add(MessageKind.STORE_METADATA);
		CompletableFuture<Void> update = gateway.hub.updateMetadata(this.id, BERLIN);
		this.cluster.run();
		assertThat(update).isNotDone();
		this.cluster.lost.clear();
		this.cluster.kill(this.second);
		this.cluster.await(update);
		this.cluster.advance(Duration.ofMinutes(3));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(metadata(this.first, this.id)).isEqualTo(BERLIN);
	}

	@Test
	void forwardedUpdateThatCannotBeStoredFails() {
		assertUpdateOfALockedRowFails(joinGateway());
	}

	@Test
	void updatedMetadataSurvivesAFullRestart() {
		this.cluster.await(this.first.hub.updateMetadata(this.id, BERLIN));
		assertThat(metadata(restartCluster(), this.id)).isEqualTo(BERLIN);
	}

	@Test
	void updateDuringAStartIsNotOverwrittenByThatStart() {
		this.cluster.storeAway = true;
		this.first.hub.start(List.of(ProcessSpec.of("pending", TestCluster.TYPE)), StartOptions.defaults());
		this.cluster.run();
		this.cluster.storeAway = false;
		this.cluster.await(this.first.hub.updateMetadata("pending", BERLIN));
		this.cluster.advance(Duration.ofMinutes(3));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(metadata(this.first, "pending")).isEqualTo(BERLIN);
	}

	@Test
	void delayedUpdateDoesNotOverwriteALaterOne() {
		this.cluster.locks.lockProcess(this.id);
		CompletableFuture<Void> delayed = this.first.hub.updateMetadata(this.id, Map.of("city", "Bonn"));
		this.cluster.run();
		assertThat(delayed).isNotDone();
		this.cluster.locks.unlockAll();
		this.cluster.await(this.second.hub.updateMetadata(this.id, BERLIN));
		this.cluster.await(delayed);
		assertThat(metadata(restartCluster(), this.id)).isEqualTo(BERLIN);
	}

	@Test
	void retryAfterAPassivationDoesNotOverwriteALaterUpdate() {
		this.cluster.withoutStore.add(this.first);
		this.first.hub.updateMetadata(this.id, Map.of("city", "Bonn"));
		this.cluster.run();
		this.cluster.await(this.second.hub.updateMetadata(this.id, BERLIN));
		this.cluster.advance(Duration.ofMinutes(3));
		assertThat(this.cluster.directory()).isEmpty();
		this.cluster.withoutStore.clear();
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(metadata(this.second, this.id)).isEqualTo(BERLIN);
	}

	@Test
	void updateThatCannotBeStoredFails() {
		assertUpdateOfALockedRowFails(this.first);
	}

	private void assertUpdateOfALockedRowFails(Member caller) {
		this.cluster.locks.lockProcess(this.id);
		CompletableFuture<Void> update = caller.hub.updateMetadata(this.id, BERLIN);
		this.cluster.advance(Duration.ofSeconds(11));
		assertThat(update).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withCauseInstanceOf(ProcessUnavailableException.class);
	}

	@Test
	void ensureReportsAnUnconfirmedWriteAndTheNodeFinishesThatWrite() {
		ProcessSpec spec = ProcessSpec.of("declared", TestCluster.TYPE);
		this.cluster.await(this.first.hub.ensure("set", List.of(spec), StartOptions.defaults()));
		this.cluster.locks.lockProcess("declared");
		EnsureResult result = this.cluster.await(this.first.hub.ensure("set",
				List.of(spec.withMetadata(BERLIN), ProcessSpec.of("other", TestCluster.TYPE)),
				StartOptions.defaults()));
		assertThat(result.started()).containsExactly("other");
		assertThat(result.errors()).extracting(ProcessError::id).containsExactly("declared");
		this.cluster.locks.unlockAll();
		this.cluster.advance(Duration.ofSeconds(10));
		int slot = Slots.of("declared");
		assertThat(this.cluster.store.processes("test", slot, slot))
			.anySatisfy((row) -> assertThat(row.spec()).asString(StandardCharsets.UTF_8).contains("Berlin"));
	}

	private Member joinGateway() {
		this.cluster.types = (name) -> name.equals("gateway") ? List.of() : List.of(TestCluster.TYPE);
		return this.cluster.join("gateway");
	}

	private Member restartCluster() {
		// Kill the owner last, because a failover would write the metadata too
		this.cluster.kill(this.first);
		this.cluster.kill(this.second);
		this.cluster.slots.clear();
		return this.cluster.join("m3");
	}

	private Map<String, String> metadata(Member member, String id) {
		this.cluster.await(member.hub.call(id, "get"));
		return member.hub.lookup(id).orElseThrow().metadata();
	}

}
