/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import javax.sql.DataSource;

import tools.jackson.databind.json.JsonMapper;

import org.springframework.jdbc.core.simple.JdbcClient;

import io.processhub.history.Violation.Kind;

/**
 * A {@link ListWorkload} whose lists also insert each value into a table of the
 * application, in the same transaction. Each list must agree with its rows.
 */
final class LedgerWorkload implements Workload {

	private final ListWorkload lists;

	private final Node reader;

	private final JdbcClient jdbc;

	LedgerWorkload(List<Node> nodes, DataSource dataSource, String prefix) {
		this.lists = new ListWorkload(nodes, prefix, 4, Duration.ofMillis(700));
		this.reader = nodes.getFirst();
		this.jdbc = JdbcClient.create(dataSource);
		this.jdbc.sql("CREATE TABLE IF NOT EXISTS LEDGER (LIST TEXT, ENTRY BIGINT)").update();
	}

	@Override
	public List<Client> clients(Node node) {
		return this.lists.clients(node);
	}

	@Override
	public List<Violation> check() {
		List<Violation> violations = this.lists.check();
		return violations.isEmpty() ? ids().stream().flatMap((id) -> check(id).stream()).toList() : violations;
	}

	private List<Violation> check(String id) {
		// An append that has timed out may still take effect between the reads
		List<Long> before = rows(id);
		Operation content = this.reader.ask("content", id);
		if (!content.isAcknowledged()) {
			return List.of(new Violation(Kind.UNAVAILABLE, content.toString()));
		}
		return compare(id, before, List.of(JsonMapper.shared().readValue(content.text(), Long[].class)), rows(id));
	}

	/**
	 * Compare a list with the rows from before and after it was read.
	 */
	static List<Violation> compare(String id, List<Long> before, List<Long> content, List<Long> after) {
		String description = "%s has %s, but its rows have %s".formatted(id, content, after);
		if (Set.copyOf(after).size() < after.size()) {
			return List.of(new Violation(Kind.DUPLICATED, description));
		}
		if (!content.containsAll(before)) {
			return List.of(new Violation(Kind.LOST, description));
		}
		return after.containsAll(content) ? List.of() : List.of(new Violation(Kind.UNEXPECTED, description));
	}

	private List<Long> rows(String id) {
		return this.jdbc.sql("SELECT ENTRY FROM LEDGER WHERE LIST = ?")
			.param(id)
			.query((row, number) -> row.getLong(1))
			.list();
	}

	@Override
	public Collection<String> ids() {
		return this.lists.ids();
	}

}
