/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.ProcessCallException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.StateInfo;
import io.processhub.StopOptions;
import io.processhub.StoredPage;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.times;

/**
 * Tests for the examples about processes, their life cycle, reminders, errors and
 * threads.
 */
@ProcessHubTest(properties = { "processhub.cluster.labels.site=north", "processhub.messages.propagate=tenant",
		"logging.level.io.processhub.examples.parking=info" })
class ParkingTests {

	@Autowired
	private ManualTime time;

	@Autowired
	private ProcessHubTester tester;

	@MockitoBean
	private Devices devices;

	@MockitoBean
	private Mailer mailer;

	@MockitoBean
	private VehicleRegister register;

	@Test
	void garageCountsFreeSpaces(@Autowired ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("garage-north", "garage", 200)).join().orThrow();
		Garage garage = hub.client(Garage.class, "garage-north");
		int free = garage.enter("B-AB 123"); // 199
		assertThat(free).isEqualTo(199);
		garage.leave("B-AB 123");
		assertThat(garage.enter("M-XY 9")).isEqualTo(199);
		hub.stop("garage-north").join().orThrow();
		assertThat(hub.contains("garage-north")).isFalse();
	}

	@Test
	void signHandlesMessageObjects(@Autowired ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("sign-1", "sign")).join().orThrow();
		hub.send("sign-1", new Sign.Show("Open"));
		String text = hub.call("sign-1", new Sign.GetText(), String.class).join(); // Open
		assertThat(text).isEqualTo("Open");
	}

	@Test
	void ventilationIsSwitchedOffByAStopButNotByAMigration(@Autowired ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("fan", "ventilation")).join().orThrow();
		migrate(hub, "fan");
		then(this.devices).should(times(2)).powerOn("fan");
		then(this.devices).shouldHaveNoMoreInteractions();
		assertThat(hub.lookup("fan").orElseThrow().shutdownTimeout()).hasSeconds(10);
		hub.stop("fan").join().orThrow();
		then(this.devices).should().powerOff("fan");
	}

	@Test
	void cameraRunsUntilItIsInterrupted(@Autowired ProcessHubOperations hub) throws InterruptedException {
		BlockingQueue<String> plates = new LinkedBlockingQueue<>(List.of("M-XY 9"));
		given(this.devices.awaitPlate("camera-1")).willAnswer((invocation) -> plates.take());
		hub.start(ProcessSpec.of("sign-1", "sign")).join().orThrow();
		hub.start(ProcessSpec.of("camera-1", "camera")).join().orThrow();
		await().untilAsserted(() -> assertThat(signText(hub)).isEqualTo("Welcome, M-XY 9"));
		assertThat(hub.stop("camera-1").join().stopped()).containsExactly("camera-1");
	}

	@Test
	void ticketIsPassivatedAndDeletesItself(@Autowired ProcessHubOperations hub) {
		Optional<Ticket> existing = hub.clientIfPresent(Ticket.class, "ticket-7");
		assertThat(existing).isEmpty();
		int paid = hub.client(Ticket.class, "ticket-7").pay(250);
		assertThat(paid).isEqualTo(250);
		this.time.advance(Duration.ofMinutes(20));
		assertThat(hub.lookup("ticket-7")).isEmpty();
		StoredQuery query = StoredQuery.all().withIdPrefix("ticket-").withAsleep(true);
		List<StoredProcessInfo> passivated = new ArrayList<>();
		String cursor = null;
		do {
			StoredPage<StoredProcessInfo> page = hub.stored(query.after(cursor)).join();
			passivated.addAll(page.items());
			cursor = page.next();
		}
		while (cursor != null);
		Optional<String> json = hub.storedState("ticket-7").join();
		assertThat(passivated).extracting(StoredProcessInfo::id).containsExactly("ticket-7");
		assertThat(json.orElseThrow()).contains("250");
		Ticket ticket = hub.clientIfPresent(Ticket.class, "ticket-7").orElseThrow();
		assertThat(ticket.pay(50)).isEqualTo(300);
		Optional<StateInfo> saved = hub.stateInfo("ticket-7").join();
		assertThat(saved.orElseThrow().size()).isPositive();
		ticket.discard();
		this.time.advance(Duration.ofSeconds(1));
		assertThat(hub.clientIfPresent(Ticket.class, "ticket-7")).isEmpty();
		assertThat(ticket.pay(10)).isEqualTo(10);
	}

	@Test
	void firstCallStartsTheProcess(@Autowired ProcessHubOperations hub) {
		Garage garage = hub.client(Garage.class, ProcessSpec.of("garage-south", "garage", 80));
		int free = garage.enter("B-AB 123"); // 79
		assertThat(free).isEqualTo(79);
		hub.reset("garage-south").join();
		assertThat(garage.enter("M-XY 9")).isEqualTo(79);
	}

	@Test
	void declaredProcessesCanBeFound(@Autowired ProcessHubOperations hub) {
		ProcessSpec north = ProcessSpec.of("garage-north", "garage", 200);
		ProcessSpec south = ProcessSpec.of("garage-south", "garage", 80);
		hub.ensure("garages", List.of(north, south)).join().orThrow();
		hub.updateMetadata("garage-north", Map.of("city", "Berlin")).join();

		Optional<ProcessInfo> garage = hub.lookup("garage-north");
		Collection<ProcessInfo> garages = hub.findByTag("garages");
		Collection<ProcessInfo> inBerlin = hub.findByMetadata("city", "Berlin");
		Collection<ProcessInfo> withCity = hub.findByMetadata("city");
		Collection<ProcessInfo> onThisNode = hub.localProcesses();
		assertThat(garage).isPresent();
		assertThat(garages).hasSize(2);
		assertThat(inBerlin).extracting(ProcessInfo::id).containsExactly("garage-north");
		assertThat(withCity).extracting(ProcessInfo::id).containsExactly("garage-north");
		assertThat(onThisNode).extracting(ProcessInfo::id).contains("garage-north", "garage-south");
	}

	@Test
	void optionsAllowARepeatedStart(@Autowired ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("sign-1", "sign")).join().orThrow();
		StartOptions options = StartOptions.defaults().withTimeout(Duration.ofSeconds(30)).withCheckExisting(false);
		hub.start(List.of(ProcessSpec.of("sign-1", "sign")), options).join().orThrow();
		hub.stop(List.of("sign-1"), StopOptions.defaults().withTimeout(Duration.ofMinutes(1))).join().orThrow();
		assertThat(hub.contains("sign-1")).isFalse();
	}

	@Test
	void onlyAnUnconfirmedReservationExpires(@Autowired ProcessHubOperations hub) {
		hub.call("reservation-1", new Reservation.Hold()).join();
		hub.call("reservation-2", new Reservation.Hold()).join();
		hub.call("reservation-1", new Reservation.Confirm()).join();
		this.time.advance(Duration.ofMinutes(31));
		assertThat(hub.call("reservation-1", new Reservation.Confirm(), Boolean.class).join()).isTrue();
		assertThat(hub.call("reservation-2", new Reservation.Confirm(), Boolean.class).join()).isFalse();
	}

	@Test
	void permitRemindersFollowTheirSchedulesAfterAFailover(@Autowired ProcessHubOperations hub) {
		Instant end = Instant.ofEpochMilli(this.time.currentTimeMillis()).plus(Duration.ofDays(40));
		Map<String, Instant> due = hub.<Map<String, Instant>>call("permit-1", new Permit.Issue(end)).join();
		assertThat(due).containsOnlyKeys("renewal", "invoice", "news").containsEntry("renewal", end);
		migrate(hub, "permit-1").kill();
		this.time.advance(Duration.between(this.time.clock().instant(), due.get("news")).plusDays(61));
		then(this.mailer).should().send("permit-1", "renewal");
		then(this.mailer).should(times(2)).send("permit-1", "invoice");
		then(this.mailer).should(times(9)).send("permit-1", "news");
	}

	@Test
	void sensorKeepsItsTimersAfterAnException(@Autowired ProcessHubOperations hub) {
		willThrow(new IllegalStateException("Unreachable")).given(this.devices).ping("sensor-1");
		hub.start(ProcessSpec.of("sensor-1", "sensor")).join().orThrow();
		this.time.advance(Duration.ofSeconds(62));
		then(this.devices).should(times(13)).ping("sensor-1");
		then(this.devices).should(times(2)).measure("sensor-1");
	}

	@Test
	void barrierCancelsItsEarlierTimer(@Autowired ProcessHubOperations hub) {
		for (int i = 0; i < 2; i++) {
			hub.call("barrier-1", new Barrier.Open()).join();
			this.time.advance(Duration.ofSeconds(6));
		}
		then(this.devices).should(times(0)).close("barrier-1");
		this.time.advance(Duration.ofSeconds(6));
		then(this.devices).should().close("barrier-1");
	}

	@Test
	void fullGarageRejectsACar(@Autowired ProcessHubOperations hub) {
		Garage garage = hub.client(Garage.class, ProcessSpec.of("garage-tiny", "garage", 1));
		garage.enter("B-AB 123");

		assertThatIllegalStateException().isThrownBy(() -> garage.enter("M-XY 9")).withMessage("garage-tiny is full");

		garage.leave("B-AB 123");
		assertThat(garage.enter("M-XY 9")).isZero();
	}

	@Test
	void tillDiscardsTheChangesOfAFailedCall(@Autowired ProcessHubOperations hub) {
		hub.call("till-1", new Till.Insert(List.of(100))).join();
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> hub.call("till-1", new Till.Insert(List.of(50, -1))).join())
			.withCauseInstanceOf(ProcessCallException.class)
			.withRootCauseInstanceOf(IllegalArgumentException.class);
		assertThat(hub.call("till-1", new Till.Insert(List.of()), Integer.class).join()).isEqualTo(100);
	}

	@Test
	void tillAppliesARetriedCallOnce(@Autowired ProcessHubOperations hub) {
		ProcessReference till = hub.reference("till-2").withIdempotencyKey("payment-17");
		int first = till.call(new Till.Insert(List.of(50)), Integer.class).join();
		int retried = till.call(new Till.Insert(List.of(50)), Integer.class).join();
		assertThat(retried).isEqualTo(first).isEqualTo(50);
	}

	@Test
	void inspectorRepliesWithTheResultOfTheLookup(@Autowired ProcessHubOperations hub) {
		given(this.register.findOwner("fast")).willReturn(CompletableFuture.completedFuture("Anna"));
		assertThat(hub.call("inspector-1", new Inspector.FindOwner("fast"), String.class).join()).isEqualTo("Anna");
	}

	@Test
	void turnstileCounts(@Autowired ProcessHubOperations hub) {
		hub.call("turnstile-1", new Turnstile.Pass()).join();
		assertThat(hub.call("turnstile-1", new Turnstile.Pass(), Long.class).join()).isEqualTo(2);
	}

	@Test
	void chargerHasItsArgumentAndTag(@Autowired ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("charger-1", "charger", new Charger.Settings(22))).join().orThrow();
		assertThat(hub.call("charger-1", new Charger.GetPower(), Integer.class).join()).isEqualTo(22);
		assertThat(hub.findByTag("chargers")).hasSize(1);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void probeLogsItsContext(@Autowired ProcessHubOperations hub, CapturedOutput output) {
		hub.start(ProcessSpec.of("p", "probe", 7).withTag("t").withMetadata(Map.of("k", "v"))).join().orThrow();
		TestHubNode second = migrate(hub, "p");
		assertThat(output)
			.contains("id=p type=probe hub=default", "argument=7 tag=t metadata={k=v}",
					"node=second role=ACTIVE epoch=")
			.doesNotContain("Failed over without state");
		second.kill();
		assertThat(output).contains("Came from second", "Failed over without state");
	}

	@Test
	void mailingHandlesEachStepWithTheTenantOfTheSender(@Autowired ProcessHubOperations hub) {
		List<String> tenants = new CopyOnWriteArrayList<>();
		willAnswer((invocation) -> tenants.add(MDC.get("tenant") + " " + MDC.get("processId"))).given(this.mailer)
			.send("ben", "news");
		MDC.put("tenant", "acme");
		try {
			hub.send("mailing-acme-1", new Mailing.Remaining(List.of("anna", "ben")));
		}
		finally {
			MDC.remove("tenant");
		}
		this.time.advance(Duration.ofSeconds(1));
		then(this.mailer).should().send("anna", "news");
		assertThat(tenants).containsExactly("acme mailing-acme-1");
	}

	@Test
	void tenantsHaveSeparateTickets(@Autowired ProcessHubOperations hub) {
		TenantTickets tickets = new TenantTickets(hub);
		tickets.pay("acme", 7, 100);
		assertThat(tickets.pay("acme2", 7, 50)).isEqualTo(50);
		assertThat(tickets.firstPage("acme").items()).extracting(StoredProcessInfo::id)
			.containsExactly("ticket-acme-7");
		assertThatIllegalArgumentException().isThrownBy(() -> tickets.firstPage("acme-eu"));
	}

	private TestHubNode migrate(ProcessHubOperations hub, String id) {
		TestHubNode second = this.tester.startNode("second");
		hub.move(id, "second").join();
		this.tester.awaitQuiet();
		return second;
	}

	private static String signText(ProcessHubOperations hub) {
		return hub.call("sign-1", new Sign.GetText(), String.class).join();
	}

}
