/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.LifecycleProcessor;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import io.processhub.MessagingOperations;
import io.processhub.ProcessInfo;
import io.processhub.annotation.HubProcess;
import io.processhub.core.ProcessHubTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link HubBeanOrder}.
 */
class HubBeanOrderTests {

	private final Log log = new Log();

	@Test
	void hubIsThereForAllThatUsesIt() {
		run(true, User.class, Lowest.class, Endpoint.class, Store.class, Order.class);
		assertThat(this.log.lines).containsExactly("hub starts", "lowest starts", "endpoint starts", "processes move",
				"user hears of the end", "endpoint stops", "lowest stops", "user is destroyed", "hub stops",
				"store is closed");
	}

	@Test
	void processesStopBeforeALifecycleThatTheyNeed() {
		run(true, User.class, Lowest.class, Connections.class, Order.class);
		assertThat(this.log.lines).containsExactly("connections start", "hub starts", "lowest starts", "processes move",
				"user hears of the end", "lowest stops", "hub stops", "connections stop", "user is destroyed");
	}

	@ParameterizedTest
	@ValueSource(classes = { Order.class, OrderOfConstructor.class, OrderOfProvider.class, OrderOfMethod.class })
	void hubStartsAfterALifecycleThatProcessesNeedHoweverTheyGetIt(Class<?> process) {
		run(true, Connections.class, process);
		assertThat(this.log.lines).startsWith("connections start", "hub starts");
	}

	@Test
	void lifecycleThatDoesNotStartByItselfIsNotStartedForTheHub() {
		try (AnnotationConfigApplicationContext context = context(true, StartedByHand.class, OrderOfHand.class)) {
			assertThat(this.log.lines).containsExactly("hub starts");
			context.getBean(StartedByHand.class).start();
		}
		assertThat(this.log.lines).endsWith("hand starts", "processes move", "hub stops", "hand stops");
	}

	@Test
	void hubWhoseProcessesHaveMovedNeedsNothing() {
		run(false, User.class, Connections.class, Order.class);
		assertThat(this.log.lines).endsWith("connections stop", "user is destroyed", "hub stops");
	}

	@Test
	void whatProcessesNeedStaysThoughAUserOfTheHubMakesIt() {
		run(true, UserThatMakesStore.class, Order.class);
		assertThat(this.log.lines).endsWith("processes move", "hub stops", "store is closed", "maker is destroyed");
	}

	@Test
	void hubIsThereForABeanThatAsksForItWhenItIsDestroyed() {
		run(true, LateUser.class);
		assertThat(this.log.lines).endsWith("processes move", "late user is destroyed", "hub stops");
	}

	@Test
	void hubIsThereForABeanThatAsksForOneRoleWhenItIsDestroyed() {
		run(true, LateRoleUser.class);
		assertThat(this.log.lines).endsWith("processes move", "late user is destroyed", "hub stops");
	}

	@ParameterizedTest
	@ValueSource(classes = { Submitter.class, LateSubmitter.class, IndirectSubmitter.class, AsyncUser.class,
			ScheduledUser.class })
	void executorOfAUserEndsItsTasksBeforeTheHubStops(Class<?> user) {
		run(true, Tasks.class, Jobs.class, user);
		assertThat(this.log.lines).containsExactly("hub starts", "processes move", "task ends", "hub stops");
	}

	@Test
	void unrelatedExecutorEndsInTheOrderOfSpring() {
		run(true, Tasks.class, LateUser.class);
		assertThat(this.log.lines).endsWith("late user is destroyed", "hub stops", "task ends");
	}

