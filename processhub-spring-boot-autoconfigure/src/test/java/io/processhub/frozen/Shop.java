/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.frozen;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import reactor.core.publisher.Flux;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.annotation.Redelivery;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;
import io.processhub.process.RequestOptions;

/**
 * The application that wrote each {@link FrozenDatabase}. Its processes log the steps and
 * the outcomes that they handle, and a {@link Script} decides what else a step does.
 */
@Configuration(proxyBeanMethods = false)
@Import({ Shop.Order.class, Shop.Account.class, Shop.Session.class, Shop.Desk.class, Shop.Office.class,
		Shop.ArchivedOrder.class, Shop.Shipment.class })
class Shop {

	/**
	 * A retention or delay that does not end in the lifetime of the tests.
	 */
	static final String CENTURY = "36500d";

	@Bean
	Tasks tasks(Script script) {
		return new Tasks(script);
	}

	/**
	 * The part of the application that differs between the writer of a database and the
	 * tests. The writer made requests, set reminders, threw exceptions and blocked here.
	 */
	interface Script {

		void onStep(String name, ProcessContext context);

		void onTask(String name);

		default void onOutcome(ProcessContext context) {
		}

	}

	interface Till {

		void pay(String reason, BigDecimal euros);

	}

	abstract static class Workflow implements Till {

		@ProcessState
		private final List<String> log = new ArrayList<>();

		@Autowired
		@SuppressWarnings("NullAway.Init")
		private Script script;

		@OnMessage
		@Redelivery(noRetryFor = Declined.class)
		Receipt on(Step step, ProcessContext context) {
			String tenant = MDC.get("tenant");
			this.log.add(step.name() + ((tenant != null) ? " for " + tenant : ""));
			this.script.onStep(step.name(), context);
			return new Receipt(step.name(), this.log.size());
		}

		@OnMessage
		@Redelivery(noRetryFor = Declined.class)
		void on(Notice notice, ProcessContext context) {
			on(new Step(notice.name()), context);
		}

		@Override
		public void pay(String reason, BigDecimal euros) {
			this.log.add(reason + " " + euros);
		}

		@OnMessage(readOnly = true)
		Status on(GetStatus query, ProcessContext context) {
			return new Status(List.copyOf(this.log), new TreeMap<>(context.reminders()), context.openRequests(),
					(Address) context.argument());
		}

		@OnReply
		void onReply(Request request, Receipt receipt, ProcessContext context) {
			logOutcome(request.name() + ": reply " + receipt.name(), context);
		}

		@OnReply
		void onReply(Notice notice, ProcessContext context) {
			logOutcome(notice.name() + ": reply", context);
		}

		@OnReply
		void onReply(Export export, ProcessContext context) {
			logOutcome(export.name() + ": end of stream", context);
		}

		@OnFailure
		void onFailure(Request request, RequestFailure failure, ProcessContext context) {
			logOutcome(request.name() + ":" + (failure.isCausedBy(Declined.class) ? " declined" : "")
					+ (failure.isCancelled() ? " cancelled" : "") + (failure.isOutcomeUnknown() ? " unknown" : ""),
					context);
		}

		private void logOutcome(String text, ProcessContext context) {
			this.script.onOutcome(context);
			this.log.add(text);
		}

	}

	@HubProcess(value = "order", onDemand = "order-*", idle = "1s", expireAfter = CENTURY, durable = Durability.STORE,
			atomic = true, journal = CENTURY, journalContents = true, stateVersion = 2)
	static class Order extends Workflow {

	}

	@HubProcess(value = "account", onDemand = "account-*", idle = "1h", durable = Durability.STORE, atomic = true)
	static class Account extends Workflow {

	}

	@HubProcess(value = "session", onDemand = "session-*", idle = "1s", expireAfter = "1m", durable = Durability.STORE,
			atomic = true)
	static class Session extends Workflow {

	}

	@HubProcess(value = "office", id = "office", durable = Durability.STORE, atomic = true)
	static class Office extends Workflow {

	}

