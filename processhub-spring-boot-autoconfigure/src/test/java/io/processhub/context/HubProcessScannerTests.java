/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.mock.env.MockEnvironment;

import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link HubProcessScanner}.
 */
class HubProcessScannerTests {

	private static final AtomicInteger constructed = new AtomicInteger();

	private static final AtomicInteger destroyed = new AtomicInteger();

	@BeforeEach
	void reset() {
		constructed.set(0);
		destroyed.set(0);
	}

	@Test
	void attributesBecomeATypeAndAProcess() {
		HubProcesses found = scan("payments", Detailed.class);
		ProcessType type = found.types().get("detailed");
		assertThat(type.name()).isEqualTo("detailed");
		assertThat(type.restart()).isEqualTo(RestartPolicy.TRANSIENT);
		assertThat(type.shutdownTimeout()).hasSeconds(7);
		assertThat(type.tag()).isEqualTo("tagged");
		assertThat(type.onError()).isEqualTo(ErrorPolicy.RESTART);
		assertThat(found.processes()).singleElement().satisfies((spec) -> {
			assertThat(spec.id()).isEqualTo("static-1");
			assertThat(spec.type()).isEqualTo("detailed");
		});
	}

	@Test
	void defaultsAreLeftToTheHub() {
		HubProcesses found = scan("orders", Plain.class);
		ProcessType type = found.types().get("hubProcessScannerTests.Plain");
		assertThat(type.restart()).isEqualTo(RestartPolicy.PERMANENT);
		assertThat(type.shutdownTimeout()).isNull();
		assertThat(type.tag()).isNull();
		assertThat(type.onError()).isEqualTo(ErrorPolicy.REPLY);
		assertThat(found.processes()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { WithStarted.class, WithContext.class, WithPrototype.class })
	void typeThatCanReachItsContextMayActOnStart(Class<?> type) {
		assertThat(scan("orders", type, Assistant.class).types().values()).singleElement()
			.matches((found) -> found.factory().mayActOnStart());
	}

	@ParameterizedTest
	@ValueSource(classes = { Plain.class, WithSingleton.class })
	void typeWithOnlySingletonDependenciesCannotActOnStart(Class<?> type) {
		assertThat(scan("orders", type, Service.class).types().values()).singleElement()
			.matches((found) -> !found.factory().mayActOnStart());
	}

	@Test
	void annotationValueIsTheNameOfTheBeanToo() {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(Detailed.class)) {
			assertThat(context.getBeanNamesForType(Detailed.class)).containsExactly("detailed");
		}
	}

	@Test
	void beanMethodGivesTheDefaultName() {
		assertThat(scan("orders", BeanMethods.class).types()).containsOnlyKeys("plainByMethod");
	}

