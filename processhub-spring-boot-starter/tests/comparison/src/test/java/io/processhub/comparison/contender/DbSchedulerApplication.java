/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.comparison.load.LoadContext;
import io.processhub.comparison.load.TaskLoads;
import io.processhub.comparison.load.Tasks;

import static com.github.kagkarlsson.scheduler.task.helper.Tasks.oneTime;

/**
 * Tasks in db-scheduler, tuned for throughput: the scheduler polls every 100 ms, and
 * locks and fetches a batch with one statement.
 */
@ImportAutoConfiguration(DataSourceAutoConfiguration.class)
@Import({ LoadContext.class, TaskLoads.class })
class DbSchedulerApplication implements Tasks {

	private static final String SCHEMA = """
			CREATE TABLE scheduled_tasks (
				task_name TEXT, task_instance TEXT, task_data BYTEA, priority SMALLINT, version BIGINT NOT NULL,
				execution_time TIMESTAMPTZ NOT NULL, picked BOOLEAN NOT NULL, picked_by TEXT, last_heartbeat TIMESTAMPTZ,
				last_success TIMESTAMPTZ, last_failure TIMESTAMPTZ, consecutive_failures INT,
				PRIMARY KEY (task_name, task_instance));
			CREATE INDEX ON scheduled_tasks (execution_time);
			CREATE INDEX ON scheduled_tasks (last_heartbeat)""";

	private final OneTimeTask<Integer> task;

	private final Scheduler scheduler;

	private volatile IntConsumer body;

	DbSchedulerApplication(DataSource dataSource) {
		new JdbcTemplate(dataSource).execute(SCHEMA);
		this.task = oneTime("job", Integer.class).execute((instance, context) -> this.body.accept(instance.getData()));
		this.scheduler = Scheduler.create(dataSource, this.task)
			.schedulerName(new SchedulerName.Fixed("comparison"))
			.threads(CONCURRENCY)
			.pollingInterval(Duration.ofMillis(100))
			.pollUsingLockAndFetch(4, 20)
			.build();
		this.scheduler.start();
	}

	@Override
	public void onExecution(IntConsumer body) {
		this.body = body;
	}

	@Override
	public void submit(List<Job> jobs) {
		List<TaskInstance<?>> instances = new ArrayList<>();
		jobs.forEach((job) -> instances.add(this.task.instance(Integer.toString(job.number()), job.number())));
		this.scheduler.scheduleBatch(instances, Instant.now());
	}

	@Override
	public String backlogQuery() {
		return "SELECT COUNT(*) FROM scheduled_tasks";
	}

}
