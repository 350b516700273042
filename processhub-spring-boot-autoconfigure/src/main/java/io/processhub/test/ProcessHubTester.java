/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.ProcessInfo;
import io.processhub.core.ProcessHubs;
import io.processhub.engine.HubEngine;

/**
 * Lets a test inspect and control the hubs of its application: access process instances,
 * wait until the hubs are idle, and add nodes. Available as a bean in tests that use
 * {@link ProcessHubTest @ProcessHubTest} or
 * {@link AutoConfigureTestProcessHub @AutoConfigureTestProcessHub}.
 * <p>
 * This class is not thread-safe.
 *
 * @since 0.1.0
 */
public final class ProcessHubTester {

	/**
	 * The default timeout for {@link #awaitQuiet()}.
	 */
	public static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final Duration STEP = Duration.ofMillis(10);

	private static final Duration SETTLING = Duration.ofSeconds(1);

	private static final Duration FAST_FORWARD = Duration.ofMillis(100);

	private static final int MAX_STEPS = 3_000;

	private final InMemoryEngineFactory engines;

	private final ProcessHubs hubs;

	private final @Nullable ManualTime time;

	private List<Runnable> hooks = List.of();

	ProcessHubTester(InMemoryEngineFactory engines, ProcessHubs hubs, @Nullable ManualTime time) {
		this.engines = engines;
		this.hubs = hubs;
		this.time = time;
	}

	/**
	 * Return the instance of a process of the primary hub. Changes that the instance has
	 * made before {@link #awaitQuiet()} returned are visible to the calling thread. A
	 * passivated process is not activated: the returned object is a copy with its stored
	 * state.
	 * @param <T> the expected type
	 * @param id the process id
	 * @param type the class of the process, or one of its supertypes
	 * @return the target object, even if the process is proxied; the active instance if
	 * the process is replicated
	 * @throws IllegalStateException if the process does not exist or is not running
	 * @throws IllegalArgumentException if the process is not of the given type
	 */
	public <T> T process(String id, Class<T> type) {
		return process(primary(), id, type);
	}

	/**
	 * Return the instance of a process of the given hub.
	 * @param <T> the expected type
	 * @param hubId the hub id
	 * @param id the process id
	 * @param type the class of the process, or one of its supertypes
	 * @return the target object, as for {@link #process(String, Class)}
	 * @throws IllegalStateException if the process does not exist or is not running
	 * @throws io.processhub.HubNotFoundException if there is no such hub
	 * @throws IllegalArgumentException if the process is not of the given type
	 */
	public <T> T process(String hubId, String id, Class<T> type) {
		Assert.notNull(id, "'id' must not be null");
		Assert.notNull(type, "'type' must not be null");
		InMemoryHub hub = this.engines.hub(hubId);
		ProcessInfo process = hub.first().engine().lookup(id);
		if (process == null) {
			Object running = hub.first().engine().instance(id);
			return hub.first().unwrap(id, (running != null) ? running : this.engines.passivated(hub, id), type);
		}
		InMemoryNode node = hub.nodes()
			.stream()
			.filter((each) -> each.is(process.node()))
			.findFirst()
			.orElseGet(hub::first);
		return node.process(id, type);
	}

	/**
	 * Wait until all hubs are idle: no message is queued or being handled, and no process
	 * is being started, stopped, restarted or moved. With manual time, work that is
	 * scheduled for later is ignored. This method does not wait for a running
	 * {@link io.processhub.process.HubRunnable}.
	 * @throws IllegalStateException if the hubs are still busy after ten seconds; the
	 * message describes the remaining work
	 */
	public void awaitQuiet() {
		awaitQuiet(PATIENCE);
	}

	/**
	 * Wait until all hubs are idle, as described for {@link #awaitQuiet()}.
	 * @param timeout the maximum time to wait, measured by the system clock
	 * @throws IllegalStateException if the hubs are still busy after the timeout
	 */
	public void awaitQuiet(Duration timeout) {
		Assert.notNull(timeout, "'timeout' must not be null");
		if (this.time != null) {
			this.time.runDue();
		}
		long until = System.nanoTime() + timeout.toNanos();
		while (!isQuiet(until)) {
			if (until - System.nanoTime() <= 0) {
				throw new IllegalStateException("The hubs are not quiet after %s: %s".formatted(timeout, describe()));
			}
			LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
		}
	}

