/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.MessageStatus;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.observation.HubMonitor;
import io.processhub.store.MessagePolicy;
import io.processhub.store.StateSave;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.test.InMemoryProcessStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link io.processhub.engine.rows.LostCommits}.
 */
@ExtendWith(OutputCaptureExtension.class)
class LostCommitsTests {

	private static final String HUB = "test";

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final TestCluster cluster = new TestCluster();

	private final List<Object> handled = new ArrayList<>();

	private final CompletableFuture<Object> slowHandler = new CompletableFuture<>();

	private int losses;

	private Member first;

	private Member second;

	@BeforeEach
	void configure() {
		this.cluster.durability = Durability.STORE;
		this.cluster.monitor = new HubMonitor() {

			@Override
			public void rowBehind() {
				LostCommitsTests.this.losses++;
			}

		};
	}

	@ParameterizedTest
	@ValueSource(strings = { "add", "get" })
	void callAfterARestoreContinuesFromTheRow(String message, CapturedOutput output) {
		String id = startWithOne();
		loseCommits(() -> call(id, "add"));
		assertThat(call(id, message)).isEqualTo(message.equals("add") ? 2L : 1L);
		assertThat(this.losses).isOne();
		assertThat(this.second.parts().hub().collector.warnings()).singleElement()
			.asString()
			.contains("has gone back in time", "[" + id + "]");
		assertThat(output).contains("lost committed changes of these processes of hub 'test': [" + id + "]");
	}

	@Test
	void oneRowThatIsBehindMakesAllNodesReloadTheAffectedProcesses() {
		String called = startWithOne();
		String idle = this.cluster.startOn(this.first);
		this.cluster.await(this.first.hub.start(ProcessSpec.of("intact", TestCluster.TYPE)));
		call("intact", "add");
		loseCommits(() -> List.of(called, idle).forEach((id) -> call(id, "add")));
		int made = this.cluster.made;
		call(called, "get");
		this.cluster.advance(SECOND);
		assertThat(this.losses).isEqualTo(2);
		assertThat(this.cluster.made).isEqualTo(made + 2);
	}

	@Test
	void rowsAreCheckedSoonAfterAnOutage() {
		String id = startWithOne();
		String other = IntStream.range(0, 100)
			.mapToObj((i) -> "other" + i)
			.filter(this::startsOnSecond)
			.findFirst()
			.orElseThrow();
		this.cluster.advance(Duration.ofMinutes(2));
		loseCommits(() -> call(id, "add"));
		this.cluster.storeAway = true;
		this.second.hub.call(other, "get");
		this.cluster.advance(SECOND);
		this.cluster.storeAway = false;
		this.cluster.advance(Duration.ofSeconds(6));
		assertThat(this.losses).isOne();
	}

	@Test
	void rowWithAnOlderEpochIsReloaded() {
		String id = startWithOne();
		loseCommits(() -> {
			this.cluster.kill(this.second);
			call(id, "add");
		});
		assertThat(call(id, "get")).isEqualTo(1L);
		assertThat(this.losses).isOne();
	}

