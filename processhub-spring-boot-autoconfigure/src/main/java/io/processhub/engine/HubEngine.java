/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.EnsureResult;
import io.processhub.FailedReminder;
import io.processhub.HubEvent;
import io.processhub.HubNode;
import io.processhub.HubNotRunningException;
import io.processhub.HubProcessSupervisor;
import io.processhub.JournalEntry;
import io.processhub.JournalQuery;
import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.StateInfo;
import io.processhub.StateProblems;
import io.processhub.StopOptions;
import io.processhub.StopResult;
import io.processhub.StoredPage;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.SupervisedInstance;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.diagnostics.WarningSource;
import io.processhub.engine.lifecycle.StopPreparation;
import io.processhub.engine.messages.StopRecorder;
import io.processhub.engine.routing.CallFuture;
import io.processhub.engine.routing.RoutedMessage;
import io.processhub.engine.routing.StreamRequest;
import io.processhub.engine.streams.Inlets;
import io.processhub.hook.HookDispatcher;
import io.processhub.propagation.Propagation;
import io.processhub.store.StoredProcess;
import io.processhub.strategy.HubView;
import io.processhub.supervisor.DetachedInstance;
import io.processhub.supervisor.TransactionListener;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * The entry point to the engine, representing one hub on this node. This class is
 * thread-safe, and none of its methods block. Methods without Javadoc are documented in
 * {@link ProcessHubOperations} and {@link HubProcessSupervisor}.
 */
public final class HubEngine {

	private final HubEngineSettings settings;

	private final HubEngineStrategies strategies;

	private final HubEnginePorts ports;

	private final Map<String, ProcessType> types;

	private final HookDispatcher hooks;

	private final @Nullable Consumer<MessageSerializationException> verifier;

	private volatile @Nullable NodeSession running;

	private @Nullable NodeSession last;

	private WarningSource memberWarnings = List::of;

	/**
	 * Create a hub, which does nothing until it is started.
	 * @param types the process types by name
	 */
	public HubEngine(HubEngineSettings settings, HubEngineStrategies strategies, HubEnginePorts ports,
			Map<String, ProcessType> types) {
		this(settings, strategies, ports, types, null);
	}

	/**
	 * Create a hub that optionally verifies serialization. In that mode, the hub also
	 * serializes local calls, and copies the state of a process after each message.
	 * @param types the process types by name
	 * @param verifier receives the serialization failures that cannot be reported to a
	 * caller (those of state and of one-way messages), or {@code null} to disable
	 * verification
	 */
	public HubEngine(HubEngineSettings settings, HubEngineStrategies strategies, HubEnginePorts ports,
			Map<String, ProcessType> types, @Nullable Consumer<MessageSerializationException> verifier) {
		this.verifier = verifier;
		this.settings = settings;
		this.strategies = strategies;
		this.ports = ports;
		Map<String, ProcessType> monitored = new HashMap<>(types);
		monitored.replaceAll((name, type) -> type.withMonitor(ports.monitor().processes(type.currentName())));
		this.types = Collections.unmodifiableMap(new TreeMap<>(monitored));
		this.hooks = new HookDispatcher(settings.hubId(), ports.workers(), ports.scheduler());
	}

	/**
	 * Join the hub's cluster and start accepting processes.
	 * @return completes when the hub is running on this node and all other nodes have
	 * been notified; fails if the directory cannot be read
	 */
	public CompletionStage<Void> start() {
		return start(true);
	}

	/**
	 * Join the hub's cluster.
	 * @param acceptProcesses whether this node accepts processes immediately. If not, it
	 * can only call and start processes on other nodes until {@link #takeProcesses()} is
	 * called
	 * @return completes when the hub is running on this node and all other nodes have
	 * been notified; fails if the directory cannot be read
	 */
	public CompletionStage<Void> start(boolean acceptProcesses) {
		NodeSession hub;
		synchronized (this) {
			Assert.state(this.running == null, () -> "Hub '" + hubId() + "' has been started already");
			if (this.last != null) {
				this.last.stopReceiving();
			}
			hub = new NodeSession(this.settings, this.strategies, this.ports, this.types, this.hooks, this.verifier);
			hub.parts().collector.setMemberWarnings(this.memberWarnings);
			this.last = hub;
			this.running = hub;
		}
		this.ports.monitor().running(new EngineFigures(hub.parts()));
		return hub.join(acceptProcesses).whenComplete((joined, failure) -> {
			if (failure != null) {
				hub.abortStart();
				onStopped();
			}
		});
	}

