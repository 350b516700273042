/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.io.Serializable;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.AdditionalAnswers;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StoredQuery;
import io.processhub.annotation.Durability;
import io.processhub.annotation.FormerNames;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.RequestFailure;
import io.processhub.store.ProcessStore;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.RedeliveryPolicy;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.test.ProcessHubTestAutoConfiguration;
import io.processhub.value.StoredNames;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

/**
 * Tests for the conflicts of {@link FormerNames}, and for data under several names.
 */
class FormerNamesTests {

	// With a plain InMemoryProcessStore, the test kit repeats its ids after a restart
	private final ProcessStore store = mock(ProcessStore.class,
			AdditionalAnswers.delegatesTo(new InMemoryProcessStore()));

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class,
				ProcessHubTestAutoConfiguration.class))
		.withBean(ProcessStore.class, () -> this.store)
		.withPropertyValues("processhub-test.time=system");

	static Stream<Arguments> mistakes() {
		return Stream.of(
				Arguments.of(List.of(Basket.class, RenamedCart.class), "process type name 'basket' belongs to both"),
				Arguments.of(List.of(TwoMessages.class), "FormerNamesTests$Ping' belongs to both"),
				Arguments.of(List.of(TwoMethods.class), "Overlapping.put(int)' belongs to both"),
				Arguments.of(List.of(RenamedMailer.class, OtherMailer.class), "also has or had the name 'mail'"),
				Arguments.of(List.of(AnnotatedImplementation.class), "Clients cannot see"),
				Arguments.of(List.of(TwoConstants.class), "Plan.ACTIVE' belongs to both"),
				Arguments.of(List.of(BlankName.class), "are not valid"));
	}

	@ParameterizedTest
	@MethodSource("mistakes")
	void mistakeIsRefusedAtStartup(List<Class<?>> beans, String text) {
		this.runner.withUserConfiguration(beans.toArray(Class<?>[]::new))
			.run((context) -> assertThat(context).getFailure().hasMessageContaining(text));
	}

	@Test
	void dataUnderTheCurrentNameSurvivesALateAnnotation() {
		List<ProcessSpec> carts = List.of(ProcessSpec.of("a", "cart"));
		this.runner.withUserConfiguration(Cart.class, Mailer.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.ensure("carts", carts).join();
			hub.call("a", 1).join();
			hub.tasks("email").pause().join();
			hub.submit("first").join();
		});
		this.runner.withUserConfiguration(RenamedCart.class, RenamedMailer.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			assertThat(hub.ensure("carts", carts).join().unchanged()).containsExactly("a");
			assertThat(hub.call("a", 1, Integer.class).join()).isEqualTo(2);
			hub.start(ProcessSpec.of("b", "basket")).join().orThrow();
			assertThat(hub.stored(StoredQuery.all().withType("cart")).join().items()).hasSize(2);
			hub.submit("second").join();
			assertThat(hub.tasks("mail").isPaused().join()).isTrue();
			hub.tasks("mail").resume().join();
			await().untilAsserted(() -> assertThat(context.getBean(RenamedMailer.class).sent)
				.containsExactlyInAnyOrder("first", "second"));
		});
	}

	@Test
	void renamedExceptionIsRecognizedByBothReleases() {
		assertThat(failureOf(new DeclinedException()).isCausedBy(RefusedException.class)).isTrue();
		assertThat(failureOf(new RefusedException()).isCausedBy(DeclinedException.class)).isTrue();
		assertThat(failureOf(new RefusedException()).exceptionType()).isEqualTo(RefusedException.class.getName());
	}

	private static RequestFailure failureOf(Exception error) {
		return RequestFailure.of(RedeliveryPolicy.exceptionNames(error), "", 1);
	}

	@Test
	void renamedProcessClassKeepsItsDefaultTypeAndItsNestedClasses() {
		assertThat(StoredNames.of(Moved.Nested[][].class)).isEqualTo("[[Lcom.example.Shop$Till$Open;");
		assertThat(StoredNames.of(RenamedCart.class)).isEqualTo(RenamedCart.class.getName());
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(Moved.class)) {
			assertThat(HubProcessScanner.scan(context.getBeanFactory(), Map.of("hub", Durability.STORE), "hub")
				.get("hub")
				.types()
				.values()).filteredOn((type) -> !type.isAlias())
				.extracting(ProcessType::name)
				.containsExactly("shop.Till");
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void renamingThatJavaSerializationCannotApplyIsReportedAtStartup(CapturedOutput output) {
		this.runner.withUserConfiguration(Notebook.class)
			.run((context) -> assertThat(output)
				.contains("$Draft has former names, but no serialVersionUID", "$Note sends the renamed constants",
						"$Page sends the renamed constants")
				.doesNotContain("$Note has former names"));
	}

	@HubProcess("notebook")
	static class Notebook {

		@OnMessage
		void add(Page page) {
		}

		record Page(Note note, Draft draft, EnumSet<Ink> inks) {
		}

		record Note(@FormerNames("color") Ink ink) implements Serializable {
		}

		@FormerNames("Sketch")
		@SuppressWarnings("serial")
		static class Draft implements Serializable {

		}

		enum Ink {

			@FormerNames("NAVY")
			BLUE

		}

	}

	@SuppressWarnings("serial")
	static class DeclinedException extends RuntimeException {

	}

	@SuppressWarnings("serial")
	@FormerNames("DeclinedException")
	static class RefusedException extends RuntimeException {

	}

	abstract static class Counter {

		@ProcessState
		int count;

		@OnMessage
		int add(Integer amount) {
			this.count += amount;
			return this.count;
		}

	}

	@HubProcess("basket")
	static class Basket extends Counter {

	}

	@HubProcess(value = "cart", durable = Durability.STORE)
	static class Cart extends Counter {

	}

	@FormerNames("basket")
	@HubProcess(value = "cart", durable = Durability.STORE)
	static class RenamedCart extends Counter {

	}

	@FormerNames("")
	@HubProcess
	static class BlankName {

	}

	@FormerNames("com.example.Shop.Till")
	@HubProcess
	static class Moved {

		@FormerNames("Open")
		record Nested() {
		}

	}

	static class Mailer {

		@HubTask(name = "email")
		void send(String text) {
		}

	}

	static class OtherMailer {

		@HubTask(name = "mail")
		void send(Integer number) {
		}

	}

	static class RenamedMailer {

		final List<String> sent = new CopyOnWriteArrayList<>();

		@FormerNames("mail")
		@HubTask(name = "email")
		void send(String text) {
			this.sent.add(text);
		}

	}

	record Ping() {
	}

	@FormerNames("Ping")
	record Probe() {
	}

	@HubProcess
	static class TwoMessages {

		@OnMessage
		List<Probe> on(Ping ping) {
			return List.of();
		}

	}

	interface Client {

		void put(int amount);

	}

	interface Overlapping extends Client {

		@FormerNames("put")
		default void add(int amount) {
		}

	}

	@HubProcess
	static class TwoMethods implements Overlapping {

		@Override
		public void put(int amount) {
		}

	}

	@HubProcess
	static class AnnotatedImplementation implements Client {

		@Override
		@FormerNames("store")
		public void put(int amount) {
		}

	}

	@HubProcess("plans")
	static class TwoConstants {

		@OnMessage
		void choose(Plan plan) {
		}

		enum Plan {

			@FormerNames("ACTIVE")
			TRIAL, ACTIVE

		}

	}

}
