/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.adapter.JdkFlowAdapter;

import org.springframework.util.Assert;

import io.processhub.HubNotRunningException;
import io.processhub.HubPartitionedException;
import io.processhub.ProcessNotFoundException;
import io.processhub.StreamOverflowException;
import io.processhub.annotation.Durability;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.strategy.partition.StaticQuorum;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for streams from a process on one member to subscribers on that and another.
 */
@Tag("integration")
class StreamsTests {

	private final TestCluster cluster = new TestCluster();

	private final TickerProcess.Seen seen = TickerProcess.runIn(this.cluster);

	private Member here;

	private Member there;

	private String id;

	private void start(Durability durability) {
		this.cluster.durability = durability;
		this.here = this.cluster.join("m1");
		this.there = this.cluster.join("m2");
		this.id = this.cluster.startOn(this.there);
	}

	private Ticker ticker(Member member) {
		return member.hub.client(Ticker.class, this.id);
	}

	private void tick(int times) {
		for (int i = 0; i < times; i++) {
			this.cluster.await(ticker(this.here).tick(1));
		}
		this.cluster.run();
	}

	private static List<Long> range(long first, long last) {
		return LongStream.rangeClosed(first, last).boxed().toList();
	}

	@Test
	void sourceIsAskedForNoMoreThanTheSubscriberHasRoomFor() {
		start(Durability.NONE);
		Watcher watcher = Watcher.slow(JdkFlowAdapter.flowPublisherToFlux(ticker(this.here).upTo(5000)));
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(watcher.items).containsExactly(1L);
		assertThat(this.seen.made).isBetween(1L, 512L);
		this.cluster.await(this.here.hub.move(this.id, this.here.hub.localNode()));
		this.cluster.await(this.here.hub.move(this.id, this.there.hub.localNode()));
		assertThat(this.seen.made).isBetween(1L, 512L);
		watcher.requestUnbounded();
		this.cluster.run();
		assertThat(watcher.items).isEqualTo(range(1, 5000));
		assertThat(watcher.complete).isTrue();
		assertThat(this.there.parts().hub().outlets.size()).isZero();
	}

	@ParameterizedTest
	@EnumSource(value = Durability.class, names = { "NONE", "CLUSTER" })
	void slowSubscriberGetsTheLatestOrAnErrorAndHoldsUpNobody(Durability durability) {
		start(durability);
		Watcher latest = Watcher.slow(ticker(this.here).latest());
		Watcher strict = Watcher.slow(ticker(this.there).strict());
		Watcher quick = Watcher.of(ticker(this.here).strict());
		this.cluster.run();
		tick(100);
		assertThat(quick.items).isEqualTo(range(1, 100));
		assertThat(this.seen.sources).isEqualTo(2);
		latest.requestUnbounded();
		strict.requestUnbounded();
		this.cluster.run();
		assertThat(latest.items).containsExactly(1L, 2L, 3L, 4L, 97L, 98L, 99L, 100L);
		assertThat(strict.items).isEqualTo(range(1, 8));
		assertThat(strict.error).isInstanceOf(StreamOverflowException.class);
	}

	@ParameterizedTest
	@EnumSource(value = Durability.class, names = { "NONE", "CLUSTER" })
	void replayIsSentAtThePaceOfTheSubscriberAndMissesNoLiveItem(Durability durability) {
		start(durability);
		this.cluster.await(ticker(this.here).tick(10_500));
		Watcher watcher = Watcher.slow(ticker(this.there).replayed());
		this.cluster.run();
		tick(3);
		assertThat(watcher.items).containsExactly(1L);
		assertThat(this.there.memory.used()).isPositive();
		watcher.requestUnbounded();
		this.cluster.run();
		assertThat(watcher.items).isEqualTo(range(1, 10_503));
		assertThat(watcher.error).isNull();
		assertThat(this.there.memory.used()).isZero();
	}

	@ParameterizedTest
	@EnumSource(value = Durability.class, names = { "NONE", "CLUSTER" })
	void subscriberOverflowsIfItFallsFurtherBehindDuringAReplay(Durability durability) {
		start(durability);
		this.cluster.await(ticker(this.here).tick(100));
		Watcher watcher = Watcher.slow(ticker(this.here).replayed());
		this.cluster.run();
		tick(20);
		watcher.requestUnbounded();
		this.cluster.run();
		assertThat(watcher.items).isEqualTo(range(1, 104));
		assertThat(watcher.error).isInstanceOf(StreamOverflowException.class);
	}

	@Test
	void replayIsLimitedByTheMemoryBudgetAndReturnsItsMemory() {
		this.cluster.memoryLimit = 100_000;
		start(Durability.NONE);
		this.cluster.await(ticker(this.here).tick(5000));
		Watcher cancelling = Watcher.slow(ticker(this.here).replayed());
		this.cluster.run();
		assertThat(this.there.memory.used()).isBetween(40_000L, 50_000L);
		cancelling.cancel();
		this.cluster.run();
		assertThat(this.there.memory.used()).isZero();
		Watcher watcher = Watcher.of(ticker(this.here).replayed());
		this.cluster.run();
		assertThat(watcher.items).hasSizeBetween(500, 2000).isEqualTo(range(1, watcher.items.size()));
		assertThat(watcher.error).isInstanceOf(StreamOverflowException.class);
	}

