/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.tls;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.ssl.pem.PemContent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link PublishedCertificates}, through {@link NodeTls}.
 */
@Timeout(30)
class PublishedCertificatesTests {

	@AutoClose
	private final RegisteredNodes table = new RegisteredNodes();

	private final NodeTls node = this.table.add("127.0.0.1:5701", TlsMode.PREFER);

	@Test
	void rowContainsOnlyACertificateThatIsValidAtAllTimes() {
		String pem = this.table.list().get(0).node().certificate();
		assertThat(pem).containsOnlyOnce("-----BEGIN");
		X509Certificate certificate = PemContent.of(pem).getCertificates().get(0);
		assertThat(certificate).isEqualTo(this.node.credentials().certificate());
		assertThat(certificate.getNotBefore()).hasTime(0);
		assertThat(certificate.getNotAfter()).isAfterYear(9000);
	}

	@Test
	void nodeThatHasJustRegisteredIsAcceptedWithoutBlocking() throws SSLException {
		CompletableFuture<Optional<String>> rejection;
		synchronized (this.table) {
			rejection = this.node.authenticate(accept(this.table.add()));
			assertThat(rejection).isNotDone();
		}
		assertThat(rejection.join()).isEmpty();
	}

	@Test
	void duringAnOutageOnlyKnownNodesAreAccepted() throws SSLException {
		SSLEngine known = accept(this.table.add());
		SSLEngine unknown = accept(this.table.addWithoutRow());
		this.table.refreshCaches();
		this.table.setAvailable(false);
		assertThat(this.node.authenticate(unknown).join().orElseThrow()).contains("cannot be read");
		assertThat(this.node.authenticate(known)).isCompletedWithValue(Optional.empty());
	}

	@Test
	void sessionThatWasAcceptedIsRejectedWhileItsRowIsMissing() throws SSLException {
		NodeTls peer = this.table.add();
		SSLEngine engine = accept(peer);
		assertThat(this.node.authenticate(engine).join()).isEmpty();
		this.table.removeRow(peer);
		assertThat(this.node.authenticate(engine).join().orElseThrow()).contains("not in the node table");
		this.table.restoreRows();
		assertThat(this.node.authenticate(engine).join()).isEmpty();
	}

	@Test
	void handshakeThatClientCancelsIsReportedAsSuch() throws SSLException {
		SSLEngine client = this.table.add().engine(true);
		SSLEngine server = this.node.engine(false);
		ByteBuffer sent = ByteBuffer.allocate(100_000);
		ByteBuffer ignored = ByteBuffer.allocate(100_000);
		client.wrap(ByteBuffer.allocate(0), sent);
		client.closeOutbound();
		client.wrap(ByteBuffer.allocate(0), sent);
		server.unwrap(sent.flip(), ignored);
		NodeTls.runTasks(server);
		while (server.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
			server.wrap(ByteBuffer.allocate(0), ignored);
		}
		assertThatExceptionOfType(SSLException.class).isThrownBy(() -> server.unwrap(sent, ignored))
			.satisfies((ex) -> assertThat(NodeTls.reason(ex)).startsWith("the peer has cancelled the handshake"));
	}

	@Test
	void unknownCertificatesShareReads() throws SSLException {
		SSLEngine unknown = accept(this.table.addWithoutRow());
		List<CompletableFuture<Optional<String>>> rejections = new ArrayList<>();
		synchronized (this.table) {
			for (int i = 0; i < 1000; i++) {
				rejections.add(this.node.authenticate(unknown));
			}
		}
		assertThat(rejections).allMatch((rejection) -> rejection.join().isPresent());
		assertThat(this.table.reads()).isLessThan(100);
	}

	@Test
	void onlyPreferConnectsInPlainTextToANodeWithoutCertificate() {
		NodeTls strict = this.table.add("127.0.0.1:5702", TlsMode.REQUIRE);
		this.table.refreshCaches();
		assertThat(this.node.connectsWithTls("127.0.0.1:5702").join()).isTrue();
		assertThat(this.node.connectsWithTls("127.0.0.1:5703").join()).isFalse();
		assertThat(strict.connectsWithTls("127.0.0.1:5703").join()).isTrue();
	}

	@Test
	void hungDatabaseDoesNotPreventAConnectionToANodeWithoutTls() {
		synchronized (this.table) {
			assertThat(this.node.connectsWithTls("127.0.0.1:5703")).succeedsWithin(Duration.ofSeconds(20))
				.isEqualTo(false);
		}
	}

	private SSLEngine accept(NodeTls client) throws SSLException {
		SSLEngine server = this.node.engine(false);
		TlsSelfCheck.run(client.engine(true), server);
		return server;
	}

}
