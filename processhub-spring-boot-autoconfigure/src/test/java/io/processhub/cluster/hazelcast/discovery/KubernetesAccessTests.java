/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.cluster.hazelcast.discovery.HazelcastClusterKubernetesException.Reason;
import io.processhub.testing.FakeKubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link KubernetesAccess}.
 */
@ExtendWith(OutputCaptureExtension.class)
class KubernetesAccessTests {

	private final FakeKubernetes api = new FakeKubernetes("hub").withPods("127.0.0.2");

	private final List<Duration> pauses = new ArrayList<>();

	@TempDir
	private Path serviceAccount;

	@AfterEach
	void close() {
		this.api.close();
	}

	@Test
	void filesOfTheServiceAccountAreUsed() throws IOException {
		Files.writeString(this.serviceAccount.resolve("token"), "secret\n");
		Files.writeString(this.serviceAccount.resolve("ca.crt"), "");
		Files.writeString(this.serviceAccount.resolve("namespace"), "shop");
		new KubernetesAccess(
				Map.of("kubernetes-master", this.api.discovery().get("kubernetes-master"), "service-name", "hub"),
				this.serviceAccount, this.pauses::add)
			.check();
	}

	@Test
	void podWithoutATokenIsToldSo() {
		KubernetesAccess access = new KubernetesAccess(Map.of("service-name", "hub"), this.serviceAccount,
				this.pauses::add);
		assertThatExceptionOfType(HazelcastClusterKubernetesException.class).isThrownBy(access::check)
			.withMessageContaining(this.serviceAccount.resolve("token").toString())
			.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.NO_TOKEN));
	}

	@ParameterizedTest
	@CsvSource({ "hub, 403, 403, FORBIDDEN", "hub, 401, 401, FORBIDDEN", "hub, 404, 403, FORBIDDEN", "hub, 404, 200, ",
			"hab, 403, 200, NO_SERVICE", "hub, 500, 500, UNREACHABLE" })
	void refusalIsNotTakenForAnEmptyAnswer(String service, int slices, int endpoints, Reason reason) {
		this.api.refusing("endpointslices", slices).refusing("endpoints", endpoints);
		KubernetesAccess access = access("service-name", service);
		if (reason == null) {
			access.check();
			return;
		}
		assertThatExceptionOfType(HazelcastClusterKubernetesException.class).isThrownBy(access::check)
			.satisfies((ex) -> {
				assertThat(ex.getReason()).isEqualTo(reason);
				assertThat(ex.getNamespace()).isEqualTo("shop");
			});
	}

	@Test
	void podsAreAskedForIfThereIsNoService() {
		access("service-dns", "hub.shop.svc").check();
		access("namespace", "shop").check();
		this.api.refusing("pods", 403);
		access("service-dns", "hub.shop.svc").check();
		assertThatExceptionOfType(HazelcastClusterKubernetesException.class)
			.isThrownBy(() -> access("namespace", "shop").check())
			.satisfies((ex) -> assertThat(ex.getServiceAccount()).isEqualTo("shop:web"));
	}

	@Test
	void serviceThatSelectsNothingIsNamed(CapturedOutput output) {
		access("service-name", "hub").check();
		assertThat(output).doesNotContain("knows no pod");
		access("service-name", "hab").check();
		assertThat(output).contains("knows no pod of the service 'hab' in the namespace 'shop'", "Did you mean 'hub'?");
		access("service-name", "warehouse").check();
		assertThat(output).contains("There is no such service. The namespace has [hub]");
	}

	@ParameterizedTest
	@CsvSource({ "200", "404" })
	void serviceWithoutPodsIsNamed(int slices, CapturedOutput output) {
		this.api.withPods().refusing("endpointslices", slices);
		access("service-name", "hub").check();
		assertThat(output).contains("knows no pod of the service 'hub' in the namespace 'shop'")
			.doesNotContain("no such service");
	}

	@Test
	void apiThatHasTooMuchToDoIsAskedAgainWhenItWantsToBe() {
		this.api.busyFor(2);
		access("service-name", "hub").check();
		assertThat(this.pauses).containsExactly(Duration.ofSeconds(7), Duration.ofSeconds(7));
		this.api.busyFor(100);
		assertThatExceptionOfType(HazelcastClusterKubernetesException.class)
			.isThrownBy(() -> access("namespace", "shop").check())
			.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo(Reason.UNREACHABLE));
	}

	@Test
	void podsAreThoseThatWereToldLastWhileTheApiTellsNone(CapturedOutput output) throws UnknownHostException {
		KubernetesPods pods = new KubernetesPods(access("service-name", "hub"));
		pods.check();
		this.api.withPods("127.0.0.3").busyFor(2);
		assertThat(pods.resolve("pods")).containsExactly(InetAddress.getByName("127.0.0.2"));
		assertThat(pods.resolve("pods")).containsExactly(InetAddress.getByName("127.0.0.2"));
		assertThat(output).containsOnlyOnce("HTTP status 429");
		assertThat(pods.resolve("pods")).containsExactly(InetAddress.getByName("127.0.0.3"));
		this.api.close();
		assertThat(pods.resolve("pods")).containsExactly(InetAddress.getByName("127.0.0.3"));
		assertThat(output).contains("does not answer");
		assertThat(this.pauses).isEmpty();
	}

	private KubernetesAccess access(String property, String value) {
		Map<String, String> properties = new HashMap<>(this.api.discovery());
		properties.put("namespace", "shop");
		properties.put(property, value);
		return new KubernetesAccess(properties, this.serviceAccount, this.pauses::add);
	}

}
