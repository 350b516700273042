/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.annotation.Durability;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.strategy.migration.HotSwap;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the state with which a {@link HubRunnable} continues after a migration.
 */
class BackgroundMigrationTests {

	private static final int ITEMS_AT_CHECKPOINT = 1;

	private static final int CURRENT_ITEMS = 2;

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void coldSwapKeepsChangesAfterCheckpoint(Durability durability) {
		assertThat(countItemsAfterMigration(durability)).isEqualTo(CURRENT_ITEMS);
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void hotSwapWithHandoverKeepsChangesAfterCheckpoint(Durability durability) {
		this.cluster.migration = hotSwap(true);
		assertThat(countItemsAfterMigration(durability)).isEqualTo(CURRENT_ITEMS);
	}

	@Test
	void hotSwapWithoutHandoverContinuesFromCheckpoint() {
		this.cluster.migration = hotSwap(false);
		assertThat(countItemsAfterMigration(Durability.PERIODIC)).isEqualTo(ITEMS_AT_CHECKPOINT);
	}

	@ParameterizedTest
	@EnumSource(names = { "CLUSTER", "STORE" })
	void finalSaveKeepsChangesAfterCheckpointWithoutHandover(Durability durability) {
		this.cluster.migration = hotSwap(false);
		assertThat(countItemsAfterMigration(durability)).isEqualTo(CURRENT_ITEMS);
	}

	private static HotSwap hotSwap(boolean handover) {
		return new HotSwap(handover, Duration.ofSeconds(5), false, Duration.ofSeconds(3), Duration.ofSeconds(10));
	}

	/**
	 * Add one item before a checkpoint and one after it, and then migrate the process.
	 */
	private int countItemsAfterMigration(Durability durability) {
		CompletableFuture<ProcessContext> running = new CompletableFuture<>();
		ShelfProcess.runIn(this.cluster);
		this.cluster.instances = (member) -> () -> new BackgroundShelf(member, running);
		this.cluster.durability = durability;
		this.cluster.form = new JsonStateSerializer(new JacksonStoreCodec(), List.class, Object.class);
		Member source = this.cluster.join("m1");
		Member target = this.cluster.join("m2");
		String id = this.cluster.startOn(source);
		Shelf shelf = target.hub.client(Shelf.class, id);
		await(shelf.put("before the checkpoint"));
		await(await(running).checkpoint().toCompletableFuture());
		await(shelf.put("after the checkpoint"));
		await(target.hub.move(id, target.hub.localNode()));
		int items = await(shelf.size());
		assertThat(target.parts().supervisor().ids()).contains(id);
		await(target.hub.stop(id).toCompletionStage().toCompletableFuture());
		return items;
	}

	/**
	 * Run the cluster, without advancing its clock, until the future is done. The future
	 * can depend on the real thread of the background process.
	 */
	private <T> T await(CompletableFuture<T> future) {
		Awaitility.await().pollInSameThread().until(() -> {
			this.cluster.run();
			return future.isDone();
		});
		return future.join();
	}

	private static final class BackgroundShelf extends ShelfProcess implements HubRunnable {

		private final CompletableFuture<ProcessContext> running;

		BackgroundShelf(Member member, CompletableFuture<ProcessContext> running) {
			super(member);
			this.running = running;
		}

		@Override
		public void run(ProcessContext context) throws InterruptedException {
			this.running.complete(context);
			new CountDownLatch(1).await();
		}

	}

}
