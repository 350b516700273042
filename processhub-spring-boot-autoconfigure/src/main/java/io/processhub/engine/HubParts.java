/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

import io.processhub.HubNode;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.StopReason;
import io.processhub.cluster.PayloadCodec;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.control.DeclaredSets;
import io.processhub.engine.control.FailedReminders;
import io.processhub.engine.control.IdlePassivator;
import io.processhub.engine.control.LocalInstances;
import io.processhub.engine.control.ManualMoves;
import io.processhub.engine.control.MemoryEvictor;
import io.processhub.engine.control.NodeCommands;
import io.processhub.engine.control.ProcessPresence;
import io.processhub.engine.control.ProcessReset;
import io.processhub.engine.control.ProcessRestarter;
import io.processhub.engine.control.ReminderActivator;
import io.processhub.engine.database.StoreAccess;
import io.processhub.engine.database.StoreReachability;
import io.processhub.engine.database.StoreTime;
import io.processhub.engine.events.History;
import io.processhub.engine.events.HookEvents;
import io.processhub.engine.events.MembershipLog;
import io.processhub.engine.events.Observer;
import io.processhub.engine.heal.MergeBarrier;
import io.processhub.engine.heal.QuorumGuard;
import io.processhub.engine.heal.Recovery;
import io.processhub.engine.heal.Rejoin;
import io.processhub.engine.heal.StateMerger;
import io.processhub.engine.lifecycle.Activator;
import io.processhub.engine.lifecycle.BatchingProcessCreator;
import io.processhub.engine.lifecycle.DemandCheck;
import io.processhub.engine.lifecycle.DirectoryReports;
import io.processhub.engine.lifecycle.InstanceRemoval;
import io.processhub.engine.lifecycle.LocalStart;
import io.processhub.engine.lifecycle.ProcessCommands;
import io.processhub.engine.lifecycle.ProcessRedirector;
import io.processhub.engine.lifecycle.Replicator;
import io.processhub.engine.lifecycle.RunRequests;
import io.processhub.engine.lifecycle.SpecReader;
import io.processhub.engine.lifecycle.StartErrors;
import io.processhub.engine.lifecycle.StartResults;
import io.processhub.engine.lifecycle.Starter;
import io.processhub.engine.lifecycle.StaticProcessCheck;
import io.processhub.engine.lifecycle.Stopper;
import io.processhub.engine.lifecycle.SuccessorActivator;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.move.DeparturePassivator;
import io.processhub.engine.move.IncomingProcesses;
import io.processhub.engine.move.MoveBatches;
import io.processhub.engine.move.MovePlanner;
import io.processhub.engine.move.MoveRequests;
import io.processhub.engine.move.MoveRollback;
import io.processhub.engine.move.Mover;
import io.processhub.engine.move.ProcessReturner;
import io.processhub.engine.move.ShutdownStateSaver;
import io.processhub.engine.move.SpecReplacer;
import io.processhub.engine.move.StatePartReceiver;
import io.processhub.engine.move.StatePartSender;
import io.processhub.engine.placement.Loads;
import io.processhub.engine.placement.Pins;
import io.processhub.engine.placement.ProcessLookup;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.placement.StateDiagnosis;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.PayloadSerializer;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.reconcile.CheckpointRestarter;
import io.processhub.engine.reconcile.InstanceReview;
import io.processhub.engine.reconcile.OrphanAssigner;
import io.processhub.engine.reconcile.OrphanBacklog;
import io.processhub.engine.reconcile.OrphanPassivator;
import io.processhub.engine.reconcile.Reconciler;
import io.processhub.engine.reconcile.StartupBarrier;
import io.processhub.engine.reconcile.StoreFailover;
import io.processhub.engine.reconcile.Sweep;
import io.processhub.engine.reconcile.Takeover;
import io.processhub.engine.records.AbsenceCheck;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.RegistryCatchUp;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.replication.ReplicatedStateWriter;
import io.processhub.engine.replication.ReplicatedStates;
import io.processhub.engine.replication.UnreachableStates;
import io.processhub.engine.routing.CallContext;
import io.processhub.engine.routing.CallTable;
import io.processhub.engine.routing.DeadlockDetector;
import io.processhub.engine.routing.DeliveryErrors;
import io.processhub.engine.routing.JournaledTypes;
import io.processhub.engine.routing.MessageSender;
import io.processhub.engine.routing.RemoteMessageSender;
import io.processhub.engine.routing.RoutedHandles;
import io.processhub.engine.routing.RoutedMessage;
import io.processhub.engine.routing.Router;
import io.processhub.engine.routing.StreamRequest;
import io.processhub.engine.rows.DirectoryRestorer;
import io.processhub.engine.rows.JournalCleaner;
import io.processhub.engine.rows.LostCommits;
import io.processhub.engine.rows.OrphanedRowLookup;
import io.processhub.engine.rows.OrphanedRowRecovery;
import io.processhub.engine.rows.OutdatedRows;
import io.processhub.engine.rows.PassivatedProcesses;
import io.processhub.engine.rows.PassivationRule;
import io.processhub.engine.rows.ProcessExpiry;
import io.processhub.engine.rows.ProjectedRows;
import io.processhub.engine.rows.Reprojection;
import io.processhub.engine.rows.ReturnedRows;
import io.processhub.engine.rows.RowPassivator;
import io.processhub.engine.rows.SeparateClusterDetector;
import io.processhub.engine.rows.StateTranscoder;
import io.processhub.engine.rows.StoreCatalog;
import io.processhub.engine.rows.StoreRequests;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.rows.SupersededInstances;
import io.processhub.engine.streams.Inlets;
import io.processhub.engine.streams.Outlets;
import io.processhub.engine.streams.StreamCalls;
import io.processhub.engine.streams.StreamTransport;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.ProcessAdmission;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.MemberListUpdater;
import io.processhub.engine.view.NodeTraits;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.view.SharedSettings;
import io.processhub.engine.writer.DirectoryStateWriter;
import io.processhub.engine.writer.FailoverStateWriter;
import io.processhub.engine.writer.Fence;
import io.processhub.engine.writer.MixedClusterCopies;
import io.processhub.engine.writer.MixedClusterStateWriter;
import io.processhub.engine.writer.MonitoredStateWriter;
import io.processhub.engine.writer.PeriodicCheckpointer;
import io.processhub.engine.writer.StateInfoLookup;
import io.processhub.engine.writer.StoreStateWriter;
import io.processhub.hook.HookDispatcher;
import io.processhub.registry.Registry;
import io.processhub.store.StateSave;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.DeclaredClasses;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.persistence.StateWriter;

