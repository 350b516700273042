/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

import io.processhub.HubNode;
import io.processhub.HubPartitionedException;
import io.processhub.ProcessError;
import io.processhub.ProcessError.Reason;
import io.processhub.UnknownProcessTypeException;
import io.processhub.directory.Labels;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.lifecycle.StartOutcome.Failed;
import io.processhub.engine.replication.OutdatedEpochException;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.ErrorText;

/**
 * Creates the errors of processes that could not be started.
 */
public final class StartErrors {

	private final HubContext context;

	private final Nodes nodes;

	public StartErrors(HubContext context, Nodes nodes) {
		this.context = context;
		this.nodes = nodes;
	}

	/**
	 * Return the same failure as the outcome of each of the given processes.
	 * @param why the error message for the caller
	 */
	Map<String, StartOutcome> fail(Collection<StoredSpec> specs, Reason reason, String why) {
		Map<String, StartOutcome> outcomes = new HashMap<>();
		for (StoredSpec spec : specs) {
			outcomes.put(spec.id(), new Failed(new ProcessError(spec.id(), this.context.node().name(), reason, why)));
		}
		return outcomes;
	}

	Map<String, StartOutcome> timedOut(Collection<StoredSpec> specs) {
		return fail(specs, Reason.TIMEOUT, "The directory did not answer in time");
	}

	Map<String, StartOutcome> overloaded(Collection<StoredSpec> specs) {
		return fail(specs, Reason.OVERLOADED,
				("Node %s has no memory left for further processes. Add nodes, raise the heap or "
						+ "'processhub.processes.memory-limit', or let stored processes be passivated")
					.formatted(this.context.node().name()));
	}

	Map<String, StartOutcome> busy(Collection<StoredSpec> specs) {
		return fail(specs, Reason.OVERLOADED, "Node %s is busy with earlier reminders and durable messages of this type"
			.formatted(this.context.node().name()));
	}

	Failed failed(String id, Throwable failure) {
		return new Failed(
				new ProcessError(id, this.context.node().name(), reason(failure), ErrorText.withRoot(failure)));
	}

	static Reason reason(Throwable failure) {
		if (failure instanceof UnknownProcessTypeException) {
			return Reason.UNKNOWN_TYPE;
		}
		if (failure instanceof TimeoutException) {
			return Reason.TIMEOUT;
		}
		if (failure instanceof OutdatedEpochException) {
			return Reason.UNAVAILABLE;
		}
		return (failure instanceof HubPartitionedException) ? Reason.PARTITIONED : Reason.START_FAILED;
	}

	ProcessError stopped(StoredSpec spec) {
		return new ProcessError(spec.id(), null, Reason.NOT_FOUND,
				"Process '%s' of hub '%s' was started, but was stopped before the start was confirmed"
					.formatted(spec.id(), this.context.hubId()));
	}

	ProcessError absent(StoredSpec spec, Cluster cluster) {
		List<String> names = cluster.view().nodes().stream().map(HubNode::name).toList();
		return new ProcessError(spec.id(), String.join(", ", spec.nodes()), Reason.NODE_ABSENT,
				("Process '%s' of hub '%s' must run on node %s, which is not in the cluster. Choose one of %s, or "
						+ "start that node first")
					.formatted(spec.id(), this.context.hubId(), String.join(", ", spec.nodes()), names));
	}

	ProcessError missingLabels(StoredSpec spec, Cluster cluster) {
		return new ProcessError(spec.id(), null, Reason.NODE_ABSENT,
				"Process '%s' of hub '%s' needs %s, but no such node accepts it. %s".formatted(spec.id(),
						this.context.hubId(), Labels.describe(cluster.labels(spec)),
						cluster.describeInactive(spec.nodes(), cluster.labels(spec))
							.orElse("Set 'processhub.cluster.labels' on a node")));
	}

	/**
	 * Return the error for a process that already exists.
	 * @param current the record of the existing process
	 */
	ProcessError exists(ProcessRecord current) {
		String node = this.nodes.node(current.node()).name();
		return new ProcessError(current.id(), node, Reason.ALREADY_STARTED,
				"Process '%s' of hub '%s' exists already on node %s. Stop it first, or start without checkExisting"
					.formatted(current.id(), this.context.hubId(), node));
	}

}
