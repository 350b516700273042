/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Detection;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.ClusterSettings.FailureDetection;
import io.processhub.cluster.ClusterSettings.Threads;
import io.processhub.cluster.hazelcast.TestMembers;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterMember;
import io.processhub.cluster.tls.TlsMode;
import io.processhub.testing.TestCa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link JoinGuard}, with other programs in the port range of real members.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class JoinGuardTests {

	private static final int PORTS = 5;

	private final TestMembers members = new TestMembers(PORTS);

	private final List<AutoCloseable> resources = new CopyOnWriteArrayList<>();

	@AfterEach
	void close() throws Exception {
		this.members.close();
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void programsThatReactAreSkippedWithoutATimeout(CapturedOutput output) throws IOException {
		serve(0, (socket) -> write(socket, "SSH-2.0-test\r\n"));
		serve(1, (socket) -> {
			new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)).readLine();
			write(socket, "HTTP/1.1 400 Bad Request\r\n\r\n");
		});
		serve(2, Socket::close);
		HazelcastInstance first = start(config(List.of()).setProperty("hazelcast.max.no.heartbeat.seconds", "600"));
		assertThat(output).doesNotContain("no longer waits");
		start(config(List.of()));
		assertThat(first.getCluster().getMembers()).hasSize(2);
	}

	@Test
	void silentProgramInTheRangeIsSkippedAfterATimeout(CapturedOutput output) throws IOException {
		listen(0);
		start(config(List.of()));
		assertThat(output).contains("no longer waits for " + address(0));
	}

	@Test
	void silentProgramIsSkippedWithTls() throws IOException {
		listen(0);
		HazelcastInstance member = this.members.startApart(config(List.of()),
				new TestCa().issue("node").tls(TlsMode.REQUIRE));
		assertThat(member.getLifecycleService().isRunning()).isTrue();
	}

	@Test
	void silentPortsOfExpectedMembersAreNotSkipped(CapturedOutput output) throws IOException {
		this.resources.add(Objects.requireNonNull(
				PortLabel.claim(this.members.port(0), 1, new PortLabel.Owner(this.members.clusterName(), ""))));
		listen(0);
		listen(1);
		listen(2);
		Config config = config(List.of("127.0.0.1", address(1))).setProperty("hazelcast.max.join.seconds", "1");
		assertThatIllegalStateException().isThrownBy(() -> start(config))
			.withMessageContainingAll("could not join", address(0), address(1));
		assertThat(output).contains("no longer waits for " + address(2))
			.doesNotContain("no longer waits for " + address(0), "no longer waits for " + address(1));
	}

	@Test
	void memberLabelsItsPortAndIsRecognizedByAProbe() throws IOException {
		HazelcastInstance member = start(config(List.of()));
		assertThat(PortLabel.read(this.members.port(0))).isEqualTo(new PortLabel.Owner(this.members.clusterName(), ""));
		try (PortProbe probe = new PortProbe(member.getCluster().getLocalMember().getAddress())) {
			Awaitility.await().until(() -> probe.poll() != PortProbe.Result.SILENT);
			assertThat(probe.poll()).isEqualTo(PortProbe.Result.MEMBER);
		}
		member.getLifecycleService().terminate();
		assertThat(PortLabel.read(this.members.port(0))).isNull();
	}

	@Test
	void runningMemberSurvivesARejoinAlthoughAListedPortIsSilent(CapturedOutput output) throws IOException {
		HazelcastInstance member = start(config(List.of(address(0), address(1))));
		UUID before = member.getCluster().getLocalMember().getUuid();
		listen(1);
		((ClusterServiceImpl) member.getCluster()).merge(null);
		assertThat(member.getLifecycleService().isRunning()).isTrue();
		assertThat(member.getCluster().getLocalMember().getUuid()).isNotEqualTo(before);
		assertThat(output).containsOnlyOnce("no longer waits for " + address(1));
	}

	/**
	 * A suspended member accepts the connection, and a firewall may then reset only its
	 * end. The open connection would prevent any merge with that member.
	 */
	@Test
	void searchForOtherClustersClosesAnUnansweredHandshake() throws IOException {
		HazelcastInstance first = start(config(List.of()));
		OpenPortDiscovery.attach(first);
		try (ServerSocket suspended = listen(1)) {
			Socket handshake;
			do {
				handshake = suspended.accept();
				this.resources.add(handshake);
			}
			while (handshake.getInputStream().read() < 0);
			InputStream input = handshake.getInputStream();
			handshake.setSoTimeout(60_000);
			// Hazelcast closes with a reset, and a timeout is no SocketException
			assertThatExceptionOfType(SocketException.class).isThrownBy(input::readAllBytes);
		}
		assertThat(first.getLifecycleService().isRunning()).isTrue();
	}

	private Config config(List<String> hosts) {
		return HazelcastClusterConfig
			.create(new ClusterSettings(this.members.clusterName(), this.members.port(0), true, PORTS, null, null,
					hosts, Discovery.TCP_IP, Detection.of(FailureDetection.FAST), null, List.of(), 1,
					new Threads(4, 4, 1, 2, 2), null, new ClusterSettings.Kubernetes(null, null, null)))
			.setProperty("hazelcast.max.no.heartbeat.seconds", "2")
			.setProperty("hazelcast.max.join.seconds", "60");
	}

	private HazelcastInstance start(Config config) {
		return this.members.register(HazelcastClusterMember.start(config, null, () -> {
		}, Duration.ofSeconds(2)));
	}

	private String address(int index) {
		return this.members.addresses().get(index);
	}

	/**
	 * Open a port that behaves like that of a suspended JVM.
	 */
	private ServerSocket listen(int index) throws IOException {
		ServerSocket server = new ServerSocket(this.members.port(index), 50, InetAddress.getLoopbackAddress());
		this.resources.add(server);
		return server;
	}

	private void serve(int index, Protocol protocol) throws IOException {
		ServerSocket server = listen(index);
		inBackground(() -> {
			while (true) {
				Socket socket = server.accept();
				this.resources.add(socket);
				inBackground(() -> {
					protocol.handle(socket);
					return true;
				});
			}
		});
	}

	private static void inBackground(Callable<Boolean> task) {
		Thread thread = new Thread(new FutureTask<>(task), "test-server");
		thread.setDaemon(true);
		thread.start();
	}

	private static void write(Socket socket, String text) throws IOException {
		socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
	}

	private interface Protocol {

		void handle(Socket socket) throws IOException;

	}

}