	/**
	 * Start accepting processes and start the configured processes. Does nothing if this
	 * node already accepts processes.
	 * @return completes when all other nodes have been notified and the configured
	 * processes have been started
	 */
	public CompletionStage<Void> takeProcesses() {
		NodeSession hub = this.running;
		return (hub != null) ? hub.takeProcesses() : CompletableFuture.completedStage(null);
	}

	/**
	 * Migrate all processes to other nodes and stop accepting new ones, as long as
	 * another node accepts processes. Unlike a stopped hub, this hub can still call and
	 * start processes.
	 * @param timeout how long to wait; migrations that take longer continue in the
	 * background
	 * @return completes when no process is left to migrate, or at the timeout
	 */
	public CompletionStage<Void> stepAside(Duration timeout) {
		NodeSession hub = this.running;
		return (hub != null) ? hub.stepAside(timeout) : CompletableFuture.completedStage(null);
	}

	/**
	 * Migrate all processes to the other nodes, if there are any, stop the remaining
	 * processes, and leave the hub's cluster. Afterwards, this node still replies to the
	 * periodic announcements of other nodes for as long as its messaging is open, so that
	 * they learn that it has left.
	 * @param timeout how long the migrations may take; the wait is extended for instances
	 * that are within their shutdown timeout. The remaining processes are stopped here,
	 * and are taken over by other nodes with their state
	 * @return completes when the hub has fully stopped on this node
	 */
	public CompletionStage<Void> stop(Duration timeout) {
		NodeSession hub = this.running;
		if (hub == null) {
			return CompletableFuture.completedStage(null);
		}
		return hub.leave(timeout).whenComplete((left, failure) -> onStopped());
	}

	/**
	 * Permanently stop taking over, migrating and activating processes, without telling
	 * the other nodes. The test kit calls this method before it simulates a crash.
	 */
	public void stopReconciling() {
		NodeSession hub = this.running;
		if (hub != null) {
			hub.parts().reconciler.stop();
		}
	}

	private void onStopped() {
		this.running = null;
		this.ports.monitor().gone();
	}

	public String hubId() {
		return this.settings.hubId();
	}

	/**
	 * Return the hook dispatcher of this hub, which is available before the hub is
	 * started.
	 */
	public HookDispatcher hooks() {
		return this.hooks;
	}

	private HubParts hub() {
		NodeSession hub = this.running;
		if (hub == null || !hub.isJoined()) {
			throw new HubNotRunningException(hubId(), null,
					"Hub '%s' is not running on this node: it is not started yet, or stopped".formatted(hubId()));
		}
		return hub.parts();
	}

	private HubParts hubWithQuorum() {
		HubParts hub = hub();
		if (!hub.nodes.cluster().quorum()) {
			throw hub.context.noQuorumException(null);
		}
		return hub;
	}

	private DurableMessages messagesForWrite() {
		NodeSession hub = this.running;
		return ((hub != null && hub.parts().commitsWithState()) ? hub.parts() : hubWithQuorum()).messages();
	}

	/**
	 * Run an operation that requires a quorum. Without a quorum, return a failed future
	 * instead.
	 */
	private <T> CompletableFuture<T> withQuorum(Function<HubParts, CompletableFuture<T>> task) {
		HubParts hub = hub();
		hub.supervisor.callers().flushMessages();
		return hub.nodes.cluster().quorum() ? task.apply(hub)
				: CompletableFuture.failedFuture(hub.context.noQuorumException(null));
	}

	/**
	 * Wrap the result of an operation in a {@code CallFuture}, the future type that is
	 * returned to application code.
	 */
	private static <T> CompletableFuture<T> result(HubParts hub, CompletionStage<? extends T> task) {
		return new CallFuture<T>(hub.calls).follow(task);
	}

	/**
	 * Read a value from the hub, or return {@code null} if the hub is not running on this
	 * node.
	 */
	private <T> @Nullable T read(Function<HubParts, @Nullable T> reading) {
		NodeSession hub = this.running;
		return (hub != null) ? reading.apply(hub.parts()) : null;
	}

