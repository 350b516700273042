/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for messages that handlers send while their states are saved before answers.
 */
class SentMessagesTests {

	private final TestCluster cluster = new TestCluster();

	private Member member;

	@BeforeEach
	void start() {
		this.cluster.instances = (on) -> () -> new Counter(this.cluster) {

			@Override
			Object handle(Object message) {
				if ("pass on".equals(message)) {
					on.hub.send("heard", "add");
					return "passed on";
				}
				Object answer = super.handle(message);
				if (message.toString().startsWith("tell")) {
					on.hub.send("heard", "tell and ask".equals(message) ? "too much" : "add");
				}
				if ("tell and ask".equals(message)) {
					on.hub.call("heard", "add");
				}
				if ("tell and promise".equals(message)) {
					return new CompletableFuture<@Nullable Object>();
				}
				if ("tell and crash".equals(message)) {
					throw new IllegalStateException("Told to crash");
				}
				return answer;
			}

		};
		this.cluster.durability = Durability.STORE;
		this.member = this.cluster.join("m1");
		this.cluster.await(this.member.hub.start(ProcessSpec.of("teller", TestCluster.TYPE)));
		this.cluster.await(this.member.hub.start(ProcessSpec.of("heard", TestCluster.TYPE)));
		assertThat(heard()).isZero();
	}

	@Test
	void messageIsSentWhenTheStateIsSaved() {
		this.cluster.storeAway = true;
		CompletableFuture<Object> answer = this.member.hub.call("teller", "tell");
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(answer).isNotDone();
		assertThat(this.member.engine.instance("heard")).isInstanceOfSatisfying(Counter.class,
				(heard) -> assertThat(heard.handoverState()).isZero());
		this.cluster.storeAway = false;
		assertThat(this.cluster.await(answer)).isEqualTo(1L);
		this.cluster.run();
		assertThat(heard()).isOne();
	}

	@Test
	void stateThatHasNotChangedIsNotSavedForAMessage() {
		this.cluster.await(this.member.hub.call("teller", "tell"));
		this.cluster.await(this.member.hub.call("teller", "pass on"));
		assertThat(heard()).isEqualTo(2);
		assertThat(this.cluster.await(this.member.hub.stateInfo("teller")).orElseThrow().saves()).isOne();
	}

	@Test
	void messageOfAHandlerThatCrashesIsLostLikeItsState() {
		this.member.hub.send("teller", "tell and crash");
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(heard()).isZero();
		assertThat(this.cluster.<Object>await(this.member.hub.call("teller", "get"))).isEqualTo(0L);
	}

	@Test
	void callDoesNotOvertakeMessage() {
		this.cluster.await(this.member.hub.call("teller", "tell and ask"));
		assertThat(heard()).isEqualTo(1001);
	}

	@Test
	void promiseMayDependOnMessage() {
		this.member.hub.call("teller", "tell and promise");
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(heard()).isOne();
	}

	private long heard() {
		return (Long) this.cluster.<Object>await(this.member.hub.call("heard", "get"));
	}

}