	private boolean isQuiet(long until) {
		Duration left = Duration.ofNanos(until - System.nanoTime());
		if (!this.engines.work().await(left)) {
			return false;
		}
		CompletableFuture<?>[] settling = this.engines.all()
			.stream()
			.map((engine) -> engine.settle().toCompletableFuture())
			.toArray(CompletableFuture[]::new);
		CompletableFuture<Void> settled = CompletableFuture.allOf(settling).exceptionally((failure) -> null);
		boolean waiting = this.time == null;
		return this.engines.work().await(Duration.ofNanos(until - System.nanoTime())) && settled.isDone()
				&& this.engines.all().stream().allMatch((engine) -> engine.activeProcesses(waiting).isEmpty());
	}

	private String describe() {
		List<String> active = new ArrayList<>();
		for (InMemoryHub hub : this.engines.hubs()) {
			for (InMemoryNode node : hub.nodes()) {
				Collection<String> ids = node.engine().activeProcesses(this.time == null);
				if (!ids.isEmpty()) {
					active.add("in hub '%s' %s".formatted(hub.id(), ids));
				}
			}
		}
		return (active.isEmpty() ? "" : "processes are active " + String.join(", ", active) + "; ")
				+ this.engines.work().describe();
	}

	/**
	 * Add a node to the primary hub, and wait until the processes have been
	 * redistributed. The node has the process types and strategies of this application.
	 * The node runs until it is stopped or killed, or until the test method ends. Manual
	 * time advances by one second or slightly more.
	 * @param name the name of the node
	 * @return the new node
	 * @throws IllegalArgumentException if a node with this name already exists
	 */
	public TestHubNode startNode(String name) {
		return startNode(primary(), name);
	}

	/**
	 * Add a node to the given hub, as described for {@link #startNode(String)}.
	 * @param hubId the hub id
	 * @param name the name of the node
	 * @return the new node
	 * @throws io.processhub.HubNotFoundException if there is no such hub
	 * @throws IllegalArgumentException if a node with this name already exists
	 */
	public TestHubNode startNode(String hubId, String name) {
		Assert.hasText(name, "'name' must not be empty");
		InMemoryHub hub = this.engines.hub(hubId);
		InMemoryNode node = hub.add(name);
		complete(node.engine().start());
		awaitSettled();
		return new TestHubNode(this, hub, node);
	}

	/**
	 * Deliver every durable message, request, outcome and task twice, until the test
	 * method ends. The commit of the first delivery is discarded. The state of a
	 * {@code STORE} process and the transaction around a method therefore change once,
	 * but all other effects happen twice.
	 */
	public void deliverTwice() {
		this.engines.faults().deliverTwice();
	}

	/**
	 * Discard the next commit of a process, as if its node had been killed between the
	 * handler and the commit. A durable message is then redelivered. A call to a
	 * {@code STORE} process fails with a
	 * {@link io.processhub.ProcessUnavailableException}, and leaves neither state nor
	 * requests behind.
	 * @param id the process id
	 */
	public void killBeforeCommit(String id) {
		Assert.notNull(id, "'id' must not be null");
		this.engines.faults().kill((processId, message) -> id.equals(processId));
	}

	/**
	 * Discard the commit of the next task or message of a type, as described for
	 * {@link #killBeforeCommit(String)}. A task runs again with the same idempotency key.
	 * @param type the class of the task or message
	 */
	public void killBeforeCommit(Class<?> type) {
		Assert.notNull(type, "'type' must not be null");
		this.engines.faults().kill((processId, message) -> type.isInstance(message));
	}

	/**
	 * Verify that this application can read the data of its earlier releases. The process
	 * types, state, messages, requests and tasks of all hubs are compared with a file
	 * under version control. A compatible change updates the file.
	 * @param file the file with the schema, such as
	 * {@code src/test/resources/stored-schema.txt}
	 * @throws AssertionError if a change would lose data, with the remedy for each
	 * change; or if the file did not exist and has been created
	 */
	public void verifyStoredSchema(Path file) {
		Assert.notNull(file, "'file' must not be null");
		new SchemaFile(file.toAbsolutePath()).verify(this.engines.schemas());
	}

