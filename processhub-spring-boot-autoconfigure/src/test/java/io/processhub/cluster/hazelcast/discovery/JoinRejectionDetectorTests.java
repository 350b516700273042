/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.net.UnknownHostException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.LogRecord;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.ClusterService;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.LoggingService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link JoinRejectionDetector}, with what Hazelcast logs.
 */
class JoinRejectionDetectorTests {

	private final AtomicInteger told = new AtomicInteger();

	private final JoinRejectionDetector refusal = new JoinRejectionDetector(this.told::incrementAndGet);

	private final IllegalStateException failure = new IllegalStateException("Node failed to start!");

	@ParameterizedTest
	@ValueSource(strings = {
			"[127.0.0.1]:5702 [orders] [5.7.0] Reason of failure for node join: Joining node's version 5.7.0 is not "
					+ "compatible with cluster version 5.5 (Rolling Member Upgrades are only supported in Hazelcast "
					+ "Enterprise)",
			"This member will shutdown because it cannot join the cluster: Node's codebase version 5.7.0 is incompatible "
					+ "with the requested cluster version 5.5" })
	void versionsAreTakenFromTheLog(String message) throws UnknownHostException {
		ClusterService cluster = mock(ClusterService.class);
		given(cluster.getMasterAddress()).willReturn(new Address("127.0.0.1", 5701));
		this.refusal.setHazelcastInstance(instance(cluster));
		log(message);
		log(message);
		assertThat(this.refusal.explain(this.failure)).hasCause(this.failure)
			.isInstanceOfSatisfying(HazelcastClusterVersionException.class, (explained) -> {
				assertThat(explained)
					.hasMessageStartingWith("This node has Hazelcast 5.7.0, but the cluster 'orders' at "
							+ "127.0.0.1:5701 has Hazelcast 5.5");
				assertThat(explained.getClusterVersion()).isEqualTo("5.5");
			});
		assertThat(this.told).hasValue(1);
	}

	@Test
	void addressMayBeUnknown() {
		this.refusal.setHazelcastInstance(instance(mock(Cluster.class)));
		log("Joining node's version 5.5.0 is not compatible with cluster version 5.7");
		assertThat(this.refusal.explain(this.failure)).hasMessage(
				"This node has Hazelcast 5.5.0, but the cluster 'orders' has Hazelcast 5.7, and lets no other minor "
						+ "version in.");
	}

	@Test
	void otherReasonsAreLeftAsTheyAre() {
		this.refusal.setHazelcastInstance(instance(mock(Cluster.class)));
		log("Node could not join cluster. A Configuration mismatch was detected: Incompatible partition group");
		log(null);
		assertThat(this.refusal.explain(this.failure)).isSameAs(this.failure);
		assertThat(this.told).hasValue(0);
	}

	private static HazelcastInstance instance(Cluster cluster) {
		HazelcastInstance instance = mock(HazelcastInstance.class);
		given(instance.getCluster()).willReturn(cluster);
		given(instance.getConfig()).willReturn(new Config().setClusterName("orders"));
		given(instance.getLoggingService()).willReturn(mock(LoggingService.class));
		return instance;
	}

	private void log(String message) {
		this.refusal.log(new LogEvent(new LogRecord(Level.SEVERE, message), mock(Member.class)));
	}

}
