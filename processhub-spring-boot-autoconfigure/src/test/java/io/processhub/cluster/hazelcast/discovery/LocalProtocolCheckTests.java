/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Detection;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.ClusterSettings.FailureDetection;
import io.processhub.cluster.ClusterSettings.Kubernetes;
import io.processhub.cluster.ClusterSettings.Threads;
import io.processhub.cluster.ProtocolVersion;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link LocalProtocolCheck}.
 */
class LocalProtocolCheckTests {

	private final int port = FreePorts.firstOf(2);

	private final ClusterSettings settings = new ClusterSettings("processhub", this.port, true, 2, null, null,
			List.of(), Discovery.JDBC, Detection.of(FailureDetection.FAST), null, List.of(), 1, Threads.defaults(),
			"shop", new Kubernetes(null, null, null));

	@ParameterizedTest
	@ValueSource(strings = { "processhub-shop\nshop", "processhub\n", "processhub-shop\nshop\n999" })
	void nodeOfTheSameClusterWithOtherProtocolIsRefused(String label) {
		assertThatExceptionOfType(HazelcastClusterJoinException.class).isThrownBy(() -> checkBeside(label, false))
			.withMessageContainingAll("at port " + (this.port + 1), "Stop all nodes");
	}

	@ParameterizedTest
	@ValueSource(strings = { "processhub-billing\nbilling", "staging\n",
			"processhub-shop\nshop\n" + ProtocolVersion.CURRENT })
	void nodeOfAnotherClusterOrWithTheSameProtocolIsAccepted(String label) {
		assertThatNoException().isThrownBy(() -> checkBeside(label, false));
	}

	@Test
	void clusterWithConfiguredNameIsNotThatOfTheApplication() {
		assertThatNoException().isThrownBy(() -> checkBeside("processhub-shop\nshop", true));
	}

	private void checkBeside(String content, boolean named) throws IOException {
		try (PortLabel label = Objects.requireNonNull(PortLabel.claim(this.port + 1, 1, new PortLabel.Owner("", "")))) {
			Files.writeString(Path.of(System.getProperty("java.io.tmpdir"), "processhub-port-" + label.port()),
					content);
			LocalProtocolCheck.check(this.settings, named);
		}
	}

}
