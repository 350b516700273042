/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.io.ByteArrayResource;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.hazelcast.KubernetesFailures;
import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.hazelcast.discovery.HazelcastClusterKubernetesException;
import io.processhub.cluster.hazelcast.discovery.HazelcastClusterKubernetesException.Reason;
import io.processhub.testing.FakeKubernetes;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the properties under {@code processhub.cluster.kubernetes}, with members on
 * loopback ports.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class KubernetesConfigurationTests {

	private static final Pattern EXAMPLE = Pattern.compile("(?s)```yaml\n(processhub:[^`]*kubernetes:.*?)```");

	private static final String PREFIX = "processhub.cluster.kubernetes.";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withPropertyValues("processhub.cluster.name=test-" + UUID.randomUUID(),
				"processhub.cluster.interface=127.0.0.1", "processhub.cluster.discovery=kubernetes",
				"processhub.cluster.port=" + FreePorts.firstOf(2));

	@Test
	void nodesBehindADnsNameFindEachOther(CapturedOutput output) {
		ApplicationContextRunner nodes = this.runner.withPropertyValues(PREFIX + "service-dns=localhost");
		nodes.run((first) -> {
			assertThat(first.getBean(HazelcastInstance.class).getCluster().getMembers()).hasSize(1);
			assertThat(output).doesNotContain("where other pods do not look for it");
			nodes.run((second) -> assertThat(second.getBean(HazelcastInstance.class).getCluster().getMembers())
				.hasSize(2));
			assertThat(output).contains("where other pods do not look for it");
		});
	}

	@Test
	void nodeThatMayNotReadThePodsDoesNotStart() {
		try (FakeKubernetes api = new FakeKubernetes("hub").refusing("endpointslices", 403)
			.refusing("endpoints", 403)) {
			this.runner.withPropertyValues(PREFIX + "service-name=hub", PREFIX + "namespace=shop")
				.withBean(HazelcastConfigCustomizer.class,
						() -> (config) -> api.discovery()
							.forEach(config.getAdvancedNetworkConfig().getJoin().getKubernetesConfig()::setProperty))
				.run((context) -> {
					FailureAnalysis analysis = FailureAnalyses.of(context.getStartupFailure());
					assertThat(analysis.getDescription()).contains("HTTP status 403");
					assertThat(analysis.getAction()).contains("Role", "RoleBinding", "--namespace=shop",
							"--serviceaccount=shop:web", "'" + PREFIX + "service-dns'");
				});
		}
	}

	@ParameterizedTest
	@EnumSource(Reason.class)
	void allReasonsHaveARemedy(Reason reason) {
		InvalidHubPropertyException explained = KubernetesFailures
			.explain(new HazelcastClusterKubernetesException(reason, "Why.", "shop", "shop:web", null));
		assertThat(explained.getDescription()).isEqualTo("Why.");
		assertThat(explained.getAction()).contains(PREFIX);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "service-dns=hub | service-name=hub | are both set",
					"service-dns=hub:5701 | namespace= | 'hub:5701'", "service-name=hub.shop | namespace= | 'hub.shop'",
					"service-name=hub | namespace=a/b | 'a/b'" })
	void mistakesAreNamed(String one, String other, String text) {
		this.runner.withPropertyValues(PREFIX + one, PREFIX + other)
			.run((context) -> assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription())
				.contains(text));
	}

	@Test
	void serviceWithoutTheDiscoveryIsNamed(CapturedOutput output) {
		this.runner.withPropertyValues(PREFIX + "service-dns=hub", "processhub.cluster.discovery=tcp-ip")
			.run((context) -> assertThat(output)
				.contains("have no effect, as 'processhub.cluster.discovery' is 'tcp-ip'"));
	}

	@Test
	void examplesOfTheGuideAreValid() throws IOException {
		Set<ClusterSettings.Kubernetes> examples = new HashSet<>();
		Matcher example = EXAMPLE.matcher(Files.readString(Path.of("..", "docs", "operate/deployment.md")));
		while (example.find()) {
			YamlPropertiesFactoryBean yaml = new YamlPropertiesFactoryBean();
			yaml.setResources(new ByteArrayResource(example.group(1).getBytes(StandardCharsets.UTF_8)));
			ClusterProperties cluster = new Binder(new MapConfigurationPropertySource(yaml.getObject()))
				.bind("processhub.cluster", Bindable.of(ClusterProperties.class),
						new NoUnboundElementsBindHandler(BindHandler.DEFAULT))
				.get();
			assertThat(cluster.discovery()).isEqualTo(Discovery.KUBERNETES);
			examples.add(ClusterSettingsMapper.map(cluster, null, List.of(), null).kubernetes());
		}
		assertThat(examples).containsExactlyInAnyOrder(new ClusterSettings.Kubernetes("orders-hub", null, null),
				new ClusterSettings.Kubernetes(null, "orders", "shop"));
	}

}
