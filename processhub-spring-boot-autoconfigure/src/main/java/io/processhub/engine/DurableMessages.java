/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.concurrent.CompletionStage;

import io.processhub.diagnostics.DeadLetters;
import io.processhub.engine.backlog.MessageBacklog;
import io.processhub.engine.backlog.MessageGroups;
import io.processhub.engine.backlog.UnhandledMessageCheck;
import io.processhub.engine.messages.AbsentRecipients;
import io.processhub.engine.messages.CallReplies;
import io.processhub.engine.messages.DurableSender;
import io.processhub.engine.messages.LostRuns;
import io.processhub.engine.messages.MessageDeletions;
import io.processhub.engine.messages.MessageNotifier;
import io.processhub.engine.messages.MessagePoller;
import io.processhub.engine.messages.MessageReader;
import io.processhub.engine.messages.MessageResults;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.messages.MessageWriter;
import io.processhub.engine.messages.ProcessEraser;
import io.processhub.engine.messages.ProcessResults;
import io.processhub.engine.messages.RequestSender;
import io.processhub.engine.messages.WorkflowMessages;
import io.processhub.engine.tasks.TaskDispatcher;
import io.processhub.engine.view.Cluster;

/**
 * The components that handle the durable messages of a hub on this node, from the start
 * of the hub to its stop.
 *
 * @param table gives asynchronous access to the messages in the store
 * @param sender sends messages
 * @param writer commits the messages that belong to neither a transaction nor a state
 * @param reader delivers messages to the processes of this node
 * @param results records the outcomes of deliveries
 * @param poller finds the messages for which no notification has arrived
 * @param backlog lists, redrives and drops unhandled messages
 * @param groups counts unhandled messages by status and error
 */
record DurableMessages(MessageTable table, CallReplies callReplies, WorkflowMessages workflows, DurableSender sender,
		MessageWriter writer, MessageReader reader, MessageResults results, MessagePoller poller,
		MessageBacklog backlog, ProcessResults processResults, MessageGroups groups, DeadLetters deadLetters,
		MessageNotifier notifier, RequestSender requests, TaskDispatcher tasks, UnhandledMessageCheck check,
		ProcessEraser eraser, AbsentRecipients absent, MessageDeletions deletions, LostRuns lostRuns) {

	void start() {
		this.tasks.start();
		this.lostRuns.onPossibleCrash();
		this.poller.start();
		this.check.start();
	}

	void clusterChanged(Cluster before, Cluster after) {
		this.lostRuns.clusterChanged(before, after);
		this.tasks.clusterChanged(before, after);
		this.processResults.clusterChanged(before, after);
	}

	/**
	 * Discard what this node has cached of a database that has lost commits.
	 */
	void onCommitsLost() {
		this.deletions.clearTombstones();
		this.tasks.pauses().invalidate();
	}

	/**
	 * Begin the shutdown.
	 * @return a stage that completes when the tasks of this node have ended
	 */
	CompletionStage<Void> shutDown() {
		this.reader.cancelRecords();
		return this.tasks.shutDown();
	}

	/**
	 * Write the pending changes to the store: add the messages that this node has sent,
	 * and remove those that it has handled.
	 * @return a stage that completes when the writes have succeeded or failed permanently
	 */
	CompletionStage<Void> flush() {
		return this.writer.flush((locked) -> true).thenCompose((stored) -> this.results.flush());
	}

	void close() {
		this.table.close();
		this.writer.close();
		this.processResults.waiters().close();
	}

}
