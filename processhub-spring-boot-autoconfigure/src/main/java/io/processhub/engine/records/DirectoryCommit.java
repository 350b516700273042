/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.records;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;
import io.processhub.engine.records.DirectoryClient.RecordReply;
import io.processhub.registry.RegistryChange;

/**
 * Holds the directory's replies to a batch of operations, and collects the resulting
 * changes that are to be published to the registries of all nodes. Not thread-safe.
 *
 * @see Synchronizer#commit
 */
public final class DirectoryCommit {

	private final Synchronizer synchronizer;

	private final Map<String, RecordReply> replies;

	private final List<RegistryChange> changes = new ArrayList<>();

	DirectoryCommit(Synchronizer synchronizer, Map<String, RecordReply> replies) {
		this.synchronizer = synchronizer;
		this.replies = replies;
	}

	/**
	 * Return the replies by record id.
	 */
	public Map<String, RecordReply> replies() {
		return this.replies;
	}

	/**
	 * Return a record that the directory has changed, with the state that its next
	 * instance starts with.
	 * @return the record, or {@code null} if the directory has rejected the operation
	 */
	public @Nullable ProcessRecord accepted(String id) {
		RecordReply reply = this.replies.get(id);
		ProcessRecord current = (reply != null && reply.done()) ? reply.outcome().present() : null;
		return (reply != null && current != null) ? current.withHandover(reply.outcome().handover()) : null;
	}

	/**
	 * Return a record as {@link #accepted} does. A rejection shows that the registry of
	 * this node is stale, so the registry is corrected from the reply in that case.
	 */
	public @Nullable ProcessRecord acceptedOrRefresh(String id) {
		ProcessRecord accepted = accepted(id);
		RecordReply reply = this.replies.get(id);
		if (accepted == null && reply != null) {
			this.synchronizer.learn(id, reply);
		}
		return accepted;
	}

	/**
	 * Add a change that is applied to the local registry and sent to the other nodes when
	 * the commit ends.
	 */
	public void publish(RegistryChange change) {
		this.changes.add(change);
	}

	/**
	 * Publish the removal of any replica that the given record replaces. When the first
	 * instance (replica 0) of a process is assigned to a node, it replaces the replica
	 * that was on that node. The new assignment itself is not published here, but by the
	 * node that starts the instance.
	 */
	public void publishReplacedReplicas(ProcessRecord primary) {
		this.changes.addAll(this.synchronizer.replacedBy(primary));
	}

	List<RegistryChange> changes() {
		return this.changes;
	}

}
