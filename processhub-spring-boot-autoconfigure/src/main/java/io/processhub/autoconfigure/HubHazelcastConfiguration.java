/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

import com.hazelcast.client.Client;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.util.unit.DataSize;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.bind.Suggestions;
import io.processhub.autoconfigure.hazelcast.ApplicationHazelcast;
import io.processhub.autoconfigure.hazelcast.ClusterStartFailures;
import io.processhub.autoconfigure.hazelcast.HazelcastEngineFactory;
import io.processhub.autoconfigure.hazelcast.HazelcastLog;
import io.processhub.autoconfigure.hazelcast.JoinLogSilencer;
import io.processhub.autoconfigure.hazelcast.MemberListProvider;
import io.processhub.autoconfigure.threads.HubExecutors;
import io.processhub.autoconfigure.warmup.WarmUp;
import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.NodeRegistration;
import io.processhub.cluster.direct.DirectSettings;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastCluster;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterConfig;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterGuard;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterLoggerFactory;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterMember;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterRuntimeHints;
import io.processhub.cluster.hazelcast.discovery.HazelcastClusterJoinException;
import io.processhub.cluster.hazelcast.discovery.HazelcastClusterVersionException;
import io.processhub.cluster.hazelcast.tls.HazelcastClusterTlsException;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.context.HubConfigurationException;
import io.processhub.context.ManagedProcessHubs;
import io.processhub.diagnostics.WarningSource;
import io.processhub.engine.HubEngineFactory;
import io.processhub.engine.HubEngineStore;
import io.processhub.memory.MemoryBudget;
import io.processhub.memory.ProcessBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubMonitorFactory;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.store.MessagePolicy;
import io.processhub.store.ProcessStore;
import io.processhub.supervisor.CommitFaults;
import io.processhub.time.HubScheduler;

