/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willThrow;

/**
 * Tests for durable messages whose recipient is not running.
 */
class AbsentRecipientTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final TestCluster cluster = new TestCluster();

	@BeforeEach
	void enableMessages() {
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.typeChange = (type) -> new ProcessType(type.name(), RestartPolicy.TRANSIENT, null, null,
				type.factory(), type.handlers())
			.withPersistence(type.states())
			.withOnDemand(new OnDemand("p*", null));
	}

	@ParameterizedTest
	@DurabilitySource
	void lateStartDoesNotRecreateAProcessThatHasHandledItsMessageAndEnded(Durability durability) {
		this.cluster.durability = durability;
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = endProcessAndDeliverLateStart(first, second);
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.cluster.made).isOne();
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.store.contains("test", id)).isFalse();
		this.cluster.await(first.hub.send(id, "add", SendOptions.durable()));
		assertThat(this.cluster.made).as("after another message").isEqualTo(2);
	}

	@Test
	void explicitStartSurvivesAConcurrentLateStart() {
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = endProcessAndDeliverLateStart(first, second);
		this.cluster.await(second.hub.start(ProcessSpec.of(id, TestCluster.TYPE).withTag("explicit"))).orThrow();
		this.cluster.advance(SECOND);
		assertThat(first.engine.withTag("explicit")).hasSize(1);
	}

	@Test
	void handledMessageDoesNotRecreateItsProcessWhileItsRemovalIsRetried() {
		RuntimeException away = new IllegalStateException("The store is away");
		willThrow(away, away, away).willCallRealMethod().given(this.cluster.spyOnMessages()).remove(any(), any());
		Member member = this.cluster.join("m1");
		member.hub.send("p1", "end", SendOptions.durable());
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.cluster.made).isOne();
		assertThat(messages(member, MessageStatus.WAITING)).isEmpty();
	}

	@Test
	void tasksAreStuckWhileNoNodeHasTheirMethod() {
		TaskType task = new TaskType("fax", String.class, HandlerMethod.NONE, (fax, context) -> null, 1,
				Duration.ofHours(1), (fax) -> "");
		this.cluster.types = (member) -> member.startsWith("old") ? List.of(task.typeName()) : List.of();
		this.cluster.typeChange = (type) -> task.queueType(null);
		Member old = this.cluster.join("old");
		Stream.of("a", "b", "c").forEach(old.hub::submit);
		Member current = this.cluster.join("current");
		assertThat(messages(current, MessageStatus.WAITING)).hasSize(2);
		this.cluster.leave(old);
		assertThat(messages(current, MessageStatus.STUCK)).hasSize(2);
		this.cluster.join("old again");
		assertThat(messages(current, MessageStatus.WAITING)).hasSize(2);
	}

	/**
	 * Hold back the start request of the sender until the poller of the owner has started
	 * the process and the process has ended.
	 */
	private String endProcessAndDeliverLateStart(Member sender, Member owner) {
		String id = this.cluster.idOn(owner);
		this.cluster.lost.add(MessageKind.START);
		sender.hub.send(id, "end", SendOptions.durable());
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(this.cluster.made).isOne();
		assertThat(this.cluster.directory()).isEmpty();
		this.cluster.lost.clear();
		TestCluster.Sent start = this.cluster.sent(MessageKind.START).get(0);
		owner.take(start.from(), start.lane(), start.message());
		return id;
	}

	private List<MessageInfo> messages(Member member, MessageStatus status) {
		return this.cluster.await(member.hub.messages(MessageQuery.of(status))).items();
	}

}