	@Test
	void hubHasTheTimeThatItsProcessesNeedHoweverLongAPhaseIs() {
		DefaultLifecycleProcessor phases = new DefaultLifecycleProcessor();
		phases.setTimeoutPerShutdownPhase(1);
		this.log.slow = true;
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.registerBean("lifecycleProcessor", LifecycleProcessor.class, () -> phases);
			refresh(context, true, Store.class, Order.class);
		}
		assertThat(this.log.lines).endsWith("hub stops", "hub has stopped", "store is closed");
	}

	@Test
	void hubStopsWithAContextThatIsNotClosed() {
		try (AnnotationConfigApplicationContext context = context(true, Endpoint.class)) {
			context.stop();
			context.start();
			assertThat(this.log.lines).containsExactly("hub starts", "endpoint starts", "endpoint stops", "hub stops",
					"hub starts", "endpoint starts");
		}
	}

	@Test
	void closingOfAnotherContextIsNoEnd() {
		try (AnnotationConfigApplicationContext context = context(true)) {
			AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext();
			child.setParent(context);
			child.refresh();
			child.close();
			assertThat(this.log.lines).containsExactly("hub starts");
		}
	}

	private void run(boolean processesStay, Class<?>... beans) {
		context(processesStay, beans).close();
	}

	private AnnotationConfigApplicationContext context(boolean processesStay, Class<?>... beans) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		refresh(context, processesStay, beans);
		return context;
	}

	private void refresh(AnnotationConfigApplicationContext context, boolean processesStay, Class<?>... beans) {
		context.registerBean(Log.class, () -> this.log);
		context.registerBean(FakeHub.class, () -> new FakeHub(this.log, processesStay));
		for (Class<?> bean : beans) {
			context.register(bean);
		}
		context.register(Hubs.class);
		context.refresh();
	}

	static final class Log {

		final List<String> lines = Collections.synchronizedList(new ArrayList<>());

		/**
		 * Whether it takes a while to stop the hub.
		 */
		boolean slow;

		void add(String line) {
			this.lines.add(line);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Hubs {

		@Bean
		ManagedProcessHubs hubs(FakeHub hub) {
			return new ManagedProcessHubs(Map.of("default", hub), "default");
		}

		@Bean
		ProcessHubTemplate template(ManagedProcessHubs hubs) {
			return hubs.primary();
		}

		@Bean
		HubBeanOrder beanOrder(DefaultListableBeanFactory beanFactory, ApplicationContext context,
				ManagedProcessHubs hubs) {
			return new HubBeanOrder(beanFactory, context, hubs);
		}

	}

	static final class FakeHub implements ManagedHub {

		private final ProcessHubTemplate template = mock(ProcessHubTemplate.class);

		private final Log log;

		FakeHub(Log log, boolean processesStay) {
			this.log = log;
			given(this.template.localProcesses())
				.willReturn(processesStay ? List.of(mock(ProcessInfo.class)) : List.of());
		}

		@Override
		public ProcessHubTemplate template() {
			return this.template;
		}

		@Override
		public CompletionStage<Void> start() {
			return add("hub starts");
		}

		@Override
		public CompletionStage<Void> stepAside() {
			return add("processes move");
		}

		@Override
		public CompletionStage<Void> stop() {
			CompletionStage<Void> stopped = add("hub stops");
			return this.log.slow ? CompletableFuture.runAsync(() -> this.log.add("hub has stopped"),
					CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)) : stopped;
		}

		private CompletionStage<Void> add(String line) {
			this.log.add(line);
			return CompletableFuture.completedFuture(null);
		}

	}

	/**
	 * Starts and stops with the context, as message endpoints and connections do.
	 */
	abstract static class Recorded implements SmartLifecycle {

		private final Log log;

		private final String starts;

		private final String stops;

		private final int phase;

		private boolean running;

		Recorded(Log log, String starts, String stops, int phase) {
			this.log = log;
			this.starts = starts;
			this.stops = stops;
			this.phase = phase;
		}

		@Override
		public void start() {
			this.log.add(this.starts);
			this.running = true;
		}

		@Override
		public void stop() {
			this.log.add(this.stops);
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		@Override
		public int getPhase() {
			return this.phase;
		}

	}

	static class Endpoint extends Recorded {

		Endpoint(Log log, ProcessHubTemplate hub) {
			super(log, "endpoint starts", "endpoint stops", Integer.MAX_VALUE / 2);
		}

	}

	static class Lowest extends Recorded {

		Lowest(Log log, ProcessHubTemplate hub) {
			super(log, "lowest starts", "lowest stops", Integer.MIN_VALUE);
		}

	}

	static class Connections extends Recorded {

		Connections(Log log) {
			super(log, "connections start", "connections stop", 0);
		}

	}

	record User(Log log, ProcessHubTemplate hub) implements DisposableBean {

		@EventListener(ContextClosedEvent.class)
		void hear() {
			this.log.add("user hears of the end");
		}

		@Override
		public void destroy() {
			this.log.add("user is destroyed");
		}

	}

	record LateUser(Log log, ObjectProvider<ProcessHubTemplate> hub) implements DisposableBean {

		@Override
		public void destroy() {
			this.log.add("late user is destroyed");
		}

	}

	record LateRoleUser(Log log, ObjectProvider<MessagingOperations> hub) implements DisposableBean {

		@Override
		public void destroy() {
			this.log.add("late user is destroyed");
		}

	}

	record Jobs(ThreadPoolTaskExecutor executor) {
	}

	record Submitter(ThreadPoolTaskExecutor executor, ProcessHubTemplate hub) {
	}

	record LateSubmitter(ObjectProvider<ThreadPoolTaskExecutor> executor, ObjectProvider<ProcessHubTemplate> hub) {
	}

	record IndirectSubmitter(Jobs jobs, ProcessHubTemplate hub) {
	}

	@Async
	record AsyncUser(ProcessHubTemplate hub) {
	}

	record ScheduledUser(ProcessHubTemplate hub) {

		@Scheduled(fixedDelay = 1000)
		void poll() {
		}

	}

	record Store(Log log) implements AutoCloseable {

		@Override
		public void close() {
			this.log.add("store is closed");
		}

	}

	@HubProcess("order")
	static class Order {

		@Autowired(required = false)
		Store store;

		@Autowired(required = false)
		Connections connections;

	}

	/**
	 * Has no say in whether it starts with the context: it does not.
	 */
	static class StartedByHand implements Lifecycle {

		private final Log log;

		private boolean running;

		StartedByHand(Log log) {
			this.log = log;
		}

		@Override
		public void start() {
			this.log.add("hand starts");
			this.running = true;
		}

		@Override
		public void stop() {
			this.log.add("hand stops");
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

	@HubProcess("order")
	record OrderOfHand(StartedByHand hand) {

	}

	@HubProcess("order")
	record OrderOfConstructor(Connections connections) {

	}

	@HubProcess("order")
	record OrderOfProvider(ObjectProvider<Connections> connections) {

	}

	@Configuration(proxyBeanMethods = false)
	static class OrderOfMethod {

		@Bean
		@Scope("prototype")
		MadeOrder order(Connections connections) {
			return new MadeOrder();
		}

	}

	@HubProcess("order")
	static class MadeOrder {

	}

	@Configuration(proxyBeanMethods = false)
	static class UserThatMakesStore implements DisposableBean {

		private final Log log;

		UserThatMakesStore(Log log, ProcessHubTemplate hub) {
			this.log = log;
		}

		@Bean
		Store store() {
			return new Store(this.log);
		}

		@Override
		public void destroy() {
			this.log.add("maker is destroyed");
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Tasks {

		private final CountDownLatch closing = new CountDownLatch(1);

		@Bean
		ThreadPoolTaskExecutor executor() {
			ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor() {

				@Override
				public void shutdown() {
					Tasks.this.closing.countDown();
					super.shutdown();
				}

			};
			executor.setWaitForTasksToCompleteOnShutdown(true);
			executor.setAwaitTerminationSeconds(10);
			return executor;
		}

		@Bean
		Future<?> task(ThreadPoolTaskExecutor executor, Log log) {
			return executor.submit(() -> {
				this.closing.await();
				log.add("task ends");
				return null;
			});
		}

	}

}
