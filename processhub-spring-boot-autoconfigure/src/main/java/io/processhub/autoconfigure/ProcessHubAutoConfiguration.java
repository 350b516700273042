/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

import io.processhub.HubProcessSupervisor;
import io.processhub.ProcessHubOperations;
import io.processhub.autoconfigure.ProcessHubProperties.AcceptProcesses;
import io.processhub.autoconfigure.bind.EnvironmentVariableHubCheck;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.autoconfigure.bind.MapKeyWarnings;
import io.processhub.autoconfigure.bind.PropertyChecks;
import io.processhub.autoconfigure.bind.StaticArguments;
import io.processhub.autoconfigure.bind.TypedBinder;
import io.processhub.autoconfigure.bind.UnknownPropertyWarnings;
import io.processhub.autoconfigure.bind.ValueBindHandler;
import io.processhub.autoconfigure.strategy.StrategyBeans;
import io.processhub.autoconfigure.strategy.StrategyOptions;
import io.processhub.cluster.ClusterName;
import io.processhub.context.ClientBeanPostProcessor;
import io.processhub.context.HookEventPublisher;
import io.processhub.context.HookRegistrar;
import io.processhub.context.HubBeanOrder;
import io.processhub.context.HubProcessScanner;
import io.processhub.context.HubProcesses;
import io.processhub.context.InheritedHubsCheck;
import io.processhub.context.ManagedHub;
import io.processhub.context.ManagedProcessHubs;
import io.processhub.context.ProcessInjectionCheck;
import io.processhub.context.UnmanagedInstanceWarning;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.core.ProcessHubs;
import io.processhub.engine.HubEngineFactory;
import io.processhub.engine.HubEngineSettings;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.propagation.Propagation;
import io.processhub.propagation.ThreadPropagation;
import io.processhub.store.MessagePolicy;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoreCodec;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Durations;
import io.processhub.time.HubScheduler;

