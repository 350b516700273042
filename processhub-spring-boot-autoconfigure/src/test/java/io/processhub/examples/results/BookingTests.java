/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.results;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.examples.results.BoxOffice.Reserve;
import io.processhub.examples.results.BoxOffice.Tour;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link BookingController} and {@link TourProcess}.
 */
@ProcessHubTest(verifySerialization = true)
class BookingTests {

	private final UUID key = UUID.randomUUID();

	@Autowired
	private ProcessHubOperations hub;

	@Test
	void repeatedRequestGetsTheSameTicketOnAnyNode(@Autowired BoxOffice office, @Autowired ProcessHubTester tester,
			@Autowired ManualTime time) {
		office.sold.set(0);
		String ticket = "{\"number\":1,\"price\":40}";
		assertThat(post(this.hub, 2)).hasBodyTextEqualTo(ticket);
		time.advance(Duration.ofMinutes(5));
		assertThat(post(tester.startNode("second").operations(), 2)).hasBodyTextEqualTo(ticket);
		assertThatThrownBy(() -> new BookingController(this.hub).book(this.key, new Reserve(3)).join())
			.hasMessageContaining("idempotency key");
		time.advance(Duration.ofDays(2));
		assertThat(post(this.hub, 2)).hasBodyTextEqualTo(ticket);
		tester.awaitQuiet();
		assertThat(office.sold).hasValue(1);
	}

	@Test
	void tourAddsUpTheResultsOfItsChildren() {
		assertThat(bookTour(1, 2, 3).join()).isEqualTo(120);
		assertThat(this.hub.call("tour-1", new TourProcess.GetProgress(), TourProcess.Progress.class)
			.join()
			.openBookings()).isZero();
	}

	@Test
	void emptyTourCostsNothing() {
		assertThat(bookTour()).succeedsWithin(ProcessHubTester.PATIENCE).isEqualTo(0);
	}

	@Test
	void tourIsBookedOnlyOnce(@Autowired ManualTime time) {
		bookTour(1).join();
		time.advance(Duration.ofMinutes(2));
		assertThatThrownBy(this.hub.call("tour-1", new Tour(List.of(new Reserve(1))))::join)
			.hasMessageContaining("already been booked");
	}

	@Test
	void tourFailsWithItsChild() {
		assertThatThrownBy(bookTour(1, 11, 3)::join).hasMessageContainingAll("booking-", "Sold out");
	}

	@Test
	void deletionOfAPassivatedTourEndsTheWait(@Autowired ManualTime time) {
		this.hub.start(ProcessSpec.of("tour-2", "tour")).join().orThrow();
		CompletableFuture<Integer> price = this.hub.reference("tour-2").result(Integer.class, Duration.ofDays(1));
		time.advance(Duration.ofMinutes(20));
		assertThat(this.hub.lookup("tour-2")).isEmpty();
		this.hub.stop("tour-2").join();
		assertThat(price).failsWithin(ProcessHubTester.PATIENCE)
			.withThrowableThat()
			.withMessageContaining("was deleted");
	}

	private CompletableFuture<Integer> bookTour(Integer... seats) {
		this.hub.send("tour-1", new Tour(Stream.of(seats).map(Reserve::new).toList()));
		return this.hub.reference("tour-1").result(Integer.class, Duration.ofSeconds(20));
	}

	private MvcTestResult post(ProcessHubOperations node, int seats) {
		return MockMvcTester.of(new BookingController(node))
			.post()
			.uri("/bookings")
			.header("Idempotency-Key", this.key.toString())
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"seats\":%d}".formatted(seats))
			.exchange();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@Import({ BookingProcess.class, TourProcess.class, BoxOffice.class })
	static class Application {

	}

}