	@Test
	void placeholdersAreResolved() {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.setEnvironment(
					new MockEnvironment().withProperty("the.hub", "payments").withProperty("the.timeout", "PT3S"));
			context.register(Placeholders.class);
			context.refresh();
			ProcessType type = scan(context).get("payments").types().get("placeholders");
			assertThat(type.shutdownTimeout()).hasSeconds(3);
		}
	}

	@Test
	void nothingIsInstantiated() {
		scan("orders", Plain.class);
		assertThat(constructed).hasValue(0);
	}

	@Test
	void everyInstanceIsABeanOfItsOwn() throws Exception {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(Plain.class)) {
			ProcessType type = scan(context).get("orders").types().get("hubProcessScannerTests.Plain");
			Plain first = (Plain) type.factory().create();
			Plain second = (Plain) type.factory().create();
			assertThat(first).isNotSameAs(second);
			assertThat(first.initialized).isTrue();
			type.factory().destroy(first);
			assertThat(destroyed).hasValue(1);
			assertThat(first.initialized).isFalse();
			assertThat(second.initialized).isTrue();
		}
	}

	@Test
	void scopedProxyIsNoProcess() {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", ScopedProxy.class))
			.withMessageContaining("'scoped' is a scoped proxy")
			.withMessageContaining("proxyMode");
	}

	@Test
	void singletonIsNoProcess() {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", Singleton.class))
			.withMessageContaining("'shared'")
			.withMessageContaining("prototype");
	}

	@Test
	void twoTypesOfOneNameInOneHub() {
		assertThatExceptionOfType(HubConfigurationException.class)
			.isThrownBy(() -> scan("payments", Detailed.class, Twin.class))
			.withMessageContaining("'detailed'")
			.withMessageContaining("'twinByMethod'")
			.withMessageContaining("of hub 'payments'");
	}

	@Test
	void typesOfOneNameInTwoHubs() {
		Map<String, HubProcesses> found;
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(Detailed.class,
				TwinInOtherHub.class)) {
			found = scan(context);
		}
		assertThat(found.get("payments").types()).containsOnlyKeys("detailed");
		assertThat(found.get("orders").types()).containsOnlyKeys("detailed");
	}

	@Test
	void twoBeansWithOneId() {
		assertThatExceptionOfType(HubConfigurationException.class)
			.isThrownBy(() -> scan("payments", Detailed.class, SameId.class))
			.withMessageContaining("'detailed'")
			.withMessageContaining("'sameId'")
			.withMessageContaining("'static-1'");
	}

	@Test
	void unknownHub() {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", Lost.class))
			.withMessageContaining("'lost'")
			.withMessageContaining("'nowhere'")
			.withMessageContaining("[orders, payments]");
	}

	@ParameterizedTest
	@ValueSource(classes = { Hearing.class, HearingCommits.class, Listener.class })
	void listenerIsNoProcess(Class<?> process) {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", process))
			.withMessageContaining("new instance for each event")
			.withMessageContaining("send the process a message");
	}

	@Test
	void processWithoutAStateCannotBeDurable() {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", Stateless.class))
			.withMessageContaining("durable = CLUSTER, but has no state that could be saved")
			.withMessageContaining("@ProcessState");
	}

	@Test
	void processMayStartOnDemandAndSleep() {
		OnDemand onDemand = scan("orders", Sleeper.class).types().get("sleeper").onDemand();
		assertThat(onDemand).isEqualTo(new OnDemand("sleeper-*", Duration.ofMinutes(15)));
		assertThat(scan("orders", Plain.class).types().values()).extracting(ProcessType::onDemand).containsOnlyNulls();
	}

	@Test
	void processMustNotForgetAnythingWhenItSleeps() {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", Forgetful.class))
			.withMessageContaining("would lose its state when it is passivated")
			.withMessageContaining("durable = STORE");
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", Looping.class))
			.withMessageContaining("is a HubRunnable, which is never idle");
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", Unwoken.class))
			.withMessageContaining("no message would reactivate its processes");
		assertThatExceptionOfType(HubConfigurationException.class)
			.isThrownBy(() -> scan("orders", Sleeper.class, OtherSleeper.class))
			.withMessageContaining("both start the processes 'sleeper-*'");
	}

	@Test
	void unreadableTimeout() {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", Slow.class))
			.withMessageContaining("'slow'")
			.withMessageContaining("'soon'");
	}

	@Test
	void badHandlerFailsWithItsClassAndMethod() {
		assertThatExceptionOfType(HubConfigurationException.class).isThrownBy(() -> scan("orders", BadHandler.class))
			.withMessageContaining("'badHandler'")
			.withMessageContaining(BadHandler.class.getName())
			.withMessageContaining("nothingToTake");
	}

	private static HubProcesses scan(String hub, Class<?>... components) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(components)) {
			return scan(context).get(hub);
		}
	}

	private static Map<String, HubProcesses> scan(AnnotationConfigApplicationContext context) {
		return HubProcessScanner.scan(context.getBeanFactory(),
				new TreeMap<>(Map.of("orders", Durability.CLUSTER, "payments", Durability.CLUSTER)), "orders");
	}

	@HubProcess(value = "detailed", hub = "payments", id = "static-1", restart = RestartPolicy.TRANSIENT,
			shutdownTimeout = "PT7S", tag = "tagged", onError = ErrorPolicy.RESTART)
	static class Detailed {

	}

	@HubProcess
	static class WithStarted implements ProcessLifecycle {

	}

	@HubProcess
	static class WithContext {

		WithContext(ProcessContext context) {
		}

	}

	@HubProcess
	static class WithPrototype {

		WithPrototype(Assistant assistant) {
		}

	}

	@HubProcess
	static class WithSingleton {

		WithSingleton(Service service) {
		}

	}

	@Scope("prototype")
	static class Assistant {

	}

	static class Service {

	}

	@HubProcess
	static class Plain {

		private transient boolean initialized;

		Plain() {
			constructed.incrementAndGet();
		}

		@PostConstruct
		private void initialize() {
			this.initialized = true;
		}

		@PreDestroy
		private void release() {
			this.initialized = false;
			destroyed.incrementAndGet();
		}

		@OnMessage
		String echo(String message) {
			return message;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class BeanMethods {

		@Bean
		@Scope("prototype")
		Plain plainByMethod() {
			return new Plain();
		}

	}

	@HubProcess(value = "placeholders", hub = "${the.hub}", shutdownTimeout = "${the.timeout}")
	static class Placeholders {

	}

	@HubProcess("scoped")
	@Scope(scopeName = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
	static class ScopedProxy {

	}

	@HubProcess("shared")
	@Scope("singleton")
	static class Singleton {

	}

	@Configuration(proxyBeanMethods = false)
	static class Twin {

		@Bean
		@Scope("prototype")
		Detailed twinByMethod() {
			return new Detailed();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class TwinInOtherHub {

		@Bean
		@Scope("prototype")
		Other otherByMethod() {
			return new Other();
		}

	}

	@HubProcess("detailed")
	static class Other {

	}

	@HubProcess(value = "sameId", hub = "payments", id = "static-1")
	static class SameId {

	}

	@HubProcess(value = "lost", hub = "nowhere")
	static class Lost {

	}

	@HubProcess(value = "slow", shutdownTimeout = "soon")
	static class Slow {

	}

	@HubProcess("badHandler")
	static class BadHandler {

		@OnMessage
		void nothingToTake() {
		}

	}

	@HubProcess(value = "stateless", durable = Durability.CLUSTER)
	static class Stateless {

	}

	@HubProcess(value = "sleeper", onDemand = "sleeper-*", idle = "PT15M")
	static class Sleeper {

	}

	@HubProcess(value = "otherSleeper", onDemand = "sleeper-*")
	static class OtherSleeper {

	}

	@HubProcess(value = "unwoken", idle = "PT15M")
	static class Unwoken {

	}

	@HubProcess(value = "forgetful", onDemand = "forgetful-*", idle = "PT15M")
	static class Forgetful implements HandoverAware<String> {

		@Override
		public String handoverState() {
			return "";
		}

		@Override
		public void restoreState(String state) {
		}

	}

	@HubProcess(value = "looping", onDemand = "looping-*", idle = "PT15M")
	static class Looping implements HubRunnable {

		@Override
		public void run(ProcessContext context) {
		}

	}

	@HubProcess("hearing")
	static class Hearing {

		@EventListener
		void hear(String event) {
		}

	}

	@HubProcess("hearing")
	static class HearingCommits {

		@AfterCommit
		void hear(String event) {
		}

	}

	/**
	 * As Spring's own for transactions.
	 */
	@EventListener
	@Retention(RetentionPolicy.RUNTIME)
	@interface AfterCommit {

	}

	@HubProcess("listener")
	static class Listener implements ApplicationListener<ContextRefreshedEvent> {

		@Override
		public void onApplicationEvent(ContextRefreshedEvent event) {
		}

	}

}