/**
 * Creates and wires the components of a hub on this node, lowest layer first. Each
 * component receives only the collaborators that it needs.
 */
final class HubParts {

	final HubEngineSettings settings;

	final HubEnginePorts ports;

	final HubEngineStrategies strategies;

	final HookDispatcher hooks;

	final HubContext context;

	final ReconcileTrigger trigger;

	final BusyIds busy;

	final Registry registry;

	final DirectoryClient directory;

	final Requests requests;

	final Nodes nodes;

	final @Nullable MemberListUpdater memberList;

	final ProcessSupervisor supervisor;

	final ProcessAdmission admission;

	final UnreadableStates unreadable;

	final StateDiagnosis diagnosis;

	final Replicas replicas;

	final DeadlockDetector waitProbes;

	final CallContext calls;

	final ProcessLookup lookup;

	final History history;

	final MembershipLog membershipLog;

	final HookEvents events;

	final Synchronizer synchronizer;

	final Loads loads;

	final CallTable callTable;

	final RemoteMessageSender remoteSender;

	final Router router;

	final MessageSender sender;

	final Outlets outlets;

	final Inlets inlets;

	final Stopper stopper;

	final DirectoryReports reports;

	private final SuccessorActivator successors;

	final IncomingProcesses incoming;

	final StatePartReceiver stateParts;

	final Starter starter;

	final ProcessCommands commands;

	final Mover mover;

	final CheckpointRestarter checkpointRestarter;

	final OrphanAssigner orphanAssigner;

	final InstanceReview instances;

	final Sweep sweep;

	final Reconciler reconciler;

	final StateMerger merger;

	final Recovery recovery;

	final QuorumGuard quorum;

	final MergeBarrier mergeBarrier;

	final ShutdownStateSaver stateSaver;

	final PeriodicCheckpointer saver;

	/**
	 * The state writers by process type name.
	 */
	final Map<String, StateWriter> stateWriters = new HashMap<>();