	@HubProcess(value = "archived-order", hub = "archive", onDemand = "order-*", idle = "1s",
			durable = Durability.STORE, atomic = true)
	static class ArchivedOrder extends Workflow {

	}

	/**
	 * Does not start on demand, so the messages to a desk wait until it is started.
	 */
	@HubProcess(value = "desk", argumentType = Address.class, durable = Durability.STORE, atomic = false)
	static class Desk extends Workflow {

		@OnMessage
		int pack(Parcel parcel) {
			return parcel.number();
		}

	}

	/**
	 * Sends each tenth parcel to one desk, and the others to a second desk. The request
	 * for each hundredth parcel times out unless that second desk is running.
	 */
	@HubProcess(value = "shipment", onDemand = "shipment-*", idle = "1s", durable = Durability.STORE, atomic = true,
			stateVersion = 3)
	static class Shipment {

		static final int PARCELS = 1200;

		@ProcessState
		private Totals totals = new Totals(0, 0, 0, 0);

		@OnMessage
		void ship(Step step, ProcessContext context) {
			for (int number = 1; number <= PARCELS; number++) {
				if (number % 100 == 1) {
					context.request("desk-south", new Parcel(number),
							RequestOptions.named("urgent").timeout(Duration.ofSeconds(1)));
				}
				else {
					context.request((number % 10 == 0) ? "desk-north" : "desk-south", new Parcel(number));
				}
			}
		}

		@OnMessage(readOnly = true)
		Totals totals(GetStatus query, ProcessContext context) {
			return new Totals(this.totals.replies(), this.totals.sum(), this.totals.failures(), context.openRequests());
		}

		@OnReply
		void packed(Parcel parcel, Integer number, ProcessContext context) {
			this.totals = new Totals(this.totals.replies() + 1, this.totals.sum() + number, this.totals.failures(),
					context.openRequests());
			if (this.totals.replies() == PARCELS) {
				context.complete(this.totals);
			}
		}

		@OnFailure
		void notPacked(Parcel parcel, ProcessContext context) {
			this.totals = new Totals(this.totals.replies(), this.totals.sum(), this.totals.failures() + 1,
					context.openRequests());
		}

	}

	static class Tasks {

		private final Script script;

		Tasks(Script script) {
			this.script = script;
		}

		@HubTask(name = "charge")
		@Redelivery(noRetryFor = Declined.class)
		Receipt charge(Charge charge) {
			this.script.onTask(charge.name());
			return new Receipt(charge.name(), 0);
		}

		@HubTask(name = "invoice")
		@Redelivery(initialDelay = CENTURY, maxDelay = CENTURY)
		Receipt invoice(Invoice invoice) {
			this.script.onTask(invoice.name());
			return new Receipt(invoice.name(), 0);
		}

		@HubTask(name = "mail", per = "#mail.tenant", concurrency = "1")
		void mail(Mail mail) {
			this.script.onTask(mail.name());
		}

		@HubTask(name = "export")
		Flux<String> export(Export export) {
			return Flux.just(export.name());
		}

	}

	/**
	 * A request whose reply is a {@link Receipt}, and whose failure has a handler.
	 */
	interface Request {

		String name();

	}

	record Step(String name) implements Request {
	}

	record Charge(String name) implements Request {
	}

	record Invoice(String name) implements Request {
	}

	record Notice(String name) {
	}

	record Mail(String tenant, String name) {
	}

	record Export(String name) {
	}

	record Parcel(int number) {
	}

	record Receipt(String name, int number) {
	}

	record Totals(int replies, int sum, int failures, int openRequests) {
	}

	record Address(String city, int floor) {
	}

	record GetStatus() {
	}

	record Status(List<String> log, Map<String, Instant> reminders, int openRequests, @Nullable Address address) {
	}

	static class Declined extends RuntimeException {

		private static final long serialVersionUID = 1;

		Declined(String message) {
			super(message);
		}

	}

}