	private <T> T read(Function<HubParts, T> reading, T otherwise) {
		NodeSession hub = this.running;
		return (hub != null) ? reading.apply(hub.parts()) : otherwise;
	}

	public CompletableFuture<StartResult> startProcesses(Collection<ProcessSpec> specs, StartOptions options) {
		return withQuorum((hub) -> hub.commands.start(specs, options));
	}

	public CompletableFuture<StopResult> stopProcesses(Collection<String> ids, StopOptions options) {
		return delete(ids,
				(hub) -> (options.erase() && hub.durable != null)
						? result(hub, hub.durable.eraser().erase(ids, options))
						: hub.commands.stop(ids, options, stopRecorder(hub, "stop")));
	}

	public CompletableFuture<EnsureResult> ensureProcesses(String tag, Collection<ProcessSpec> specs,
			StartOptions options) {
		return withQuorum((hub) -> result(hub, hub.sets.ensure(tag, specs, options)));
	}

	public CompletableFuture<Void> updateMetadata(String id, Map<String, String> metadata) {
		return withQuorum((hub) -> result(hub, hub.commands.replaceMetadata(id, metadata)));
	}

	public CompletableFuture<Void> move(String id, String node) {
		return withQuorum((hub) -> result(hub, hub.moves.move(id, node)));
	}

	public CompletableFuture<Void> reset(String id) {
		return delete(Set.of(id), (hub) -> result(hub, hub.reset.reset(id, stopRecorder(hub, "reset"))));
	}

	public CompletableFuture<Void> restart(String id) {
		return withQuorum((hub) -> result(hub, hub.restarter.restart(id)));
	}

	private <T> CompletableFuture<T> delete(Collection<String> ids, Function<HubParts, CompletableFuture<T>> deletion) {
		hub().supervisor.callers().assertMayDelete(ids);
		return withQuorum(deletion);
	}

	private static StopPreparation stopRecorder(HubParts hub, String operation) {
		return (hub.durable == null || hub.calls.journaled().isEmpty()) ? StopPreparation.NONE
				: new StopRecorder(hub.context, hub.durable.workflows(), operation, hub.calls.journaled().sender());
	}

	public CompletableFuture<Void> rebalance() {
		return withQuorum((hub) -> result(hub, hub.nodeCommands.rebalance()));
	}

	/**
	 * Migrate all processes away from a node and stop placing processes on it.
	 * @param node the id or the name of the node, or {@code null} for this node
	 * @param deadline the time after which processes are migrated even if they ask to
	 * postpone the migration, or {@code null} for no limit
	 * @return completes when no process is left on the node
	 */
	public CompletableFuture<Void> drain(@Nullable String node, @Nullable Duration deadline) {
		HubParts hub = hub();
		return result(hub, hub.nodeCommands.drain(node, deadline));
	}

	/**
	 * Let a drained node accept processes again.
	 * @param node the id or the name of the node, or {@code null} for this node
	 * @return completes when all nodes have been notified
	 */
	public CompletableFuture<Void> undrain(@Nullable String node) {
		HubParts hub = hub();
		return result(hub, hub.nodeCommands.undrain(node));
	}

	public CompletableFuture<Void> resetQuorum() {
		HubParts hub = hub();
		if (hub.memberList != null && hub.nodes.memberList().listed().isInEffect()) {
			return result(hub, hub.memberList.resetQuorum());
		}
		return result(hub, hub.nodes.resetQuorum().handle((told, failure) -> null));
	}

	/**
	 * Send a message to a process and return a future for its reply.
	 * @param replyType the expected type of the reply, or {@code null} for any type
	 * @param timeout how long to wait for the reply, or {@code null} for the hub's
	 * default
	 */
	public CompletableFuture<@Nullable Object> call(String id, Object message, @Nullable Class<?> replyType,
			@Nullable Duration timeout) {
		return call(id, null, message, replyType, timeout);
	}

	/**
	 * Call a process, starting it from the given spec first if it does not exist.
	 */
	public CompletableFuture<@Nullable Object> call(ProcessSpec spec, Object message, @Nullable Class<?> replyType,
			@Nullable Duration timeout) {
		return call(spec.id(), spec, message, replyType, timeout);
	}

