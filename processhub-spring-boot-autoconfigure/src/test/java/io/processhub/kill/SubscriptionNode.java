/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.IOException;
import java.time.Instant;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.ProcessContext;
import io.processhub.testing.transaction.TransactionConfiguration;

/**
 * A node of {@link SmallHeapTests}.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration({ ConfigurationPropertiesAutoConfiguration.class, ProcessStoreAutoConfiguration.class,
		ProcessHubAutoConfiguration.class })
@Import({ TransactionConfiguration.class, SubscriptionNode.Subscription.class })
final class SubscriptionNode {

	private static final int STATE_SIZE = 200_000;

	private SubscriptionNode() {
	}

	public static void main(String[] args) throws IOException {
		System.setProperty("hazelcast.partition.count", "23");
		NodeConsole.serve(SubscriptionNode.class, args, (context, request) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			return hub.call(request[2], request[1].equals("open") ? new Open(Instant.parse(request[3])) : new Read());
		});
	}

	static String historyOf(String id) {
		return id.repeat(STATE_SIZE / id.length());
	}

	record Open(Instant invoiceAt) {

	}

	record Invoice() {

	}

	record Read() {

	}

	@HubProcess(onDemand = "subscription-*")
	static class Subscription {

		private final JdbcTemplate jdbc;

		@ProcessState
		private String history = "";

		@ProcessState
		private int invoices;

		Subscription(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@OnMessage
		boolean on(Open open, ProcessContext context) {
			if (this.history.isEmpty()) {
				this.history = historyOf(context.id());
				context.remind("invoice", open.invoiceAt(), new Invoice());
			}
			return true;
		}

		@OnMessage
		@Transactional
		void on(Invoice invoice, ProcessContext context) {
			this.invoices++;
			this.jdbc.update("INSERT INTO INVOICE (SUBSCRIPTION) VALUES (?)", context.id());
		}

		@OnMessage(readOnly = true)
		String on(Read read) {
			return this.history.hashCode() + ":" + this.invoices;
		}

	}

}