	final ReplicatedStates replicated;

	final StoreAccess store;

	final NodeReadiness readiness = new HubReadiness();

	final @Nullable StoreTime storeTime;

	final StoreReachability storeReachability;

	final StateInfoLookup savedStates;

	final StoredProcesses stored;

	final PassivatedProcesses sleeping;

	final ProcessPresence presence;

	final DirectoryRestorer lost;

	final SeparateClusterDetector separateClusters;

	final LostCommitListener lossListener = new LostCommitListener(this);

	final LostCommits lostCommits;

	final SupersededInstances superseded;

	final ReturnedRows returnedRows;

	final OrphanedRowRecovery orphanedRows;

	final AbsenceCheck absence;

	final RegistryCatchUp registryCatchUp;

	final FailoverStateWriter outageCopies;

	final MixedClusterCopies sharedCopies;

	final DeclaredSets sets;

	final ProcessReset reset;

	final ManualMoves moves;

	final NodeCommands nodeCommands;

	final BatchingProcessCreator creation;

	final IdlePassivator idle;

	final MemoryEvictor evictor;

	final ReminderActivator due;

	final FailedReminders failedReminders;

	final SpecReplacer replacer;

	final LocalInstances localInstances;

	final ProcessRestarter restarter;

	final StoreCatalog catalog;

	final Supplier<Reprojection> reprojections;

	final ProcessExpiry expiry;

	final OutdatedRows outdatedRows;

	final JournalCleaner journalCleaner;

	final OrphanedRowLookup rowLookup;

	final StaticProcessCheck staticProcesses;

	final @Nullable DurableMessages durable;

	final ReportCollector collector = new ReportCollector(this);

