/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import io.processhub.HubNode;
import io.processhub.engine.events.History;
import io.processhub.engine.heal.Recovery;
import io.processhub.engine.heal.StateMerger;
import io.processhub.engine.lifecycle.DirectoryReports;
import io.processhub.engine.move.Mover;
import io.processhub.engine.placement.Loads;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.routing.CallTable;
import io.processhub.engine.routing.Router;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * What tests look at inside the hub of a {@link Member}.
 */
record MemberParts(HubParts hub) {

	HubNode localNode() {
		return this.hub.context.node();
	}

	Cluster cluster() {
		return this.hub.nodes.cluster();
	}

	ProcessSupervisor supervisor() {
		return this.hub.supervisor;
	}

	Registry registry() {
		return this.hub.registry;
	}

	DirectoryClient directory() {
		return this.hub.directory;
	}

	Synchronizer synchronizer() {
		return this.hub.synchronizer;
	}

	Requests requests() {
		return this.hub.requests;
	}

	Nodes nodes() {
		return this.hub.nodes;
	}

	BusyIds busy() {
		return this.hub.busy;
	}

	UnreadableStates unopened() {
		return this.hub.unreadable;
	}

	Loads loads() {
		return this.hub.loads;
	}

	History history() {
		return this.hub.history;
	}

	Router router() {
		return this.hub.router;
	}

	CallTable callTable() {
		return this.hub.callTable;
	}

	DirectoryReports reports() {
		return this.hub.reports;
	}

	ReconcileTrigger trigger() {
		return this.hub.trigger;
	}

	Mover mover() {
		return this.hub.mover;
	}

	StateMerger merger() {
		return this.hub.merger;
	}

	Recovery recovery() {
		return this.hub.recovery;
	}

}
