/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.processhub.HubNode;
import io.processhub.ProcessError;
import io.processhub.ProcessError.Reason;
import io.processhub.ProcessReference;
import io.processhub.ProcessState;
import io.processhub.StartResult;
import io.processhub.StartResult.Status;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.lifecycle.StartOutcome.AdditionalReplica;
import io.processhub.engine.lifecycle.StartOutcome.Failed;
import io.processhub.engine.lifecycle.StartOutcome.Started;
import io.processhub.engine.routing.MessageSender;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;

/**
 * Builds the {@link StartResult} for the caller of a start, and adds the started
 * processes to the registry.
 */
public final class StartResults {

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final MessageSender sender;

	public StartResults(HubContext context, Registry registry, Nodes nodes, MessageSender sender) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.sender = sender;
	}

	/**
	 * Return the result of a start.
	 * @param stored the requested processes
	 * @param outcomes the outcomes by process id
	 * @param token the token of the request
	 * @param current whether the locations in the outcomes are still valid and may be
	 * added to the registry
	 */
	StartResult of(List<StoredSpec> stored, Map<String, StartOutcome> outcomes, long token, boolean current) {
		Map<String, Map<HubNode, ProcessReference>> started = new LinkedHashMap<>(stored.size() * 2);
		List<ProcessError> errors = new ArrayList<>();
		Map<String, HubNode> nodes = new HashMap<>();
		for (StoredSpec spec : stored) {
			StartOutcome outcome = outcomes.get(spec.id());
			if (outcome instanceof Started success) {
				if (current && !success.existing()) {
					learn(spec, success, token);
				}
				started.put(spec.id(), references(spec.id(), success, nodes));
			}
			else if (outcome instanceof Failed failed) {
				errors.add(failed.error());
			}
			else {
				errors.add(new ProcessError(spec.id(), null, Reason.UNAVAILABLE, "No node reported the outcome"));
			}
		}
		Status status = errors.isEmpty() ? Status.STARTED : started.isEmpty() ? Status.FAILED : Status.PARTIAL;
		return new StartResult(this.context.hubId(), status, started, errors, false, Set.of());
	}

	private void learn(StoredSpec spec, Started started, long token) {
		this.registry.apply(RegistryChange.of(new ProcessRecord(spec, started.node(), token, started.epoch(),
				started.revision(), ProcessState.RUNNING, 0, token, null)));
		for (AdditionalReplica other : started.others()) {
			this.registry.apply(RegistryChange
				.of(new ProcessRecord(spec.withId(ReplicaId.of(spec.id(), other.number())), other.node(), token,
						other.epoch(), other.revision(), ProcessState.RUNNING, 0, other.token(), null)));
		}
	}

	private Map<HubNode, ProcessReference> references(String id, Started started, Map<String, HubNode> nodes) {
		HubNode node = nodes.computeIfAbsent(started.node(), this.nodes::node);
		if (started.others().isEmpty()) {
			return Map.of(node, this.sender.reference(id));
		}
		Map<HubNode, ProcessReference> references = new LinkedHashMap<>();
		references.put(node, this.sender.reference(id, 0));
		for (AdditionalReplica other : started.others()) {
			references.putIfAbsent(nodes.computeIfAbsent(other.node(), this.nodes::node),
					this.sender.reference(id, other.number()));
		}
		return references;
	}

}