	HubParts(HubNode localNode, HubEngineSettings settings, HubEngineStrategies strategies, HubEnginePorts ports,
			Map<String, ProcessType> declaredTypes, HookDispatcher hooks,
			@Nullable Consumer<MessageSerializationException> verifier, Runnable onQuorumRestored) {
		// Read the member id before any component does, so that the recovery detects a
		// merge that begins while the components are being created
		String initialMember = ports.membership().local();
		Map<String, ProcessType> types = Collections.unmodifiableMap(new LinkedHashMap<>(declaredTypes));
		this.settings = settings;
		this.strategies = strategies;
		this.ports = ports;
		this.hooks = hooks;
		this.storeTime = HubEngineStore.time(ports.store(), ports.scheduler(), settings.hubId());
		this.context = new HubContext(settings.hubId(), localNode, types, settings.deadlockRecoveryTimeout(),
				(this.storeTime != null) ? this.storeTime : ports.scheduler(), ports.background(), ports.random());
		NodeReadiness readiness = this.readiness;
		HubListener listener = new HubListener(this, verifier);
		this.trigger = new ReconcileTrigger(this.context, this::reconcile, this::lookForOrphans);
		this.busy = new BusyIds();
		this.registry = new Registry(listener);
		ports.codec().declare(DeclaredClasses.of(types.values(), List.of()));
		PayloadCodec codec = ports.codec().withHandles(new RoutedHandles(settings.hubId(), this::sender));
		PayloadSerializer payloads = new PayloadSerializer(settings.hubId(), codec);
		this.directory = new DirectoryClient(ports.directory(), this.registry, ports.membership(), initialMember);
		this.requests = new Requests(this.context, ports.membership(), ports.messaging(), ports.broadcast());
		this.supervisor = new ProcessSupervisor(settings.hubId(), localNode, settings.supervisor(), codec,
				this.context.scheduler(), ports.workers(), ports.userThreads(), ports.random(), this::reference,
				listener, ports.observations(), ports.propagation(), ports.memory());
		this.admission = new ProcessAdmission(this.context, this.supervisor.memory());
		HubEnginePlacement placement = settings.placement();
		NodeTraits traits = new NodeTraits((placement.zone() != null) ? placement.zone() : ports.membership().zone(),
				placement.labels());
		this.nodes = new Nodes(this.context, traits, ports.membership(),
				SharedSettings.of(strategies.distribution(), strategies.redundancy(), ports.directory())
					.with(types.values(), strategies.partitionTolerance().demandsQuorum())
					.withStaticProcesses(settings.processes()),
				strategies.distribution(), strategies.redundancy(), strategies.partitionTolerance(), this.requests,
				listener);
		this.memberList = strategies.partitionTolerance().usesMemberList() ? new MemberListUpdater(this.context,
				this.nodes, this.requests, HubEngineStore.requireMemberLists(ports.store())) : null;
		Observer observer = new Observer(this.context, this.registry, ports.observations());
		Fence fence = new Fence(this.supervisor, this.trigger, ports.monitor());
		this.replicated = new ReplicatedStates(this.context, this.registry, this.directory, this.nodes, this.requests,
				this.busy, fence, ports.directory().backupCount());
		UnreachableStates unreachable = this.replicated.unreachable();
		this.unreadable = new UnreadableStates(this.context, this.registry);
		this.diagnosis = new StateDiagnosis(this.nodes, this.supervisor, this.unreadable);
		Pins pins = new Pins(this.context, this.registry);
		this.replicas = new Replicas(this.context, this.registry, this.nodes, this.supervisor, this.unreadable,
				strategies.distribution(), strategies.redundancy(), pins);
		this.waitProbes = new DeadlockDetector(this.context, this.registry, this.nodes, this.supervisor, this.requests);
		this.calls = new CallContext(settings.hubId(), ports.continuations(), this.supervisor, this.waitProbes,
				ports.propagation(), new JournaledTypes(this.context, this.registry, this.supervisor));
		this.lookup = new ProcessLookup(payloads, types, this.registry, this.nodes, this.replicas, unreachable,
				settings.supervisor().shutdownTimeout());
		this.localInstances = new LocalInstances(this.context, this.lookup, this.supervisor);
		this.history = new History(this.context, this.nodes);
		this.membershipLog = new MembershipLog(this.context, this.nodes, this::isRedistributing);
		this.events = new HookEvents(this.context, this.registry, this.nodes, ports.monitor(), this.history,
				this.membershipLog, this.hooks, this.lookup);
		this.synchronizer = new Synchronizer(this.context, this.registry, this.directory, this.nodes,
				ports.membership(), ports.monitor(), this.requests, readiness, strategies.synchronization(),
				this.history::startedWithoutState, this.supervisor);
		this.loads = new Loads(this.context, this.registry, this.nodes, this.supervisor, this.replicas, this.requests,
				readiness, ports.load(), strategies.distribution());
		DeliveryErrors errors = new DeliveryErrors(this.context, this.registry, this.nodes, this.unreadable,
				unreachable);
		this.callTable = new CallTable(this.context, payloads, ports.monitor(), errors);
		HubEngineStore store = ports.store();
		this.store = (store != null) ? new StoreAccess(this.context, store.store(), store.executor())
				: new StoreAccess(this.context, null, ports.workers());
		ProjectedRows projected = new ProjectedRows(this.context, (store != null) ? store.store() : null,
				ports.continuations(), listener);
		this.reprojections = () -> new Reprojection(this.context, readiness, projected, codec);
		StoreRequests requests = new StoreRequests(this.context, readiness, this.store, types.values(), projected);
		this.sleeping = new PassivatedProcesses(this.context, types, requests);
		this.presence = new ProcessPresence(this.context, this.registry, this.synchronizer, this.sleeping);
		StateTranscoder states = new StateTranscoder(codec);
		this.stored = new StoredProcesses(this.context, this.registry, this.directory, this.nodes, this.requests, types,
				requests, this.busy, this::stateLeft, this.sleeping, states, settings.durability().keepRemoved(),
				this.admission);
		this.outdatedRows = new OutdatedRows(this.context, this.registry, this.nodes, readiness, requests,
				(store != null && store.messages() != null) ? store.messages().codec() : null);
		this.lost = new DirectoryRestorer(this.context, this.registry, this.directory, types, requests);
		this.separateClusters = new SeparateClusterDetector(this.context, this.registry, this.directory, readiness,
				requests);
		Fence rowFence = new Fence(this.supervisor, this.trigger, ports.monitor(), this.separateClusters::rowLost);
		this.lostCommits = new LostCommits(this.context, this.registry, this.supervisor, this.busy, this.store.saves(),
				ports.monitor(), this.lossListener);
		this.superseded = new SupersededInstances(this.context, this.registry, this.supervisor, this.busy, requests,
				this.lostCommits, (id, epoch) -> rowFence.stop(id, epoch, StopReason.FENCED));
		this.returnedRows = new ReturnedRows(this.context, this.nodes, this.requests, requests, this.lostCommits,
				this::activate);
		this.orphanedRows = new OrphanedRowRecovery(this.context, this.registry, this.synchronizer, this.nodes,
				readiness, this.trigger, requests, this.lost, this.directory, this.superseded, this.returnedRows);
		this.rowLookup = new OrphanedRowLookup(this.context, this.registry, this.directory, requests,
				this.orphanedRows);
		this.absence = new AbsenceCheck(this.context, this.registry, this.directory, this.synchronizer, this.nodes,
				this.requests, readiness, this.rowLookup::findRunning);
		this.registryCatchUp = new RegistryCatchUp(this.registry, this.synchronizer, this.nodes, ports.membership(),
				this.requests);
		this.remoteSender = new RemoteMessageSender(this.context, ports.membership(), ports.messaging(), payloads,
				ports.continuations(), this::returned, this::rejected);
		this.router = new Router(this.context, this.registry, this.directory, this.nodes, this.supervisor,
				this.replicas, ports.monitor(), this.remoteSender, this.callTable, errors, this.lost, this.absence,
				this::create, this::demand, ports.memory(), settings.callTimeout());
		this.sender = new MessageSender(this.calls, this.registry, this.supervisor, this.router, this.remoteSender,
				observer, ports.propagation(), settings.callTimeout(), verifier != null, this::subscribe,
				this::sendDurable, this::result);
		StreamTransport line = new StreamTransport(this.context, payloads, ports.membership(), ports.messaging(),
				this::dispatchStreamFrame);
		this.outlets = new Outlets(line, ports.workers(), ports.monitor(), ports.memory());
		this.inlets = new Inlets(line, this.registry, new StreamCalls(this.context, this.nodes, this.sender,
				this.synchronizer, this.sleeping, ports.continuations()), ports.continuations(), ports.propagation());
		this.savedStates = new StateInfoLookup(this.context, this.registry, this.nodes, this.supervisor, this.requests);

		HubEngineDurability durability = settings.durability();
		StoreStateWriter storeWriter = new StoreStateWriter(this.context, this.supervisor, this.store, rowFence,
				this.lostCommits, this::isDeletionAnnounced,
				(target, commits) -> messages().workflows().save(target, commits), ports.monitor(),
				durability.writers(), durability.batchSize());
		DirectoryStateWriter directoryWriter = new DirectoryStateWriter(this.context, this.directory, this.synchronizer,
				this.nodes, readiness, fence, ports.monitor());
		this.outageCopies = new FailoverStateWriter(this.context, this.registry, this.nodes, this.store, storeWriter,
				directoryWriter);
		this.sharedCopies = new MixedClusterCopies(this.context, this.registry, this.nodes, this.supervisor,
				this.stored, this.outageCopies, durability.copiedInOutages(), directoryWriter, states,
				this.replicated::leave);
		types.forEach((name, type) -> {
			StateWriter writer = type.isStored()
					? new MixedClusterStateWriter(durability.copiedInOutages() ? this.outageCopies : storeWriter, type,
							this.nodes, this.outageCopies, directoryWriter, states)
					: new ReplicatedStateWriter(name, this.replicated, directoryWriter);
			this.stateWriters.put(name, new MonitoredStateWriter(writer, this.context, ports.monitor()));
		});
		this.stopper = new Stopper(this.context, this.registry, this.directory, this.synchronizer, this.nodes,
				this.supervisor, this.requests, errors, this.stored, this.sleeping, this.absence);
		this.reports = new DirectoryReports(this.context, this.registry, this.directory, this.synchronizer, this.nodes,
				this.busy, this::continueOn, this.stored);
		InstanceRemoval removal = new InstanceRemoval(this.context, this.registry, this.directory, this.synchronizer,
				this.busy, this.supervisor);
		RunRequests orders = new RunRequests(this.requests, settings.migrationBaseTimeout());
		ProcessRedirector redirector = new ProcessRedirector(this.context, this.registry, this.synchronizer, this.nodes,
				this.trigger, this.unreadable, orders, removal);
		Activator activator = new Activator(this.context, this.registry, this.directory, this.synchronizer, this.nodes,
				this.busy, this.supervisor, this.replicas, this.events, this.trigger, redirector, this.reports,
				this.stored, this.replicated, this.admission);
		this.successors = new SuccessorActivator(this.context, this.synchronizer, this.nodes, this.trigger, orders,
				activator);
		ProcessReturner returner = new ProcessReturner(this.synchronizer);
		this.incoming = new IncomingProcesses(this.context, this.registry, this.directory, this.nodes, this.busy,
				this.supervisor, observer, redirector, activator, returner);
		this.stateParts = new StatePartReceiver(this.context, this.supervisor.states().oversized(), ports.memory());
		Replicator replicator = new Replicator(this.context, this.registry, this.synchronizer, this.nodes, this.busy,
				this.supervisor, this.replicas, this.loads, this.trigger, orders, this.reports);
		StartErrors startErrors = new StartErrors(this.context, this.nodes);
		LocalStart localStart = new LocalStart(this.context, this.registry, this.directory, this.synchronizer,
				this.nodes, this.busy, this.supervisor, this.replicas, this.events, activator, removal, replicator,
				startErrors, this.stored,
				new DemandCheck(this.context, this.registry, this.directory, this::findDemanded, this::readMessages),
				this.admission);
		this.starter = new Starter(this.context, this.nodes, this.requests, this.events, this.loads, readiness,
				localStart, startErrors, this.directory);
		SpecReader specs = new SpecReader(this.context, this.nodes, payloads, strategies.distribution(), this.lookup,
				this.hooks);
		this.staticProcesses = new StaticProcessCheck(this.context, this.registry, specs, payloads);
		this.commands = new ProcessCommands(this.context, this.registry, this.directory, this.synchronizer,
				this.absence, observer, readiness, this.calls, this.stopper, this.starter, specs, startErrors,
				new StartResults(this.context, this.registry, this.nodes, this.sender), this.sleeping, this.stored);
		this.creation = new BatchingProcessCreator(this.context, readiness, specs, this.commands::startMissing,
				this.sleeping);
		MoveRollback rollback = new MoveRollback(this.context, this.nodes, this.directory, this.synchronizer,
				this.supervisor, this.replicas, this.router, this.reports, this.stored, this.replicated);
		MovePlanner planner = new MovePlanner(this.context, this.registry, this.nodes, this.busy, this.supervisor,
				this.replicas, this.loads, this.stored, this.outageCopies, this.trigger, placement.maxMoveDelay());
		MoveRequests moveOrders = new MoveRequests(this.context, this.registry, this.nodes, this.requests, orders,
				this.unreadable);
		PassivationRule passivation = new PassivationRule(this.context, this.registry, this.nodes);
		DeparturePassivator departure = new DeparturePassivator(this.context, this.registry, this.supervisor,
				this.router, passivation, this.stored, this.sleeping, this.outageCopies, removal);
		MoveBatches batches = new MoveBatches(this.context, this.registry, this.directory, this.synchronizer,
				this.supervisor, this.router, this.sharedCopies, moveOrders,
				new StatePartSender(this.context, this.nodes, this.requests), rollback, departure);
		this.mover = new Mover(this.context, this.nodes, planner, batches, removal, observer, this.events,
				strategies.migration(), this.trigger, settings.maxConcurrentMigrations());
		Takeover takeover = new Takeover(this.context, this.registry, this.synchronizer, this.nodes, this.busy,
				this.supervisor, this.replicas, ports.monitor(), observer, this.events, this.loads, activator,
				this.trigger);
		this.checkpointRestarter = new CheckpointRestarter(this.context, this.registry, this.busy, readiness, takeover,
				this.trigger);
		OrphanBacklog backlog = new OrphanBacklog(this.context, this.nodes, readiness, this.stored, passivation,
				new OrphanPassivator(this.context, this.directory, this.busy, readiness, this.trigger,
						new RowPassivator(this.context, requests, this.sleeping), removal),
				takeover);
		this.orphanAssigner = new OrphanAssigner(this.context, this.registry, this.nodes, this.replicas, this.requests,
				readiness, takeover, backlog, this.loads);
		this.instances = new InstanceReview(this.context, this.registry, this.directory, this.synchronizer, this.busy,
				this.supervisor, readiness, this.trigger, this.unreadable, unreachable, activator);
		this.sweep = new Sweep(this.context, this.directory, this.synchronizer, this.loads, readiness, this.trigger,
				this.unreadable,
				new StartupBarrier(this.context, durability.startWithNodes(), durability.startTimeout()), this.lost,
				this.orphanAssigner, this.instances, this::reviewStates);
		this.reconciler = new Reconciler(this.context, this.synchronizer, this.events, readiness, this.trigger,
				this.unreadable, replicator, this.mover, takeover, backlog, pins);
		this.replacer = new SpecReplacer(this.context, this.registry, this.synchronizer, this.busy, this.supervisor,
				this.sharedCopies, rollback, activator, this.nodes, this.successors);
		this.sets = new DeclaredSets(this.context, this.registry, this.synchronizer, this.nodes, this.requests,
				readiness, this.commands, this.stopper, specs, this.replacer);
		this.idle = new IdlePassivator(this.context, this.registry, this.nodes, this.busy, this.supervisor, this.router,
				this.stored, this.outageCopies, rollback, removal, readiness, this.sleeping);
		this.evictor = new MemoryEvictor(this.context, readiness, this.supervisor.memory(), this.admission, this.idle);
		this.due = new ReminderActivator(this.context, this.nodes, readiness, this.commands, this.sleeping);
		this.restarter = new ProcessRestarter(this.context, this.lookup, this.synchronizer, this.requests, readiness,
				this.presence, this.commands, this.replacer, this.localInstances);
		this.reset = new ProcessReset(this.context, this.synchronizer, readiness, this.commands);
		this.moves = new ManualMoves(this.context, this.registry, this.synchronizer, this.absence, this.nodes,
				this.requests, readiness, this.unreadable, pins, this.mover, settings.migrationBaseTimeout());
		this.nodeCommands = new NodeCommands(this.context, this.nodes, this.requests, this.reports, this.mover,
				this.diagnosis, this.busy, this.reconciler, this.trigger, settings.migrationBaseTimeout());
		this.mergeBarrier = new MergeBarrier(this.context, this.nodes, this.requests, this.trigger, this.memberList);
		Rejoin rejoin = new Rejoin(this.context, this.registry, this.directory, this.synchronizer, this.nodes,
				this.busy, this.supervisor, ports.membership(), this.mergeBarrier, this.registryCatchUp);
		this.merger = new StateMerger(this.context, this.registry, this.supervisor, this.sender, readiness, rejoin,
				this.replicated, ports.workers());
		this.recovery = new Recovery(this.context, this.registry, this.synchronizer, rejoin, this.nodes,
				this.supervisor, ports.membership(), initialMember, readiness, this.trigger);
		this.quorum = new QuorumGuard(this.context, this.nodes, this.supervisor, this.router, this.trigger,
				onQuorumRestored);
		this.saver = new PeriodicCheckpointer(this.context, this.directory, this.nodes, this.supervisor, readiness,
				ports.membership(), durability.checkpointInterval(), ports.memory());
		this.stateSaver = new ShutdownStateSaver(this.context, this.registry, this.synchronizer, this.nodes,
				this.supervisor, this.router, this.unreadable, this.replicas, this.sharedCopies, this.mover, redirector,
				departure);
		StoreFailover storeFailover = new StoreFailover(this.context, this.registry, this.supervisor, this.loads,
				this.unreadable, redirector);
		this.storeReachability = new StoreReachability(this.context, this.nodes, this.requests, readiness, this.store,
				storeFailover::handOver);
		this.catalog = new StoreCatalog(this.context, requests);
		this.failedReminders = new FailedReminders(this.context, this.nodes, this.requests, this.supervisor,
				this.catalog, this.sender, this.sleeping, this.commands);
		this.journalCleaner = new JournalCleaner(this.context, this.nodes, readiness, requests);
		this.durable = (store != null && store.messages() != null) ? DurableParts.create(this, store,
				new MessageTable(this.context, requests, store.store().messages(), store.messages()), requests,
				readiness, specs, observer) : null;
		this.expiry = new ProcessExpiry(this.context, this.nodes, readiness, requests,
				(this.durable != null) ? this.durable.table()::mayHaveMessages : (id) -> false);
	}

