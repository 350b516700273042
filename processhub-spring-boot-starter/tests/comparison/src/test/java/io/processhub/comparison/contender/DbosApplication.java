/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Import;

import io.processhub.comparison.load.LoadContext;
import io.processhub.comparison.load.WorkflowLoads;
import io.processhub.comparison.load.Workflows;

/**
 * Workflows in DBOS Transact with its defaults. The steps run on the thread of the
 * workflow, without a queue or a cluster-wide limit.
 */
@Import({ LoadContext.class, WorkflowLoads.class })
class DbosApplication implements Workflows {

	private final DBOS dbos;

	private final Order order;

	DbosApplication(@Value("${spring.datasource.url}") String url,
			@Value("${spring.datasource.username}") String user) {
		this.dbos = new DBOS(
				DBOSConfig.defaults("comparison").withDatabaseUrl(url).withDbUser(user).withDbPassword("unused"));
		this.order = this.dbos.registerProxy(Order.class, new OrderWorkflow(this.dbos));
		this.dbos.launch();
	}

	@Override
	public long run(String id, long input) {
		return this.dbos.startWorkflow(() -> this.order.place(input), new StartWorkflowOptions(id)).getResult();
	}

	@Override
	public String resultsQuery() {
		return "SELECT SUM(substring(output FROM '[0-9]+')::bigint) FROM dbos.workflow_status WHERE status = 'SUCCESS'";
	}

	public interface Order {

		long place(long input);

	}

	public record OrderWorkflow(DBOS dbos) implements Order {

		@Override
		@Workflow
		public long place(long input) {
			long reserved = this.dbos.runStep(() -> Workflows.step(input), "reserve");
			long charged = this.dbos.runStep(() -> Workflows.step(reserved), "charge");
			return this.dbos.runStep(() -> Workflows.step(charged), "ship");
		}

	}

}
