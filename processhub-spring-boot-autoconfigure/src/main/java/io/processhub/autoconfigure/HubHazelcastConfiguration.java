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
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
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
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.unit.DataSize;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.cluster.direct.DirectSettings;
import io.processhub.cluster.hazelcast.HazelcastCluster;
import io.processhub.cluster.hazelcast.HazelcastClusterConfig;
import io.processhub.cluster.hazelcast.HazelcastClusterMember;
import io.processhub.cluster.hazelcast.HazelcastClusterRuntimeHints;
import io.processhub.cluster.hazelcast.HazelcastClusterTlsException;
import io.processhub.cluster.hazelcast.HazelcastClusterVersionException;
import io.processhub.cluster.tls.NodeTls;
import io.processhub.context.HubConfigurationException;
import io.processhub.engine.HubEngineFactory;
import io.processhub.engine.HubEngineStore;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubMonitorFactory;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.store.MessagePolicy;
import io.processhub.store.ProcessStore;
import io.processhub.time.HubScheduler;

/**
 * Hubs on Hazelcast: on the instance that the application has, or else on one made here.
 * Outside of the adapter the only place that knows Hazelcast.
 * <p>
 * What joins the cluster is lazy: it is made when the configuration of the hubs is known
 * to be right.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(HubEngineFactory.class)
@ImportRuntimeHints(HazelcastClusterRuntimeHints.class)
class HubHazelcastConfiguration {

	/**
	 * The properties of the cluster, without hyphens, that have an effect with an
	 * instance of the application, too.
	 */
	private static final Set<String> USED_WITH_ANY_INSTANCE = Set.of("owninstance", "directmessages", "directport",
			"ssl.bundle", "ssl.mode", "ssl.peername", "zone");

	private static final Log logger = LogFactory.getLog(HubHazelcastConfiguration.class);

	private static final String SHUTDOWN_HOOK = "hazelcast.shutdownhook.enabled";

	private static final String CLUSTER_PROPERTIES = ProcessHubProperties.PREFIX + ".cluster";

	private static final String OWN_INSTANCE = CLUSTER_PROPERTIES + ".own-instance";

	/**
	 * The name of the bean that is made here.
	 */
	private static final String MEMBER = "processHubHazelcastInstance";

	private static final String ENGINES = "processHubEngineFactory";

	/**
	 * Without a condition: ahead-of-time processing would evaluate that once, and a
	 * bundle that is named at run time would be ignored.
	 */
	@Bean
	@Nullable NodeTls processHubTls(ProcessHubProperties properties, ObjectProvider<SslBundles> bundles, HubScheduler scheduler,
			HubExecutors executors) {
		return ClusterTls.create(properties.cluster().ssl(), bundles::getIfAvailable, scheduler,
				executors.background());
	}

	@Bean(ENGINES)
	@Lazy
	HazelcastEngineFactory processHubEngineFactory(ObjectProvider<HazelcastInstance> hazelcastInstance,
			HubExecutors executors, HubScheduler scheduler, ObjectProvider<HubMonitorFactory> monitors,
			ObjectProvider<HubObservations> observations, Propagation propagation, ObjectProvider<ProcessStore> store,
			ConfigurableListableBeanFactory beanFactory, ProcessHubProperties properties) {
		MemoryBudget memory = memoryBudget(properties.messages().memoryLimit());
		boolean own = properties.cluster().ownInstance();
		HazelcastInstance instance = own ? beanFactory.getBean(MEMBER, HazelcastInstance.class)
				: hazelcastInstance.getObject();
		// It was looked up, so Spring does not know that it has to outlive the hubs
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
			throw ClusterTls.foreignInstance(instance.getName());
		}
		if (!"false".equals(instance.getConfig().getProperty(SHUTDOWN_HOOK))) {
			logger.warn("The Hazelcast instance '" + instance.getName()
					+ "' shuts down as soon as the JVM does, before processes have moved to other nodes: set "
					+ SHUTDOWN_HOOK + " to false in its configuration");
		}
		if (!own && (!beanFactory.containsBean(MEMBER)
				|| beanFactory.getBeanProvider(Config.class).getIfUnique() != null)) {
			warnOfUnusedProperties(instance, beanFactory.getBean(Environment.class));
		}
		if (properties.cluster().zone() != null && !HazelcastClusterMember.hasGroups(instance)) {
			logger
				.warn(("The Hazelcast instance '%s' has no partition groups, so the copy of a state may be in the same "
						+ "zone as the state: configure ZONE_AWARE there, or set '%s' to true")
					.formatted(instance.getName(), OWN_INSTANCE));
		}
		ProcessStore processes = store.getIfAvailable();
		DirectSettings direct = DirectConnections.create(properties.cluster(), tls, executors, scheduler, memory);
		return new HazelcastEngineFactory(new HazelcastCluster(instance, executors.background(), direct, memory),
				memory, executors, scheduler, monitors.getIfAvailable(() -> (hubId) -> HubMonitor.NONE),
				observations.getIfAvailable(() -> HubObservations.NONE), propagation,
				(processes != null) ? new HubEngineStore(processes, executors.store(),
						beanFactory.getBeanProvider(MessagePolicy.class).getIfAvailable()) : null);
	}

	private static MemoryBudget memoryBudget(@Nullable DataSize limit) {
		if (limit == null) {
			return MemoryBudget.ofHeap();
		}
		if (limit.toMegabytes() < 1) {
			throw new InvalidHubPropertyException("processhub.messages.memory-limit", limit,
					"Use a size of at least 1MB, with its unit, such as 256MB.");
		}
		return new MemoryBudget(limit.toBytes());
	}

	@Bean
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

	/**
	 * A hook of Hazelcast's would pull the instance from under the hubs.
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
		names.removeIf((name) -> name.startsWith("labels.")
				|| USED_WITH_ANY_INSTANCE.contains(name.replace("-", "").toLowerCase(Locale.ROOT)));
		if (!names.isEmpty()) {
			logger
				.warn(("The application has a Hazelcast instance or configuration of its own, so these properties under "
						+ "'%1$s' have no effect: %2$s. The hubs are in its cluster '%3$s', unless '%1$s.own-instance' is true")
					.formatted(CLUSTER_PROPERTIES, Suggestions.list(names), instance.getConfig().getClusterName()));
		}
	}

	/**
	 * Start a member as the properties say.
	 * @param changes what is to be changed in its configuration
	 */
	private static HazelcastInstance start(ListableBeanFactory beanFactory, ResourceLoader resourceLoader,
			Consumer<Config> changes) {
		if (Arrays.stream(beanFactory.getBeanNamesForType(HazelcastInstance.class, true, false))
			.allMatch(MEMBER::equals)) {
			// Nobody else uses Hazelcast
			beanFactory.getBeanProvider(LoggingSystem.class).ifAvailable(HazelcastLog::quieten);
		}
		ProcessHubProperties properties = beanFactory.getBean(ProcessHubProperties.class);
		ClusterSettings settings = ClusterSettingsMapper.map(properties.cluster(), properties.nodeName(),
				applicationPackages(beanFactory),
				ApplicationName.of(beanFactory, beanFactory.getBean(Environment.class)));
		try {
			Config config = HazelcastClusterConfig.create(settings);
			// Messages are made of the classes that the application has
			config.setClassLoader(resourceLoader.getClassLoader());
			HazelcastClusterMember.spreadOverZones(config, properties.cluster().zone());
			changes.accept(config);
			HazelcastClusterConfig.check(config);
			if (properties.cluster().name() == null) {
				return findable(
						join(beanFactory,
								(refused) -> HazelcastClusterMember.start(config, settings, tls(beanFactory), refused)),
						settings);
			}
			HazelcastInstance member = join(beanFactory,
					(refused) -> HazelcastClusterMember.start(config, tls(beanFactory), refused));
			logger.info("This node is in the cluster '%s', as 'processhub.cluster.name' says"
				.formatted(config.getClusterName()));
			return findable(member, settings);
		}
		catch (RuntimeException ex) {
			throw ClusterStartFailures.translate(ex, settings);
		}
	}

	private static HazelcastInstance findable(HazelcastInstance member, ClusterSettings settings) {
		logger.info(HazelcastClusterMember.describe(member));
		int port = member.getCluster().getLocalMember().getAddress().getPort();
		if (settings.discovery() == Discovery.KUBERNETES && port != settings.port()) {
			logger.warn(("The port %d is in use, so this node listens at %d, where other pods do not look for it: set "
					+ "'processhub.cluster.port' to a port that nothing else in the pod uses")
				.formatted(settings.port(), port));
		}
		return member;
	}

	private static HazelcastInstance join(BeanFactory beanFactory, Function<Runnable, HazelcastInstance> member) {
		try (JoinerLog log = new JoinerLog(beanFactory.getBeanProvider(LoggingSystem.class).getIfAvailable())) {
			return member.apply(log::silence);
		}
		catch (HazelcastClusterVersionException ex) {
			throw ClusterStartFailures.translate(ex);
		}
		catch (HazelcastClusterTlsException ex) {
			throw new HubConfigurationException("", String.valueOf(ex.getMessage()), ex.getAction(), ex);
		}
	}

	private static @Nullable NodeTls tls(BeanFactory beanFactory) {
		return beanFactory.getBeanProvider(NodeTls.class).getIfAvailable();
	}

	private static List<String> applicationPackages(BeanFactory beanFactory) {
		return AutoConfigurationPackages.has(beanFactory) ? AutoConfigurationPackages.get(beanFactory) : List.of();
	}

	/**
	 * The instance of an application that has none.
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
	 * The instance of the hubs alone, which the application does not get instead of its
	 * own.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBooleanProperty(name = OWN_INSTANCE)
	static class OwnInstanceConfiguration {

		@Bean(name = MEMBER, destroyMethod = "shutdown", defaultCandidate = false)
		@Lazy
		HazelcastInstance processHubHazelcastInstance(ListableBeanFactory beanFactory, ResourceLoader resourceLoader) {
			return start(beanFactory, resourceLoader, (created) -> {
			});
		}

	}

	/**
	 * What Spring Boot's support for Hazelcast adds.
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
		HazelcastConfigCustomizer processHubShutdownHookCustomizer() {
			return HubHazelcastConfiguration::leaveShutdownToSpring;
		}

	}

	/**
	 * Changes a configuration that was made here.
	 */
	@FunctionalInterface
	interface ConfigChange {

		void apply(Config config);

	}

}