	@Test
	void subscriberFollowsItsProcessUntilThatIsStopped() {
		start(Durability.CLUSTER);
		Member third = this.cluster.join("m3");
		this.cluster.await(this.here.hub.move(this.id, this.there.hub.localNode()));
		Watcher watcher = Watcher.of(ticker(this.here).latest());
		this.cluster.run();
		tick(2);
		this.cluster.await(this.here.hub.move(this.id, third.hub.localNode()));
		tick(2);
		this.here.hub.send(this.id, "crash");
		this.cluster.advance(Duration.ofSeconds(1));
		tick(2);
		this.cluster.kill(third);
		this.cluster.advance(Duration.ofSeconds(1));
		tick(2);
		assertThat(watcher.items).as("without the item of the crash, whose state was lost").isEqualTo(range(1, 8));
		assertThat(watcher.complete).isFalse();
		this.cluster.await(this.here.hub.stop(this.id));
		assertThat(watcher.complete).isTrue();
	}

	@Test
	void itemsWaitUntilTheStateIsSavedAndTheLatestIsAmongThem() {
		start(Durability.STORE);
		Watcher watcher = Watcher.of(ticker(this.here).latest());
		this.cluster.advance(Duration.ofSeconds(1));
		this.cluster.storeAway = true;
		ticker(this.here).tick(50);
		ticker(this.here).tick(50);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(watcher.items).isEmpty();
		this.cluster.storeAway = false;
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(watcher.items).isSorted().hasSizeLessThanOrEqualTo(5).endsWith(100L);
	}

