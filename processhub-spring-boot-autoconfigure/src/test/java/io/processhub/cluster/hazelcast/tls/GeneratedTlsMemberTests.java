/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerConnectionManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.cluster.NodeTable;
import io.processhub.cluster.hazelcast.TestMembers;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.cluster.tls.RegisteredNodes;
import io.processhub.cluster.tls.TlsMode;
import io.processhub.testing.TestCa;
import io.processhub.testing.TestCa.Identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for members that trust the certificates in the node table.
 */
@Tag("integration")
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class GeneratedTlsMemberTests {

	private final RegisteredNodes table = new RegisteredNodes();

	private final TestMembers members = new TestMembers();

	@AfterEach
	void close() {
		this.members.close();
		this.table.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void memberWithoutRowStaysApartUntilItsRowIsBack(boolean startsFirst, CapturedOutput output) {
		NodeTls registered = this.table.add();
		NodeTls missing = this.table.addWithoutRow();
		this.members.startApart(mergingConfig(), startsFirst ? missing : registered);
		HazelcastInstance second = this.members.startApart(mergingConfig(), startsFirst ? registered : missing);
		assertThat(second.getCluster().getMembers()).hasSize(1);
		assertThat(output).contains("its certificate is not in the node table");
		this.table.restoreRows();
		await().atMost(Duration.ofSeconds(60)).until(() -> second.getCluster().getMembers().size() == 2);
	}

	@Test
	void knownMembersConnectWhileTheDatabaseHangs() {
		List<NodeTls> nodes = List.of(this.table.add(), this.table.add());
		this.table.refreshCaches();
		synchronized (this.table) {
			nodes.forEach((tls) -> this.members.start(this.members.config(), tls));
			TlsTrafficTests.exchange(this.members.instance(0), this.members.instance(1), 1);
		}
	}

	@Test
	void preferJoinsAMemberWithoutTlsAndThenOneThatRequiresIt(CapturedOutput output) {
		HazelcastInstance plain = this.members.start();
		NodeTls prefer = register(TlsMode.PREFER);
		HazelcastInstance first = this.members.start(this.members.config(), prefer);
		TlsTrafficTests.exchange(plain, first, 1);
		assertThat(prefer.plainConnections()).isPositive();
		plain.shutdown();
		HazelcastInstance strict = this.members.start(this.members.config(), register(TlsMode.REQUIRE));
		HazelcastInstance rolledBack = this.members.start(this.members.config(), register(TlsMode.PREFER));
		TlsTrafficTests.exchange(strict, rolledBack, 1);
		await().until(() -> prefer.plainConnections() == 0);
		assertThat(output).doesNotContain("TLS with");
	}

	@Test
	void resumedSessionIsRejectedOnceItsRowIsRemoved(CapturedOutput output) throws IOException {
		this.members.start(this.members.config(), this.table.add());
		Identity peer = peerThatTrustsTheMember();
		SSLContext context = peer.bundle().createSslContext();
		this.table.register(new NodeTable.Node("peer", "peer", List.of(), 1, "5.5.0", peer.certificate(), false));
		SSLSession first = connect(context, true);
		this.table.remove("peer");
		this.table.refreshCaches();
		SSLSession resumed = connect(context, false);
		assertThat(resumed.getCreationTime()).isEqualTo(first.getCreationTime());
		assertThat(output).contains("not in the node table");
	}

	@Test
	void serverWithoutRowReceivesNoData() throws IOException {
		this.members.start(this.members.config(), this.table.add());
		try (ServerSocket server = peerThatTrustsTheMember().bundle()
			.createSslContext()
			.getServerSocketFactory()
			.createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			connections().getOrConnect(new Address("127.0.0.1", server.getLocalPort()));
			try (Socket socket = server.accept()) {
				assertThat(readProtocol(socket)).isEmpty();
			}
		}
	}

	private ServerConnectionManager connections() {
		return ((ClusterServiceImpl) this.members.instance(0).getCluster()).getNodeEngine()
			.getNode()
			.getServer()
			.getConnectionManager(EndpointQualifier.MEMBER);
	}

	private Identity peerThatTrustsTheMember() {
		Identity peer = new TestCa().issue("peer");
		return new Identity(peer.certificate(), peer.key(), this.table.list().get(0).node().certificate());
	}

	private SSLSession connect(SSLContext context, boolean accepted) throws IOException {
		try (SSLSocket socket = (SSLSocket) context.getSocketFactory()
			.createSocket("127.0.0.1", this.members.port(0))) {
			SSLSession session = socket.getSession();
			ServerConnection connection = await()
				.until(() -> connections().getConnections()
					.stream()
					.filter((each) -> socket.getLocalSocketAddress().equals(each.getRemoteSocketAddress()))
					.findAny(), Optional::isPresent)
				.get();
			socket.getOutputStream().write("HZC".getBytes(StandardCharsets.US_ASCII));
			assertThat(readProtocol(socket)).isEqualTo(accepted ? "HZC" : "");
			// Hazelcast sets the type when it receives the three bytes
			await().untilAsserted(
					() -> assertThat(connection.getConnectionType()).isEqualTo(accepted ? "MEMBER" : "NONE"));
			return session;
		}
	}

	private static String readProtocol(Socket socket) throws IOException {
		socket.setSoTimeout(30_000);
		try {
			return new String(socket.getInputStream().readNBytes(3), StandardCharsets.US_ASCII);
		}
		catch (SocketException | SSLException ex) {
			return "";
		}
	}

	private NodeTls register(TlsMode mode) {
		return this.table.add(this.members.addresses().get(this.members.count()), mode);
	}

	private Config mergingConfig() {
		return this.members.config()
			.setProperty("hazelcast.merge.first.run.delay.seconds", "1")
			.setProperty("hazelcast.merge.next.run.delay.seconds", "1");
	}

}