	DurableMessages messages() {
		Assert.state(this.durable != null,
				() -> "Hub '" + this.context.hubId() + "' has no store for durable messages. "
						+ "Add spring-boot-starter-jdbc with a DataSource, and leave 'processhub.store.type' unset. "
						+ "Tests without a supported database can set the property to 'memory'");
		return this.durable;
	}

	private void returned(String member, Frame frame) {
		this.router.handleReplyFrame(member, frame);
	}

	private void rejected(RoutedMessage message) {
		this.router.rejected(message);
	}

	private void subscribe(StreamRequest request, Flow.Subscriber<Object> subscriber) {
		this.inlets.subscribe(request, subscriber);
	}

	/**
	 * Dispatch a stream message that comes from this member or from another one.
	 */
	void dispatchStreamFrame(String member, Frame frame) {
		switch (frame.kind()) {
			case ITEMS -> this.inlets.received(member, frame);
			case DEMAND -> this.outlets.demanded(member, frame);
			default -> this.outlets.unsubscribed(member, frame);
		}
	}

	void onNotice(Frame frame) {
		if (this.durable != null) {
			this.durable.notifier().onNotice(frame.body());
		}
	}

	private boolean isDeletionAnnounced(long messageId) {
		return this.durable != null && this.durable.deletions().isAnnounced(messageId);
	}

