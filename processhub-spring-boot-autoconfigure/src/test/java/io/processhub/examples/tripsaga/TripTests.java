/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tripsaga;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.StopOptions;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.testing.transaction.TransactionConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;

@ProcessHubTest(verifySerialization = true)
class TripTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ManualTime time;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private JdbcTemplate jdbc;

	@MockitoBean
	private Billing.Provider provider;

	@BeforeEach
	void createTable() {
		this.jdbc.execute("DROP TABLE IF EXISTS TRIPS");
		this.jdbc.execute("CREATE TABLE TRIPS (ID VARCHAR(512) PRIMARY KEY, STATUS VARCHAR(20) NOT NULL)");
	}

	@Test
	void confirmedTripCanBeReprojected() {
		book(2);
		assertOutcome(Trip.Status.CONFIRMED, 98);
		this.jdbc.update("DELETE FROM TRIPS");
		long updated = this.hub.reproject("trip").join();
		assertThat(updated).isOne();
		assertOutcome(Trip.Status.CONFIRMED, 98);
	}

	@Test
	void soldOutTripIsNotCharged() {
		book(101);
		assertOutcome(Trip.Status.CANCELLED, 100);
		verifyNoMoreInteractions(this.provider);
	}

	@Test
	void declinedCardOnlyReleasesTheSeats() {
		doThrow(new Billing.CardDeclined()).when(this.provider).charge("trip-1");
		book(2);
		assertOutcome(Trip.Status.CANCELLED, 100);
		verify(this.provider, never()).cancel(any());
	}

	@Test
	void paymentThatTimesOutIsCancelled() {
		doThrow(new IllegalStateException("No response")).when(this.provider).charge("trip-1");
		this.hub.start(ProcessSpec.of("flight-7", "flight")).join();
		this.hub.call("trip-1", new Trip.Book("flight-7", 2)).join();

		this.time.advance(Duration.ofMinutes(11));

		verify(this.provider).cancel("trip-1");
		assertThat(this.tester.process("flight-7", Flight.class).freeSeats).isEqualTo(100);
	}

	@Test
	void lateReservationIsReleased() {
		this.hub.call("trip-1", new Trip.Book("flight-7", 2)).join();
		this.time.advance(Duration.ofMinutes(2));
		this.hub.start(ProcessSpec.of("flight-7", "flight")).join();
		this.time.advance(Duration.ofMinutes(1));
		assertOutcome(Trip.Status.CANCELLED, 100);
		assertThat(this.hub.messages(MessageQuery.of(MessageStatus.WAITING)).join().items()).isEmpty();
		verifyNoMoreInteractions(this.provider);
	}

	@Test
	void tripExpires() {
		book(2);
		this.time.advance(Duration.ofDays(89));
		assertThat(this.hub.storedState("trip-1").join()).isPresent();
		this.time.advance(Duration.ofDays(2));
		assertThat(this.hub.storedState("trip-1").join()).isEmpty();
		assertThat(findByStatus(Trip.Status.CONFIRMED)).isEmpty();
	}

	@Test
	void erasureDeletesStateRowAndMessages() {
		book(2);
		this.hub.send("trip-1", new Trip.Book("flight-7", 1), SendOptions.durable().after(Duration.ofDays(1))).join();
		this.hub.stop(List.of("trip-1"), StopOptions.defaults().withErase(true)).join().orThrow();
		assertThat(this.hub.storedState("trip-1").join()).isEmpty();
		assertThat(findByStatus(Trip.Status.CONFIRMED)).isEmpty();
		assertThat(this.hub.messages(MessageQuery.of(MessageStatus.DELAYED)).join().items()).isEmpty();
	}

	private void book(int seats) {
		this.hub.start(ProcessSpec.of("flight-7", "flight")).join();
		this.hub.call("trip-1", new Trip.Book("flight-7", seats)).join();
		this.time.advance(Duration.ofSeconds(2));
	}

	private void assertOutcome(Trip.Status status, int freeSeats) {
		assertThat(findByStatus(status)).containsExactly("trip-1");
		assertThat(this.tester.process("flight-7", Flight.class).freeSeats).isEqualTo(freeSeats);
	}

	private List<String> findByStatus(Trip.Status status) {
		return this.jdbc.query("SELECT ID FROM TRIPS WHERE STATUS = ?", (row, index) -> row.getString("ID"),
				status.name());
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@Import({ TransactionConfiguration.class, Trip.class, Flight.class, Billing.class, TripRows.class })
	static class Application {

	}

}
