/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison;

import java.time.Duration;
import java.util.List;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.Assert;
import org.springframework.util.PatternMatchUtils;

import io.processhub.comparison.contender.Contender;
import io.processhub.comparison.load.CartLoads;
import io.processhub.comparison.load.FanOutLoads;
import io.processhub.comparison.load.Load;
import io.processhub.comparison.load.TaskLoads;
import io.processhub.comparison.load.WorkflowLoads;

/**
 * The rows in the order in which they run. The idle node comes first, and the many task
 * queues come last on their node, because queues that expire would disturb later rows.
 */
final class Rows {

	private static final List<Contender> ALONE = List.of(Contender.PROCESSHUB);

	private static final List<Contender> JDBC = List.of(Contender.PROCESSHUB, Contender.JDBC);

	private static final List<Contender> JDBC_AND_PEKKO = List.of(Contender.PROCESSHUB, Contender.JDBC,
			Contender.PEKKO);

	private static final List<Contender> DBOS = List.of(Contender.PROCESSHUB, Contender.DBOS);

	private static final List<Contender> DB_SCHEDULER = List.of(Contender.PROCESSHUB, Contender.DB_SCHEDULER);

	private static final List<Contender> CLUSTER = List.of(Contender.PROCESSHUB_CLUSTER, Contender.JDBC);

	/**
	 * Both contenders have a new JVM, so that earlier rows have warmed up neither.
	 */
	private static final List<Contender> JOURNAL = List.of(Contender.WITH_JOURNAL, Contender.WITHOUT_JOURNAL);