	private void readMessages(List<String> ids) {
		if (this.durable != null) {
			this.durable.reader().read(ids);
		}
	}

	private CompletionStage<Set<String>> findDemanded(List<String> ids) {
		return (this.durable != null) ? this.durable.absent().findDemanded(ids)
				: CompletableFuture.completedStage(Set.copyOf(ids));
	}

	private CompletionStage<?> create(ProcessSpec spec) {
		return this.creation.create(spec);
	}

	private CompletionStage<?> activate(List<StoredSpec> specs, long deadline) {
		return this.commands.activate(specs, deadline);
	}

	void demand(ProcessRecord orphan) {
		this.orphanAssigner.demand(orphan);
	}

	private CompletionStage<Void> reconcile() {
		return this.reconciler.reconcile();
	}

	private CompletionStage<Void> lookForOrphans() {
		return this.sweep.sweep();
	}

	private void continueOn(String node, List<ProcessRecord> successors) {
		this.successors.promoteOn(node, successors);
	}

	private void reviewStates() {
		this.merger.review();
	}

	private @Nullable StateSave stateLeft(Activation next) {
		return this.outageCopies.unsavedState(next);
	}

	private boolean isRedistributing() {
		return this.events.pending() != HookEvents.Redistribution.NONE || this.mover.isMoving();
	}

