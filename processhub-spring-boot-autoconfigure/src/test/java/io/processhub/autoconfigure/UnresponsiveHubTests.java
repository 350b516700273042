/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for a node whose hub receives no heartbeats while its Hazelcast member is
 * healthy.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class UnresponsiveHubTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(90);

	private static final List<String> PROPERTIES = List.of("processhub.cluster.failure-detection.preset=fast",
			"processhub.cluster.direct-messages=false", "processhub.cluster.threads.control=1",
			"processhub.hubs.default.partition-tolerance.strategy=majority-quorum");

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	@AfterEach
	void stop() {
		this.released.complete(null);
		this.nodes.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void processesOfANodeThatHasLostItsQuorumRunAgain(CapturedOutput output) {
		LoopbackCluster cluster = new LoopbackCluster(3);
		for (int index = 0; index < 3; index++) {
			this.nodes.add(cluster.start(index, PROPERTIES, Echo.class));
		}
		List<ProcessSpec> specs = IntStream.range(0, 30).mapToObj((i) -> ProcessSpec.of("echo-" + i, "echo")).toList();
		hub(0).start(specs, StartOptions.defaults()).join().orThrow();
		await().atMost(TIMEOUT).until(() -> !hub(2).localProcesses().isEmpty());
		blockControlThread(this.nodes.get(2).getBean(HazelcastInstance.class));
		await().atMost(TIMEOUT).until(() -> output.getAll().contains("leaves the cluster and joins it again"));
		await().atMost(TIMEOUT)
			.ignoreExceptions()
			.until(() -> specs.stream().allMatch((spec) -> "hello".equals(hub(0).call(spec.id(), "hello").join())));
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(IntStream.range(0, 3).map((i) -> hub(i).localProcesses().size()).sum())
				.isEqualTo(specs.size()));
	}

	private void blockControlThread(HazelcastInstance instance) {
		((ClusterServiceImpl) instance.getCluster()).getNodeEngine()
			.getExecutionService()
			.execute("processhub.default.control", this.released::join);
	}

	private ProcessHubOperations hub(int index) {
		return this.nodes.get(index).getBean(ProcessHubOperations.class);
	}

	@HubProcess("echo")
	static class Echo {

		@OnMessage
		String echo(String message) {
			return message;
		}

	}

}