	@Test
	void rowThatIsPassivatedAgainIsReloaded() {
		this.cluster.onDemand = new OnDemand("p*", SECOND);
		String id = startWithOne();
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.cluster.directory()).isEmpty();
		loseCommits(() -> call(id, "add"));
		assertThat(call(id, "add")).isEqualTo(2L);
	}

	@Test
	void processWhoseStartIsLostEnds() {
		join();
		loseCommits(() -> call(this.cluster.startOn(this.second), "add"));
		assertThatException().isThrownBy(() -> call(this.cluster.idOn(this.second), "add"))
			.withCauseInstanceOf(ProcessNotFoundException.class);
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.store.list(HUB, "", "", 1)).isEmpty();
	}

	@Test
	void processThatHasEndedWithItsRowContinuesIfTheRowIsRestored() {
		String id = startWithOne();
		loseCommits(() -> {
			this.cluster.store.clear(HUB);
			assertThatException().isThrownBy(() -> call(id, "get")).withCauseInstanceOf(ProcessNotFoundException.class);
		});
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(call(id, "get")).isEqualTo(1L);
	}

	@Test
	void onDemandProcessWhoseStartIsLostBeginsAnew() {
		this.cluster.onDemand = new OnDemand("p*", Duration.ofHours(1));
		join();
		loseCommits(() -> call("p1", "add"));
		assertThat(call("p1", "add")).isEqualTo(1L);
	}

	@Test
	void staticProcessWhoseStartIsLostBeginsAnew() {
		this.cluster.configured = List.of(ProcessSpec.of("static", TestCluster.TYPE));
		loseCommits(() -> {
			join();
			call("static", "add");
		});
		assertThat(call("static", "add")).isEqualTo(1L);
	}

	@Test
	void processWhoseStopIsLostContinues() {
		String id = startWithOne();
		loseCommits(() -> {
			call(id, "add");
			this.cluster.await(this.first.hub.stop(id)).orThrow();
		});
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(call(id, "get")).isEqualTo(1L);
		assertThat(this.losses).isOne();
	}

	@Test
	void passivationDoesNotHideAReminderThatIsBack() {
		this.cluster.onDemand = new OnDemand("p*", Duration.ofSeconds(5));
		join();
		this.cluster.advance(Duration.ofMinutes(2));
		call("p1", Map.of("later", Duration.ofSeconds(2)));
		loseCommits(() -> this.cluster.advance(Duration.ofSeconds(3)));
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(this.cluster.store.state(HUB, "p1").state()).asString().isEqualToIgnoringWhitespace("1");
	}

	@Test
	void saveWhoseOutcomeIsUnknownIsNoLoss() {
		AtomicBoolean broken = new AtomicBoolean();
		this.cluster.store = new InMemoryProcessStore() {

			@Override
			public synchronized List<Boolean> save(String hub, List<StateSave> saves) {
				List<Boolean> saved = super.save(hub, saves);
				if (broken.getAndSet(false)) {
					throw new IllegalStateException("The connection broke after the commit");
				}
				return saved;
			}

		};
		String id = startWithOne();
		broken.set(true);
		int made = this.cluster.made;
		assertThat(call(id, "add")).isEqualTo(2L);
		assertThat(this.cluster.made).isEqualTo(made);
		assertThat(this.losses).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void changesOfAnOutageAreKeptUnlessTheyFollowALostCommit(boolean lost) {
		this.cluster.copiedInOutages = true;
		String id = startWithOne();
		Runnable restore = this.cluster.store.backUp(HUB);
		call(id, "add");
		this.cluster.storeAway = true;
		assertThat(call(id, "add")).isEqualTo(3L);
		if (lost) {
			restore.run();
		}
		this.cluster.storeAway = false;
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(call(id, "get")).isEqualTo(lost ? 1L : 3L);
	}

	@Test
	void outageCopyThatFollowsALostCommitIsDiscardedInAFailover() {
		this.cluster.copiedInOutages = true;
		String id = startWithOne();
		loseCommits(() -> {
			call(id, "add");
			this.cluster.storeAway = true;
			call(id, "add");
			this.cluster.kill(this.second);
		});
		this.cluster.storeAway = false;
		assertThat(call(id, "get")).isEqualTo(1L);
	}

	@Test
	void handlerOfALostMessageCommitsNothingAndDeletesNoOtherMessage() {
		acceptMessages();
		String id = startWithOne();
		loseCommits(() -> send(id, "slow"));
		this.cluster.await(this.first.hub.send(id, "add", SendOptions.durable().after(Duration.ofSeconds(10))));
		this.slowHandler.complete(null);
		this.cluster.advance(Duration.ofSeconds(15));
		assertThat(call(id, "get")).isEqualTo(2L);
		assertThat(this.handled).containsExactly("add", "slow", "add", "get");
	}

	@Test
	void failureOfAStaleInstanceIsNotRecorded() {
		acceptMessages();
		String id = startWithOne();
		loseCommits(() -> call(id, "add"));
		send(id, "fail unless one");
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.cluster.store.messages().listAfter(HUB, MessageStatus.FAILED, "", 1)).isEmpty();
		assertThat(this.handled).endsWith("fail unless one", "fail unless one");
	}

	private void acceptMessages() {
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		MessageHandlers handlers = MessageHandlers.forAll((instance, message, context) -> {
			Counter counter = (Counter) instance;
			this.handled.add(message);
			if (message.equals("slow")) {
				counter.handle("add");
				return this.slowHandler;
			}
			if (message.equals("fail unless one")) {
				return counter.handle(counter.handle("get").equals(1L) ? "get" : "crash");
			}
			return counter.handle(message);
		});
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), handlers)
					.withPersistence(type.states());
	}

	private void join() {
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
	}

	private boolean startsOnSecond(String id) {
		this.cluster.await(this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
		return this.second.parts().supervisor().contains(id);
	}

	private String startWithOne() {
		join();
		String id = this.cluster.startOn(this.second);
		call(id, "add");
		return id;
	}

	private void loseCommits(Runnable commits) {
		Runnable restore = this.cluster.store.backUp(HUB);
		commits.run();
		restore.run();
	}

	private Object call(String id, Object message) {
		return this.cluster.await(this.first.hub.call(id, message, Object.class, Duration.ofSeconds(15)));
	}

	private void send(String id, String message) {
		this.cluster.await(this.first.hub.send(id, message, SendOptions.durable()));
		this.cluster.advance(Duration.ofMillis(100));
	}

}
