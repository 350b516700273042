/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.lifecycle.ReturnedProcesses;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.logging.ErrorText;
import io.processhub.registry.RegistryChange;
import io.processhub.state.UnreadableStateException;

/**
 * Returns processes that this node cannot run to the node that they came from.
 *
 * @since 0.1.0
 */
public final class ProcessReturner {

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	public ProcessReturner(DirectoryClient directory, Synchronizer synchronizer) {
		this.directory = directory;
		this.synchronizer = synchronizer;
	}

	/**
	 * Assign the processes that failed to start back to their previous node.
	 * @param node the id of the previous node
	 * @param records the records that assign the processes to this node
	 * @param failures the start failures by process id
	 * @return the processes that the directory has reassigned
	 */
	CompletionStage<ReturnedProcesses> returnTo(String node, Collection<ProcessRecord> records,
			Map<String, Throwable> failures) {
		List<SlotOperation> assignments = new ArrayList<>();
		for (ProcessRecord record : records) {
			if (failures.containsKey(record.process())) {
				assignments.add(new SlotOperation.Assign(record.id(), record.epoch(), node,
						HandoverRequest.returnToken(record.token()), null));
			}
		}
		if (assignments.isEmpty()) {
			return CompletableFuture.completedStage(ReturnedProcesses.NONE);
		}
		return this.directory.change(assignments).thenApply((replies) -> {
			Map<String, String> back = new HashMap<>();
			List<RegistryChange> changes = new ArrayList<>();
			replies.forEach((id, reply) -> {
				ProcessRecord current = reply.outcome().present();
				Throwable failure = failures.get(ReplicaId.process(id));
				if (reply.done() && current != null && failure != null) {
					changes.add(RegistryChange.of(current));
					back.put(ReplicaId.process(id), (failure instanceof UnreadableStateException)
							? ErrorText.message(failure) : ErrorText.of(failure));
				}
				else {
					this.synchronizer.learn(id, reply);
				}
			});
			this.synchronizer.applyAndPublish(changes);
			return new ReturnedProcesses(back, UnreadableStateException.filter(failures).keySet());
		});
	}

}