	private CompletableFuture<@Nullable Object> call(String id, @Nullable ProcessSpec creation, Object message,
			@Nullable Class<?> replyType, @Nullable Duration timeout) {
		HubParts hub;
		try {
			hub = hubWithQuorum();
		}
		catch (ProcessHubException ex) {
			return CompletableFuture.failedFuture(ex);
		}
		return hub.sender.call(id, RoutedMessage.ANY_REPLICA, creation, message, replyType,
				(timeout != null) ? timeout : this.settings.callTimeout());
	}

	/**
	 * Return the propagation with which the values of a sender are captured.
	 */
	public Propagation propagation() {
		return this.ports.propagation();
	}

	/**
	 * Return a publisher of the items of a streaming method. The method is invoked once
	 * for each subscriber.
	 * @param creation the spec to start if the process does not exist, or {@code null}
	 * @param timeout how long the invocation may take, or {@code null} for the hub's
	 * default
	 */
	public Flow.Publisher<Object> stream(String id, @Nullable ProcessSpec creation, MethodInvocation invocation,
			@Nullable Duration timeout) {
		StreamRequest request = new StreamRequest(id, RoutedMessage.ANY_REPLICA, creation, invocation,
				this.ports.propagation().capture(), (timeout != null) ? timeout : this.settings.callTimeout());
		return (subscriber) -> {
			HubParts hub;
			try {
				hub = hubWithQuorum();
			}
			catch (ProcessHubException ex) {
				Inlets.refuse(subscriber, ex);
				return;
			}
			hub.inlets.subscribe(request, subscriber);
		};
	}

	public void send(String id, Object message) {
		hubWithQuorum().sender.send(id, RoutedMessage.ANY_REPLICA, message);
	}

	public void send(ProcessSpec spec, Object message) {
		hubWithQuorum().sender.send(spec, message);
	}

	public CompletableFuture<Void> send(String id, Object message, SendOptions options) {
		return messagesForWrite().sender().send(id, message, options);
	}

	/**
	 * Send a durable message for a caller that blocks on the result.
	 * @param type the process interface if the message is a method invocation, otherwise
	 * {@code null}
	 * @return completes when the message has been committed to the store, or immediately
	 * if the message will be committed later together with the caller's own changes
	 */
	public CompletableFuture<Void> send(String id, @Nullable Class<?> type, Object message, SendOptions options) {
		return messagesForWrite().sender().send(id, type, message, options);
	}

	public CompletableFuture<@Nullable Object> result(String id, @Nullable ProcessSpec creation, Class<?> type,
			Duration timeout) {
		return hub().result(id, creation, type, timeout);
	}

	public CompletableFuture<Void> submit(Object task, SendOptions options) {
		return messagesForWrite().requests().submit(task, options);
	}

	public CompletableFuture<Void> setTaskPaused(String name, boolean paused) {
		HubParts hub = hubWithQuorum();
		return result(hub, hub.messages().tasks().pauses().setPaused(name, paused));
	}

	public CompletableFuture<Boolean> isTaskPaused(String name) {
		HubParts hub = hub();
		return result(hub, hub.messages().tasks().pauses().isPaused(name));
	}

	public CompletableFuture<Boolean> cancelMessage(String key) {
		return messagesForWrite().sender().cancel(key);
	}

	public CompletableFuture<StoredPage<MessageInfo>> messages(MessageQuery query) {
		HubParts hub = hub();
		return result(hub, hub.messages().backlog().list(query));
	}

	public CompletableFuture<Boolean> repeatMessage(long id) {
		return withQuorum((hub) -> result(hub, hub.messages().backlog().repeat(id)));
	}

	public CompletableFuture<Boolean> dropMessage(long id) {
		return withQuorum((hub) -> result(hub, hub.messages().backlog().drop(id)));
	}

	public CompletableFuture<StoredPage<FailedReminder>> failedReminders(@Nullable String cursor) {
		HubParts hub = hub();
		return result(hub, hub.failedReminders.list(cursor));
	}

	public CompletableFuture<Boolean> repeatReminder(String id) {
		return withQuorum((hub) -> result(hub, hub.failedReminders.repeat(id)));
	}

	public CompletableFuture<Boolean> dropReminder(String id) {
		return withQuorum((hub) -> result(hub, hub.failedReminders.drop(id)));
	}