	/**
	 * Shut a node down gracefully, so that it hands over its processes before it leaves.
	 */
	void stop(InMemoryHub hub, InMemoryNode node) {
		if (hub.nodes().contains(node)) {
			complete(node.engine().stop(PATIENCE));
			hub.remove(node);
			awaitSettled();
		}
	}

	/**
	 * Simulate a crash: remove a node from the cluster first, and then stop its
	 * instances.
	 */
	void kill(InMemoryHub hub, InMemoryNode node) {
		if (hub.nodes().contains(node)) {
			hub.remove(node);
			complete(node.engine().stop(Duration.ZERO));
			awaitSettled();
		}
	}

	private void complete(CompletionStage<?> stage) {
		CompletableFuture<?> future = stage.toCompletableFuture();
		for (int i = 0; this.time != null && i < MAX_STEPS && !future.isDone(); i++) {
			this.time.advance(STEP);
		}
		try {
			future.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("A node did not start or stop", ex.getCause());
		}
		catch (TimeoutException ex) {
			throw new IllegalStateException("A node did not start or stop: " + describe(), ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while a node started or stopped", ex);
		}
	}

	private void awaitSettled() {
		if (this.time != null) {
			this.time.advance(SETTLING);
		}
		long until = System.nanoTime() + PATIENCE.toNanos();
		awaitQuiet();
		while (!this.engines.hubs().stream().allMatch(InMemoryHub::isSettled)) {
			if (until - System.nanoTime() <= 0) {
				throw new IllegalStateException("Processes have not reached their nodes after " + PATIENCE);
			}
			if (this.time != null) {
				this.time.advance(STEP);
			}
			awaitQuiet();
		}
	}

	/**
	 * Record the current hook handlers, which {@link #reset()} restores.
	 */
	void prepare() {
		this.hooks = this.engines.hubs().stream().map((hub) -> hub.first().engine().hooks().remember()).toList();
	}

	/**
	 * Reset all hubs to their state before the test method. The processes, nodes and hook
	 * handlers that the test has added are removed, and the configured processes are
	 * started again. Called automatically after each test method.
	 */
	public void reset() {
		this.hooks.forEach(Runnable::run);
		this.engines.faults().reset();
		if (this.engines.isUntouched()) {
			return;
		}
		if (this.time != null) {
			this.time.startAutoAdvance();
		}
		try {
			for (InMemoryHub hub : this.engines.hubs()) {
				hub.nodes().stream().skip(1).forEach((node) -> discard(hub, node));
				HubEngine engine = hub.first().engine();
				awaitStop(engine.stop(engine.activeProcesses(false).isEmpty() ? PATIENCE : Duration.ZERO));
				this.hubs.stop(hub.id());
				// Wait for the tasks in flight first, because they could otherwise write
				// to the directory or the store after those have been cleared
				this.engines.work().await(PATIENCE);
				hub.clear();
				this.engines.clearStore(hub.id());
				this.hubs.start(hub.id());
			}
			awaitQuiet();
		}
		finally {
			if (this.time != null) {
				this.time.stopAutoAdvance();
			}
		}
	}

	private void discard(InMemoryHub hub, InMemoryNode node) {
		hub.remove(node);
		awaitStop(node.engine().stop(Duration.ZERO));
	}

	/**
	 * Wait for a node to stop. After a grace period, manual time runs faster whenever no
	 * thread is working, because the node then only waits for a timeout.
	 */
	private void awaitStop(CompletionStage<Void> stage) {
		CompletableFuture<Void> stopped = stage.toCompletableFuture();
		long graceEnd = System.nanoTime() + SETTLING.toNanos();
		while (this.time != null && !stopped.isDone()) {
			LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
			if (System.nanoTime() - graceEnd > 0 && this.engines.work().await(Duration.ZERO)) {
				this.time.fastForward(FAST_FORWARD);
			}
		}
		stopped.join();
	}

	private String primary() {
		return this.hubs.primary().hubId();
	}

}
