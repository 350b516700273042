/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

import org.junit.jupiter.api.Test;

import io.processhub.cluster.hazelcast.discovery.PortLabel.Owner;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PortLabel}.
 */
class PortLabelTests {

	private final int port = FreePorts.firstOf(3);

	@Test
	void labelCountsUntilItIsClosed() {
		try (PortLabel label = claim("orders")) {
			assertThat(label.port()).isEqualTo(this.port);
			assertThat(PortLabel.read(this.port)).isEqualTo(owner("orders"));
		}
		assertThat(PortLabel.read(this.port)).isNull();
		assertThat(file()).doesNotExist();
	}

	@Test
	void portsThatOthersHaveAreLeftOut() throws IOException {
		try (ServerSocket taken = new ServerSocket(this.port, 1, InetAddress.getLoopbackAddress());
				PortLabel first = claim("orders");
				PortLabel second = claim("billing")) {
			assertThat(taken.isBound()).isTrue();
			assertThat(first.port()).isEqualTo(this.port + 1);
			assertThat(second.port()).isEqualTo(this.port + 2);
			assertThat(PortLabel.claim(this.port, 3, owner("shipping"))).isNull();
			assertThat(PortLabel.read(this.port + 2)).isEqualTo(owner("billing"));
		}
	}

	@Test
	void labelOfANodeThatWasKilledDoesNotCount() throws IOException {
		Files.writeString(file(), "a name that is longer than the next one");
		assertThat(PortLabel.read(this.port)).isNull();
		try (PortLabel label = claim("orders")) {
			assertThat(PortLabel.read(label.port())).isEqualTo(owner("orders"));
		}
	}

	private PortLabel claim(String cluster) {
		return Objects.requireNonNull(PortLabel.claim(this.port, 3, owner(cluster)));
	}

	private static Owner owner(String cluster) {
		return new Owner(cluster, "shop");
	}

	private Path file() {
		return Path.of(System.getProperty("java.io.tmpdir"), "processhub-port-" + this.port);
	}

}
