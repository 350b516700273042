/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import com.hazelcast.client.Client;
import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import org.aspectj.lang.annotation.Aspect;
import org.aspectj.lang.annotation.Before;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.EnableAspectJAutoProxy;
import org.springframework.mock.env.MockEnvironment;

import io.processhub.HubNotRunningException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;
import io.processhub.core.ProcessHubs;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

/**
 * Tests for {@link HubHazelcastConfiguration}, with members on loopback ports that stay
 * alone.
 */
@Tag("integration")
class HubHazelcastConfigurationTests {

	private final String clusterName = "test-" + UUID.randomUUID();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withPropertyValues("processhub.cluster.name=" + this.clusterName, "processhub.cluster.discovery=none",
				"processhub.cluster.port=" + FreePorts.next());

	private final ApplicationContextRunner withoutHubs = this.runner.withUserConfiguration(MemberOnly.class);

	private final ApplicationContextRunner twoHubs = this.runner.withUserConfiguration(Echo.class)
		.withPropertyValues("processhub.hubs.orders.primary=true", "processhub.hubs.payments=");

	@Test
	void memberIsMadeAndProcessesRun() {
		this.runner.withUserConfiguration(Echo.class).withPropertyValues("processhub.node-name=one").run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.start(ProcessSpec.of("e-1", "echo")).join();
			assertThat(hub.<String>call("e-1", "hello").join()).isEqualTo("hello");
			assertThat(hub.localNode().name()).isEqualTo("one");
			assertThat(hub.isAlive()).isTrue();
			assertThat(context.getBean(HazelcastInstance.class).getConfig().getClusterName())
				.isEqualTo(this.clusterName);
		});
		assertThat(Hazelcast.getAllHazelcastInstances())
			.noneMatch((instance) -> instance.getConfig().getClusterName().equals(this.clusterName));
	}

	@Test
	void memberIsMadeWithoutSpringBootsSupport() {
		this.withoutHubs.withClassLoader(new FilteredClassLoader(HazelcastConfigCustomizer.class))
			.run((context) -> assertThat(context).hasSingleBean(HazelcastInstance.class)
				.doesNotHaveBean(HubHazelcastConfiguration.ConfigChange.class));
	}

	@Test
	void memberIsMadeWithSpringBootsSupportAndNothingConfiguredThere() {
		this.withoutHubs.withConfiguration(AutoConfigurations.of(HazelcastAutoConfiguration.class))
			.run((context) -> assertThat(context).hasSingleBean(HazelcastInstance.class)
				.hasBean("processHubHazelcastInstance"));
	}

	@Test
	void customizersOfSpringBootApply() {
		this.withoutHubs
			.withBean(HazelcastConfigCustomizer.class, () -> (config) -> config.setProperty("custom", "yes"))
			.run((context) -> assertThat(context.getBean(HazelcastInstance.class).getConfig().getProperty("custom"))
				.isEqualTo("yes"));
	}

	@Test
	void memberIsNotMadeForHubsThatAreConfiguredWrongly() {
		AtomicBoolean asked = new AtomicBoolean();
		this.runner.withUserConfiguration(Echo.class)
			.withBean(HazelcastConfigCustomizer.class, () -> (config) -> asked.set(true))
			.withPropertyValues("processhub.hubs.orders.distribution.strategy=round-robin")
			.run((context) -> assertThat(context).hasFailed());
		assertThat(asked).isFalse();
	}

	@Test
	void messagesAreMadeOfTheClassesOfTheApplication() {
		ClassLoader loader = new FilteredClassLoader("none");
		this.withoutHubs.withClassLoader(loader)
			.run((context) -> assertThat(context.getBean(HazelcastInstance.class).getConfig().getClassLoader())
				.isSameAs(loader));
	}

	@Test
	void packagesOfTheApplicationMayBeDeserialized() {
		this.withoutHubs.withPropertyValues("processhub.cluster.deserialization.allowed-packages=com.acme.messages")
			.withInitializer((context) -> AutoConfigurationPackages
				.register((BeanDefinitionRegistry) context.getBeanFactory(), "com.acme.shop"))
			.run((context) -> assertThat(context.getBean(HazelcastInstance.class)
				.getConfig()
				.getSerializationConfig()
				.getJavaSerializationFilterConfig()
				.getWhitelist()
				.getPrefixes()).contains("com.acme.shop.", "com.acme.messages."));
	}

	@Test
	void instanceOfTheApplicationIsUsed() {
		HazelcastInstance own = mock(HazelcastInstance.class);
		this.withoutHubs.withBean(HazelcastInstance.class, () -> own)
			.run((context) -> assertThat(context.getBean(HazelcastInstance.class)).isSameAs(own));
	}

	@Test
	void configOfTheApplicationIsUsed() {
		this.withoutHubs.withBean(Config.class, this::ownConfig)
			.run((context) -> assertThat(context.getBean(HazelcastInstance.class).getName()).isEqualTo("own"));
	}

	@Test
	void instanceThatSpringBootMakesIsUsed() {
		this.runner.withConfiguration(AutoConfigurations.of(HazelcastAutoConfiguration.class))
			.withBean(Config.class, this::ownConfig)
			.withUserConfiguration(Echo.class)
			.run((context) -> {
				assertThat(context).hasSingleBean(HazelcastInstance.class)
					.doesNotHaveBean("processHubHazelcastInstance");
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				hub.start(ProcessSpec.of("e-1", "echo")).join();
				assertThat(hub.<String>call("e-1", "hello").join()).isEqualTo("hello");
			});
	}

	@Test
	void ofSeveralInstancesThatWithTheNameSpringBootGivesIsUsed() {
		HazelcastInstance other = mock(HazelcastInstance.class);
		this.runner.withBean("other", HazelcastInstance.class, () -> other)
			.withBean("hazelcastInstance", HazelcastInstance.class, () -> Hazelcast.newHazelcastInstance(ownConfig()),
					(definition) -> definition.setDestroyMethodName("shutdown"))
			.withUserConfiguration(Echo.class)
			.run((context) -> assertThat(context).hasNotFailed());
		then(other).should(never()).getConfig();
	}

	@Test
	void hubsMayHaveAnInstanceOfTheirOwnBesideThatOfTheApplication() {
		HazelcastInstance application = mock(HazelcastInstance.class);
		this.runner.withBean("application", HazelcastInstance.class, () -> application)
			.withBean(Config.class, () -> new Config("of the application"))
			.withUserConfiguration(Echo.class, Cache.class)
			.withPropertyValues("processhub.cluster.own-instance=true")
			.run((context) -> {
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				hub.start(ProcessSpec.of("e-1", "echo")).join();
				assertThat(hub.<String>call("e-1", "hello").join()).isEqualTo("hello");
				assertThat(context.getBean(Cache.class).instance).isSameAs(application);
				assertThat(context.getBean("processHubHazelcastInstance", HazelcastInstance.class).getConfig())
					.returns(this.clusterName, Config::getClusterName)
					.returns(null, Config::getInstanceName);
				assertThat(context.getBean(Config.class).getProperty("hazelcast.shutdownhook.enabled")).isNull();
			});
		then(application).shouldHaveNoInteractions();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@ExtendWith(OutputCaptureExtension.class)
	void instanceOfAConfigThatDoesNotSayOtherwiseLeavesItsShutdownToSpring(boolean madeBySpringBoot,
			CapturedOutput output) {
		Config config = ownConfig();
		config.getProperties().remove("hazelcast.shutdownhook.enabled");
		this.runner.withBean(Config.class, () -> config)
			.withConfiguration(madeBySpringBoot ? AutoConfigurations.of(HazelcastAutoConfiguration.class)
					: AutoConfigurations.of())
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).doesNotContain("hazelcast.shutdownhook.enabled");
	}

	@Test
	void clientIsRefused() {
		HazelcastInstance client = mock(HazelcastInstance.class);
		given(client.getLocalEndpoint()).willReturn(mock(Client.class));
		given(client.getName()).willReturn("a-client");
		this.runner.withBean(HazelcastInstance.class, () -> client).run((context) -> {
			assertThat(context).hasFailed();
			assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription()).contains("'a-client'")
				.contains("client");
		});
	}

	@Test
	void portThatIsTakenIsNamed() throws IOException {
		try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			this.withoutHubs
				.withPropertyValues("processhub.cluster.port=" + taken.getLocalPort(),
						"processhub.cluster.port-auto-increment=false")
				.run((context) -> {
					assertThat(context).hasFailed();
					assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription())
						.contains("port " + taken.getLocalPort());
					assertThat(FailureAnalyses.of(context.getStartupFailure()).getAction())
						.contains("'processhub.cluster.port'");
				});
		}
	}

	@Test
	void allPortsThatAreTakenAreNamed() throws IOException {
		try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			this.withoutHubs
				.withPropertyValues("processhub.cluster.port=" + taken.getLocalPort(),
						"processhub.cluster.port-count=1")
				.run((context) -> {
					assertThat(context).hasFailed();
					assertThat(FailureAnalyses.of(context.getStartupFailure()).getAction())
						.contains("'processhub.cluster.port'");
				});
		}
	}

	@Test
	void contradictionIsReported() {
		this.withoutHubs
			.withPropertyValues("processhub.cluster.discovery=tcp-ip", "processhub.cluster.members=10.1.2.3")
			.run((context) -> {
				assertThat(context).hasFailed();
				assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription())
					.contains("processhub.cluster")
					.contains("10.1.2.3");
			});
	}

	@Test
	void interfaceThatThisMachineDoesNotHaveIsNamed() {
		this.withoutHubs.withPropertyValues("processhub.cluster.interface=203.0.113.*").run((context) -> {
			assertThat(context).hasFailed();
			assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription())
				.contains("'processhub.cluster.interface'")
				.contains("203.0.113.*");
		});
	}

	@Test
	void hubsHaveTwoThirdsOfTheShutdownPhaseToMove() {
		assertThat(ConfiguredHub.stopTimeout(new MockEnvironment())).hasSeconds(20);
		assertThat(ConfiguredHub
			.stopTimeout(new MockEnvironment().withProperty("spring.lifecycle.timeout-per-shutdown-phase", "3m")))
			.hasMinutes(2);
	}

	@Test
	void processesAreThereFromTheFirstLifecycleToTheLastDestruction() {
		Caller caller = new Caller();
		this.runner.withUserConfiguration(Echo.class)
			.withBean(Caller.class, () -> caller)
			.run((context) -> assertThat(caller.answers).containsExactly("start"));
		assertThat(caller.answers).containsExactly("start", "stop", "destroy");
	}

	@Test
	void instanceEndsAfterTheHubThoughAUserOfTheHubMakesIt() {
		List<Boolean> alive = new ArrayList<>();
		this.runner.withUserConfiguration(UserWithInstance.class)
			.withBean(Config.class, this::ownConfig)
			.run((context) -> {
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				context.getBean(HazelcastInstance.class).getLifecycleService().addLifecycleListener((event) -> {
					if (event.getState() == LifecycleState.SHUTTING_DOWN) {
						alive.add(hub.isAlive());
					}
				});
			});
		assertThat(alive).containsExactly(false);
	}

	@Test
	void nodeTakesProcessesWhenTheApplicationIsReady() {
		this.runner.withUserConfiguration(Echo.class)
			.withPropertyValues("processhub.accept-processes=application-ready",
					"processhub.hubs.default.processes[0].id=e-1", "processhub.hubs.default.processes[0].type=echo")
			.run((context) -> {
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				assertThat(hub.isAlive()).isTrue();
				assertThat(hub.contains("e-1")).isFalse();
				context.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0],
						context.getSourceApplicationContext(), Duration.ZERO));
				assertThat(hub.<String>call("e-1", "hello").join()).isEqualTo("hello");
			});
	}

	@Test
	void hubIsStoppedAlone() {
		this.twoHubs.run((context) -> {
			ProcessHubs hubs = context.getBean(ProcessHubs.class);
			hubs.stop("orders");
			assertThat(hubs.get("orders").isAlive()).isFalse();
			assertThat(hubs.get("payments").isAlive()).isTrue();
			assertThatExceptionOfType(HubNotRunningException.class)
				.isThrownBy(() -> hubs.primary().start(ProcessSpec.of("e-1", "echo")));
		});
	}

	@Test
	void hubIsStartedAgain() {
		this.twoHubs.run((context) -> {
			ProcessHubs hubs = context.getBean(ProcessHubs.class);
			hubs.stop("orders");
			hubs.start("orders");
			hubs.primary().start(ProcessSpec.of("e-1", "echo")).join();
			assertThat(hubs.primary().contains("e-1")).isTrue();
			assertThat(hubs.get("payments").contains("e-1")).isFalse();
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void shutdownHookOfTheApplicationsInstanceIsWarnedOf(CapturedOutput output) {
		Config config = ownConfig();
		config.setProperty("hazelcast.shutdownhook.enabled", "true");
		this.runner.withBean(Config.class, () -> config)
			.run((context) -> assertThat(output).contains("hazelcast.shutdownhook.enabled"));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void propertiesThatAConfigOfTheApplicationReplacesAreWarnedOf(CapturedOutput output) {
		String warning = "under 'processhub.cluster' have no effect on the cluster: 'discovery', 'name', 'port'";
		this.runner.run((context) -> assertThat(output).doesNotContain("have no effect"));
		this.runner.withBean(Config.class, this::ownConfig)
			.withPropertyValues("processhub.cluster.direct-messages=false", "processhub.cluster.threads.control=3")
			.run((context) -> assertThat(output).containsOnlyOnce(warning).doesNotContain("threads.control"));
		this.runner.withBean(Config.class, this::ownConfig)
			.withConfiguration(AutoConfigurations.of(HazelcastAutoConfiguration.class))
			.run((context) -> assertThat(output.getAll().split(warning, -1)).as("printed twice").hasSize(3));
	}

	@ParameterizedTest
	@ValueSource(strings = { "allowed-packages=com.example", "allowedPackages[0]=com.example" })
	@ExtendWith(OutputCaptureExtension.class)
	void warningOfUnusedPropertiesNamesThoseThatTheStoreUses(String property, CapturedOutput output) {
		this.runner.withBean(Config.class, this::ownConfig)
			.withPropertyValues("processhub.cluster.deserialization." + property)
			.run((context) -> assertThat(output.getAll())
				.containsPattern("A process store still uses 'deserialization.allowed[^']+', 'name'\\R"));
	}

	@Test
	void templateIsThereForBeansThatAreMadeEarly() {
		this.runner.withUserConfiguration(Echo.class, Early.class, Proxies.class).run((context) -> {
			Early early = context.getBean(Early.class);
			early.hub.start(ProcessSpec.of("e-1", "echo")).join();
			assertThat(early.hub.<String>call("e-1", "hello").join()).isEqualTo("hello");
			assertThat(early.calls).hasValue(1);
		});
	}

	@Test
	void heartbeatThatIsLongerThanThePatienceIsReported() {
		this.withoutHubs.withPropertyValues("processhub.cluster.failure-detection.heartbeat-interval=2m")
			.run((context) -> {
				assertThat(context).hasFailed();
				assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription())
					.contains("'processhub.cluster.failure-detection.max-no-heartbeat'");
			});
	}

	private Config ownConfig() {
		Config config = HazelcastClusterConfig.create(ClusterSettingsMapper
			.map(new Binder().bindOrCreate("none", ClusterProperties.class), null, List.of(), null));
		config.setInstanceName("own");
		config.setClusterName(this.clusterName);
		config.getAdvancedNetworkConfig().setEnabled(false);
		NetworkConfig network = config.getNetworkConfig().setPort(FreePorts.next());
		network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		// It would look around in the network, and ask whether it is in a cloud
		network.getJoin().getAutoDetectionConfig().setEnabled(false);
		return config;
	}

	static class Cache {

		private final HazelcastInstance instance;

		Cache(HazelcastInstance instance) {
			this.instance = instance;
		}

	}

	@EnableAspectJAutoProxy(proxyTargetClass = true)
	static class Proxies {

	}

	@Aspect
	static class Early {

		private final ProcessHubOperations hub;

		private final AtomicInteger calls = new AtomicInteger();

		Early(ProcessHubOperations hub) {
			this.hub = hub;
		}

		@Before("@annotation(io.processhub.annotation.OnMessage)")
		void count() {
			this.calls.incrementAndGet();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class UserWithInstance {

		UserWithInstance(ObjectProvider<ProcessHubOperations> hub) {
		}

		@Bean(destroyMethod = "shutdown")
		HazelcastInstance instance(Config config) {
			return Hazelcast.newHazelcastInstance(config);
		}

	}

	@HubProcess("echo")
	static class Echo {

		@OnMessage
		String echo(String message) {
			return message;
		}

	}

	/**
	 * Starts and calls a process whenever Spring wants something of it.
	 */
	static class Caller implements SmartLifecycle, DisposableBean {

		final List<String> answers = new ArrayList<>();

		@Autowired
		private ProcessHubOperations hub;

		private void call(String message) {
			this.hub.start(ProcessSpec.of(message, "echo")).join().orThrow();
			this.answers.add(this.hub.<String>call(message, message).join());
		}

		@Override
		public void start() {
			call("start");
		}

		@Override
		public void stop() {
			call("stop");
		}

		@Override
		public void destroy() {
			call("destroy");
		}

		@Override
		public boolean isRunning() {
			return this.answers.size() == 1;
		}

		@Override
		public int getPhase() {
			return 0;
		}

	}

	/**
	 * Hubs of the application's own, which do nothing with the member.
	 */
	@Configuration(proxyBeanMethods = false)
	static class MemberOnly {

		@Bean
		ProcessHubs hubs(HazelcastInstance member) {
			return mock(ProcessHubs.class);
		}

	}

}