	public CompletableFuture<StoredPage<StoredProcessInfo>> stored(StoredQuery query) {
		HubParts hub = hub();
		return result(hub, hub.catalog.list(query));
	}

	public CompletableFuture<Optional<String>> storedState(String id) {
		HubParts hub = hub();
		return result(hub, hub.catalog.state(id));
	}

	public CompletableFuture<StoredPage<JournalEntry>> journal(JournalQuery query) {
		HubParts hub = hub();
		return result(hub, hub.catalog.journal(query));
	}

	public CompletableFuture<Long> reproject(String type) {
		HubParts hub = hub();
		return result(hub, hub.reprojections.get().run(type));
	}

	public void broadcast(String id, Object message) {
		hubWithQuorum().sender.broadcast(id, message);
	}

	public List<ProcessReference> references(String id) {
		return read((hub) -> hub.sender.references(id), List.of());
	}

	public @Nullable ProcessInfo lookup(String id) {
		return read((hub) -> hub.lookup.find(id));
	}

	/**
	 * Return the type of a process.
	 * @param creation the spec that would be started if the process does not exist, or
	 * {@code null}
	 * @return the type, or {@code null} if this node does not know it
	 */
	public @Nullable ProcessType type(String id, @Nullable ProcessSpec creation) {
		return read((hub) -> hub.router.type(id, creation));
	}

	/**
	 * Check whether a process exists, whether active or passivated.
	 * @return completes with the result, immediately if the process is in the registry
	 */
	public CompletableFuture<Boolean> isPresent(String id) {
		HubParts hub = hubWithQuorum();
		return result(hub, hub.presence.isPresent(id));
	}

	public List<ProcessInfo> processes() {
		List<ProcessInfo> processes = new ArrayList<>(size());
		forEach(processes::add);
		return processes;
	}

	public void forEach(Consumer<? super ProcessInfo> action) {
		NodeSession hub = this.running;
		if (hub != null) {
			hub.parts().registry.forEach((record) -> action.accept(hub.parts().lookup.info(record)));
		}
	}

	public List<ProcessInfo> localProcesses() {
		return read((hub) -> hub.lookup.onNode(hub.context.node()), List.of());
	}

	public Collection<ProcessType> types() {
		return this.types.values();
	}

	public List<SupervisedInstance> localInstances() {
		return read((hub) -> hub.localInstances.all(), List.of());
	}

	public List<SupervisedInstance> crashedInstances() {
		return read((hub) -> hub.localInstances.crashed(), List.of());
	}

	public @Nullable SupervisedInstance localInstance(String id) {
		return read((hub) -> hub.localInstances.find(id));
	}

	public int localSize() {
		return read((hub) -> hub.registry.countOnNode(hub.context.node().id()), 0);
	}

	public List<ProcessInfo> withTag(String tag) {
		return read((hub) -> hub.lookup.infos(hub.registry.withTag(tag)), List.of());
	}

	public List<ProcessInfo> withMetadata(String key) {
		return read((hub) -> hub.lookup.infos(hub.registry.withMetadata(key)), List.of());
	}

	public List<ProcessInfo> withMetadata(String key, String value) {
		return read((hub) -> hub.lookup.infos(hub.registry.withMetadata(key, value)), List.of());
	}

	public int size() {
		return read((hub) -> hub.registry.size(), 0);
	}

	public int size(HubNode node) {
		return read((hub) -> hub.registry.countOnNode(node.id()), 0);
	}

	public int failed() {
		return read((hub) -> hub.registry.failed(), 0);
	}

	/**
	 * Return the recent events of the hub, newest first.
	 * @param now the current wall-clock time
	 */
	public List<HubEvent> history(Instant now) {
		return read((hub) -> hub.history.all(now), List.of());
	}

	public List<HubEvent> history(String id, Instant now) {
		return read((hub) -> hub.history.of(id, now), List.of());
	}

	public List<HubNode> nodes() {
		return read((hub) -> hub.nodes.cluster().view().nodes(), List.of());
	}

	/**
	 * Return this node's view of the hub, or {@code null} if the hub is not running on
	 * this node.
	 */
	public @Nullable HubView view() {
		return read((hub) -> hub.nodes.cluster().view());
	}

	public HubNode localNode() {
		return hub().context.node();
	}

	public boolean takesProcesses(HubNode node) {
		return read((hub) -> hub.nodes.cluster().view().targets().contains(node), false);
	}

