/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.cluster.Lane;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for messages that must not start an on-demand process with its default spec.
 */
class OnDemandSpecTests {

	private final TestCluster cluster = new TestCluster();

	private Member caller;

	private Member host;

	private ProcessSpec spec;

	@BeforeEach
	void join() {
		this.cluster.durability = Durability.STORE;
		this.cluster.codec = HazelcastClusterCodec.create("test", List.of(), getClass().getClassLoader());
		this.cluster.onDemand = new OnDemand("p*", Duration.ofMinutes(1));
		this.caller = this.cluster.join("m1");
		this.host = this.cluster.join("m2");
		this.spec = ProcessSpec.of(this.cluster.idOn(this.host), TestCluster.TYPE, "argument");
	}

	@Test
	void callThatReachesTheNodeOfAStoppedProcessStartsItWithItsSpec() {
		stopUnnoticedByTheCaller();
		assertThat(this.cluster.<Long>await(this.caller.hub.call(this.spec, "add"))).isOne();
		assertThat(this.host.hub.lookup(this.spec.id()).orElseThrow().spec().argument()).isEqualTo("argument");
	}

	@Test
	void messageThatReachesTheNodeOfAStoppedProcessStartsItWithItsSpec() {
		stopUnnoticedByTheCaller();
		this.caller.hub.send(this.spec.withTag("tag").withShutdownTimeout(Duration.ofSeconds(7)), "add");
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.host.hub.lookup(this.spec.id()).orElseThrow().spec())
			.extracting(ProcessSpec::argument, ProcessSpec::tag, ProcessSpec::shutdownTimeout)
			.containsExactly("argument", "tag", Duration.ofSeconds(7));
		assertThat(this.cluster.<Long>await(this.caller.hub.call(this.spec.id(), "add"))).isEqualTo(2);
	}

	@Test
	void specThatCannotBeSerializedDoesNotAffectAMessageToARunningProcess() {
		this.cluster.startOn(this.host);
		this.caller.hub.send(this.spec.withArgument(Thread.currentThread()), "add");
		assertThat(this.cluster.<Long>await(this.caller.hub.call(this.spec.id(), "add"))).isEqualTo(2);
	}

	@Test
	void cancelledCallStartsNothing() {
		this.cluster.await(this.host.hub.stop(this.cluster.startOn(this.host)));
		this.cluster.advance(Duration.ofSeconds(1));
		this.cluster.made = 0;
		this.caller.hub.call(this.spec, "add").cancel(false);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.cluster.made).isZero();
	}

	@Test
	void flushMarkerIsAcknowledgedAndStartsNothing() {
		byte[] marker = Frame.begin(MessageKind.FLUSH, 1, 32)
			.writeString(this.spec.id())
			.writeInt(0)
			.writeByte(1)
			.writeLong(5000)
			.writeString("")
			.toByteArray();
		this.host.take(this.caller.name, Lane.MESSAGE, marker);
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(this.cluster.sent(MessageKind.FLUSHED)).hasSize(1);
		assertThat(this.cluster.made).isZero();
	}

	private void stopUnnoticedByTheCaller() {
		this.cluster.startOn(this.host);
		this.cluster.lost.add(MessageKind.CHANGES);
		this.cluster.await(this.host.hub.stop(this.spec.id()));
		this.cluster.lost.clear();
		assertThat(this.caller.hub.contains(this.spec.id())).isTrue();
	}

}
