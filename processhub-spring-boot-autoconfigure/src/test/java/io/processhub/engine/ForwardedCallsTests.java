/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.engine.protocol.MessageKind;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for calls whose forwarding node is lost before the caller knows where they went.
 */
class ForwardedCallsTests {

	private final TestCluster cluster = new TestCluster();

	private final Member caller = this.cluster.join("m1");

	private final Member forwarder = this.cluster.join("m2");

	private final Member owner = this.cluster.join("m3");

	private final String id = this.cluster.startOn(this.forwarder);

	@Test
	void callThatWaitsInTheMailboxIsHandledOnce() {
		CompletableFuture<Long> call = forwardTo(this.owner);
		this.owner.stuck = true;
		deliver(this.forwarder, this.owner);
		loseForwarder();
		this.owner.unstick();
		assertThat(this.cluster.await(call)).isEqualTo(1L);
		assertThat(count()).isEqualTo(1L);
	}

	@Test
	void callWhoseReplyIsLostIsHandledOnce() {
		forwardTo(this.owner);
		this.cluster.lost.add(MessageKind.REPLY);
		deliver(this.forwarder, this.owner);
		this.cluster.lost.remove(MessageKind.REPLY);
		loseForwarder();
		assertThat(count()).isEqualTo(1L);
	}

	@Test
	void callThatArrivesAfterItsRedeliveryIsHandledOnce() {
		CompletableFuture<Long> call = forwardTo(this.owner);
		loseForwarder();
		assertThat(call).isCompletedWithValue(1L);
		deliver(this.forwarder, this.owner);
		assertThat(count()).isEqualTo(1L);
	}

	@Test
	void callThatIsForwardedToItsCallerIsHandledOnce() {
		CompletableFuture<Long> call = forwardTo(this.caller);
		this.caller.stuck = true;
		deliver(this.forwarder, this.caller);
		loseForwarder();
		this.caller.unstick();
		assertThat(this.cluster.await(call)).isEqualTo(1L);
		assertThat(count()).isEqualTo(1L);
	}

	@Test
	void callIsAcceptedAgainByANodeThatHasForwardedIt() {
		CompletableFuture<Long> call = forwardTo(this.owner);
		move(this.forwarder);
		this.cluster.lost.add(MessageKind.DELIVER);
		deliver(this.forwarder, this.owner);
		this.cluster.lost.remove(MessageKind.DELIVER);
		move(this.owner);
		deliver(this.owner, this.forwarder);
		assertThat(call).isCompletedWithValue(1L);
	}

	@Test
	void callIsAcceptedAgainAfterItHasStartedItsProcess() {
		this.cluster.lost.add(MessageKind.DELIVER);
		CompletableFuture<Long> call = this.caller.hub.call(ProcessSpec.of(this.id, TestCluster.TYPE), "add");
		this.cluster.run();
		this.cluster.kill(this.forwarder);
		this.cluster.advance(Duration.ofMillis(500));
		this.cluster.await(this.owner.hub.stop(this.id));
		this.cluster.lost.clear();
		deliver(this.caller, this.owner);
		assertThat(this.cluster.await(call)).isEqualTo(1L);
	}

	/**
	 * Move the process while a call is in flight. The former node forwards the call, but
	 * neither the call nor the notice to the caller has arrived yet.
	 */
	private CompletableFuture<Long> forwardTo(Member target) {
		this.cluster.lost.addAll(List.of(MessageKind.DELIVER, MessageKind.PASSED_ON));
		CompletableFuture<Long> call = this.caller.hub.call(this.id, "add");
		move(target);
		deliver(this.caller, this.forwarder);
		this.cluster.lost.remove(MessageKind.DELIVER);
		return call;
	}

	private void move(Member target) {
		this.cluster.await(this.caller.hub.move(this.id, target.hub.localNode()));
	}

	private void deliver(Member from, Member to) {
		TestCluster.Sent sent = this.cluster.sent(MessageKind.DELIVER)
			.stream()
			.filter((each) -> each.from().equals(from.name) && each.to().equals(to.name))
			.findFirst()
			.orElseThrow();
		to.take(from.name, sent.lane(), sent.message());
		this.cluster.run();
	}

	private void loseForwarder() {
		this.cluster.kill(this.forwarder);
		this.cluster.advance(Duration.ofMillis(500));
	}

	private long count() {
		return this.cluster.await(this.caller.hub.<Long>call(this.id, "get"));
	}

}