	@Test
	void sourceEndsWithItsSubscriber() {
		start(Durability.NONE);
		Member third = this.cluster.join("m3");
		this.cluster.await(this.here.hub.move(this.id, this.there.hub.localNode()));
		Watcher cancelled = Watcher.of(ticker(this.here).latest());
		Watcher unheard = Watcher.of(ticker(this.here).latest());
		Watcher.of(ticker(third).latest());
		Watcher.of(ticker(this.here).latest()).cancel();
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.seen.sources).isEqualTo(3);
		cancelled.cancel();
		this.cluster.run();
		assertThat(this.seen.sources).isEqualTo(2);
		this.cluster.kill(third);
		assertThat(this.seen.sources).isOne();
		this.cluster.lost.add(MessageKind.UNSUBSCRIBE);
		unheard.cancel();
		this.cluster.advance(Duration.ofSeconds(40));
		assertThat(this.seen.sources).isZero();
	}

	@Test
	void processDoesNotSleepWhileItIsWatchedNorComeBackWhenItIsStopped() {
		this.cluster.onDemand = new OnDemand("room-*", Duration.ofSeconds(5));
		start(Durability.STORE);
		Ticker room = this.here.hub.client(Ticker.class, "room-1");
		Watcher first = Watcher.of(room.latest());
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.seen.subscriptions).isOne();
		first.cancel();
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.here.hub.contains("room-1")).isFalse();
		Watcher second = Watcher.of(room.latest());
		this.cluster.advance(Duration.ofSeconds(1));
		this.cluster.await(this.here.hub.stop("room-1"));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(second.complete).isTrue();
		assertThat(this.here.hub.contains("room-1")).isFalse();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void subscriberThatComesBackWakesItsProcessButDoesNotUndoAStop(boolean stopped) {
		this.cluster.onDemand = new OnDemand("room-*", Duration.ofSeconds(5));
		start(Durability.STORE);
		this.id = "room-1";
		tick(1);
		this.cluster.await(this.here.hub.move(this.id, this.there.hub.localNode()));
		Watcher slow = Watcher.slow(ticker(this.here).latest());
		this.cluster.advance(Duration.ofSeconds(1));
		tick(20);
		// It calls again only when it has taken what the old instance has left
		this.cluster.await(this.here.hub.move(this.id, this.here.hub.localNode()));
		if (stopped) {
			this.cluster.await(this.here.hub.stop(this.id));
		}
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.here.hub.contains(this.id)).isFalse();
		slow.requestUnbounded();
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(slow.error).isNull();
		assertThat(slow.complete).isEqualTo(stopped);
		assertThat(this.here.hub.contains(this.id)).isEqualTo(!stopped);
	}

	@ParameterizedTest
	@CsvSource({ "true, true", "true, false", "false, true", "false, false" })
	void streamFailsWithoutAQuorumEvenIfTheDirectoryIsUnavailable(boolean onDemand, boolean directoryAvailable) {
		this.cluster.onDemand = onDemand ? new OnDemand("p*", null) : null;
		this.cluster.partitionTolerance = new StaticQuorum(2, false);
		start(Durability.NONE);
		Watcher watcher = Watcher.of(ticker(this.here).latest());
		tick(1);
		this.cluster.commands = (command) -> Assert.state(directoryAvailable, "The directory is unavailable");
		this.cluster.kill(this.there);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.here.hub.isPartitioned()).isTrue();
		assertThat(watcher.items).containsExactly(1L);
		assertThat(watcher.error).isInstanceOf(HubPartitionedException.class);
	}

	@Test
	void slowSaveIsNotTheFaultOfAQuickSubscriber() {
		start(Durability.STORE);
		Watcher quick = Watcher.of(ticker(this.here).strict());
		this.cluster.advance(Duration.ofSeconds(1));
		this.cluster.storeAway = true;
		IntStream.range(0, 100).forEach((call) -> ticker(this.here).tick(1));
		this.cluster.advance(Duration.ofSeconds(2));
		this.cluster.storeAway = false;
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(quick.error).isNull();
		assertThat(quick.items).isEqualTo(range(1, 100));
	}

	@Test
	void subscriberHearsWhyThereIsNoStream() {
		start(Durability.NONE);
		Watcher missing = Watcher.of(this.here.hub.client(Ticker.class, "nobody").latest());
		Watcher leaving = Watcher.of(ticker(this.here).latest());
		this.cluster.run();
		assertThat(missing.error).isInstanceOf(ProcessNotFoundException.class);
		this.cluster.await(this.here.engine.stepAside(Duration.ofSeconds(10)));
		assertThat(leaving.error).isNull();
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(leaving.error).isInstanceOf(HubNotRunningException.class);
		assertThat(this.seen.sources).isZero();
		this.cluster.leave(this.here);
		assertThat(Watcher.of(ticker(this.here).latest()).error).isInstanceOf(HubNotRunningException.class);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void handlerIsToldThatNobodyWaitsAnyMore(boolean local) {
		start(Durability.NONE);
		Ticker ticker = ticker(local ? this.there : this.here);
		CompletableFuture<Long> running = ticker.tickAndWait();
		CompletableFuture<Long> queued = ticker.tickAndWait();
		ticker.tickAndWait();
		this.cluster.advance(Duration.ofSeconds(1));
		queued.cancel(true);
		this.cluster.run();
		assertThat(this.seen.cancelledCalls).isZero();
		running.cancel(true);
		this.cluster.run();
		assertThat(this.seen.cancelledCalls).isEqualTo(2);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.seen.cancelledCalls).as("after the timeout").isEqualTo(3);
	}

	static LongStream seeds() {
		long from = Long.getLong("simulation.from", 0);
		return LongStream.range(from, from + Integer.getInteger("simulation.seeds", 10));
	}

	/**
	 * Whatever happens to nodes and to the messages of a stream, a subscriber that the
	 * process lets go on where it was gets each count once, and none that was lost.
	 */
	@ParameterizedTest
	@MethodSource("seeds")
	void subscribersMissNothingOfAProcessThatGoesOnWhereTheyWere(long seed) {
		Random random = new Random(seed);
		start(random.nextBoolean() ? Durability.CLUSTER : Durability.STORE);
		List<Watcher> watchers = List.of(Watcher.of(ticker(this.here).all()), Watcher.slow(ticker(this.here).all()));
		this.cluster.advance(Duration.ofSeconds(1));
		for (int step = 0; step < 60; step++) {
			ticker(this.here).tick(random.nextInt(200));
			watchers.get(1).request(1 + random.nextInt(100));
			IntStream.range(0, random.nextInt(40)).forEach((task) -> this.cluster.executor.runOne());
			disturb(random, "n" + step);
			this.cluster.advance(Duration.ofMillis(random.nextInt(3) * random.nextInt(2000)));
		}
		this.cluster.lost.clear();
		watchers.get(1).requestUnbounded();
		this.cluster.advance(Duration.ofSeconds(60));
		List<Long> counts = range(1, this.cluster.await(ticker(this.here).tick(0)));
		assertThat(watchers).allSatisfy((watcher) -> {
			assertThat(watcher.error).isNull();
			assertThat(watcher.items).isEqualTo(counts);
		});
	}

	private void disturb(Random random, String name) {
		List<Member> members = List.copyOf(this.cluster.members.values());
		Member any = members.get(random.nextInt(members.size()));
		switch (random.nextInt(8)) {
			case 0 -> this.cluster.lost
				.add(List.of(MessageKind.ITEMS, MessageKind.DEMAND, MessageKind.UNSUBSCRIBE).get(random.nextInt(3)));
			case 1 -> this.cluster.lost.clear();
			case 2 -> this.here.hub.move(this.id, any.hub.localNode());
			case 3 -> this.here.hub.send(this.id, "crash");
			case 4 -> this.cluster.join(name);
			case 5, 6 -> {
				if (any != this.here && random.nextBoolean()) {
					this.cluster.kill(any);
				}
				else if (any != this.here) {
					this.cluster.leave(any);
				}
			}
			default -> this.cluster.run();
		}
	}

}
