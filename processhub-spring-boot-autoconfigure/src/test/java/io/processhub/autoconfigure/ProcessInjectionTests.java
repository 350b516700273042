/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;
import io.processhub.process.ProcessContext;
import io.processhub.test.ProcessHubTestAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for beans that inject or look up a process bean instead of calling the process.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class ProcessInjectionTests {

	private static final String WARNING = "An instance of the @HubProcess bean 'counter' was created outside the hub";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(ProcessHubTestAutoConfiguration.class, ProcessHubAutoConfiguration.class))
		.withUserConfiguration(CounterProcess.class);

	@ParameterizedTest
	@ValueSource(classes = { ByConstructor.class, ByClass.class, ByField.class, BySetter.class, ByResource.class,
			ByOptional.class, ByLazyProxy.class, ByFactoryMethod.class, ByGenericField.class, LazyBean.class,
			PrototypeWithField.class, OtherProcess.class, Decorator.class })
	void injectionIsRejected(Class<?> bean) {
		this.runner.withUserConfiguration(bean).run((context) -> {
			assertThat(context).hasFailed();
			FailureAnalysis analysis = FailureAnalyses.of(context.getStartupFailure());
			assertThat(analysis.getDescription()).contains(" injects ", "@HubProcess bean 'counter'");
			assertThat(analysis.getAction()).contains("hub.client(type, id)");
		});
	}

	@Test
	void qualifierThatSelectsTheProcessIsRejectedAlthoughThereIsAClient() {
		this.runner.withUserConfiguration(Client.class)
			.withBean("user", ByQualifier.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("The bean 'user' injects"));
	}

	@Test
	void processThatNeedsAContextFailsWithTheSameRemedy() {
		this.runner.withUserConfiguration(ContextProcess.class, UsesContextProcess.class)
			.run((context) -> assertThat(FailureAnalyses.of(context.getStartupFailure()).getAction())
				.contains("hub.client(type, id)"));
	}

	@ParameterizedTest
	@ValueSource(classes = { ByList.class, ByMap.class, ByProvider.class })
	void collectionOrProviderCausesAWarningThatNamesTheBean(Class<?> bean, CapturedOutput output) {
		this.runner.withBean("user", bean).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).containsOnlyOnce(WARNING + ", for one of the beans [user]");
		});
	}

	@Test
	void lookupCausesOneWarningWithAStackTrace(CapturedOutput output) {
		this.runner.run((context) -> {
			context.getBean(Counter.class);
			context.getBean(Counter.class);
			assertThat(output).containsOnlyOnce(WARNING).contains("The instance was requested here");
		});
	}

	@Test
	void delegateOfAnotherProcessCausesAWarning(CapturedOutput output) {
		this.runner.withUserConfiguration(DelegatingProcess.class).run((context) -> {
			assertThat(context.getBean(ProcessHubOperations.class).client(Runnable.class, "delegating"))
				.satisfies(Runnable::run);
			assertThat(output).contains(WARNING, "[delegating]");
		});
	}

	@Test
	void primaryClientBeanIsInjectedAndReachesTheProcess(CapturedOutput output) {
		this.runner.withUserConfiguration(Client.class, ByConstructor.class).run((context) -> {
			context.getBean(ProcessHubOperations.class).client(Counter.class, "counter-1").add();
			assertThat(context.getBean(ByConstructor.class).counter().add()).isEqualTo(2);
			assertThat(output).doesNotContain("outside the hub");
		});
	}

	@Test
	void clientBeanSendsOnlyAnExplicitDestroyMethodToItsProcess() {
		List<String> calls = new CopyOnWriteArrayList<>();
		this.runner.withBean(Calls.class, () -> new Calls(calls))
			.withUserConfiguration(DoorProcess.class, DoorClients.class)
			.run((context) -> {
				DefaultListableBeanFactory beanFactory = (DefaultListableBeanFactory) context.getBeanFactory();
				List.of("inferredClose", "inferredShutdown", "explicit").forEach(beanFactory::destroySingleton);
				assertThat(calls).containsExactly("close door-3");
			});
	}

	@Test
	void parametersThatSpringDoesNotAutowireAreAccepted(CapturedOutput output) {
		this.runner.withUserConfiguration(PrototypeWithArgument.class, UnusedConstructor.class, ByExpression.class)
			.withBean(ByConstructor.class, () -> new ByConstructor(() -> 0))
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(output).doesNotContain("outside the hub");
			});
	}

	interface Counter {

		int add();

	}

	@HubProcess(value = "counter", onDemand = "counter-*")
	static class CounterProcess implements Counter {

		private transient int count;

		@Override
		public int add() {
			return ++this.count;
		}

	}

	static class Client {

		@Bean
		@Primary
		Counter firstCounter(ProcessHubOperations hub) {
			return hub.client(Counter.class, "counter-1");
		}

	}

	record Calls(List<String> names) {
	}

	public interface Door extends AutoCloseable {

		@Override
		void close();

	}

	public interface Motor {

		void shutdown();

	}

	@HubProcess(value = "door", onDemand = "door-*")
	record DoorProcess(ProcessContext context, Calls calls) implements Door, Motor {

		@Override
		public void close() {
			this.calls.names().add("close " + this.context.id());
		}

		@Override
		public void shutdown() {
			this.calls.names().add("shutdown " + this.context.id());
		}

	}

	static class DoorClients {

		@Bean
		Door inferredClose(ProcessHubOperations hub) {
			return hub.client(Door.class, "door-1");
		}

		@Bean
		Motor inferredShutdown(ProcessHubOperations hub) {
			return hub.client(Motor.class, "door-2");
		}

		@Bean(destroyMethod = "close")
		Door explicit(ProcessHubOperations hub) {
			return hub.client(Door.class, "door-3");
		}

	}

	record ByConstructor(Counter counter) {
	}

	record ByClass(CounterProcess counter) {
	}

	record ByOptional(Optional<Counter> counter) {
	}

	record ByLazyProxy(@Lazy Counter counter) {
	}

	record ByQualifier(@Qualifier("counter") Counter counter) {
	}

	record ByExpression(@Value("#{null}") Counter counter) {
	}

	record ByList(List<Counter> counters) {
	}

	record ByMap(Map<String, Counter> counters) {
	}

	@Lazy
	record LazyBean(Counter counter) {
	}

	@Scope("prototype")
	record PrototypeWithArgument(Counter counter) {
	}

	@HubProcess("other")
	record OtherProcess(Counter counter) {
	}

	@HubProcess("context")
	record ContextProcess(ProcessContext context) {
	}

	record UsesContextProcess(ContextProcess process) {
	}

	@HubProcess(value = "delegating", onDemand = "delegating")
	record DelegatingProcess(CounterProcess delegate) implements Runnable {

		@Override
		public void run() {
			this.delegate.add();
		}

	}

	record Decorator(Counter delegate) implements Counter {

		@Override
		public int add() {
			return this.delegate.add();
		}

	}

	static class ByField {

		@Autowired
		Counter field;

	}

	@Scope("prototype")
	static class PrototypeWithField extends ByField {

	}

	static class Holder<T> {

		@Autowired
		T held;

	}

	static class ByGenericField extends Holder<Counter> {

	}

	static class BySetter {

		@Inject
		void setCounter(Counter counter) {
		}

	}

	static class ByResource {

		@Resource
		Counter counter;

	}

	static class ByFactoryMethod {

		@Bean
		Object user(Counter counter) {
			return new Object();
		}

	}

	static class ByProvider {

		ByProvider(ObjectProvider<Counter> counters) {
			counters.getObject();
			counters.getObject();
		}

	}

	static class UnusedConstructor {

		UnusedConstructor() {
		}

		UnusedConstructor(Counter counter) {
		}

	}

}
