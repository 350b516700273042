/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.core;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.EnsureFuture;
import io.processhub.FailedReminder;
import io.processhub.HubEvent;
import io.processhub.HubNode;
import io.processhub.HubProcessSupervisor;
import io.processhub.JournalEntry;
import io.processhub.JournalQuery;
import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.ProcessHubException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.StartFuture;
import io.processhub.StartOptions;
import io.processhub.StateInfo;
import io.processhub.StateProblems;
import io.processhub.StopFuture;
import io.processhub.StopOptions;
import io.processhub.StoredPage;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.TaskOperations;
import io.processhub.client.DefaultProcessReference;
import io.processhub.client.ProcessAddress;
import io.processhub.client.ProcessProxy;
import io.processhub.client.ProcessProxy.Mode;
import io.processhub.engine.HubEngine;
import io.processhub.hook.ChildDataAlterer;
import io.processhub.hook.HookHandler;
import io.processhub.hook.HookKey;
import io.processhub.hook.HookOperations;
import io.processhub.hook.HookPayload;
import io.processhub.memory.NameLimit;

/**
 * The implementation of {@link ProcessHubOperations} and {@link HookOperations}.
 * Auto-configuration provides one bean for each hub, with the hub id as its qualifier.
 * Thread-safe.
 *
 * @since 0.1.0
 */
public class ProcessHubTemplate implements ProcessHubOperations, HookOperations {

	private final HubEngine engine;

	private final HubProcessSupervisor supervisor;

	/**
	 * Create a template for an engine, which is an internal type. Applications inject the
	 * template or get it from {@link ProcessHubs}.
	 * @param engine the hub
	 * @hidden
	 */
	public ProcessHubTemplate(HubEngine engine) {
		Assert.notNull(engine, "'engine' must not be null");
		this.engine = engine;
		this.supervisor = new DefaultHubProcessSupervisor(engine);
	}

	/**
	 * Return the supervisor of the hub on this node, which is also available as a bean.
	 * @return the supervisor
	 */
	public HubProcessSupervisor supervisor() {
		return this.supervisor;
	}

	@Override
	public <P extends HookPayload> void registerHook(Class<P> payloadType, String handlerId, int priority,
			HookHandler<? super P> handler) {
		this.engine.hooks().registerHook(payloadType, handlerId, priority, handler);
	}

	@Override
	public void registerHook(String handlerId, int priority, ChildDataAlterer alterer) {
		this.engine.hooks().registerHook(handlerId, priority, alterer);
	}

	@Override
	public boolean cancelHook(HookKey key, String handlerId) {
		return this.engine.hooks().cancelHook(key, handlerId);
	}

	/**
	 * Return how often the handlers of a hook have failed, timed out or been skipped on
	 * this node.
	 * @param key the hook
	 * @return the count since the application was started
	 */
	public long hookErrors(HookKey key) {
		Assert.notNull(key, "'key' must not be null");
		return this.engine.hooks().errors(key);
	}

	@Override
	public String hubId() {
		return this.engine.hubId();
	}

	@Override
	public StartFuture start(Collection<ProcessSpec> specs, StartOptions options) {
		Assert.notNull(specs, "'specs' must not be null");
		Assert.notNull(options, "'options' must not be null");
		return new StartFuture(this.engine.startProcesses(new ArrayList<>(specs), options));
	}

	@Override
	public EnsureFuture ensure(String tag, Collection<ProcessSpec> specs, StartOptions options) {
		NameLimit.check("tag", tag);
		Assert.notNull(specs, "'specs' must not be null");
		Assert.notNull(options, "'options' must not be null");
		return new EnsureFuture(this.engine.ensureProcesses(tag, new ArrayList<>(specs), options));
	}

	@Override
	public StopFuture stop(Collection<String> ids, StopOptions options) {
		Assert.notNull(ids, "'ids' must not be null");
		Assert.notNull(options, "'options' must not be null");
		return new StopFuture(this.engine.stopProcesses(ids, options));
	}

