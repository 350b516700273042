/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.Assert;

import io.processhub.HubNotFoundException;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.supervisor.TransactionListener;

/**
 * {@link ProcessHubs} implementation that ties the hubs to the lifecycle of the
 * application context.
 * <p>
 * The hubs start before the other lifecycle beans and stop after them. If a
 * {@link HubBeanOrder} is present, closing the context defers the stop until beans are
 * destroyed. All hubs start and stop concurrently.
 */
public final class ManagedProcessHubs implements ProcessHubs, HubDiagnostics.Source, SmartLifecycle, DisposableBean {

	/**
	 * The lifecycle phase of the hubs, below that of web servers, message endpoints and
	 * executors.
	 */
	public static final int PHASE = Integer.MIN_VALUE + 4096;

	private static final Log logger = LogFactory.getLog(ManagedProcessHubs.class);

	private final Map<String, HubLifecycle> hubs;

	private final HubLifecycle primary;

	/**
	 * Reports whether any lifecycle bean that processes depend on is still running. If
	 * so, {@link #stop(Runnable)} may have to block, because Spring stops that bean as
	 * soon as the method returns.
	 */
	private volatile BooleanSupplier dependenciesStopping = () -> false;

	private volatile boolean shuttingDown;

	private volatile boolean pauseable;

	/**
	 * Create the hubs without starting them.
	 * @param hubs the hubs by id
	 * @param primary the id of the primary hub
	 */
	public ManagedProcessHubs(Map<String, ? extends ManagedHub> hubs, String primary) {
		Map<String, HubLifecycle> lifecycles = new LinkedHashMap<>();
		hubs.forEach((id, hub) -> lifecycles.put(id, new HubLifecycle(hub)));
		this.hubs = Collections.unmodifiableMap(lifecycles);
		this.primary = lifecycle(primary);
	}

	@Override
	public Set<String> ids() {
		return this.hubs.keySet();
	}

	@Override
	public ProcessHubTemplate get(String hubId) {
		return lifecycle(hubId).hub().template();
	}

	@Override
	public HubDiagnostics diagnostics(String hubId) {
		return lifecycle(hubId).hub().diagnostics();
	}

	@Override
	public ProcessHubTemplate primary() {
		return this.primary.hub().template();
	}

	@Override
	public void start(String hubId) {
		await(lifecycle(hubId).start(), "Starting hub '" + hubId + "'");
	}

	@Override
	public void stop(String hubId) {
		await(lifecycle(hubId).stop(), "Stopping hub '" + hubId + "'");
	}

	@Override
	public void start() {
		try {
			await(all(this.hubs.values().stream().map(HubLifecycle::start).toList()), "Starting the hubs");
		}
		catch (RuntimeException | Error ex) {
			stopAll().join();
			throw ex;
		}
	}

	@Override
	public void stop() {
		stopAll().join();
	}

	@Override
	public void stop(Runnable callback) {
		if (this.dependenciesStopping.getAsBoolean() && (!this.shuttingDown || hasProcesses())) {
			// Stop synchronously, because Spring would not wait for the callback before
			// it stops the beans that processes depend on
			stop();
			callback.run();
		}
		else if (this.shuttingDown) {
			callback.run();
		}
		else {
			stopAll().whenComplete((stopped, error) -> callback.run());
		}
	}

	@Override
	public void destroy() {
		stop();
	}

	/**
	 * Make the hubs stop before the lifecycle beans that processes depend on.
	 * @param dependenciesStopping reports whether any of those beans is still running and
	 * thus about to be stopped
	 */
	void stopBefore(BooleanSupplier dependenciesStopping) {
		this.dependenciesStopping = dependenciesStopping;
	}

	/**
	 * Let this node accept processes in all hubs, if it does not already.
	 * @see ManagedHub#takeProcesses()
	 */
	public void takeProcesses() {
		all(this.hubs.values().stream().map(HubLifecycle::takeProcesses).toList()).join();
	}

	/**
	 * Return whether any hub runs on more than one node.
	 */
	public boolean hasOtherNodes() {
		return this.hubs.values()
			.stream()
			.flatMap((lifecycle) -> lifecycle.hub().view().stream())
			.anyMatch((view) -> view.nodes().size() > 1);
	}

	/**
	 * Return the listener of each hub for the transactions of the calling thread.
	 */
	public List<TransactionListener> transactionListeners() {
		return this.hubs.values().stream().map((hub) -> hub.hub().transactions()).toList();
	}

	/**
	 * Begin the application shutdown by moving the local processes to other nodes. The
	 * hubs keep running until this bean is destroyed.
	 */
	void beginShutdown() {
		this.shuttingDown = true;
		List<CompletableFuture<Void>> steps = new ArrayList<>();
		this.hubs.forEach((id, hub) -> steps.add(hub.stepAside().exceptionally((error) -> {
			logger.warn("Hub '" + id + "' could not move its processes yet", unwrap(error));
			return null;
		})));
		all(steps).join();
	}

	/**
	 * Return whether processes run on this node.
	 */
	boolean hasProcesses() {
		return this.hubs.values().stream().anyMatch((hub) -> !hub.hub().template().localProcesses().isEmpty());
	}

	@Override
	public boolean isRunning() {
		return this.hubs.values().stream().anyMatch(HubLifecycle::isRunning);
	}

	@Override
	public boolean isPauseable() {
		return this.pauseable;
	}

	/**
	 * Set whether the hubs stop while their application context is paused. By default,
	 * they keep running.
	 */
	public void setPauseable(boolean pauseable) {
		this.pauseable = pauseable;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	private CompletableFuture<Void> stopAll() {
		List<CompletableFuture<Void>> stops = new ArrayList<>();
		this.hubs.forEach((id, hub) -> stops.add(hub.stop().exceptionally((error) -> {
			logger.warn("Hub '" + id + "' did not stop cleanly", unwrap(error));
			return null;
		})));
		return all(stops);
	}

	private HubLifecycle lifecycle(String hubId) {
		Assert.notNull(hubId, "'hubId' must not be null");
		HubLifecycle hub = this.hubs.get(hubId);
		if (hub == null) {
			throw new HubNotFoundException(hubId, this.hubs.keySet());
		}
		return hub;
	}

	private static CompletableFuture<Void> all(Collection<CompletableFuture<Void>> steps) {
		return CompletableFuture.allOf(steps.toArray(CompletableFuture[]::new));
	}

	private static void await(CompletableFuture<Void> step, String what) {
		try {
			step.get();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(what + " was interrupted", ex);
		}
		catch (ExecutionException ex) {
			Throwable cause = unwrap(ex);
			if (cause instanceof Error error) {
				throw error;
			}
			throw (cause instanceof RuntimeException exception) ? exception
					: new IllegalStateException(what + " failed", cause);
		}
	}

	private static Throwable unwrap(Throwable error) {
		Throwable unwrapped = error;
		while ((unwrapped instanceof CompletionException || unwrapped instanceof ExecutionException)
				&& unwrapped.getCause() != null) {
			unwrapped = unwrapped.getCause();
		}
		return unwrapped;
	}

}