	public @Nullable String zone(HubNode node) {
		return read((hub) -> hub.nodes.cluster().topology().of(node).zone());
	}

	public Map<String, String> labels(HubNode node) {
		return read((hub) -> hub.nodes.cluster().topology().of(node).labels(), Map.of());
	}

	public boolean isAlive() {
		NodeSession hub = this.running;
		return hub != null && hub.isUp();
	}

	public boolean isRebalancing() {
		NodeSession hub = this.running;
		return hub != null && (!hub.isUp() || hub.parts().reconciler.isWorking());
	}

	public boolean isPartitioned() {
		return read((hub) -> !hub.nodes.cluster().quorum(), false);
	}

	public int requiredNodes() {
		return read((hub) -> hub.nodes.required(), 0);
	}

	public CompletableFuture<Optional<StateInfo>> stateInfo(String id) {
		return read((hub) -> result(hub, hub.savedStates.find(id)),
				CompletableFuture.completedFuture(Optional.empty()));
	}

	public StateProblems stateProblems() {
		return read((hub) -> hub.diagnosis.problems(), StateProblems.NONE);
	}

	/**
	 * Set the warnings about the cluster member, which the hub reports with its own. Must
	 * be called before the hub starts.
	 */
	public synchronized void setMemberWarnings(WarningSource memberWarnings) {
		this.memberWarnings = memberWarnings;
	}

	public HubDiagnostics diagnostics() {
		return hub().collector;
	}

	public Duration storeLag() {
		return read((hub) -> hub.store.lag(), Duration.ZERO);
	}

	/**
	 * Return the listener that must be notified of the transactions that handlers of this
	 * hub open.
	 */
	public TransactionListener transactions() {
		return read((hub) -> {
			TransactionListener task = (hub.durable != null) ? hub.durable.tasks().transactions() : null;
			return (task != null) ? task : hub.supervisor.callers().transactions();
		}, TransactionListener.NONE);
	}

	/**
	 * Return the instance of a process on this node.
	 * @return the object that the factory of the process type created, or {@code null} if
	 * the process has no running instance here
	 */
	public @Nullable Object instance(String id) {
		return read((hub) -> hub.supervisor.instance(id));
	}

	/**
	 * Return a factory of objects for a stored process that do not run as that process.
	 */
	public DetachedInstance detached(StoredProcess process) {
		return hub().reprojections.get().detach(process);
	}

	/**
	 * Report the pending restarts, terminations and failures of local processes to the
	 * directory, and then run the reconciler immediately instead of waiting for its next
	 * round.
	 * @return completes when the reconciler's round has ended, or immediately if the hub
	 * is not up
	 */
	public CompletionStage<Void> settle() {
		NodeSession hub = this.running;
		if (hub == null || !hub.isUp()) {
			return CompletableFuture.completedStage(null);
		}
		return hub.parts().reports.flush().thenCompose((flushed) -> hub.parts().trigger.reconcileNow());
	}

	/**
	 * Return the ids of the processes on this node that are not idle, because they are
	 * handling messages, have queued messages, or are starting, restarting, stopping or
	 * migrating.
	 * @param waiting whether to include processes that are only waiting for their restart
	 */
	public Collection<String> activeProcesses(boolean waiting) {
		return read((hub) -> {
			Set<String> active = new TreeSet<>(hub.supervisor.active(waiting));
			active.addAll(hub.busy.ids());
			return active;
		}, Set.of());
	}

	/**
	 * Return whether a process on this node is busy, or is due for passivation within the
	 * given time.
	 */
	public boolean hasWorkWithin(Duration duration) {
		return !activeProcesses(false).isEmpty()
				|| read((hub) -> !hub.supervisor.idleAt(hub.context.now() + duration.toNanos()).isEmpty(), false);
	}

	/**
	 * Return whether a caller on this node is waiting for a reply or a result.
	 */
	public boolean hasPendingCalls() {
		return read((hub) -> hub.callTable.size() > 0
				|| (hub.durable != null && !hub.durable.processResults().waiters().isEmpty()), false);
	}

	/**
	 * Return whether a subscriber on this node is waiting for its stream to be opened.
	 */
	public boolean hasPendingSubscriptions() {
		return read((hub) -> hub.inlets.isConnecting(), false);
	}

}
