/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Decides which processes are passivated when they lose their node, instead of continuing
 * on another one. This class judges by the spec. A process that it selects still stays
 * active if it has work, which means a timer or a subscriber.
 */
public final class PassivationRule {

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	public PassivationRule(HubContext context, Registry registry, Nodes nodes) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
	}

	/**
	 * Return the test for the current nodes, which must all be able to activate the
	 * process again.
	 */
	public Predicate<ProcessRecord> current() {
		Cluster cluster = this.nodes.cluster();
		Set<String> staticIds = this.nodes.staticProcesses().keySet();
		return (record) -> {
			ProcessType type = this.context.types().get(record.spec().type());
			OnDemand onDemand = (type != null) ? type.onDemand() : null;
			return type != null && onDemand != null && type.isStored() && type.idle(record.id()) != null
					&& !onDemand.keepsActive(record.spec()) && !staticIds.contains(record.id())
					&& cluster.passivates(type.name()) && !cluster.isPartlyStored(type) && cluster.replicas() == 1
					&& record.replicaNumber() == 0 && this.registry.replicas(record.id()).isEmpty();
		};
	}

	/**
	 * Return whether the next message would create an equal process without the row,
	 * provided that the process has no requests. The result counts as a reminder.
	 */
	public static boolean hasNothingToRemember(HubContext context, StoredSpec spec, Snapshot snapshot) {
		ProcessType type = OnDemand.find(context.types().values(), spec.id());
		return type != null && type.names().all().contains(spec.type()) && type.states().isStoredWithoutState()
				&& type.states().journal() == null && snapshot.state() == null && snapshot.reminders().isEmpty()
				&& spec.argument() == null && Objects.equals(spec.tag(), type.tag()) && spec.restart() == type.restart()
				&& spec.metadata().isEmpty() && spec.places().isEmpty();
	}

}
