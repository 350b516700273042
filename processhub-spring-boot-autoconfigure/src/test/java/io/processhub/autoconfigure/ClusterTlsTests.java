/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;

import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.autoconfigure.health.ProcessHubHealthContributorAutoConfiguration;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.testing.FreePorts;
import io.processhub.testing.TestCa;
import io.processhub.testing.TestCa.Identity;
import io.processhub.time.HubScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ClusterTls}, and for applications that name an SSL bundle.
 */
@Tag("integration")
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class ClusterTlsTests {

	private static final String PEER_NAME = "processhub.cluster.ssl.peer-name=fleet.internal";

	private final TestCa ca = new TestCa();

	private final Identity identity = this.ca.issue("fleet.internal");

	private final LoopbackCluster cluster = new LoopbackCluster();

	@TempDir
	private Path directory;

	@Test
	void nodesWithPemAndJksCallEachOther(CapturedOutput output) throws Exception {
		ApplicationContextRunner jks = node(1).withPropertyValues(writeJks(this.ca.issue("Fleet.Internal")));
		node(0, this.identity).withPropertyValues(PEER_NAME).run((first) -> jks.run((second) -> {
			ProcessHubOperations hub = second.getBean(ProcessHubOperations.class);
			await().until(() -> hub.nodes().size() == 2);
			for (int i = 0; i < 40; i++) {
				assertThat(hub.<String>call(ProcessSpec.of("echo-" + i, "echo"), "hello").join()).isEqualTo("hello");
			}
			assertThat(hub.size(hub.localNode())).isLessThan(40);
			HealthIndicator health = (HealthIndicator) second.getBean(CompositeHealthContributor.class)
				.getContributor("default");
			assertThat(health.health().getDetails()).containsEntry("tls", "require")
				.containsEntry("plainConnections", 0)
				.containsKey("certificateExpires");
			assertThat(output).doesNotContain("TLS with");
		}));
	}

	@ParameterizedTest
	@CsvSource({ "billing.internal,true", "*.internal,false" })
	void peerNameKeepsOutOthersOfTheSameCa(String name, boolean strangerFirst, CapturedOutput output) {
		ApplicationContextRunner member = node(0, this.identity).withPropertyValues(PEER_NAME);
		ApplicationContextRunner stranger = node(1, this.ca.issue(name));
		(strangerFirst ? stranger : member).run((first) -> (strangerFirst ? member : stranger)
			.run((second) -> assertThat(second.getBean(HazelcastInstance.class).getCluster().getMembers()).hasSize(1)));
		assertThat(output).contains("lacks the DNS name 'fleet.internal'", "This node is alone",
				"'processhub.cluster.ssl'");
	}

	@Test
	void newFilesCountForTheNextConnectionUnlessTheKeyIsMissing(CapturedOutput output) {
		Identity renewed = this.ca.issue("renewed");
		node(0, this.identity)
			.withPropertyValues("spring.ssl.bundle.pem.nodes.reload-on-update=true",
					"spring.ssl.bundle.watch.file.quiet-period=100ms")
			.run((context) -> {
				renewed.withKeyOf(this.identity).writeTo(this.directory.resolve("0"));
				await().until(() -> output.getAll().contains("This node keeps the certificate 'CN=fleet.internal'"));
				assertThat(session(context, 0).getPeerPrincipal()).hasToString("CN=fleet.internal");
				renewed.writeTo(this.directory.resolve("0"));
				await()
					.untilAsserted(() -> assertThat(session(context, 0).getPeerPrincipal()).hasToString("CN=renewed"));
				assertThat(session(context, 1).getPeerPrincipal()).hasToString("CN=renewed");
			});
	}

	@Test
	void certificateThatIsNotValidYetIsTakenLater() {
		Queue<Runnable> retries = new ConcurrentLinkedQueue<>();
		HubScheduler scheduler = mock();
		willAnswer((call) -> {
			retries.add(call.getArgument(1));
			return null;
		}).given(scheduler).schedule(any(), any());
		DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("nodes", this.identity.bundle());
		NodeTls tls = ClusterTls.create(new ClusterProperties.Ssl("nodes", null, null), null, () -> bundles, scheduler,
				Runnable::run);
		bundles.updateBundle("nodes", this.ca.issue("early", Instant.now().plusSeconds(2)).bundle());
		await().untilAsserted(() -> {
			Optional.ofNullable(retries.poll()).ifPresent(Runnable::run);
			assertThat(tls.credentials().certificate().getSubjectX500Principal()).hasToString("CN=early");
		});
		assertThat(retries).isEmpty();
	}

	@Test
	void optionsOfTheBundleApplyToBothPorts() {
		String cipher = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
		node(0, this.identity)
			.withPropertyValues("spring.ssl.bundle.pem.nodes.options.enabled-protocols=TLSv1.2",
					"spring.ssl.bundle.pem.nodes.options.ciphers=" + cipher)
			.run((context) -> assertThat(List.of(session(context, 0), session(context, 1)))
				.extracting(SSLSession::getCipherSuite)
				.containsOnly(cipher));
	}

	@Test
	void certificateThatWouldBeRefusedFailsTheStart() {
		assertFails(node(0, this.ca.issue("old", Instant.now().minus(Duration.ofDays(2)))), "NotAfter");
		assertFails(node(0, this.ca.issueForServer("server")), "would reject its own certificate");
		assertFails(node(0, this.identity.withKeyOf(this.ca.issue("other"))), "signature");
		assertFails(node(0, new Identity(this.identity.certificate(), this.identity.key(), new TestCa().certificate())),
				"certification path");
		assertFails(node(0, this.ca.issue("other")).withPropertyValues(PEER_NAME), "lacks the DNS name");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			spring.ssl.bundle.pem.nodes.truststore.certificate=       | has no truststore
			spring.ssl.bundle.pem.nodes.keystore.private-key=gone.key | gone.key
			spring.ssl.bundle.pem.nodes.options.ciphers=ROT13         | ROT13
			processhub.cluster.ssl.bundle=node                        | the bundles are [nodes]
			processhub.cluster.ssl.bundle=                            | names no SSL bundle
			processhub.cluster.ssl.peer-name=                         | lacks the DNS name
			""")
	void mistakeInTheBundleFailsTheStart(String property, String text) {
		assertFails(node(0, this.identity).withPropertyValues(property), text);
	}

	@ParameterizedTest
	@ValueSource(strings = { "ssl.mode=require", "ssl.peer-name=fleet.internal", "ssl.bundel=nodes", "ssl.enabled=true",
			"ssl=nodes", "tls.bundle=nodes" })
	void attemptAtTlsNeverEndsInPlainText(String property) {
		assertFails(node(0).withPropertyValues("processhub.cluster." + property), "processhub.cluster.");
	}

	@Test
	void instanceOfTheApplicationFailsTheStartUnlessHubsHaveTheirOwn() {
		ApplicationContextRunner runner = node(0, this.identity).withBean(HazelcastInstance.class,
				() -> Hazelcast.newHazelcastInstance(ownConfig()), (bean) -> bean.setDestroyMethodName("shutdown"));
		assertFails(runner, "which has no TLS");
		runner.withPropertyValues("processhub.cluster.own-instance=true")
			.run((context) -> assertThat(session(context, 0).getProtocol()).isEqualTo("TLSv1.3"));
	}

	@Test
	void configOfTheApplicationGetsTls(CapturedOutput output) {
		node(0, this.identity).withBean(Config.class, ClusterTlsTests::ownConfig)
			.run((context) -> assertThat(session(context, 0).getProtocol()).isEqualTo("TLSv1.3"));
		assertThat(output).contains("one port for members and clients").doesNotContainPattern("no effect.*ssl");
	}

	private static Config ownConfig() {
		Config config = new Config().setClusterName("test-" + UUID.randomUUID())
			.setProperty("hazelcast.socket.bind.any", "false");
		config.getNetworkConfig().setPort(FreePorts.next()).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
		return config;
	}

	private static void assertFails(ApplicationContextRunner runner, String text) {
		runner.run((context) -> {
			assertThat(context).hasFailed();
			assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription()).contains(text);
		});
	}

	/**
	 * Shake hands with the port of the cluster (0), or with that for messages (1).
	 */
	private SSLSession session(ApplicationContext context, int which) throws IOException {
		int port = (which == 0) ? context.getBean("processHubHazelcastInstance", HazelcastInstance.class)
			.getCluster()
			.getLocalMember()
			.getAddress()
			.getPort() : context.getBean(ProcessHubProperties.class).cluster().directPort();
		try (SSLSocket socket = (SSLSocket) this.identity.bundle()
			.createSslContext()
			.getSocketFactory()
			.createSocket("127.0.0.1", port)) {
			socket.startHandshake();
			return socket.getSession();
		}
	}

	private ApplicationContextRunner node(int index, Identity identity) {
		return node(index)
			.withPropertyValues(identity.writeTo(this.directory.resolve("" + index)).toArray(String[]::new));
	}

	private ApplicationContextRunner node(int index) {
		return this.cluster.application(index)
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class,
					ProcessHubHealthContributorAutoConfiguration.class))
			.withUserConfiguration(HubHazelcastConfigurationTests.Echo.class)
			.withPropertyValues("processhub.cluster.direct-port=" + FreePorts.next());
	}

	private String[] writeJks(Identity identity) throws Exception {
		char[] password = "changeit".toCharArray();
		KeyStore pem = identity.bundle().getStores().getKeyStore();
		KeyStore trusted = identity.bundle().getStores().getTrustStore();
		String alias = pem.aliases().nextElement();
		KeyStore store = KeyStore.getInstance("JKS");
		store.load(null, null);
		store.setKeyEntry("node", pem.getKey(alias, null), password, pem.getCertificateChain(alias));
		store.setCertificateEntry("ca", trusted.getCertificate(trusted.aliases().nextElement()));
		Path file = this.directory.resolve("node.jks");
		try (OutputStream out = Files.newOutputStream(file)) {
			store.store(out, password);
		}
		String prefix = "spring.ssl.bundle.jks.nodes.";
		return new String[] { "processhub.cluster.ssl.bundle=nodes", prefix + "keystore.location=" + file,
				prefix + "keystore.password=changeit", prefix + "truststore.location=" + file };
	}

}
