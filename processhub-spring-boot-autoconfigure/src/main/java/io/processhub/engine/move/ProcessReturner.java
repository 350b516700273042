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
import io.processhub.engine.records.Synchronizer;
import io.processhub.logging.ErrorText;
import io.processhub.registry.RegistryChange;
import io.processhub.state.UnreadableStateException;

/**
 * Returns processes that this node cannot run to the node that they came from.
 */
public final class ProcessReturner {

	private final Synchronizer synchronizer;

	public ProcessReturner(Synchronizer synchronizer) {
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
		return this.synchronizer.commit(assignments, (commit) -> {
			Map<String, String> back = new HashMap<>();
			for (String id : commit.replies().keySet()) {
				ProcessRecord current = commit.acceptedOrRefresh(id);
				Throwable failure = failures.get(ReplicaId.process(id));
				if (current != null && failure != null) {
					commit.publish(RegistryChange.of(current));
					back.put(ReplicaId.process(id), (failure instanceof UnreadableStateException)
							? ErrorText.message(failure) : ErrorText.of(failure));
				}
			}
			return new ReturnedProcesses(back, UnreadableStateException.filter(failures).keySet());
		});
	}

}