/**
 * Auto-configuration for the hubs of an application.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
		// Run after the cache auto-configuration, so that it does not pick up the hubs'
		// Hazelcast member as the application's cache provider
		afterName = { "org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration",
				"org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration" },
		beforeName = "org.springframework.boot.hazelcast.autoconfigure.health.HazelcastHealthContributorAutoConfiguration")
@ConditionalOnClass(name = "com.hazelcast.core.HazelcastInstance")
@ConditionalOnBooleanProperty(name = "processhub.enabled", matchIfMissing = true)
@Conditional(SpringBootVersionCheck.class)
@EnableConfigurationProperties(ProcessHubProperties.class)
@Import({ HubThreadConfiguration.class, HubHazelcastConfiguration.class, HubTemplateRegistrar.class })
public final class ProcessHubAutoConfiguration {

	static final String HUBS = "processHubs";

	@Bean(HUBS)
	@ConditionalOnMissingBean(ProcessHubs.class)
	ManagedProcessHubs processHubs(ProcessHubProperties properties, ConfigurableListableBeanFactory beanFactory,
			Environment environment, ObjectProvider<HubEngineFactory> factories,
			ObjectProvider<HubScheduler> schedulers, ObjectProvider<StoreCodec> codecs) {
		MapKeyWarnings.warn(environment);
		EnvironmentVariableHubCheck.check(environment, properties.hubs().keySet());
		UnknownPropertyWarnings.warn(environment, ConfigurationPropertyName.of(ProcessHubProperties.PREFIX),
				ProcessHubProperties.class);
		ConfiguredHubs configured = ConfiguredHubs.of(properties, beanFactory);
		Map<String, HubProcesses> found = ProcessTypes.scan(configured, properties.store(), beanFactory);
		TypedBinder typedBinder = new TypedBinder(beanFactory);
		StrategyBeans strategyBeans = new StrategyBeans(beanFactory, environment);
		StrategyResolver strategies = new StrategyResolver(strategyBeans, new StrategyOptions(environment));
		Map<String, ValidatedHub> checked = new LinkedHashMap<>();
		boolean stored = ProcessTypes.hasStore(beanFactory);
		configured.hubs().forEach((id, hub) -> {
			HubProcesses beans = found.getOrDefault(id, HubProcesses.NONE);
			HubEngineStrategies resolved = strategies.resolve(id, hub);
			UnusableDataSourceCheck.check(id, beans.types(), beanFactory);
			ProcessTypes.check(id, resolved, beans.types(), stored);
			StrategyWarnings.warn(id, resolved, beans.types());
			WorkflowStoreCheck.check(id, beans.types().values(), hub.durability(),
					beanFactory.getBeanProvider(ProcessStore.class), codecs);
			HubEngineSettings settings = new HubSettingsMapper(id, resolved.distribution().isGuided(),
					new StaticArguments(typedBinder, environment, id))
				.map(hub, properties.nodeName(), properties.cluster(), beans);
			checked.put(id, new ValidatedHub(hub, settings, resolved, beans));
		});
		// Obtaining the factory joins the cluster, so do it only after all hubs have been
		// validated
		HubEngineFactory engines = factories.getObject();
		for (String name : beanFactory.getBeanNamesForType(HubEngineFactory.class)) {
			// Register the dependency explicitly, so that Spring destroys the factory
			// after the hubs. A lookup through an ObjectProvider does not register it.
			beanFactory.registerDependentBean(name, HUBS);
		}
		Duration stopTimeout = ConfiguredHub.stopTimeout(environment);
		boolean acceptsProcesses = properties.acceptProcesses() == AcceptProcesses.HUB_STARTED;
		Map<String, ManagedHub> hubs = new LinkedHashMap<>();
		checked.forEach((id, hub) -> {
			Map<String, ProcessType> types = ProcessTypes.withSerializers(hub.beans(), codecs.getIfAvailable(),
					beanFactory);
			ManagedHub managed = new ConfiguredHub(engines.create(hub.settings(), hub.strategies(), types),
					hub.properties(), types, schedulers.getObject(), stopTimeout, acceptsProcesses);
			strategyBeans.attach(id, managed);
			hubs.put(id, managed);
		});
		ManagedProcessHubs managed = new ManagedProcessHubs(hubs, configured.primary());
		// A cached test context that polls a shared store would take the tasks and
		// messages of the current test. With manual time, the hubs do not poll
		managed.setPauseable(stored && properties.store().type() != StoreProperties.Type.MEMORY
				&& environment.containsProperty(ClusterName.GENERATED_PROPERTY) && !schedulers.getObject().isManual());
		return managed;
	}

	@Bean
	@ConditionalOnBean(StoreCodec.class)
	@ConditionalOnMissingBean
	MessagePolicy processHubMessagePolicy(ProcessHubProperties properties, StoreCodec codec) {
		ProcessHubProperties.Retry retry = properties.messages().retry();
		Duration keepKeys = properties.messages().keepKeys();
		PropertyChecks.atLeast("processhub.messages.retry.max-attempts", retry.maxAttempts(), 1);
		PropertyChecks.positive("processhub.messages.retry.initial-delay", retry.initialDelay());
		PropertyChecks.between("processhub.messages.retry.multiplier", retry.multiplier(), 1.0, 100.0);
		PropertyChecks.positive("processhub.messages.retry.max-delay", retry.maxDelay());
		PropertyChecks.positive("processhub.messages.keep-keys", keepKeys);
		return new MessagePolicy(codec, retry.maxAttempts(), Durations.bounded(retry.initialDelay()),
				retry.multiplier(), Durations.bounded(retry.maxDelay()), Durations.bounded(keepKeys));
	}

	@Bean
	Propagation processHubPropagation(ProcessHubProperties properties) {
		List<String> names = properties.messages().propagate();
		names.stream().filter(StringUtils::containsWhitespace).findFirst().ifPresent((name) -> {
			throw new InvalidHubPropertyException("processhub.messages.propagate",
					"The name '%s' in the property 'processhub.messages.propagate' has a blank.".formatted(name),
					"Put a comma between two names.", null);
		});
		return ClassUtils.isPresent("org.slf4j.MDC", getClass().getClassLoader()) ? new ThreadPropagation(names)
				: Propagation.NONE;
	}

	@Bean
	@Primary
	@ConditionalOnBean(ManagedProcessHubs.class)
	@ConditionalOnMissingBean(ProcessHubOperations.class)
	ProcessHubTemplate processHubTemplate(ManagedProcessHubs processHubs) {
		return processHubs.primary();
	}

	@Bean
	@Primary
	@ConditionalOnBean(ManagedProcessHubs.class)
	@ConditionalOnMissingBean
	HubProcessSupervisor hubProcessSupervisor(ManagedProcessHubs processHubs) {
		return processHubs.primary().supervisor();
	}

	@Bean
	@ConditionalOnBean(ManagedProcessHubs.class)
	HookRegistrar processHubHookRegistrar(ConfigurableListableBeanFactory beanFactory, ApplicationContext context,
			ManagedProcessHubs processHubs) {
		return new HookRegistrar(beanFactory, context, processHubs);
	}

	@Bean
	@ConditionalOnBean(ManagedProcessHubs.class)
	HookEventPublisher processHubEventPublisher(ApplicationContext context, ManagedProcessHubs processHubs) {
		return new HookEventPublisher(context, processHubs);
	}

	@Bean
	@ConditionalOnBean(ManagedProcessHubs.class)
	@ConditionalOnMissingBean(value = ManagedProcessHubs.class, search = SearchStrategy.CURRENT)
	InheritedHubsCheck processHubInheritedHubsCheck(ConfigurableListableBeanFactory beanFactory) {
		return new InheritedHubsCheck(beanFactory);
	}

	@Bean
	@ConditionalOnBean(value = ManagedProcessHubs.class, search = SearchStrategy.CURRENT)
	HubBeanOrder processHubBeanOrder(DefaultListableBeanFactory beanFactory, ApplicationContext context,
			ManagedProcessHubs processHubs) {
		return new HubBeanOrder(beanFactory, context, processHubs);
	}

	@Bean
	@ConditionalOnBean(value = ManagedProcessHubs.class, search = SearchStrategy.CURRENT)
	ReadyListener processHubReadyListener(ManagedProcessHubs processHubs) {
		return new ReadyListener(processHubs);
	}

	@Bean
	@ConfigurationPropertiesBinding
	static RawArgument.ScalarConverter processHubRawArgumentConverter() {
		return new RawArgument.ScalarConverter();
	}

	@Bean
	static ConfigurationPropertiesBindHandlerAdvisor processHubBindHandlerAdvisor() {
		return ValueBindHandler::new;
	}

	@Bean
	ProcessInjectionCheck processHubInjectionCheck(DefaultListableBeanFactory beanFactory) {
		return new ProcessInjectionCheck(beanFactory);
	}

	@Bean
	static UnmanagedInstanceWarning processHubUnmanagedInstanceWarning(ConfigurableListableBeanFactory beanFactory) {
		return new UnmanagedInstanceWarning(beanFactory);
	}

	@Bean
	static ClientBeanPostProcessor processHubClientBeanPostProcessor() {
		return new ClientBeanPostProcessor();
	}

	@Bean
	static BeanFactoryPostProcessor processHubContexts() {
		return HubProcessScanner::prepare;
	}

	@Bean
	static LazyInitializationExcludeFilter processHubsLazyInitializationExcludeFilter() {
		return LazyInitializationExcludeFilter.forBeanTypes(ManagedProcessHubs.class, HookRegistrar.class,
				HookEventPublisher.class, HubBeanOrder.class, InheritedHubsCheck.class);
	}

	private record ValidatedHub(HubProperties properties, HubEngineSettings settings, HubEngineStrategies strategies,
			HubProcesses beans) {
	}

}
