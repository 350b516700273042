/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.LogRecord;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.logging.ILogger;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.LoggingService;
import com.hazelcast.spi.impl.operationexecutor.OperationRunner;
import com.hazelcast.spi.impl.operationexecutor.impl.GenericOperationThread;
import com.hazelcast.spi.impl.operationexecutor.impl.OperationQueueImpl;
import com.hazelcast.spi.impl.operationservice.Operation;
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
	void versionsAreTakenFromTheLog(String message) throws Exception {
		this.refusal.setHazelcastInstance(instance());
		logInOperationFrom(new Address("127.0.0.1", 5701), message);
		logInOperationFrom(new Address("127.0.0.1", 5703), message);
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
		this.refusal.setHazelcastInstance(instance());
		log("Joining node's version 5.5.0 is not compatible with cluster version 5.7");
		assertThat(this.refusal.explain(this.failure)).hasMessage(
				"This node has Hazelcast 5.5.0, but the cluster 'orders' has Hazelcast 5.7, and lets no other minor "
						+ "version in.");
	}

	@Test
	void otherReasonsAreLeftAsTheyAre() {
		this.refusal.setHazelcastInstance(instance());
		log("Node could not join cluster. A Configuration mismatch was detected: Incompatible partition group");
		log(null);
		assertThat(this.refusal.explain(this.failure)).isSameAs(this.failure);
		assertThat(this.told).hasValue(0);
	}

	private static HazelcastInstance instance() {
		HazelcastInstance instance = mock(HazelcastInstance.class);
		given(instance.getConfig()).willReturn(new Config().setClusterName("orders"));
		given(instance.getLoggingService()).willReturn(mock(LoggingService.class));
		return instance;
	}

	private void logInOperationFrom(Address sender, String message) throws Exception {
		Operation rejection = mock(Operation.class);
		given(rejection.getCallerAddress()).willReturn(sender);
		OperationRunner runner = mock(OperationRunner.class);
		given(runner.currentTask()).willReturn(rejection);
		OperationQueueImpl queue = new OperationQueueImpl();
		GenericOperationThread thread = new GenericOperationThread("generic-operation", 0, queue, mock(ILogger.class),
				mock(NodeExtension.class), runner, false, getClass().getClassLoader());
		queue.add((Runnable) () -> {
			log(message);
			thread.shutdown();
		}, false);
		thread.start();
		thread.join();
	}

	private void log(String message) {
		this.refusal.log(new LogEvent(new LogRecord(Level.SEVERE, message), mock(Member.class)));
	}

}
