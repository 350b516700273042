/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.tls;

import java.time.Duration;
import java.util.List;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.cluster.hazelcast.TestMembers;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.cluster.tls.RegisteredNodes;
import io.processhub.cluster.tls.TlsMode;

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

	private NodeTls register(TlsMode mode) {
		return this.table.add(this.members.addresses().get(this.members.count()), mode);
	}

	private Config mergingConfig() {
		return this.members.config()
			.setProperty("hazelcast.merge.first.run.delay.seconds", "1")
			.setProperty("hazelcast.merge.next.run.delay.seconds", "1");
	}

}
