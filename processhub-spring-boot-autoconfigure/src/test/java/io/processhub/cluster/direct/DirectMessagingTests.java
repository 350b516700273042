/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.cluster.Lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

/**
 * Tests for {@link DirectMessaging}.
 */
@Tag("integration")
class DirectMessagingTests {

	private static final int KEYS = 3;

	private final Wires wires = new Wires(1);

	@Test
	void messagesTakeTheConnectionOnceThereIsOne() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		send(first, "b", 0, 1);
		this.wires.run(Duration.ofMillis(100));
		int before = second.direct;
		send(first, "b", 1, 100);
		this.wires.run(Duration.ofMillis(100));
		assertThat(second.direct - before).isGreaterThanOrEqualTo(100);
		assertArrived(first, second, 100);
	}

	@Test
	void connectionTellsThatTheHubRunsThere() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		send(first, "b", 0, 1);
		this.wires.run(Duration.ofMillis(100));
		assertThat(first.heard).containsExactly("b");
		assertThat(second.heard).containsExactly("a");
	}

	@ParameterizedTest
	@ValueSource(strings = { "a", "b", "a,b" })
	void silentConnectionFallsBackToTheDetourBeforeTheFailureDetection(String muted) {
		for (int delay = 0; delay < 2000; delay += 250) {
			Wires wires = new Wires(delay);
			Wires.Member first = wires.join("a");
			Wires.Member second = wires.join("b");
			connect(wires, first, second);
			wires.open = false;
			wires.muted.addAll(List.of(muted.split(",")));
			send(first, "b", 1, 2);
			wires.run(Duration.ofMillis(delay));
			send(second, "a", 1, 2);
			wires.run(first.heartbeatTimeout().minusMillis(delay));
			assertArrived(first, second, 2);
			assertArrived(second, first, 2);
		}
	}

	@Test
	void trafficOnTheDetourDoesNotKeepASilentConnectionOpen() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		connectAndGoSilent(first, second);
		send(first, "b", 1, 2);
		this.wires.run(Duration.ofSeconds(2));
		for (int i = 1; i <= 20; i++) {
			send(first, "b", i + 1, i + 2);
			send(second, "a", i, i + 1);
			this.wires.run(Duration.ofMillis(200));
		}
		assertArrived(second, first, 21);
	}

	@Test
	void memberThatOnlyReceivesAcknowledgesByTheDetour() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		connectAndGoSilent(first, second);
		send(first, "b", 1, 10);
		this.wires.run(Duration.ofSeconds(4));
		assertArrived(first, second, 10);
		assertThat(first.messaging.isIdle()).isTrue();
	}

	@Test
	void messageThatStallsEveryConnectionTakesTheDetour() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		connect(this.wires, first, second);
		this.wires.blackHoleSize = 1500;
		first.messaging.send("b", Lane.MESSAGE, 0, Arrays.copyOf(new byte[] { 0, 0, 1 }, 2000));
		this.wires.run(Duration.ofSeconds(4));
		assertThat(second.arrived.get("a" + Lane.MESSAGE + 0)).containsExactly(0, 1);
	}

	@Test
	void messageThatTheDetourLosesIsRetransmittedWhileOtherTrafficFlows() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		connect(this.wires, first, second);
		this.wires.open = false;
		first.cutAll();
		this.wires.run(Duration.ofSeconds(1));
		this.wires.detourLoses = true;
		send(first, "b", 1, 2);
		this.wires.detourLoses = false;
		for (int i = 1; i <= 20; i++) {
			send(first, "b", i + 1, i + 2);
			send(second, "a", i, i + 1);
			this.wires.run(Duration.ofMillis(200));
		}
		assertArrived(first, second, 22);
	}

	@Test
	void messageThatIsLostBeforeTheFirstConnectionDoesNotBlockLaterOnes() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		loseMessagesAndConnect(first, second);
		for (int i = 0; i < 12; i++) {
			send(first, "b", i, i + 1);
			this.wires.run(Duration.ofMillis(250));
			assertArrived(first, second, i + 1);
		}
		this.wires.run(Wires.LOSS_TIMEOUT);
		int before = second.direct;
		send(first, "b", 12, 20);
		this.wires.run(Duration.ofMillis(10));
		assertThat(second.direct - before).isGreaterThanOrEqualTo(8 * KEYS * Lane.values().length);
		assertArrived(first, second, 20);
	}

	@Test
	void heldMessagesAreKeptWhileTheDetourIsFull() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		loseMessagesAndConnect(first, second);
		this.wires.detourFull = true;
		send(first, "b", 0, 10);
		this.wires.run(Duration.ofSeconds(1));
		this.wires.detourFull = false;
		this.wires.run(Duration.ofMillis(250));
		assertArrived(first, second, 10);
		assertThat(first.messaging.isIdle()).isTrue();
	}

	@Test
	void senderThatIsFasterThanTheDetourChangesToTheConnection() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		this.wires.detourSpacing = Duration.ofMillis(100);
		send(first, "b", 0, 10);
		for (int i = 10; i < 50; i++) {
			this.wires.run(Duration.ofMillis(50));
			send(first, "b", i, i + 1);
		}
		this.wires.run(Duration.ofMillis(10));
		assertArrived(first, second, 50);
	}

	@Test
	void messagesReturnToAConnectionWhenThePortAnswersAgain() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		connectAndGoSilent(first, second);
		send(first, "b", 1, 10);
		this.wires.run(Duration.ofMinutes(1));
		this.wires.open = true;
		this.wires.muted.clear();
		this.wires.run(Duration.ofSeconds(11));
		int before = second.direct;
		send(first, "b", 10, 20);
		this.wires.run(Duration.ofMillis(100));
		assertThat(second.direct - before).isGreaterThanOrEqualTo(10 * KEYS * Lane.values().length);
		assertArrived(first, second, 20);
	}

	@Test
	void neitherLosesNorRepeatsNorReordersWhateverBreaks() {
		LongStream.range(0, 300).forEach(DirectMessagingTests::runWithFaults);
	}

	private static void runWithFaults(long seed) {
		Wires wires = new Wires(seed);
		List<Wires.Member> members = List.of(wires.join("a"), wires.join("b"), wires.join("c"));
		int[] sent = new int[9];
		wires.breaking = 0.02;
		for (int i = 0; i < 400; i++) {
			int from = wires.random.nextInt(3);
			int to = (from + 1 + wires.random.nextInt(2)) % 3;
			int count = sent[from * 3 + to]++;
			send(members.get(from), members.get(to).name, count, count + 1);
			if (wires.random.nextInt(100) == 0) {
				wires.open = !wires.open;
				if (!wires.open) {
					members.get(from).cutAll();
				}
			}
			if (wires.random.nextInt(200) == 0 && !wires.muted.remove(members.get(from).name)) {
				wires.muted.add(members.get(from).name);
			}
			wires.run(Duration.ofMillis(wires.random.nextInt(wires.random.nextInt(20) == 0 ? 500 : 5)));
		}
		wires.breaking = 0;
		wires.muted.clear();
		wires.run(Duration.ofSeconds(20));
		for (int i = 0; i < 9; i++) {
			Wires.Member from = members.get(i / 3);
			Wires.Member to = members.get(i % 3);
			if (from != to) {
				assertArrived(from, to, sent[i]);
			}
		}
	}

	@Test
	void brokenHandshakesOnASlowNetworkNeitherBlockNorRepeatMessages() {
		LongStream.range(0, 1000).forEach(DirectMessagingTests::runWithBrokenHandshakes);
	}

	private static void runWithBrokenHandshakes(long seed) {
		Wires wires = new Wires(seed);
		wires.slowness = 1 + wires.random.nextInt(300);
		wires.helloLoss = 0.5;
		wires.helloDelayMillis = wires.random.nextBoolean() ? 600 : 0;
		Wires.Member first = wires.join("a");
		Wires.Member second = wires.join("b");
		for (int i = 0; i < 20; i++) {
			send(first, "b", i, i + 1);
			send(second, "a", i, i + 1);
			wires.run(Duration.ofMillis(wires.random.nextInt(300)));
			wires.open = wires.random.nextInt(4) > 0;
			if (wires.random.nextInt(5) == 0) {
				first.resetAll();
			}
		}
		assertAllArrive(wires, first, 20, second, 20, seed);
	}

	@Test
	void helloThatArrivesAfterAFallbackFrameDoesNotRepeatMessages() {
		LongStream.range(0, 200).forEach(DirectMessagingTests::runWithLateHello);
	}

	private static void runWithLateHello(long seed) {
		Wires wires = new Wires(seed);
		wires.helloDelayMillis = 400;
		Wires.Member first = wires.join("a");
		Wires.Member second = wires.join("b");
		send(first, "b", 0, 1);
		for (int i = 0; i < 100 && first.heard.isEmpty(); i++) {
			wires.run(Duration.ofMillis(10));
		}
		assertThat(first.heard).as("seed %d", seed).contains("b");
		send(first, "b", 1, 3);
		wires.run(Duration.ofMillis(10));
		wires.open = false;
		first.resetAll();
		assertAllArrive(wires, first, 3, second, 0, seed);
	}

	@Test
	void newSequenceIsReceivedAfterOnlyOneMemberHasForgottenTheOther() {
		LongStream.range(0, 100).forEach(DirectMessagingTests::runWithForgottenMember);
	}

	private static void runWithForgottenMember(long seed) {
		Wires wires = new Wires(seed);
		Wires.Member first = wires.join("a");
		Wires.Member second = wires.join("b");
		connect(wires, first, second);
		send(second, "a", 1, 10);
		wires.run(Duration.ofSeconds(1));
		wires.open = false;
		second.forget(first);
		send(first, "b", 1, 10);
		wires.run(Duration.ofMillis(wires.random.nextInt(500)));
		wires.open = true;
		wires.helloLoss = 0.5;
		for (int i = 10; i < 20; i++) {
			send(second, "a", i, i + 1);
			wires.run(Duration.ofMillis(wires.random.nextInt(500)));
		}
		assertAllArrive(wires, first, 10, second, 20, seed);
	}

	@Test
	void frameThatIsRepeatedAfterItsHubHasClosedIsNotDeliveredAgain() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		connect(this.wires, first, second);
		this.wires.open = false;
		first.cutAll();
		first.messaging.send("b", Lane.MESSAGE, 0, new byte[] { 0, 0, 1 });
		this.wires.run(Duration.ofSeconds(1));
		Runnable delivery = second.lastDelivery;
		first.end();
		this.wires.run(Duration.ofMillis(10));
		delivery.run();
		assertThat(second.arrived.get("a" + Lane.MESSAGE + 0)).containsExactly(0, 1);
	}

	@Test
	void hubThatBeginsAnewOnTheSameMemberIsReached() {
		Wires.Member first = this.wires.join("a");
		Wires.Member second = this.wires.join("b");
		send(first, "b", 0, 10);
		this.wires.run(Duration.ofSeconds(1));
		second.end();
		this.wires.run(Duration.ofSeconds(1));
		send(first, "b", 10, 20);
		this.wires.run(Duration.ofSeconds(1));
		second.arrived.clear();
		second.begin();
		send(first, "b", 0, 10);
		this.wires.run(Duration.ofSeconds(30));
		send(first, "b", 10, 20);
		int before = second.direct;
		this.wires.run(Duration.ofSeconds(1));
		send(first, "b", 20, 30);
		this.wires.run(Duration.ofSeconds(1));
		assertArrived(first, second, 30);
		assertThat(second.direct).isGreaterThan(before);
	}

	private void loseMessagesAndConnect(Wires.Member first, Wires.Member second) {
		this.wires.detourLoses = true;
		send(first, second.name, 0, 1);
		this.wires.detourLoses = false;
		this.wires.run(Duration.ofMillis(10));
		assertThat(first.heard).containsExactly(second.name);
	}

	private void connectAndGoSilent(Wires.Member first, Wires.Member second) {
		connect(this.wires, first, second);
		this.wires.open = false;
		this.wires.muted.addAll(List.of("a", "b"));
	}

	private static void connect(Wires wires, Wires.Member first, Wires.Member second) {
		send(first, second.name, 0, 1);
		send(second, first.name, 0, 1);
		wires.run(Duration.ofSeconds(2));
		assertThat(second.direct).isPositive();
	}

	private static void send(Wires.Member from, String to, int first, int end) {
		for (int i = first; i < end; i++) {
			for (Lane lane : Lane.values()) {
				for (int key = 0; key < KEYS; key++) {
					from.messaging.send(to, lane, key, new byte[] { (byte) key, (byte) (i >> 8), (byte) i });
				}
			}
		}
	}

	private static void assertAllArrive(Wires wires, Wires.Member first, int fromFirst, Wires.Member second,
			int fromSecond, long seed) {
		wires.run(Duration.ofSeconds(20));
		assertThatCode(() -> {
			assertArrived(first, second, fromFirst);
			assertArrived(second, first, fromSecond);
		}).as("seed %d", seed).doesNotThrowAnyException();
	}

	private static void assertArrived(Wires.Member from, Wires.Member to, int count) {
		List<Integer> all = IntStream.range(0, count).boxed().toList();
		for (Lane lane : Lane.values()) {
			for (int key = 0; key < KEYS; key++) {
				assertThat(to.arrived.getOrDefault(from.name + lane + key, List.of()))
					.as("from %s to %s on %s with key %d", from.name, to.name, lane, key)
					.isEqualTo(all);
			}
		}
	}

}