	private MessageSender sender() {
		return this.sender;
	}

	private CompletableFuture<Void> sendDurable(String id, @Nullable Class<?> type, Object message,
			SendOptions options) {
		if (!this.nodes.cluster().quorum() && !commitsWithState()) {
			throw this.context.noQuorumException(id);
		}
		return messages().sender().send(id, type, message, options);
	}

	/**
	 * Return whether the durable messages of the calling thread are committed with the
	 * state of a {@code STORE} process. Neither a missing quorum nor a shutdown may
	 * refuse such a message, because the hub could still save the earlier changes of the
	 * handler. The epoch of the row fences the commit instead.
	 */
	boolean commitsWithState() {
		return this.supervisor.callers().storedSender() != null;
	}

	CompletableFuture<@Nullable Object> result(String id, @Nullable ProcessSpec creation, Class<?> type,
			Duration timeout) {
		return messages().processResults().waiters().await(id, creation != null, type, timeout);
	}

	private ProcessReference reference(String processId) {
		return this.sender.reference(processId);
	}

	private final class HubReadiness implements NodeReadiness {

		@Override
		public boolean isRunning() {
			return HubParts.this.reconciler.isRunning();
		}

		@Override
		public boolean isRecovering() {
			return HubParts.this.recovery.isInProgress();
		}

		@Override
		public boolean mayAct() {
			Cluster cluster = HubParts.this.nodes.cluster();
			return isRunning() && cluster.quorum() && !cluster.undecided() && !isRecovering()
					&& !HubParts.this.mergeBarrier.isClosed();
		}

		@Override
		public CompletionStage<Void> whenViewCurrent(Duration timeout) {
			long deadline = HubParts.this.context.now() + timeout.toNanos();
			return HubParts.this.recovery.whenViewCurrent(timeout)
				.thenCompose((recovered) -> HubParts.this.mergeBarrier.whenOpen(deadline));
		}

	}

}
