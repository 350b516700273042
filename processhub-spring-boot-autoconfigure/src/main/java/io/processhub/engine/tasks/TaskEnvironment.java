/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.messages.MessageResults;
import io.processhub.engine.messages.WorkflowMessages;
import io.processhub.engine.support.HubContext;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.supervisor.CommitFaults;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.TransactionListener;

/**
 * The collaborators that all tasks of a hub share on this node.
 *
 * @param executor provides a thread for each running task
 * @param current the task whose method is running on the calling thread
 * @param currentMessageId the message id of the task whose method, coroutine or
 * subscription is running on the calling thread
 */
public record TaskEnvironment(HubContext context, ProcessSupervisor supervisor, WorkflowMessages messages,
		MessageResults results, Executor executor, Propagation propagation, HubObservations observations,
		MemoryBudget memory, CommitFaults faults, ThreadLocal<@Nullable TransactionListener> current,
		ThreadLocal<@Nullable Long> currentMessageId) {
}
