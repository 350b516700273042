/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.thread.Threading;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.transaction.PlatformTransactionManager;

import io.processhub.context.ProjectionTransactions;
import io.processhub.core.ProcessHubs;
import io.processhub.engine.HubEngineFactory;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.store.MessagePolicy;
import io.processhub.store.ProcessStore;
import io.processhub.time.HubScheduler;
import io.processhub.work.InterruptPolicy;

/**
 * Auto-configuration for tests, which provides in-memory hubs, {@link ProcessHubTester}
 * and {@link ManualTime}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(beforeName = { "io.processhub.autoconfigure.ProcessHubAutoConfiguration",
		"io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration" })
@ConditionalOnBooleanProperty(name = "processhub.enabled", matchIfMissing = true)
public final class ProcessHubTestAutoConfiguration {

	@Bean
	TaskTracker processHubTestWork() {
		return new TaskTracker();
	}

	@Bean
	@ConditionalOnBooleanProperty("processhub-test.verify-serialization")
	SerializationFailures processHubTestSerializationFailures(TaskTracker work) {
		return new SerializationFailures(work);
	}

	@Bean
	@ConditionalOnMissingBean(ProcessStore.class)
	InMemoryProcessStore processHubTestStore(HubScheduler scheduler) {
		return new InMemoryProcessStore(() -> Instant.ofEpochMilli(scheduler.currentTimeMillis()));
	}

	@Bean
	@ConditionalOnMissingBean(HubEngineFactory.class)
	InMemoryEngineFactory processHubEngineFactory(TaskTracker work, HubScheduler scheduler, Environment environment,
			BeanFactory beanFactory, ResourceLoader resourceLoader, ObjectProvider<HubObservations> observations,
			Propagation propagation, ProcessStore store, InterruptPolicy interrupts) {
		return new InMemoryEngineFactory(work, scheduler, observations.getIfAvailable(() -> HubObservations.NONE),
				propagation, deserializationAllowed(environment, beanFactory), resourceLoader.getClassLoader(),
				Threading.VIRTUAL.isActive(environment), store,
				beanFactory.getBeanProvider(MessagePolicy.class).getIfAvailable(),
				beanFactory.getBeanProvider(SerializationFailures.class).getIfAvailable(), interrupts);
	}

	private static List<String> deserializationAllowed(Environment environment, BeanFactory beanFactory) {
		List<String> packages = new ArrayList<>(Binder.get(environment)
			.bind("processhub.cluster.deserialization.allowed-packages", Bindable.listOf(String.class))
			.orElseGet(List::of));
		if (AutoConfigurationPackages.has(beanFactory)) {
			packages.addAll(AutoConfigurationPackages.get(beanFactory));
		}
		return packages.stream().map((name) -> name.endsWith(".") ? name : name + ".").toList();
	}

	@Bean
	@ConditionalOnBean(InMemoryEngineFactory.class)
	ProcessHubTester processHubTester(InMemoryEngineFactory engines, ProcessHubs hubs, ObjectProvider<ManualTime> time,
			ObjectProvider<TestWatch> watch) {
		time.ifAvailable((manual) -> manual.setWorkChecks(engines::hasOverdueWork, engines::hasWorkWithin));
		watch.ifAvailable((each) -> each.setEngines(engines::all));
		return new ProcessHubTester(engines, hubs, time.getIfAvailable());
	}

	/**
	 * Configuration for {@link TestTime#MANUAL}.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnProperty(name = "processhub-test.time", havingValue = "manual", matchIfMissing = true)
	static class ManualTimeConfiguration {

		@Bean
		ManualTime processHubTestTime(TaskTracker work, Environment environment) {
			ManualTime time = new ManualTime(startTime(environment), () -> settle(work));
			time.startAutoAdvance();
			return time;
		}

		@Bean
		ManualTimeLifecycle processHubTestTimeLifecycle(ManualTime time) {
			return new ManualTimeLifecycle(time);
		}

		@Bean
		TestWatch processHubTestWatch(ManualTime time, TaskTracker work) {
			return new TestWatch(time, work, ProcessHubTester.PATIENCE);
		}

		private static Instant startTime(Environment environment) {
			String start = environment.getProperty("processhub-test.start-time", "");
			try {
				return start.isEmpty() ? Instant.now() : Instant.parse(start);
			}
			catch (DateTimeParseException ex) {
				throw new IllegalArgumentException(
						"'startTime' must be an instant such as 2026-01-07T12:00:00Z, but is '" + start + "'", ex);
			}
		}

		private static void settle(TaskTracker work) {
			if (!work.await(ProcessHubTester.PATIENCE)) {
				throw new IllegalStateException("Time was not advanced, as hubs are still busy: " + work.describe()
						+ ". If the test intends this, use advanceWithoutWaiting");
			}
		}

	}

	/**
	 * Configuration for projections in tests without a transaction manager.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(PlatformTransactionManager.class)
	static class ProjectionConfiguration {

		@Bean
		ProjectionTransactions processHubTestProjectionTransactions() {
			return new ProjectionTransactions(new InMemoryTransactionManager());
		}

	}

}
