/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

/**
 * An append-only list. Its replies name the node and the epoch of the instance, to help
 * with the analysis of a violation.
 */
abstract class ListProcess {

	@ProcessState
	private final List<Long> values = new ArrayList<>();

	@OnMessage
	String append(Append append, ProcessContext context) {
		this.values.add(append.value());
		return (this.values.size() - 1) + " " + instance(context);
	}

	@OnMessage
	String read(Read read, ProcessContext context) {
		return summary(context);
	}

	@OnMessage(readOnly = true)
	String peek(Peek peek, ProcessContext context) {
		return summary(context);
	}

	@OnMessage
	String content(Content content) {
		return this.values.toString();
	}

	private String summary(ProcessContext context) {
		return this.values.size() + " " + ListHistory.digest(this.values) + " " + instance(context);
	}

	private static String instance(ProcessContext context) {
		return "on " + context.node().name() + " epoch " + context.epoch();
	}

	record Append(long value) {

	}

	record Read() {

	}

	record Peek() {

	}

	record Content() {

	}

	@HubProcess(value = "cluster-list", onDemand = "cluster-list-*", durable = Durability.CLUSTER)
	static class InCluster extends ListProcess {

	}

	@HubProcess(value = "store-list", onDemand = "store-list-*", durable = Durability.STORE)
	static class InStore extends ListProcess {

	}

	@HubProcess(value = "idle-list", onDemand = "idle-list-*", durable = Durability.STORE, idle = "1s")
	static class Passivating extends ListProcess {

	}

	/**
	 * The process of a {@link LedgerWorkload}.
	 */
	@HubProcess(value = "ledger", onDemand = "ledger-*", durable = Durability.STORE)
	static class WithLedger extends ListProcess {

		private final JdbcClient jdbc;

		WithLedger(DataSource dataSource) {
			this.jdbc = JdbcClient.create(dataSource);
		}

		@Override
		@OnMessage
		@Transactional
		String append(Append append, ProcessContext context) {
			this.jdbc.sql("INSERT INTO LEDGER VALUES (?, ?)").params(context.id(), append.value()).update();
			return super.append(append, context);
		}

	}

}
