/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.map.IMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.cluster.hazelcast.TestMembers;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.cluster.tls.TlsMode;
import io.processhub.testing.TcpProxy;
import io.processhub.testing.TestCa;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What members with TLS send each other arrives whole, and cannot be read on its way.
 */
@Tag("slow")
@Timeout(180)
class TlsTrafficTests {

	private final TestCa ca = new TestCa();

	private final TestMembers members = new TestMembers();

	@AfterEach
	void close() {
		this.members.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void listenerReadsNothingUnlessItIsPlainText(boolean encrypted) throws IOException {
		ByteArrayOutputStream wire = new ByteArrayOutputStream();
		try (TcpProxy first = new TcpProxy(this.members.port(0)).recordingTo(wire);
				TcpProxy second = new TcpProxy(this.members.port(1)).recordingTo(wire)) {
			this.members.addresses().clear();
			this.members.addresses().add("127.0.0.1:" + first.port());
			for (TcpProxy proxy : List.of(first, second)) {
				Config config = this.members.config();
				endpoint(config).setPublicAddress("127.0.0.1:" + proxy.port());
				this.members.start(config, encrypted ? tls("TLSv1.3") : null);
			}
			IntStream.range(0, 100)
				.forEach((key) -> this.members.instance(0).getMap("secret-map").put(key, "secret-value"));
			String seen = wire.toString(StandardCharsets.ISO_8859_1);
			assertThat(seen.length()).isGreaterThan(10_000);
			assertThat(List.of("secret-map", "secret-value", this.members.clusterName()))
				.allMatch((text) -> seen.contains(text) != encrypted);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "TLSv1.3", "TLSv1.2" })
	void buffersMayBeSmallerThanARecord(String protocol) {
		exchange(protocol, (config) -> endpoint(config).setSocketRcvBufferSizeKb(16).setSocketSendBufferSizeKb(16));
	}

	@Test
	void membersMayHaveOnePortForAll() {
		exchange("TLSv1.3", (config) -> {
			config.getAdvancedNetworkConfig().setEnabled(false);
			config.setProperty("hazelcast.discovery.enabled", "false");
			NetworkConfig network = config.getNetworkConfig().setPort(endpoint(config).getPort());
			network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
			network.getJoin().getTcpIpConfig().setEnabled(true).setMembers(this.members.addresses());
		});
	}

	@Test
	void memberThatWasKilledJoinsAgainAndNothingIsLost() {
		HazelcastInstance first = this.members.start(this.members.config(), tls("TLSv1.3"));
		Config again = this.members.config();
		HazelcastInstance second = this.members.start(this.members.config(), tls("TLSv1.3"));
		IntStream.range(0, 500).forEach((key) -> first.getMap("kept").put(key, key));
		this.members.awaitBackups();
		second.getLifecycleService().terminate();
		assertThat(this.members.start(again, tls("TLSv1.3")).getMap("kept").size()).isEqualTo(500);
	}

	/**
	 * In a JVM of its own, as the JDK reads the limit for keys once.
	 */
	@Test
	void keysChangeAndConnectionsMoveBetweenThreads(@TempDir Path directory) throws Exception {
		Path log = directory.resolve("log");
		Process jvm = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx512m",
				"-Djavax.net.debug=ssl:handshake", "-Dhazelcast.io.balancer.monkey=true",
				"-Dtest.fork=" + Integer.getInteger("test.fork", 0), "-cp", System.getProperty("java.class.path"),
				getClass().getName())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			int status = jvm.waitFor();
			String output = Files.readString(log);
			assertThat(status).as(output.substring(Math.max(0, output.length() - 5000))).isZero();
			assertThat(List.of("Produced KeyUpdate", "Using Monkey IO Balancer")).allMatch(output::contains);
		}
		finally {
			jvm.destroyForcibly();
		}
	}

	public static void main(String[] args) {
		Security.setProperty("jdk.tls.keyLimits", "AES/GCM/NoPadding KeyUpdate 2^19");
		TlsTrafficTests tests = new TlsTrafficTests();
		try {
			tests.exchange("TLSv1.3", (config) -> config.setProperty("hazelcast.io.thread.count", "3")
				.setProperty("hazelcast.io.balancer.interval.seconds", "1"));
			for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(4); System.nanoTime() < end;) {
				exchange(tests.members.instance(0), tests.members.instance(1), 8);
			}
		}
		finally {
			tests.close();
		}
	}

	private void exchange(String protocol, Consumer<Config> change) {
		for (int i = 0; i < 2; i++) {
			// What is tested is not how fast a machine encrypts
			Config config = this.members.config().setProperty("hazelcast.max.no.heartbeat.seconds", "60");
			change.accept(config);
			this.members.start(config, tls(protocol));
		}
		exchange(this.members.instance(0), this.members.instance(1), 8);
	}

	/**
	 * Write values of all sizes from both members at once, and read each from the other.
	 */
	static void exchange(HazelcastInstance first, HazelcastInstance second, int large) {
		Random random = new Random(1);
		List<IMap<Integer, byte[]>> maps = List.of(first.getMap("values"), second.getMap("values"));
		List<CompletableFuture<Boolean>> equal = IntStream.range(0, 200).mapToObj((key) -> {
			byte[] value = new byte[(key < large) ? 400_000 : random.nextInt(1 << (key % 16))];
			random.nextBytes(value);
			return maps.get(key % 2)
				.setAsync(key, value)
				.thenCompose((done) -> maps.get(1 - key % 2).getAsync(key))
				.thenApply((read) -> Arrays.equals(read, value))
				.toCompletableFuture();
		}).toList();
		assertThat(equal).allMatch(CompletableFuture::join);
	}

	private NodeTls tls(String protocol) {
		return this.ca.issue("node").tls(TlsMode.REQUIRE, protocol);
	}

	private static ServerSocketEndpointConfig endpoint(Config config) {
		return (ServerSocketEndpointConfig) config.getAdvancedNetworkConfig()
			.getEndpointConfigs()
			.get(EndpointQualifier.MEMBER);
	}

}
