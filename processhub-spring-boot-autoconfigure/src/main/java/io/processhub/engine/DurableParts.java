/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import io.processhub.engine.backlog.DeadLetterService;
import io.processhub.engine.backlog.MessageBacklog;
import io.processhub.engine.backlog.MessageGroups;
import io.processhub.engine.backlog.UnhandledMessageCheck;
import io.processhub.engine.events.Observer;
import io.processhub.engine.lifecycle.BatchingProcessCreator;
import io.processhub.engine.lifecycle.SpecReader;
import io.processhub.engine.messages.AbsentRecipients;
import io.processhub.engine.messages.CallReplies;
import io.processhub.engine.messages.CommitReads;
import io.processhub.engine.messages.DurableSender;
import io.processhub.engine.messages.Journals;
import io.processhub.engine.messages.LostRuns;
import io.processhub.engine.messages.MessageDeletions;
import io.processhub.engine.messages.MessageNotifier;
import io.processhub.engine.messages.MessagePoller;
import io.processhub.engine.messages.MessageReader;
import io.processhub.engine.messages.MessageReplacements;
import io.processhub.engine.messages.MessageResults;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.messages.MessageWriter;
import io.processhub.engine.messages.ProcessEraser;
import io.processhub.engine.messages.ProcessResults;
import io.processhub.engine.messages.RequestSender;
import io.processhub.engine.messages.ResultAnnouncer;
import io.processhub.engine.messages.ResultWaiters;
import io.processhub.engine.messages.WorkflowMessages;
import io.processhub.engine.routing.ProcessCreator;
import io.processhub.engine.rows.StoreRequests;
import io.processhub.engine.rows.UnfinishedStops;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.tasks.TaskCluster;
import io.processhub.engine.tasks.TaskDispatcher;
import io.processhub.engine.tasks.TaskEnvironment;

/**
 * Creates and wires the components for durable messages, requests and tasks.
 */
final class DurableParts {

	private DurableParts() {
	}

	static DurableMessages create(HubParts hub, HubEngineStore store, MessageTable table, StoreRequests requests,
			NodeReadiness readiness, SpecReader specs, Observer observer) {
		HubContext context = hub.context;
		HubEnginePorts ports = hub.ports;
		MessageDeletions deletions = new MessageDeletions(context, table, hub.nodes, hub.requests);
		Journals journals = new Journals(context, hub.calls.journaled(), store.store().journal(), table);
		WorkflowMessages messages = new WorkflowMessages(context, table, deletions, journals,
				() -> hub.messages().notifier());
		MessageWriter writer = new MessageWriter(context, table);
		MessageResults results = new MessageResults(context, messages, writer, ports.monitor(),
				(id, epoch) -> hub.lostCommits.stopIfBehind(store.store(), id, epoch));
		LostRuns lostRuns = new LostRuns(context, table, hub.nodes, () -> hub.messages().tasks().advanceAll());
		TaskDispatcher tasks = new TaskDispatcher(
				new TaskEnvironment(context, hub.supervisor, messages, results, store.tasks(), ports.propagation(),
						ports.observations(), ports.memory(), store.faults(), new ThreadLocal<>(), new ThreadLocal<>()),
				new TaskCluster(hub.nodes, hub.requests, hub.registry, readiness), lostRuns,
				hub.settings.supervisor().shutdownTimeout());
		MessageReader reader = new MessageReader(context, hub.registry, hub.supervisor, hub.busy, readiness, messages,
				results, tasks::onTasksWaiting, ports.memory(), store.faults(), lostRuns);
		AbsentRecipients absent = new AbsentRecipients(context, messages, requests, hub.sleeping, hub.commands, reader);
		ProcessCreator creator = new BatchingProcessCreator(context, readiness, specs, hub.commands::startForMessages,
				hub.sleeping);
		ResultWaiters waiters = new ResultWaiters(context, hub.calls, hub.registry, specs, requests, table);
		MessageNotifier notifier = new MessageNotifier(context, hub.registry, hub.nodes, hub.requests, readiness,
				creator, reader, absent, messages, new CommitReads(hub.supervisor, reader), hub::demand);
		DurableSender sender = new DurableSender(hub.calls, table, writer, notifier,
				new MessageReplacements(messages, tasks::currentMessageId), specs, observer, ports.propagation(),
				ports.scheduler(), hub.settings.callTimeout());
		MessageBacklog backlog = new MessageBacklog(messages, notifier);
		MessageGroups groups = new MessageGroups(context, table, notifier);
		return new DurableMessages(table, new CallReplies(context, table, ports.codec()), messages, sender, writer,
				reader, results, new MessagePoller(context, hub.nodes, readiness, messages, notifier), backlog,
				new ProcessResults(context, messages, waiters,
						new ResultAnnouncer(context, hub.nodes, hub.requests, waiters)),
				groups,
				new DeadLetterService(context, table, backlog, () -> hub.nodes.cluster().quorum(), groups::forget),
				notifier, new RequestSender(context, sender, messages, notifier), tasks,
				new UnhandledMessageCheck(context, hub.registry, messages),
				new ProcessEraser(messages, writer, hub.commands, specs, hub.journalCleaner,
						new UnfinishedStops(context, hub.rowLookup, hub.stored)),
				absent, deletions, lostRuns);
	}

}
