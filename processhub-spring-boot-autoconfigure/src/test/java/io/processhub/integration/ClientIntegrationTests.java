/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.integration;

import java.io.FileNotFoundException;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

import io.processhub.CallTimeoutException;
import io.processhub.MessageHandlerException;
import io.processhub.ProcessCallException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.integration.Cart.SoldOutException;
import io.processhub.integration.Cart.ThreadException;
import io.processhub.supervisor.handler.MethodInvocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for clients of processes, on their own node and on another one.
 */
@Tag("integration")
@Timeout(60)
class ClientIntegrationTests {

	private static final TestHubs HUBS = new TestHubs(2, (config) -> {
		config.getSerializationConfig()
			.getJavaSerializationFilterConfig()
			.getWhitelist()
			.addClasses(SoldOutException.class.getName(), ThreadException.class.getName());
		return config;
	});

	private static ProcessHubOperations here;

	private static ProcessHubOperations there;

	@BeforeAll
	static void start() {
		here = HUBS.startNode().hub();
		there = HUBS.startNode().hub();
	}

	@AfterAll
	static void close() {
		HUBS.close();
	}

	private static String startOnTheFirstNode(String name) {
		String id = IntStream.range(0, 100).mapToObj((i) -> name + "-" + i).filter((each) -> {
			here.start(ProcessSpec.of(each, TestHubs.CART)).join();
			return here.lookup(each).orElseThrow().instance().node().equals(here.localNode());
		}).findFirst().orElseThrow();
		Awaitility.await().until(() -> there.contains(id));
		return id;
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void callOfAMethodIsACallOfTheProcess(boolean local) throws SoldOutException {
		Cart cart = (local ? here : there).client(Cart.class, startOnTheFirstNode("calls-" + local));
		assertThat(cart.isEmpty()).isTrue();
		assertThat(cart.last()).isEmpty();
		cart.add("a");
		cart.add("b", 2);
		assertThat(cart.count()).isEqualTo(3);
		assertThat(cart.last()).contains("b");
		assertThat(cart.isEmpty()).isFalse();
		assertThat(cart.checkOut("home").join()).isEqualTo("3 to home");
		assertThat(cart.days(EnumSet.of(DayOfWeek.MONDAY))).containsExactly(Map.entry(DayOfWeek.MONDAY, 1));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void inheritedGenericMethodHasTheDeclaredCollections(boolean local) {
		Cart cart = (local ? here : there).client(Cart.class, startOnTheFirstNode("generic-" + local));
		EnumSet<DayOfWeek> days = EnumSet.of(DayOfWeek.MONDAY);
		assertThat(cart.choose("a", Map.of("a", List.of(days)))).containsInstanceOf(EnumSet.class).contains(days);
	}

	@Test
	void processIsCalledThroughAnInterfaceThatItsOwnExtends() {
		Choice<?> choice = there.client(Choice.class, startOnTheFirstNode("inherited"));
		assertThat(choice.choose("a", Map.of())).isEmpty();
	}

	@Test
	void exceptionOfDataAccessComesFromAnotherNode() {
		Cart cart = there.client(Cart.class, startOnTheFirstNode("data"));
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> cart.fail("rows"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void callerGetsTheExceptionOfTheProcess(boolean local) {
		ProcessHubOperations hub = local ? here : there;
		String id = startOnTheFirstNode("exceptions-" + local);
		Cart cart = hub.client(Cart.class, id);
		assertThatExceptionOfType(SoldOutException.class).isThrownBy(() -> cart.add("a", 4)).satisfies((ex) -> {
			assertThat(ex.left()).isEqualTo(3);
			assertThat(ex.since()).hasTime(1);
			assertThat(ex.offers()).containsExactly(new Cart.Offer("a-2", 3));
			assertThat(ex).hasMessage("a is sold out");
			assertThat(ex.getCause()).asString().contains("IllegalStateException").contains("The shelf is empty");
			assertThat(ex.getStackTrace()).extracting(StackTraceElement::toString)
				.anyMatch((line) -> line.contains(local ? "CartProcess" : id))
				.anyMatch((line) -> line.contains("ClientIntegrationTests"));
		});
		assertThatExceptionOfType(ResponseStatusException.class).isThrownBy(() -> cart.fail("status"))
			.satisfies((ex) -> assertThat(ex.getStatusCode()).isEqualTo(HttpStatus.CONFLICT))
			.satisfies((ex) -> assertThat(ex.getReason()).isEqualTo("Somebody was quicker"));
		assertThatExceptionOfType(ThreadException.class).isThrownBy(() -> cart.fail("thread")).withMessage("A thread");
		assertThatIllegalArgumentException().isThrownBy(() -> cart.fail("argument")).withMessage("argument");
		assertThat(cart.checkOut("")).failsWithin(Duration.ofSeconds(10))
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(SoldOutException.class);
	}

	@Test
	void declaredExceptionKeepsItsClassInAnyPackage() {
		Cart cart = there.client(Cart.class, startOnTheFirstNode("declared"));
		assertThatExceptionOfType(FileNotFoundException.class).isThrownBy(() -> cart.print("a")).withMessage("a");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> cart.print("")).satisfies((SQLException ex) -> {
			assertThat(ex.getSQLState()).isEqualTo("02000");
			assertThat(ex.getNextException() == null).isTrue();
		});
	}

	@Test
	void clientsAndReferencesWorkOnAnotherNode() throws SoldOutException {
		Cart cart = there.client(Cart.class, startOnTheFirstNode("sum"));
		String id = startOnTheFirstNode("summand");
		there.client(Cart.class, id).add("a", 2);
		assertThat(cart
			.countOf(List.of(there.client(Cart.class, id, Duration.ofSeconds(20)), there.reference(id).as(Cart.class),
					there.client(Cart.class, ProcessSpec.of("created", TestHubs.CART)))))
			.isEqualTo(4);
		assertThat(there.contains("created") || here.contains("created")).isTrue();
		assertThat(cart.echo(there.reference(id))).isEqualTo(there.reference(id));
	}

	@Test
	void exceptionThatMayNotBeSentIsKnownByItsText() {
		String id = startOnTheFirstNode("text");
		assertThatExceptionOfType(ProcessCallException.class)
			.isThrownBy(() -> there.client(Cart.class, id).fail("local"))
			.withMessageContaining("LocalException")
			.withNoCause()
			.satisfies((ex) -> assertThat(ex.getExceptionMessage()).isNull());
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void errorIsTheCauseOfTheException(boolean local) {
		Cart cart = (local ? here : there).client(Cart.class, startOnTheFirstNode("error-" + local));
		assertThatExceptionOfType(ProcessCallException.class).isThrownBy(() -> cart.fail("error"))
			.withCauseInstanceOf(StackOverflowError.class);
	}

	@Test
	void callFailsWithTheExceptionAsItsCause() throws NoSuchMethodException {
		MethodInvocation checkOut = MethodInvocation.of(Cart.class, Cart.class.getMethod("checkOut", String.class),
				new Object[] { "" });
		String id = startOnTheFirstNode("cause");
		for (ProcessHubOperations hub : List.of(here, there)) {
			assertThat(hub.call(id, checkOut)).failsWithin(Duration.ofSeconds(10))
				.withThrowableOfType(ExecutionException.class)
				.withCauseInstanceOf(ProcessCallException.class)
				.withRootCauseInstanceOf((hub == here) ? IllegalStateException.class : Exception.class)
				.satisfies((ex) -> assertThat(ex.getCause().getCause()).isInstanceOf(SoldOutException.class));
		}
	}

	@Test
	void firstCallStartsAProcessThatIsNotThere() throws SoldOutException {
		Cart cart = there.client(Cart.class, ProcessSpec.of("new", TestHubs.CART));
		cart.add("a");
		assertThat(cart.count()).isEqualTo(1);
		assertThatExceptionOfType(ProcessNotFoundException.class)
			.isThrownBy(() -> there.client(Cart.class, "missing").count());
	}

	@Test
	void clientOfAProcessThatMayBeMissingStartsNone() {
		String id = startOnTheFirstNode("present");
		assertThat(there.clientIfPresent(Cart.class, id).map(Cart::count)).contains(0);
		assertThat(there.clientIfPresent(Cart.class, "absent")).isEmpty();
		assertThat(there.contains("absent")).isFalse();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void processThatMissesAnotherIsAskedOnce(boolean local) {
		ProcessHubOperations hub = local ? here : there;
		Cart cart = hub.client(Cart.class, ProcessSpec.of(startOnTheFirstNode("misses-" + local), TestHubs.CART));
		assertThatExceptionOfType(ProcessNotFoundException.class).isThrownBy(() -> cart.fail("missing"))
			.satisfies((ex) -> assertThat(ex.getProcessId()).isEqualTo("other"));
		assertThat(cart.count()).isEqualTo(1);
	}

	@Test
	void referenceHasAClient() throws SoldOutException {
		Cart cart = there.reference(startOnTheFirstNode("reference")).as(Cart.class);
		cart.add("a");
		assertThat(cart.isEmpty()).isFalse();
		assertThatExceptionOfType(SoldOutException.class).isThrownBy(() -> cart.add("a", 4));
	}

	@Test
	void processOfAnotherInterfaceIsNamedWithIt() {
		String id = startOnTheFirstNode("other");
		for (ProcessHubOperations hub : List.of(here, there)) {
			assertThatExceptionOfType(MessageHandlerException.class)
				.isThrownBy(() -> hub.client(Runnable.class, id).run())
				.withMessageContaining(id)
				.withMessageContaining("java.lang.Runnable");
		}
	}

	@Test
	void timeoutIsThatOfTheClient() {
		String id = startOnTheFirstNode("late");
		assertThatExceptionOfType(CallTimeoutException.class)
			.isThrownBy(() -> there.client(Cart.class, id, Duration.ofNanos(1)).count());
	}

}
