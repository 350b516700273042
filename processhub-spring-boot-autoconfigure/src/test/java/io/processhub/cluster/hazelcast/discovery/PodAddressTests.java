/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PodAddress}.
 */
class PodAddressTests {

	@TempDir
	private Path directory;

	@Test
	void primaryAddressIsTheOneThatOthersKnow() throws IOException {
		String hosts = """
				# Kubernetes-managed hosts file.
				127.0.0.1	localhost
				fe00::0	ip6-localnet
				%s
				%s
				""";
		assertThat(find(hosts.formatted("fd00:10:244::7	web-0.hub.shop.svc	web-0", "10.244.0.7	web-0"), "10.244.0.7"))
			.isEqualTo("fd00:10:244:0:0:0:0:7");
		assertThat(find(hosts.formatted("10.244.0.7	web-0", "fd00:10:244::7	web-0"), "10.244.0.7"))
			.isEqualTo("10.244.0.7");
	}

	@Test
	void addressThatOthersCannotReachIsPassedOver() throws IOException {
		assertThat(find("169.254.172.2 web-0 # egress\nfd00::7 web-0", "169.254.172.2"))
			.isEqualTo("fd00:0:0:0:0:0:0:7");
		assertThat(find("127.0.1.1 web-0", "127.0.1.1")).isNull();
	}

	@Test
	void hostNameTellsTheAddressIfTheFileDoesNot() throws IOException {
		assertThat(find("10.244.0.8 web-1", "10.244.0.7")).isEqualTo("10.244.0.7");
		assertThat(PodAddress.find(this.directory.resolve("none"), local("10.244.0.7"))).isEqualTo(local("10.244.0.7"));
	}

	private @Nullable String find(String hosts, String local) throws IOException {
		Path file = Files.writeString(this.directory.resolve("hosts"), hosts);
		InetAddress found = PodAddress.find(file, local(local));
		return (found != null) ? found.getHostAddress() : null;
	}

	private static InetAddress local(String address) throws IOException {
		return InetAddress.getByAddress("web-0", InetAddress.getByName(address).getAddress());
	}

}