/**
 * Configuration that runs the hubs on Hazelcast, using the application's instance if it
 * has one and creating a member otherwise. Apart from the adapter in
 * {@code cluster.hazelcast}, this is the only code that depends on Hazelcast.
 * <p>
 * The beans that join the cluster are lazy, so that the node joins only after the hub
 * configuration has been validated.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(HubEngineFactory.class)
@Import(JdbcDiscoveryConfiguration.class)
@ImportRuntimeHints(HazelcastClusterRuntimeHints.class)
class HubHazelcastConfiguration {

	/**
	 * The names, without hyphens, of the cluster properties that have an effect even if
	 * the hubs use the application's Hazelcast instance.
	 */
	private static final Set<String> USED_WITH_ANY_INSTANCE = Set.of("owninstance", "directmessages", "directport",
			"ssl.bundle", "ssl.mode", "ssl.peername", "threads.control", "zone");

	private static final Log logger = LogFactory.getLog(HubHazelcastConfiguration.class);

	private static final String SHUTDOWN_HOOK = "hazelcast.shutdownhook.enabled";

	private static final String CLUSTER_PROPERTIES = ProcessHubProperties.PREFIX + ".cluster";

	private static final String OWN_INSTANCE = CLUSTER_PROPERTIES + ".own-instance";

	/**
	 * The bean name of the auto-configured Hazelcast member.
	 */
	private static final String MEMBER = ApplicationHazelcast.HUB_MEMBER;

	/**
	 * The bean name under which a test exposes the member for injection.
	 */
	private static final String TEST_MEMBER = MEMBER + "ForTest";

	/**
	 * The property that is true if a test context has enabled {@link #OWN_INSTANCE},
	 * although the application itself does not.
	 */
	private static final String OWN_INSTANCE_FOR_TEST = "io.processhub.test.own-instance";

	private static final String ENGINES = "processHubEngineFactory";

	/**
	 * Create the TLS configuration, or return {@code null} if TLS is off. The bean
	 * deliberately has no {@code @Conditional} annotation. Ahead-of-time processing would
	 * evaluate the condition at build time, so an SSL bundle that is configured only at
	 * run time would be ignored.
	 */
	@Bean
	@Nullable NodeTls processHubTls(ProcessHubProperties properties, ListableBeanFactory beanFactory,
			ObjectProvider<SslBundles> bundles, HubScheduler scheduler, HubExecutors executors) {
		return ClusterTls.create(properties.cluster().ssl(), discoveryRegistration(beanFactory),
				bundles::getIfAvailable, scheduler, executors.background());
	}

	@Bean(ENGINES)
	@Lazy
	HazelcastEngineFactory processHubEngineFactory(ObjectProvider<HazelcastInstance> hazelcastInstance,
			HubExecutors executors, HubScheduler scheduler, ObjectProvider<HubMonitorFactory> monitors,
			ObjectProvider<HubObservations> observations, Propagation propagation, ObjectProvider<ProcessStore> store,
			ConfigurableListableBeanFactory beanFactory, ProcessHubProperties properties) {
		MemoryStoreCheck.check(properties, beanFactory);
		// Validate the discovery even if beans are initialized lazily
		NodeRegistration registration = beanFactory.getBeanProvider(NodeRegistration.class).getIfAvailable();
		DeploymentCheck deployment = new DeploymentCheck(properties, beanFactory);
		deployment.checkConfiguration();
		MemoryBudget memory = memoryBudget(properties);
		boolean own = properties.cluster().ownInstance();
		HazelcastInstance instance = own ? beanFactory.getBean(MEMBER, HazelcastInstance.class)
				: hazelcastInstance.getObject();
		// The instance was looked up rather than injected, so register the dependency to
		// have Spring destroy the instance after the hubs
		Arrays.stream(beanFactory.getBeanNamesForType(HazelcastInstance.class, true, false))
			.filter((name) -> beanFactory.getSingleton(name) == instance)
			.forEach((name) -> beanFactory.registerDependentBean(name, ENGINES));
		if (instance.getLocalEndpoint() instanceof Client) {
			throw new HubConfigurationException("",
					"The Hazelcast instance '%s' is a client, but processes can run only on a member of the cluster."
						.formatted(instance.getName()),
					"Set 'processhub.cluster.own-instance' to true to give the hubs a member of their own, or make the "
							+ "HazelcastInstance bean a member.");
		}
		NodeTls tls = tls(beanFactory);
		if (tls != null && !HazelcastClusterMember.isEncrypted(instance)) {
			throw ClusterTls.unencryptedInstanceFailure(instance.getName());
		}
		if (!"false".equals(instance.getConfig().getProperty(SHUTDOWN_HOOK))) {
			logger.warn("The Hazelcast instance '" + instance.getName()
					+ "' shuts down as soon as the JVM does, before processes have moved to other nodes: set "
					+ SHUTDOWN_HOOK + " to false in its configuration");
		}
		boolean configuredByApplication = !own && (!beanFactory.containsBean(MEMBER)
				|| beanFactory.getBeanProvider(Config.class).getIfUnique() != null);
		if (configuredByApplication) {
			warnOfUnusedProperties(instance, beanFactory.getBean(Environment.class));
		}
		if (properties.cluster().zone() != null && !HazelcastClusterMember.hasGroups(instance)) {
			logger
				.warn(("The Hazelcast instance '%s' has no partition groups, so the copy of a state may be in the same "
						+ "zone as the state: configure ZONE_AWARE there, or set '%s' to true")
					.formatted(instance.getName(), OWN_INSTANCE));
		}
		deployment.checkCluster(HazelcastClusterMember.spansMachines(instance));
		if (registration != null) {
			beanFactory.registerDependentBean(JdbcDiscoveryConfiguration.REGISTRATION, ENGINES);
			if (discoveryRegistration(beanFactory) == null) {
				register(instance, registration, properties.nodeName());
			}
		}
		logger.info(DeploymentSummary.of(properties, beanFactory));
		ProcessStore processes = store.getIfAvailable();
		DirectSettings direct = DirectConnections.create(properties.cluster(), tls, executors, scheduler, memory);
		WarningSource loopback = (registration != null) ? List::of
				: LoopbackWarning.check(instance.getCluster().getLocalMember().getSocketAddress(),
						configuredByApplication ? null : properties.cluster(), beanFactory.getBean(Environment.class));
		return new HazelcastEngineFactory(
				new HazelcastCluster(instance, executors.background(), scheduler, direct, memory), memory, executors,
				scheduler, monitors.getIfAvailable(() -> (hubId) -> HubMonitor.NONE),
				observations.getIfAvailable(() -> HubObservations.NONE), propagation,
				(processes != null) ? new HubEngineStore(processes, executors.store(),
						beanFactory.getBeanProvider(MessagePolicy.class).getIfAvailable(), executors.tasks(),
						CommitFaults.NONE) : null,
				loopback, beanFactory.getBeanProvider(MemberListProvider.class).getIfAvailable());
	}

	private static void register(HazelcastInstance instance, NodeRegistration registration, @Nullable String name) {
		try {
			HazelcastClusterGuard.afterJoin(instance, registration, name);
		}
		catch (HazelcastClusterJoinException ex) {
			throw ClusterStartFailures.translate(ex);
		}
	}

	@Bean
	@ConditionalOnBooleanProperty(name = "processhub.warm-up", matchIfMissing = true)
	WarmUp processHubWarmUp(HubScheduler scheduler, ObjectProvider<ManagedProcessHubs> hubs) {
		// Look the hubs up only once the application is ready, which keeps the order in
		// which beans are created
		SingletonSupplier<List<ManagedProcessHubs>> managed = SingletonSupplier.of(() -> hubs.stream().toList());
		return new WarmUp(scheduler, () -> managed.obtain().stream().anyMatch(ManagedProcessHubs::hasOtherNodes));
	}

	private static MemoryBudget memoryBudget(ProcessHubProperties properties) {
		long heap = Runtime.getRuntime().maxMemory();
		long messages = memoryLimit("processhub.messages.memory-limit", properties.messages().memoryLimit(), heap / 3,
				"a third");
		long processes = memoryLimit("processhub.processes.memory-limit", properties.processes().memoryLimit(),
				heap / 2, "half");
		return new MemoryBudget(messages, new ProcessBudget(processes, JvmHeapGauge.create()));
	}

	private static long memoryLimit(String property, @Nullable DataSize limit, long defaultLimit, String defaultShare) {
		if (limit == null) {
			return defaultLimit;
		}
		if (limit.toMegabytes() < 1) {
			throw new InvalidHubPropertyException(property, limit,
					"Use a size of at least 1MB, with its unit, such as 256MB.");
		}
		long heap = Runtime.getRuntime().maxMemory();
		if (limit.toBytes() >= heap) {
			logger.warn(("The property '%s' is %d MB, but the maximum heap is only %d MB, "
					+ "so the limit cannot prevent an OutOfMemoryError. The default is %s of the heap")
				.formatted(property, limit.toMegabytes(), DataSize.ofBytes(heap).toMegabytes(), defaultShare));
		}
		return limit.toBytes();
	}

	@Bean
	@ConditionalOnBooleanProperty(name = OWN_INSTANCE, havingValue = false, matchIfMissing = true)
	static BeanPostProcessor processHubShutdownHookPostProcessor() {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessBeforeInitialization(Object bean, String beanName) {
				if (bean instanceof Config config) {
					leaveShutdownToSpring(config);
				}
				return bean;
			}

		};
	}

	@Bean
	static DestructionAwareBeanPostProcessor processHubShutdownAnnouncementPostProcessor() {
		return new DestructionAwareBeanPostProcessor() {

			@Override
			public boolean requiresDestruction(Object bean) {
				return bean instanceof HazelcastInstance;
			}

			@Override
			public void postProcessBeforeDestruction(Object bean, String beanName) {
				if (MEMBER.equals(beanName)) {
					HazelcastClusterMember.announceShutdown((HazelcastInstance) bean);
				}
			}

		};
	}

	/**
	 * Disable Hazelcast's JVM shutdown hook unless it is configured explicitly. The hook
	 * would shut down the instance while the hubs still need it.
	 */
	private static void leaveShutdownToSpring(Config config) {
		if (config.getProperty(SHUTDOWN_HOOK) == null) {
			config.setProperty(SHUTDOWN_HOOK, "false");
		}
	}

	private static void warnOfUnusedProperties(HazelcastInstance instance, Environment environment) {
		Set<String> names = new HashSet<>(Binder.get(environment)
			.bind(CLUSTER_PROPERTIES, Bindable.mapOf(String.class, String.class))
			.orElseGet(Map::of)
			.keySet());
		names.removeIf((name) -> name.startsWith("labels.") || USED_WITH_ANY_INSTANCE.contains(normalize(name)));
		if (names.isEmpty()) {
			return;
		}
		String warning = ("The application has a Hazelcast instance or configuration of its own, so these properties under "
				+ "'%1$s' have no effect on the cluster: %2$s. The hubs are in its cluster '%3$s', unless '%1$s.own-instance' is true")
			.formatted(CLUSTER_PROPERTIES, Suggestions.list(names), instance.getConfig().getClusterName());
		names.removeIf((name) -> !isUsedByStore(normalize(name)));
		logger.warn(names.isEmpty() ? warning : warning + ". A process store still uses " + Suggestions.list(names));
	}

	private static boolean isUsedByStore(String normalizedName) {
		return normalizedName.equals("name") || normalizedName.startsWith("deserialization.allowedpackages");
	}

	private static String normalize(String propertyName) {
		return propertyName.replace("-", "").toLowerCase(Locale.ROOT);
	}

	/**
	 * Start a Hazelcast member that is configured from the cluster properties.
	 * @param changes a callback to customize the configuration before the member starts
	 */
	private static HazelcastInstance start(ListableBeanFactory beanFactory, ResourceLoader resourceLoader,
			Consumer<Config> changes) {
		ProcessHubProperties properties = beanFactory.getBean(ProcessHubProperties.class);
		ClusterSettings settings = ClusterSettingsMapper.map(
				properties.cluster().withDiscovery(ClusterDiscovery.of(properties.cluster(), beanFactory)),
				properties.nodeName(), applicationPackages(beanFactory),
				ApplicationName.of(beanFactory, beanFactory.getBean(Environment.class)));
		try {
			Config config = HazelcastClusterConfig.create(settings, discoveryRegistration(beanFactory));
			HazelcastClusterGuard.beforeJoin(config, settings, properties.cluster().name() != null,
					beanFactory.getBeanProvider(NodeRegistration.class).getIfAvailable());
			// Use the application's class loader, because messages are instances of
			// application classes
			config.setClassLoader(resourceLoader.getClassLoader());
			HazelcastClusterMember.spreadOverZones(config, properties.cluster().zone());
			changes.accept(config);
			HazelcastClusterConfig.check(config);
			if (properties.cluster().name() == null) {
				return logMemberAddress(
						joinQuietly(beanFactory, config,
								(refused) -> HazelcastClusterMember.start(config, settings, tls(beanFactory), refused)),
						settings);
			}
			boolean alone = ClusterDiscovery.isIsolatedTest(properties.cluster(),
					beanFactory.getBean(Environment.class));
			HazelcastInstance member = joinQuietly(beanFactory, config,
					(refused) -> alone ? HazelcastClusterMember.startAlone(config, settings, tls(beanFactory), refused)
							: HazelcastClusterMember.start(config, tls(beanFactory), refused));
			logger.info("This node is in the cluster '%s', as 'processhub.cluster.name' says"
				.formatted(config.getClusterName()));
			return logMemberAddress(member, settings);
		}
		catch (RuntimeException ex) {
			throw ClusterStartFailures.translate(ex, settings);
		}
	}

	private static HazelcastInstance logMemberAddress(HazelcastInstance member, ClusterSettings settings) {
		logger.info(HazelcastClusterMember.describe(member));
		int port = member.getCluster().getLocalMember().getAddress().getPort();
		if (settings.discovery() == Discovery.KUBERNETES && port != settings.port()) {
			logger.warn(("The port %d is in use, so this node listens at %d, where other pods do not look for it: set "
					+ "'processhub.cluster.port' to a port that nothing else in the pod uses")
				.formatted(settings.port(), port));
		}
		return member;
	}

	/**
	 * Join with a member that logs only problems, unless the application uses Hazelcast
	 * itself or has configured its log level.
	 */
	private static HazelcastInstance joinQuietly(ListableBeanFactory beanFactory, Config config,
			Function<Runnable, HazelcastInstance> member) {
		LoggingSystem system = beanFactory.getBeanProvider(LoggingSystem.class).getIfAvailable();
		boolean quiet = false;
		if (system != null && HazelcastLog.hasDefaultLevel(system) && !ApplicationHazelcast.isDefined(beanFactory)) {
			HazelcastLog.withoutModuleWarning(system,
					() -> HazelcastClusterLoggerFactory.initializeStaticLoggers(config));
			quiet = true;
		}
		return HazelcastClusterLoggerFactory.applyTo(config, quiet, () -> join(beanFactory, member));
	}

	private static HazelcastInstance join(BeanFactory beanFactory, Function<Runnable, HazelcastInstance> member) {
		try (JoinLogSilencer log = new JoinLogSilencer(
				beanFactory.getBeanProvider(LoggingSystem.class).getIfAvailable())) {
			return member.apply(log::silence);
		}
		catch (HazelcastClusterVersionException ex) {
			throw ClusterStartFailures.translate(ex);
		}
		catch (HazelcastClusterTlsException ex) {
			throw new HubConfigurationException("", String.valueOf(ex.getMessage()), ex.getAction(), ex);
		}
	}

	/**
	 * Return the registration of this node if it finds other nodes through the node
	 * table.
	 */
	private static @Nullable NodeRegistration discoveryRegistration(ListableBeanFactory beanFactory) {
		ClusterProperties cluster = beanFactory.getBean(ProcessHubProperties.class).cluster();
		return (ClusterDiscovery.of(cluster, beanFactory) == Discovery.JDBC)
				? beanFactory.getBean(NodeRegistration.class) : null;
	}

	private static @Nullable NodeTls tls(BeanFactory beanFactory) {
		return beanFactory.getBeanProvider(NodeTls.class).getIfAvailable();
	}

	private static List<String> applicationPackages(BeanFactory beanFactory) {
		return AutoConfigurationPackages.has(beanFactory) ? AutoConfigurationPackages.get(beanFactory) : List.of();
	}

	/**
	 * Provides the Hazelcast instance if the application does not define one.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean(HazelcastInstance.class)
	@ConditionalOnBooleanProperty(name = OWN_INSTANCE, havingValue = false, matchIfMissing = true)
	static class InstanceConfiguration {

		@Bean(name = MEMBER, destroyMethod = "shutdown")
		@Lazy
		HazelcastInstance processHubHazelcastInstance(ListableBeanFactory beanFactory, ResourceLoader resourceLoader,
				ObjectProvider<Config> configs, ObjectProvider<ConfigChange> changes) {
			Config config = configs.getIfUnique();
			if (config != null) {
				return join(beanFactory, (refused) -> HazelcastClusterMember.start(config, tls(beanFactory), refused));
			}
			return start(beanFactory, resourceLoader,
					(created) -> changes.orderedStream().forEach((change) -> change.apply(created)));
		}

	}

	/**
	 * Provides a dedicated Hazelcast instance for the hubs. The bean is not a default
	 * candidate, so it is never injected in place of the application's instance. As a
	 * fallback, it is also not the bean that a test replaces with a mock.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBooleanProperty(name = OWN_INSTANCE)
	static class OwnInstanceConfiguration {

		@Bean(name = MEMBER, destroyMethod = "shutdown", defaultCandidate = false)
		@Fallback
		@Lazy
		HazelcastInstance processHubHazelcastInstance(ListableBeanFactory beanFactory, ResourceLoader resourceLoader,
				ObjectProvider<ConfigChange> changes) {
			return start(beanFactory, resourceLoader, (created) -> {
				if (beanFactory.containsBean(TEST_MEMBER) && !ApplicationHazelcast.isDefined(beanFactory)) {
					// Customize the member as in production, but keep the test contexts
					// apart
					String clusterName = created.getClusterName();
					changes.orderedStream().forEach((change) -> change.apply(created));
					created.setClusterName(clusterName).setInstanceName(null);
				}
			});
		}

		/**
		 * Expose the member in a test if it can be injected in production. This is a
		 * separate bean so that a test can replace it with a mock without affecting the
		 * hubs.
		 */
		@Bean(name = TEST_MEMBER, destroyMethod = "")
		@Lazy
		@ConditionalOnBooleanProperty(OWN_INSTANCE_FOR_TEST)
		@ConditionalOnMissingBean
		HazelcastInstance processHubHazelcastInstanceForTest(@Qualifier(MEMBER) HazelcastInstance member) {
			return member;
		}

	}

	/**
	 * Integration with Spring Boot's {@link HazelcastConfigCustomizer}, if it is on the
	 * classpath.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(HazelcastConfigCustomizer.class)
	static class CustomizerConfiguration {

		@Bean
		ConfigChange processHubHazelcastConfigChange(ObjectProvider<HazelcastConfigCustomizer> customizers) {
			return (config) -> customizers.orderedStream().forEach((customizer) -> customizer.customize(config));
		}

		@Bean
		@Order(0)
		@ConditionalOnBooleanProperty(name = OWN_INSTANCE, havingValue = false, matchIfMissing = true)
		HazelcastConfigCustomizer processHubShutdownHookCustomizer() {
			return HubHazelcastConfiguration::leaveShutdownToSpring;
		}

	}

	/**
	 * Callback that customizes the configuration of the auto-configured member.
	 */
	@FunctionalInterface
	interface ConfigChange {

		void apply(Config config);

	}

}
