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
import java.util.LinkedHashMap;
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
import io.processhub.HubEvent;
import io.processhub.HubNode;
import io.processhub.HubNotRunningException;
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
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.engine.routing.CallFuture;
import io.processhub.engine.routing.Parcel;
import io.processhub.engine.routing.StreamRequest;
import io.processhub.engine.streams.Inlets;
import io.processhub.hook.HookDispatcher;
import io.processhub.strategy.HubView;
import io.processhub.supervisor.ProcessType;
import io.processhub.supervisor.TransactionListener;
import io.processhub.supervisor.handler.MethodInvocation;

/**
 * The entry point to the engine: a hub on this node. Thread-safe; no method blocks. What
 * the methods without a description do is described in {@link ProcessHubOperations}.
 *
 * @since 0.1.0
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

	/**
	 * Create a hub, which does nothing until it is started.
	 * @param settings its settings
	 * @param strategies its strategies
	 * @param ports the ports to the cluster and its surroundings
	 * @param types the process types by name
	 */
	public HubEngine(HubEngineSettings settings, HubEngineStrategies strategies, HubEnginePorts ports,
			Map<String, ProcessType> types) {
		this(settings, strategies, ports, types, null);
	}

	/**
	 * Create a hub that can verify serialization: it serializes local calls too, and
	 * copies the state of a process after each message.
	 * @param settings the settings
	 * @param strategies the strategies
	 * @param ports the ports
	 * @param types the process types by name
	 * @param verifier receives the failures of states and of messages without a caller,
	 * or {@code null} to verify nothing
	 */
	public HubEngine(HubEngineSettings settings, HubEngineStrategies strategies, HubEnginePorts ports,
			Map<String, ProcessType> types, @Nullable Consumer<MessageSerializationException> verifier) {
		this.verifier = verifier;
		this.settings = settings;
		this.strategies = strategies;
		this.ports = ports;
		Map<String, ProcessType> monitored = new HashMap<>(types);
		monitored.replaceAll((name, type) -> type.monitoredBy(ports.monitor().processes(name)));
		this.types = Collections.unmodifiableMap(new TreeMap<>(monitored));
		this.hooks = new HookDispatcher(settings.hubId(), ports.workers(), ports.scheduler());
	}

	/**
	 * Join the hub's cluster, and take processes.
	 * @return completes when the hub runs here and every other node knows; fails if the
	 * directory cannot be read
	 */
	public CompletionStage<Void> start() {
		return start(true);
	}

	/**
	 * Join the hub's cluster.
	 * @param taking whether this node takes processes at once; otherwise it calls and
	 * starts those of other nodes until {@link #takeProcesses()}
	 * @return completes when the hub runs here and every other node knows; fails if the
	 * directory cannot be read
	 */
	public CompletionStage<Void> start(boolean taking) {
		NodeSession hub;
		synchronized (this) {
			Assert.state(this.running == null, () -> "Hub '" + hubId() + "' has been started already");
			if (this.last != null) {
				this.last.silence();
			}
			hub = new NodeSession(this.settings, this.strategies, this.ports, this.types, this.hooks, this.verifier);
			this.last = hub;
			this.running = hub;
		}
		this.ports.monitor().running(new Figures(hub.parts()));
		return hub.join(taking).whenComplete((joined, failure) -> {
			if (failure != null) {
				hub.giveUp();
				left();
			}
		});
	}

	/**
	 * Take processes, if this node does not yet, and start those of the configuration.
	 * @return completes when every other node knows, and they are started
	 */
	public CompletionStage<Void> takeProcesses() {
		NodeSession hub = this.running;
		return (hub != null) ? hub.takeProcesses() : CompletableFuture.completedStage(null);
	}

	/**
	 * Move all processes to the other nodes and take none, as long as there are others
	 * that do. Unlike a hub that is stopped, this one still calls and starts processes.
	 * @param patience how long to wait; moves that take longer continue
	 * @return completes when there is nothing left to move, or the time is over
	 */
	public CompletionStage<Void> stepAside(Duration patience) {
		NodeSession hub = this.running;
		return (hub != null) ? hub.stepAside(patience) : CompletableFuture.completedStage(null);
	}

	/**
	 * Move all processes to the other nodes, if there are any, stop what is left, and
	 * leave the hub's cluster. The other nodes are told until the ports are closed that
	 * this one has left.
	 * @param patience how long moving may take; what has not moved by then is stopped
	 * here, and taken over by the others
	 * @return completes when nothing of the hub runs here any more
	 */
	public CompletionStage<Void> stop(Duration patience) {
		NodeSession hub = this.running;
		if (hub == null) {
			return CompletableFuture.completedStage(null);
		}
		return hub.leave(patience).whenComplete((left, failure) -> left());
	}

	private void left() {
		this.running = null;
		this.ports.monitor().gone();
	}

	/**
	 * Return the id of the hub.
	 * @return the hub id
	 */
	public String hubId() {
		return this.settings.hubId();
	}

	/**
	 * Return the hooks of the hub on this node, which are there before it runs.
	 * @return the hooks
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

	private HubParts workingHub() {
		HubParts hub = hub();
		if (!hub.nodes.cluster().quorum()) {
			throw hub.context.refusal(null);
		}
		return hub;
	}

	/**
	 * Run a task of the hub, which fails if there is no quorum.
	 */
	private <T> CompletableFuture<T> working(Function<HubParts, CompletableFuture<T>> task) {
		HubParts hub = hub();
		hub.supervisor.callers().sendNow();
		return hub.nodes.cluster().quorum() ? task.apply(hub)
				: CompletableFuture.failedFuture(hub.context.refusal(null));
	}

	/**
	 * Return the result of a task as the caller gets it.
	 */
	private static <T> CompletableFuture<T> result(HubParts hub, CompletionStage<? extends T> task) {
		return new CallFuture<T>(hub.calls).follow(task);
	}

	/**
	 * Read something of the hub, if it runs here.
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
		return working((hub) -> hub.commands.start(specs, options));
	}

	public CompletableFuture<StopResult> stopProcesses(Collection<String> ids, StopOptions options) {
		return working((hub) -> hub.commands.stop(ids, options));
	}

	public CompletableFuture<EnsureResult> ensureProcesses(String tag, Collection<ProcessSpec> specs,
			StartOptions options) {
		return working((hub) -> result(hub, hub.sets.ensure(tag, specs, options)));
	}

	public CompletableFuture<Void> updateMetadata(String id, Map<String, String> metadata) {
		return working((hub) -> result(hub, hub.commands.describe(id, metadata)));
	}

	public CompletableFuture<Void> move(String id, String node) {
		return working((hub) -> result(hub, hub.moves.move(id, node)));
	}

	public CompletableFuture<Void> reset(String id) {
		return working((hub) -> result(hub, hub.reset.reset(id)));
	}

	public CompletableFuture<Void> rebalance() {
		return working((hub) -> result(hub, hub.nodeCommands.rebalance()));
	}

	/**
	 * Move all processes from a node, and let it take none.
	 * @param node the id or the name of the node, or {@code null} for this one
	 * @param deadline after how long processes move although they want to stay, or
	 * {@code null} for never
	 * @return completes when none is left there
	 */
	public CompletableFuture<Void> drain(@Nullable String node, @Nullable Duration deadline) {
		HubParts hub = hub();
		return result(hub, hub.nodeCommands.drain(node, deadline));
	}

	/**
	 * Let a node take processes again.
	 * @param node the id or the name of the node, or {@code null} for this one
	 * @return completes when all nodes know it
	 */
	public CompletableFuture<Void> undrain(@Nullable String node) {
		HubParts hub = hub();
		return result(hub, hub.nodeCommands.undrain(node));
	}

	public CompletableFuture<Void> resetQuorum() {
		HubParts hub = hub();
		return result(hub, hub.nodes.resetQuorum().handle((told, failure) -> null));
	}

	/**
	 * Call a process.
	 * @param id the process id
	 * @param message the message
	 * @param answerType the type of the answer, or {@code null} for any type
	 * @param timeout how long to wait, or {@code null} for the default of the hub
	 * @return the answer
	 */
	public CompletableFuture<@Nullable Object> call(String id, Object message, @Nullable Class<?> answerType,
			@Nullable Duration timeout) {
		return call(id, null, message, answerType, timeout);
	}

	/**
	 * Call a process as the other method does, and start it first if there is none.
	 */
	public CompletableFuture<@Nullable Object> call(ProcessSpec spec, Object message, @Nullable Class<?> answerType,
			@Nullable Duration timeout) {
		return call(spec.id(), spec, message, answerType, timeout);
	}

	private CompletableFuture<@Nullable Object> call(String id, @Nullable ProcessSpec creation, Object message,
			@Nullable Class<?> answerType, @Nullable Duration timeout) {
		HubParts hub;
		try {
			hub = workingHub();
		}
		catch (ProcessHubException ex) {
			return CompletableFuture.failedFuture(ex);
		}
		return hub.sender.call(id, Parcel.ANY_REPLICA, creation, message, answerType,
				(timeout != null) ? timeout : this.settings.callTimeout());
	}

	/**
	 * Return the items of a method that streams. It is called for each subscriber.
	 * @param id the process id
	 * @param creation what is started if there is no such process, or {@code null}
	 * @param invocation the method and its arguments
	 * @param timeout how long its call may take, or {@code null} for the default of the
	 * hub
	 * @return the items
	 */
	public Flow.Publisher<Object> stream(String id, @Nullable ProcessSpec creation, MethodInvocation invocation,
			@Nullable Duration timeout) {
		StreamRequest request = new StreamRequest(id, Parcel.ANY_REPLICA, creation, invocation,
				this.ports.propagation().capture(), (timeout != null) ? timeout : this.settings.callTimeout());
		return (subscriber) -> {
			HubParts hub;
			try {
				hub = workingHub();
			}
			catch (ProcessHubException ex) {
				Inlets.refuse(subscriber, ex);
				return;
			}
			hub.inlets.subscribe(request, subscriber);
		};
	}

	public void send(String id, Object message) {
		workingHub().sender.send(id, Parcel.ANY_REPLICA, message);
	}

	public void send(ProcessSpec spec, Object message) {
		workingHub().sender.send(spec, message);
	}

	public CompletableFuture<Void> send(String id, Object message, SendOptions options) {
		return workingHub().messages().sender().send(id, message, options);
	}

	/**
	 * Send the invocation of a method as a durable message.
	 * @param id the process id
	 * @param type the interface
	 * @param invocation the invocation
	 * @param options the options
	 * @return completes when the message is committed, or at once if it is part of a
	 * commit that the caller has yet to reach
	 */
	public CompletableFuture<Void> send(String id, Class<?> type, MethodInvocation invocation, SendOptions options) {
		return workingHub().messages().sender().send(id, type, invocation, options);
	}

	public CompletableFuture<StoredPage<MessageInfo>> messages(MessageQuery query) {
		HubParts hub = hub();
		return result(hub, hub.messages().backlog().list(query));
	}

	public CompletableFuture<Boolean> repeatMessage(long id) {
		return working((hub) -> result(hub, hub.messages().backlog().repeat(id)));
	}

	public CompletableFuture<Boolean> dropMessage(long id) {
		return working((hub) -> result(hub, hub.messages().backlog().drop(id)));
	}

	public CompletableFuture<StoredPage<StoredProcessInfo>> stored(StoredQuery query) {
		HubParts hub = hub();
		return result(hub, hub.catalog.list(query));
	}

	public CompletableFuture<Optional<String>> storedState(String id) {
		HubParts hub = hub();
		return result(hub, hub.catalog.state(id));
	}

	public void broadcast(String id, Object message) {
		workingHub().sender.broadcast(id, message);
	}

	public ProcessReference reference(String id) {
		return hub().sender.reference(id);
	}

	public List<ProcessReference> references(String id) {
		return read((hub) -> hub.sender.references(id), List.of());
	}

	public @Nullable ProcessInfo lookup(String id) {
		return read((hub) -> hub.lookup.find(id));
	}

	/**
	 * Return the type of a process.
	 * @param id the process id
	 * @param creation what is started if there is none, or {@code null}
	 * @return the type, or {@code null} if this node does not know it
	 */
	public @Nullable ProcessType type(String id, @Nullable ProcessSpec creation) {
		return read((hub) -> hub.router.type(id, creation));
	}

	/**
	 * Return whether there is a process, be it that it sleeps.
	 * @param id the process id
	 * @return completes with the answer, at once if the registry has the process
	 */
	public CompletableFuture<Boolean> isPresent(String id) {
		HubParts hub = workingHub();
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

	public List<ProcessInfo> withTag(String tag) {
		return read((hub) -> hub.lookup.infos(hub.registry.withTag(tag)), List.of());
	}

	public List<ProcessInfo> withMetadata(String key, String value) {
		return read((hub) -> hub.lookup.infos(hub.registry.withMetadata(key, value)), List.of());
	}

	public Map<String, ProcessInfo> dump() {
		Map<String, ProcessInfo> dump = new LinkedHashMap<>();
		forEach((process) -> dump.put(process.id(), process));
		return dump;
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
	 * Return the latest events of the hub.
	 * @param now the time of the clock
	 * @return the events, the latest first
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
	 * Return what this node sees of the hub.
	 * @return the view, or {@code null} if the hub does not run here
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

	public boolean isLocked() {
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

	public HubDiagnostics diagnostics() {
		return hub().collector;
	}

	public Duration storeLag() {
		return read((hub) -> hub.store.lag(), Duration.ZERO);
	}

	/**
	 * Return the listener for the transactions that the handlers of this hub open.
	 * @return the listener
	 */
	public TransactionListener transactions() {
		return read((hub) -> hub.supervisor.callers().transactions(), TransactionListener.NONE);
	}

	/**
	 * Return the instance of a process that is on this node.
	 * @param id the process id
	 * @return what the factory of its type made, or {@code null} if there is none, or it
	 * is not up
	 */
	public @Nullable Object instance(String id) {
		return read((hub) -> hub.supervisor.instance(id));
	}

	/**
	 * Report the events of processes to the directory and reconcile now, rather than at
	 * the next regular time.
	 * @return completes when that is done, or cannot be done now
	 */
	public CompletionStage<Void> settle() {
		NodeSession hub = this.running;
		if (hub == null || !hub.isUp()) {
			return CompletableFuture.completedStage(null);
		}
		return hub.parts().reports.flush().thenCompose((flushed) -> hub.parts().trigger.wake());
	}

	/**
	 * Return the active processes on this node: those that handle messages, have messages
	 * waiting, are starting, restarting or stopping, or are moving.
	 * @param waiting whether to include those that only wait for their restart
	 * @return the process ids
	 */
	public Collection<String> activeProcesses(boolean waiting) {
		return read((hub) -> {
			Set<String> active = new TreeSet<>(hub.supervisor.active(waiting));
			active.addAll(hub.busy.ids());
			return active;
		}, Set.of());
	}

}
