/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.ProcessCallException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

/**
 * Tests for the examples of {@code guide/calling.md}.
 */
@ProcessHubTest(verifySerialization = true)
@MockitoBean(types = { Renderer.class, Exchange.class })
class CallingTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Test
	void clientReturnsTheReplyAndThrowsTheException() {
		BoxOffice office = new BoxOffice(this.hub);
		assertThat(office.sell("show-1", 12)).isEqualTo(new Ticket("show-1", 12));
		this.tester.startNode("second");
		this.hub.move("show-1", "second").join();
		assertThatIllegalStateException().isThrownBy(() -> office.sell("show-1", 12)).withMessage("Seat 12 is taken");
		assertThat(show("show-1").isFree(12)).isFalse();
	}

	@Test
	void asynchronousMethodsAreCombined() {
		show("show-1").book(1);
		show("show-2").book(1);
		CompletableFuture<Integer> early = this.hub.client(Show.class, "show-1").soldSeats();
		CompletableFuture<Integer> late = this.hub.client(Show.class, "show-2").soldSeats();
		CompletableFuture<Integer> total = early.thenCombine(late, Integer::sum);
		assertThat(total.join()).isEqualTo(2);
	}

	@Test
	void clientIfPresentCreatesNoProcess() {
		assertThat(isSold("show-1", 12)).isFalse();
		assertThat(this.hub.contains("show-1")).isFalse();
		show("show-1").book(12);
		assertThat(isSold("show-1", 12)).isTrue();
	}

	private boolean isSold(String showId, int seat) {
		return this.hub.clientIfPresent(Show.class, showId).map((show) -> !show.isFree(seat)).orElse(false);
	}

	@Test
	void clientTakesATimeoutOrASpec() {
		Show slow = this.hub.client(Show.class, "show-1", Duration.ofMinutes(2));
		Show premiere = this.hub.client(Show.class, ProcessSpec.of("premiere", "show"));
		assertThat(slow.isFree(1)).isTrue();
		assertThat(premiere.book(1).showId()).isEqualTo("premiere");
	}

	@Test
	void processCallsAnother() {
		Ticket ticket = this.hub.call("customer-anna", new CustomerProcess.Buy("show-1", 12), Ticket.class).join();
		this.hub.send("customer-anna", new CustomerProcess.Buy("show-1", 13));
		this.tester.awaitQuiet();
		assertThat(ticket.seat()).isEqualTo(12);
		assertThat(show("show-1").soldSeats().join()).isEqualTo(2);
		assertThatThrownBy(this.hub.call("customer-ben", new CustomerProcess.Buy("show-1", 12))::join).cause()
			.isInstanceOf(ProcessCallException.class)
			.hasCauseInstanceOf(IllegalStateException.class);
	}

	@Test
	void referenceCombinesOptions() {
		ProcessReference premiere = this.hub.reference("premiere")
			.withSpec(ProcessSpec.of("premiere", "show"))
			.withTimeout(Duration.ofMinutes(2));
		Show show = premiere.oneWay().as(Show.class);
		show.book(12); // returns a value, so it waits for up to 2 minutes
		show.release(12); // void, so it returns at once
		assertThat(show.isFree(12)).isTrue();
	}

	@Test
	void recipientRepliesThroughAReference() {
		this.hub.send("guest-1", "popcorn");
		this.tester.awaitQuiet();
		assertThat(this.tester.process("guest-1", GuestProcess.class).snacks).containsExactly("popcorn");
	}

	@Test
	void oneWayClientRethrowsTheExceptionOfAMethodWithAReturnValue() {
		Show show = this.hub.reference("show-1").oneWay().as(Show.class);
		assertThat(show.book(1).seat()).isOne();
		assertThatIllegalStateException().isThrownBy(() -> show.book(1));
	}

	@Test
	void cancelledCallCancelsTheWork(@Autowired Renderer renderer) {
		CompletableFuture<byte[]> image = new CompletableFuture<>();
		when(renderer.render("Metropolis")).thenReturn(image);
		CompletableFuture<byte[]> call = this.hub.call("poster-1", "Metropolis");
		verify(renderer, timeout(10_000)).render("Metropolis");
		call.cancel(true);
		await().until(image::isCancelled);
	}

	private Show show(String id) {
		return this.hub.client(Show.class, id);
	}

}
