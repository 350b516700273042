/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

import io.processhub.autoconfigure.ClusterProperties.Ssl;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.threads.SystemHubScheduler;
import io.processhub.cluster.InMemoryNodeTable;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.cluster.tls.TlsMode;
import io.processhub.testing.TestCa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the credentials that {@link ClusterTls} selects with the discovery
 * {@code jdbc}.
 */
class ClusterTlsSelectionTests {

	@AutoClose
	private final NodeRegistration registration = new NodeRegistration(new InMemoryNodeTable(), 1);

	@AutoClose
	private final SystemHubScheduler scheduler = new SystemHubScheduler();

	private final DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry();

	@Test
	void byDefaultAGeneratedCertificateIsRequired() {
		assertThat(create(new Ssl(null, null, null)).mode()).isEqualTo(TlsMode.REQUIRE);
		assertThat(publishedCertificate()).isNotNull();
	}

	@Test
	void bundleTakesPrecedence() {
		this.bundles.registerBundle("nodes", new TestCa().issue("own").bundle());
		assertThat(create(new Ssl("nodes", null, null)).credentials().certificate().getSubjectX500Principal())
			.hasToString("CN=own");
		assertThat(publishedCertificate()).isNull();
	}

	@Test
	void unquotedOffInYamlDisablesTls() throws IOException {
		MockEnvironment environment = new MockEnvironment();
		new YamlPropertySourceLoader()
			.load("test", new ByteArrayResource("ssl.mode: off".getBytes(StandardCharsets.UTF_8)))
			.forEach(environment.getPropertySources()::addLast);
		assertThat(create(Binder.get(environment).bind("ssl", Ssl.class).get())).isNull();
		assertThat(publishedCertificate()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "nodes,OFF,,ssl.bundle' asks for TLS", ",OFF,fleet,ssl.peer-name' asks for TLS",
			",,fleet,have no DNS names", "'',,,names no SSL bundle" })
	void contradictorySettingsAreRefused(@Nullable String bundle, @Nullable TlsMode mode, @Nullable String peerName,
			String message) {
		assertThatExceptionOfType(InvalidHubPropertyException.class)
			.isThrownBy(() -> create(new Ssl(bundle, mode, peerName)))
			.withMessageContaining(message);
	}

	private @Nullable NodeTls create(Ssl properties) {
		return ClusterTls.create(properties, this.registration, () -> this.bundles, this.scheduler, Runnable::run);
	}

	private @Nullable String publishedCertificate() {
		this.registration.register("node", "127.0.0.1:1", "5.5.0", (id) -> false);
		return this.registration.rows().get(0).node().certificate();
	}

}