	@Override
	@SuppressWarnings("unchecked")
	public <R> CompletableFuture<R> call(String id, Object message) {
		check(id, message);
		return (CompletableFuture<R>) (CompletableFuture<?>) this.engine.call(id, message, null, null);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <R> CompletableFuture<R> call(String id, Object message, Class<R> replyType) {
		check(id, message);
		Assert.notNull(replyType, "'replyType' must not be null");
		return (CompletableFuture<R>) (CompletableFuture<?>) this.engine.call(id, message, replyType, null);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <R> CompletableFuture<R> call(String id, Object message, Class<R> replyType, Duration timeout) {
		check(id, message);
		Assert.notNull(replyType, "'replyType' must not be null");
		Assert.notNull(timeout, "'timeout' must not be null");
		return (CompletableFuture<R>) (CompletableFuture<?>) this.engine.call(id, message, replyType, timeout);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <R> CompletableFuture<R> call(ProcessSpec spec, Object message) {
		check(spec, message);
		return (CompletableFuture<R>) (CompletableFuture<?>) this.engine.call(spec, message, null, null);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <R> CompletableFuture<R> call(ProcessSpec spec, Object message, Class<R> replyType, Duration timeout) {
		check(spec, message);
		Assert.notNull(replyType, "'replyType' must not be null");
		Assert.notNull(timeout, "'timeout' must not be null");
		return (CompletableFuture<R>) (CompletableFuture<?>) this.engine.call(spec, message, replyType, timeout);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <R> CompletableFuture<R> call(ProcessSpec spec, Object message, Class<R> replyType) {
		check(spec, message);
		Assert.notNull(replyType, "'replyType' must not be null");
		return (CompletableFuture<R>) (CompletableFuture<?>) this.engine.call(spec, message, replyType, null);
	}

	@Override
	public void send(String id, Object message) {
		check(id, message);
		this.engine.send(id, message);
	}

	@Override
	public void send(ProcessSpec spec, Object message) {
		check(spec, message);
		this.engine.send(spec, message);
	}

	@Override
	public CompletableFuture<Void> send(String id, Object message, SendOptions options) {
		check(id, message);
		Assert.notNull(options, "'options' must not be null");
		return this.engine.send(id, message, options);
	}

	@Override
	public CompletableFuture<Void> submit(Object task, SendOptions options) {
		Assert.notNull(task, "'task' must not be null");
		Assert.notNull(options, "'options' must not be null");
		return this.engine.submit(task, options);
	}

	@Override
	public TaskOperations tasks(String name) {
		NameLimit.check("name", name);
		return new DefaultTaskOperations(this.engine, name);
	}

	@Override
	public CompletableFuture<Boolean> cancelMessage(String key) {
		// Reject a key that no message can have
		SendOptions.durable().key(key);
		return this.engine.cancelMessage(key);
	}

	@Override
	public <T> T sender(Class<T> type, String id, SendOptions options) {
		return reference(id).durable(options).as(type);
	}

	@Override
	public CompletableFuture<StoredPage<MessageInfo>> messages(MessageQuery query) {
		Assert.notNull(query, "'query' must not be null");
		return this.engine.messages(query);
	}

	@Override
	public CompletableFuture<Boolean> repeatMessage(long messageId) {
		return this.engine.repeatMessage(messageId);
	}

	@Override
	public CompletableFuture<Boolean> dropMessage(long messageId) {
		return this.engine.dropMessage(messageId);
	}

	@Override
	public CompletableFuture<StoredPage<FailedReminder>> failedReminders(@Nullable String cursor) {
		return this.engine.failedReminders(cursor);
	}

	@Override
	public CompletableFuture<Boolean> repeatReminder(String reminderId) {
		Assert.notNull(reminderId, "'reminderId' must not be null");
		return this.engine.repeatReminder(reminderId);
	}

	@Override
	public CompletableFuture<Boolean> dropReminder(String reminderId) {
		Assert.notNull(reminderId, "'reminderId' must not be null");
		return this.engine.dropReminder(reminderId);
	}

	@Override
	public CompletableFuture<StoredPage<StoredProcessInfo>> stored(StoredQuery query) {
		Assert.notNull(query, "'query' must not be null");
		return this.engine.stored(query);
	}

	@Override
	public CompletableFuture<Optional<String>> storedState(String id) {
		Assert.notNull(id, "'id' must not be null");
		return this.engine.storedState(id);
	}

	@Override
	public CompletableFuture<StoredPage<JournalEntry>> journal(JournalQuery query) {
		Assert.notNull(query, "'query' must not be null");
		return this.engine.journal(query);
	}

	@Override
	public CompletableFuture<Long> reproject(String type) {
		Assert.notNull(type, "'type' must not be null");
		return this.engine.reproject(type);
	}

	@Override
	public void broadcast(String id, Object message) {
		check(id, message);
		this.engine.broadcast(id, message);
	}

	private static void check(ProcessSpec spec, Object message) {
		Assert.notNull(spec, "'spec' must not be null");
		Assert.notNull(message, "'message' must not be null");
	}

	private static void check(String id, Object message) {
		Assert.notNull(id, "'id' must not be null");
		Assert.notNull(message, "'message' must not be null");
	}

	@Override
	public Optional<ProcessInfo> lookup(String id) {
		Assert.notNull(id, "'id' must not be null");
		return Optional.ofNullable(this.engine.lookup(id));
	}

	@Override
	public ProcessReference reference(String id) {
		Assert.notNull(id, "'id' must not be null");
		return new DefaultProcessReference(target(ProcessAddress.of(id)));
	}

	private EngineTarget target(ProcessAddress address) {
		return new EngineTarget(this.engine, address);
	}

	@Override
	public List<ProcessReference> references(String id) {
		Assert.notNull(id, "'id' must not be null");
		return this.engine.references(id);
	}

	@Override
	public <T> T client(Class<T> type, String id) {
		return reference(id).as(type);
	}

	@Override
	public <T> T client(Class<T> type, String id, Duration timeout) {
		Assert.notNull(id, "'id' must not be null");
		Assert.notNull(timeout, "'timeout' must not be null");
		return ProcessProxy.create(type, target(ProcessAddress.of(id).withTimeout(timeout)), Mode.CLIENT);
	}

	@Override
	public <T> T client(Class<T> type, ProcessSpec spec) {
		Assert.notNull(spec, "'spec' must not be null");
		return ProcessProxy.create(type, target(ProcessAddress.of(spec.id()).withCreation(spec)), Mode.CLIENT);
	}

	@Override
	public <T> Optional<T> clientIfPresent(Class<T> type, String id) {
		T client = client(type, id);
		try {
			return this.engine.isPresent(id).join() ? Optional.of(client) : Optional.empty();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof ProcessHubException known) ? known : ex;
		}
	}

	@Override
	public Collection<ProcessInfo> processes() {
		return this.engine.processes();
	}

	@Override
	public Collection<ProcessInfo> localProcesses() {
		return this.engine.localProcesses();
	}

	@Override
	public Collection<ProcessInfo> findByTag(String tag) {
		Assert.notNull(tag, "'tag' must not be null");
		return this.engine.withTag(tag);
	}

	@Override
	public Collection<ProcessInfo> findByMetadata(String key) {
		Assert.notNull(key, "'key' must not be null");
		return this.engine.withMetadata(key);
	}

	@Override
	public Collection<ProcessInfo> findByMetadata(String key, String value) {
		Assert.notNull(key, "'key' must not be null");
		Assert.notNull(value, "'value' must not be null");
		return this.engine.withMetadata(key, value);
	}

	@Override
	public boolean contains(String id) {
		Assert.notNull(id, "'id' must not be null");
		return this.engine.lookup(id) != null;
	}

	@Override
	public int size() {
		return this.engine.size();
	}

	@Override
	public int size(HubNode node) {
		Assert.notNull(node, "'node' must not be null");
		return this.engine.size(node);
	}

	@Override
	public int failed() {
		return this.engine.failed();
	}

	@Override
	public void forEach(Consumer<? super ProcessInfo> action) {
		Assert.notNull(action, "'action' must not be null");
		this.engine.forEach(action);
	}

	@Override
	public List<HubEvent> history() {
		return this.engine.history(Instant.now());
	}

	@Override
	public List<HubEvent> history(String id) {
		Assert.notNull(id, "'id' must not be null");
		return this.engine.history(id, Instant.now());
	}

	@Override
	public CompletableFuture<Void> updateMetadata(String id, Map<String, String> metadata) {
		Assert.notNull(id, "'id' must not be null");
		Assert.notNull(metadata, "'metadata' must not be null");
		return this.engine.updateMetadata(id, metadata);
	}

	@Override
	public List<HubNode> nodes(boolean includeLocal) {
		if (includeLocal) {
			return this.engine.nodes();
		}
		return this.engine.nodes().stream().filter((node) -> !node.equals(localNode())).toList();
	}

	@Override
	public HubNode localNode() {
		return this.engine.localNode();
	}

	@Override
	public boolean isAlive() {
		return this.engine.isAlive();
	}

	@Override
	public boolean isRebalancing() {
		return this.engine.isRebalancing();
	}

	@Override
	public boolean isPartitioned() {
		return this.engine.isPartitioned();
	}

	@Override
	public int requiredNodes() {
		return this.engine.requiredNodes();
	}

	@Override
	public CompletableFuture<Optional<StateInfo>> stateInfo(String id) {
		Assert.notNull(id, "'id' must not be null");
		return this.engine.stateInfo(id);
	}

	@Override
	public StateProblems stateProblems() {
		return this.engine.stateProblems();
	}

	@Override
	public Duration storeLag() {
		return this.engine.storeLag();
	}

	@Override
	public CompletableFuture<Void> resetQuorum() {
		return this.engine.resetQuorum();
	}

	@Override
	public CompletableFuture<Void> move(String id, String node) {
		Assert.notNull(id, "'id' must not be null");
		Assert.notNull(node, "'node' must not be null");
		return this.engine.move(id, node);
	}

	@Override
	public CompletableFuture<Void> reset(String id) {
		Assert.notNull(id, "'id' must not be null");
		return this.engine.reset(id);
	}

	@Override
	public CompletableFuture<Void> drain() {
		return this.engine.drain(null, null);
	}

	@Override
	public CompletableFuture<Void> drain(String node) {
		Assert.notNull(node, "'node' must not be null");
		return this.engine.drain(node, null);
	}

	@Override
	public CompletableFuture<Void> drain(Duration deadline) {
		return this.engine.drain(null, checked(deadline));
	}

	@Override
	public CompletableFuture<Void> drain(String node, Duration deadline) {
		Assert.notNull(node, "'node' must not be null");
		return this.engine.drain(node, checked(deadline));
	}

	private static Duration checked(Duration deadline) {
		Assert.notNull(deadline, "'deadline' must not be null");
		Assert.isTrue(!deadline.isNegative(), "'deadline' must not be negative");
		return deadline;
	}

	@Override
	public CompletableFuture<Void> undrain() {
		return this.engine.undrain(null);
	}

	@Override
	public CompletableFuture<Void> undrain(String node) {
		Assert.notNull(node, "'node' must not be null");
		return this.engine.undrain(node);
	}

	@Override
	public boolean takesProcesses(HubNode node) {
		Assert.notNull(node, "'node' must not be null");
		return this.engine.takesProcesses(node);
	}

	@Override
	public Optional<String> zone(HubNode node) {
		Assert.notNull(node, "'node' must not be null");
		return Optional.ofNullable(this.engine.zone(node));
	}

	@Override
	public Map<String, String> labels(HubNode node) {
		Assert.notNull(node, "'node' must not be null");
		return this.engine.labels(node);
	}

	@Override
	public CompletableFuture<Void> rebalance() {
		return this.engine.rebalance();
	}

}