	private static final List<Row> ALL = List.of(
			new Row("idle", "one second of an idle node", Metric.STATEMENTS, 1, DBOS,
					(beans) -> Load.counted(60, () -> Thread.sleep(1000))),
			new Row("cart-64", "change one of 10,000 carts, 64 callers", Metric.THROUGHPUT, 3, JDBC_AND_PEKKO,
					(beans) -> carts(beans).spread(64)),
			new Row("cart-1", "change one of 10,000 carts, 1 caller", Metric.LATENCY, 3, JDBC_AND_PEKKO,
					(beans) -> carts(beans).spread(1)),
			new Row("cart-atomic", "change one of 10,000 atomic carts, 64 callers", Metric.THROUGHPUT, 1, JDBC,
					(beans) -> carts(beans).atomic(64)),
			new Row("cart-hot", "change the same cart, 64 callers", Metric.THROUGHPUT, 1, JDBC_AND_PEKKO,
					(beans) -> carts(beans).hot(64)),
			new Row("cart-transaction", "change a cart and insert a row in one transaction, 64 callers",
					Metric.THROUGHPUT, 3, JDBC, (beans) -> carts(beans).audited(64)),
			new Row("cart-new", "first call to a new cart", Metric.LATENCY, 1, JDBC_AND_PEKKO,
					(beans) -> carts(beans).firstCall()),
			new Row("cart-large", "change a cart of 1 MB", Metric.LATENCY, 1, JDBC, (beans) -> carts(beans).large()),
			new Row("workflow-64", "workflow of three steps, 64 callers", Metric.THROUGHPUT, 5, DBOS,
					(beans) -> workflows(beans).plain(64)),
			new Row("workflow-1", "workflow of three steps, 1 caller", Metric.LATENCY, 5, DBOS,
					(beans) -> workflows(beans).plain(1)),
			new Row("workflow-distant", "workflow of three steps, 1 caller, database 1 ms away", Metric.LATENCY, 0,
					DBOS, (beans) -> workflows(beans).plain(1).withDatabaseDelay(Duration.ofMillis(1))),
			new Row("commits-plain", "workflow without timeouts, 64 callers", Metric.COMMITS, 0, ALONE,
					(beans) -> workflows(beans).plain(64)),
			new Row("commits-timeouts", "workflow with timeouts, 64 callers", Metric.COMMITS, 1, ALONE,
					(beans) -> workflows(beans).withTimeouts(64)),
			new Row("backup-before", "workflow before a backup", Metric.PAGES, 0, DBOS,
					(beans) -> workflows(beans).beforeBackup()),
			new Row("backup-15000", "workflow after 15,000 others during a backup", Metric.PAGES, 0, DBOS,
					(beans) -> workflows(beans).duringBackup(15_000)),
			new Row("fan-out-paced-100", "request in a fan-out of 100, replies one by one", Metric.WAL, 0, ALONE,
					(beans) -> fanOuts(beans).of(100, true)),
			new Row("fan-out-paced-1000", "request in a fan-out of 1,000, replies one by one", Metric.WAL, 0, ALONE,
					(beans) -> fanOuts(beans).of(1000, true)),
			new Row("fan-out-1000", "request in a fan-out of 1,000", Metric.WAL, 0, ALONE,
					(beans) -> fanOuts(beans).of(1000, false)),
			new Row("fan-out-100000", "request in a fan-out of 100,000", Metric.WAL, 0, ALONE,
					(beans) -> fanOuts(beans).of(100_000, false)),
			new Row("tasks-batch", "10,000 empty tasks, submitted at once", Metric.THROUGHPUT, 1, DB_SCHEDULER,
					(beans) -> tasks(beans).batch(10_000, 1)),
			new Row("tasks-single", "2,000 empty tasks, submitted one by one by 8 callers", Metric.THROUGHPUT, 1,
					DB_SCHEDULER, (beans) -> tasks(beans).oneByOne(2000, 8)),
			new Row("keys-10", "10,000 empty tasks with 10 keys", Metric.THROUGHPUT, 0, ALONE,
					(beans) -> tasks(beans).batch(10_000, 10)),
			new Row("keys-10000", "10,000 empty tasks with 10,000 keys", Metric.THROUGHPUT, 0, ALONE,
					(beans) -> tasks(beans).batch(10_000, 10_000)),
			new Row("journal", "with a journal: change one of 10,000 carts, 64 callers", Metric.THROUGHPUT, 5, JOURNAL,
					(beans) -> carts(beans).spread(64)),
			new Row("journal-commits", "with a journal: change one of 10,000 carts, 64 callers", Metric.COMMITS, 0,
					JOURNAL, (beans) -> carts(beans).spread(64)),
			new Row("journal-transaction",
					"with a journal: change a cart and insert a row in one transaction, 64 callers", Metric.THROUGHPUT,
					3, JOURNAL, (beans) -> carts(beans).audited(64)),
			new Row("cluster-64", "three nodes: change one of 10,000 atomic carts, 64 callers", Metric.THROUGHPUT, 10,
					CLUSTER, (beans) -> carts(beans).atomic(64)),
			new Row("cluster-1", "three nodes: change one of 10,000 atomic carts, 1 caller", Metric.LATENCY, 3, CLUSTER,
					(beans) -> carts(beans).atomic(1)));

	private Rows() {
	}

	static Row named(String name) {
		return select(List.of(name)).get(0);
	}

	/**
	 * Return the rows whose name or group matches one of the patterns, which may contain
	 * {@code *}.
	 */
	static List<Row> select(List<String> patterns) {
		for (String pattern : patterns) {
			Assert.isTrue(ALL.stream().anyMatch((row) -> matches(pattern, row)),
					() -> "No row matches '%s'. The rows are %s".formatted(pattern,
							ALL.stream().map(Row::name).toList()));
		}
		return ALL.stream().filter((row) -> patterns.stream().anyMatch((pattern) -> matches(pattern, row))).toList();
	}

	private static boolean matches(String pattern, Row row) {
		return pattern.equals(row.group()) || PatternMatchUtils.simpleMatch(pattern, row.name());
	}

	private static CartLoads carts(BeanFactory beans) {
		return beans.getBean(CartLoads.class);
	}

	private static WorkflowLoads workflows(BeanFactory beans) {
		return beans.getBean(WorkflowLoads.class);
	}

	private static FanOutLoads fanOuts(BeanFactory beans) {
		return beans.getBean(FanOutLoads.class);
	}

	private static TaskLoads tasks(BeanFactory beans) {
		return beans.getBean(TaskLoads.class);
	}

}
