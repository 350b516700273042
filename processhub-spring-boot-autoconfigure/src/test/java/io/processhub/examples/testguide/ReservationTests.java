/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.testguide;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.CallTimeoutException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessUnavailableException;
import io.processhub.SendOptions;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

@ProcessHubTest(verifySerialization = true, startTime = "2026-01-07T12:00:00Z")
class ReservationTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@MockitoBean
	private Mailer mailer;

	@Test
	void addsSeatsAndConfirms() {
		Reservation reservation = this.hub.client(Reservation.class, "reservation-1");
		reservation.add(2);

		assertThat(reservation.seats()).isEqualTo(2);
		verify(this.mailer).confirm("reservation-1");
	}

	@Test
	void expiresAfterTwoHours() {
		Reservation reservation = this.hub.client(Reservation.class, "reservation-1");
		reservation.add(2);

		this.time.advance(Duration.ofHours(2));

		assertThat(reservation.seats()).isZero();
	}

	@Test
	void handlesOneWayMessage() {
		this.hub.reference("reservation-1").oneWay().as(Reservation.class).add(2);

		this.tester.awaitQuiet();

		assertThat(this.tester.process("reservation-1", ReservationProcess.class).seats()).isEqualTo(2);
	}

	@Test
	void handlesDelayedMessageWhenItIsDue() {
		SendOptions inOneHour = SendOptions.durable().after(Duration.ofHours(1));
		this.hub.sender(Reservation.class, "reservation-1", inOneHour).add(2);
		Reservation reservation = this.hub.client(Reservation.class, "reservation-1");
		assertThat(reservation.seats()).isZero();

		this.time.advance(Duration.ofMinutes(61));

		assertThat(reservation.seats()).isEqualTo(2);
	}

	@Test
	void redeliveryRepeatsOnlyTheMail() {
		this.tester.deliverTwice();

		this.hub.sender(Reservation.class, "reservation-1", SendOptions.durable()).add(2);
		this.time.advance(Duration.ofSeconds(5));

		assertThat(this.hub.client(Reservation.class, "reservation-1").seats()).isEqualTo(2);
		verify(this.mailer, times(2)).confirm("reservation-1");
	}

	@Test
	void lostCommitLeavesTheStateUnchanged() {
		Reservation reservation = this.hub.client(Reservation.class, "reservation-1");
		reservation.add(2);

		this.tester.killBeforeCommit("reservation-1");

		assertThatExceptionOfType(ProcessUnavailableException.class).isThrownBy(() -> reservation.add(3));
		assertThat(reservation.seats()).isEqualTo(2);
	}

	@Test
	void survivesTheLossOfItsNode() {
		Reservation reservation = this.hub.client(Reservation.class, "reservation-1");
		reservation.add(2);
		TestHubNode second = this.tester.startNode("second");
		this.hub.move("reservation-1", second.name()).join();
		reservation.add(3);

		second.kill();

		assertThat(reservation.seats()).isEqualTo(5);
	}

	@Test
	void migratesWhenItsNodeShutsDown() {
		TestHubNode second = this.tester.startNode("second");
		second.operations().client(Reservation.class, "reservation-1").add(2);
		second.operations().move("reservation-1", second.name()).join();
		this.tester.awaitQuiet();
		assertThat(second.process("reservation-1", ReservationProcess.class).seats()).isEqualTo(2);

		second.stop();

		assertThat(this.hub.client(Reservation.class, "reservation-1").seats()).isEqualTo(2);
	}

	@Test
	void overdueReminderFiresLate() {
		Reservation reservation = this.hub.client(Reservation.class, "reservation-1");
		reservation.add(2);
		Instant start = this.time.clock().instant();

		this.time.skip(Duration.ofHours(3));
		assertThat(this.time.clock().instant()).isEqualTo(start.plus(Duration.ofHours(3)));
		this.time.advance(Duration.ofSeconds(5));

		assertThat(reservation.seats()).isZero();
	}

	@Test
	void callTimesOutWhileTheMailerHangs() {
		CompletableFuture<Void> mailServer = new CompletableFuture<>();
		doAnswer((invocation) -> mailServer.join()).when(this.mailer).confirm("reservation-1");
		this.hub.reference("reservation-1").oneWay().as(Reservation.class).add(2);
		verify(this.mailer, timeout(10_000)).confirm("reservation-1");
		CompletableFuture<Void> call = this.hub.call("reservation-1", new ReservationProcess.Expire());

		this.time.advanceWithoutWaiting(Duration.ofSeconds(31));

		assertThatThrownBy(call::join).hasCauseInstanceOf(CallTimeoutException.class);
		mailServer.complete(null);
	}

	@Test
	void storedDataStaysReadable() {
		this.tester.verifyStoredSchema(Path.of("src/test/resources/stored-schema.txt"));
	}

	@Test
	void resetRemovesTheState() {
		Reservation reservation = this.hub.client(Reservation.class, "reservation-1");
		reservation.add(2);

		this.tester.reset();

		assertThat(reservation.seats()).isZero();
	}

}
