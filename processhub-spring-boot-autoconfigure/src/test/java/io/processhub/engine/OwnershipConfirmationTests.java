/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.directory.Slots;
import io.processhub.store.ProcessStore;
import io.processhub.store.TakeCause;
import io.processhub.store.TakeRequest;
import io.processhub.test.InMemoryProcessStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

/**
 * Tests that a call which changes nothing is only answered by the owner of the process.
 */
class OwnershipConfirmationTests {

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@EnumSource(names = { "CLUSTER", "STORE" })
	void replacedInstanceGivesNoStaleReply(Durability durability) {
		this.cluster.durability = durability;
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		this.cluster.await(first.hub.call(id, "add"));
		// The second node is declared dead, and does not notice
		this.cluster.unreachable.add(second);
		this.cluster.members.remove(second.name);
		first.tell();
		assertThat(this.cluster.<Object>await(first.hub.call(id, "add"))).isEqualTo(2L);
		assertThat(second.parts().supervisor().ids()).contains(id);
		CompletableFuture<Object> read = second.hub.call(id, "get");
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(read.exceptionally((failure) -> null).getNow(null)).isNotEqualTo(1L);
		assertThat(second.parts().supervisor().ids()).doesNotContain(id);
	}

	@Test
	void readsOfManyProcessesShareQueriesAndWriteNothing() {
		this.cluster.durability = Durability.STORE;
		Member member = this.cluster.join("m1");
		List<String> ids = IntStream.range(0, 50).mapToObj((i) -> "p" + i).toList();
		for (String id : ids) {
			this.cluster.await(member.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
			this.cluster.await(member.hub.call(id, "add"));
		}
		this.cluster.beforeSave = () -> fail("A state was written");
		List<CompletableFuture<Object>> reads = ids.stream()
			.<CompletableFuture<Object>>map((id) -> member.hub.call(id, "get"))
			.toList();
		this.cluster.run();
		assertThat(reads).allSatisfy((read) -> assertThat(read).isCompletedWithValue(1L));
		assertThat(this.cluster.confirmed).hasSizeBetween(1, 2);
	}

	@Test
	void readWaitsForTheStore() {
		CompletableFuture<Object> read = readDuringOutage();
		assertThat(read).isNotDone();
		this.cluster.storeAway = false;
		this.cluster.advance(Duration.ofMillis(500));
		assertThat(read).isCompletedWithValue(1L);
	}

	@Test
	void readIsConfirmedByTheDirectoryIfOutagesAreBridged() {
		this.cluster.copiedInOutages = true;
		assertThat(readDuringOutage()).isCompletedWithValue(1L);
	}

	@Test
	void storeWithoutALookupByIdIsReadBySlot() {
		InMemoryProcessStore rows = new InMemoryProcessStore();
		ProcessStore store = (ProcessStore) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { ProcessStore.class }, (proxy, method, arguments) -> method.isDefault()
						? InvocationHandler.invokeDefault(proxy, method, arguments) : method.invoke(rows, arguments));
		store.take("hub", IntStream.range(1, 1000)
			.mapToObj((i) -> new TakeRequest("p" + i, Slots.of("p" + i), 1, i, "node", new byte[0], TakeCause.STARTED))
			.toList());
		assertThat(store.runningEpochs("hub", List.of("p3", "p4", "missing"))).isEqualTo(Map.of("p3", 3L, "p4", 4L));
	}

	private CompletableFuture<Object> readDuringOutage() {
		this.cluster.durability = Durability.STORE;
		Member first = this.cluster.join("m1");
		String id = this.cluster.startOn(this.cluster.join("m2"));
		this.cluster.await(first.hub.call(id, "add"));
		this.cluster.storeAway = true;
		CompletableFuture<Object> read = first.hub.call(id, "get");
		this.cluster.advance(Duration.ofSeconds(2));
		return read;
	}

}
