/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

import io.processhub.core.ProcessHubs;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;

/**
 * Pushes hub changes as server-sent events to all dashboard pages that are connected to
 * this node. A thread polls the hubs for changes, but only while a page is connected. At
 * shutdown the feed closes its event streams first, so that the web server's graceful
 * shutdown does not wait for them.
 * <p>
 * This class is thread-safe. It uses a single lock, which is never acquired from a web
 * server callback.
 */
public final class DashboardFeed implements SmartLifecycle {

	private static final RateLimitedLog logger = new RateLimitedLog(EscapingLog.of(DashboardFeed.class),
			System::nanoTime);

	private static final int MAX_VIEWERS = 50;

	private static final long INTERVAL_NANOS = 500_000_000;

	/**
	 * The delay before the next update, as a multiple of the time that the last update
	 * took. This limits the cost of polling large hubs. The delay is capped at
	 * {@link #MAX_INTERVAL_NANOS}.
	 */
	private static final int DELAY_FACTOR = 10;

	private static final long MAX_INTERVAL_NANOS = 2_000_000_000;

	/**
	 * The interval between heartbeat events. A browser page that receives no events
	 * assumes that it has lost its connection to this node.
	 */
	private static final long HEARTBEAT_NANOS = 5_000_000_000L;

	private final ProcessHubs hubs;

	private final List<Viewer> viewers = new ArrayList<>();

	private final Map<String, DashboardHubSnapshot> snapshots = new HashMap<>();

	private @Nullable ScheduledExecutorService scheduler;

	private long lastHeartbeat;

	private volatile boolean running;

	public DashboardFeed(ProcessHubs hubs) {
		this.hubs = hubs;
	}

	/**
	 * Send the current snapshot of a hub to a viewer and subscribe it to updates, until
	 * it disconnects or the feed stops.
	 * @return {@code false} if the viewer limit has been reached or the feed is not
	 * running
	 */
	synchronized boolean add(Viewer viewer) {
		this.viewers.removeIf(Viewer::isClosed);
		if (!this.running || this.viewers.size() >= MAX_VIEWERS) {
			return false;
		}
		DashboardHubSnapshot snapshot = this.snapshots.computeIfAbsent(viewer.hub(), (hub) -> take(hub, null));
		viewer.send(event("hub", DashboardJson.write(snapshot, null)));
		this.viewers.add(viewer);
		if (this.scheduler == null) {
			CustomizableThreadFactory threads = new CustomizableThreadFactory("processhub-dashboard-");
			threads.setDaemon(true);
			this.scheduler = new ScheduledThreadPoolExecutor(1, threads);
			this.scheduler.schedule(this::update, INTERVAL_NANOS, TimeUnit.NANOSECONDS);
		}
		return true;
	}

	/**
	 * Return the snapshot that the viewers of a hub currently see, or a new one if the
	 * hub has no viewers.
	 */
	synchronized DashboardHubSnapshot snapshot(String hub) {
		DashboardHubSnapshot shown = this.snapshots.get(hub);
		return (shown != null) ? shown : take(hub, null);
	}

	private synchronized void update() {
		this.viewers.removeIf(Viewer::isClosed);
		if (this.scheduler == null) {
			return;
		}
		if (this.viewers.isEmpty()) {
			stopPolling();
			return;
		}
		long start = System.nanoTime();
		Set<String> watched = this.viewers.stream().map(Viewer::hub).collect(Collectors.toSet());
		this.snapshots.keySet().retainAll(watched);
		watched.forEach(this::publishChanges);
		if (start - this.lastHeartbeat > HEARTBEAT_NANOS) {
			this.lastHeartbeat = start;
			this.viewers.forEach((viewer) -> viewer.send(event("beat", "")));
		}
		long scaledDelay = DELAY_FACTOR * (System.nanoTime() - start);
		long delay = Math.max(INTERVAL_NANOS, Math.min(MAX_INTERVAL_NANOS, scaledDelay));
		this.scheduler.schedule(this::update, delay, TimeUnit.NANOSECONDS);
	}

	private void publishChanges(String hub) {
		try {
			DashboardHubSnapshot last = this.snapshots.get(hub);
			DashboardHubSnapshot snapshot = take(hub, last);
			this.snapshots.put(hub, snapshot);
			if (last == null || snapshot.differsFrom(last)) {
				byte[] message = event("hub", DashboardJson.write(snapshot, last));
				this.viewers.stream()
					.filter((viewer) -> viewer.hub().equals(hub))
					.forEach((viewer) -> viewer.send(message));
			}
		}
		catch (RuntimeException ex) {
			logger.warn(() -> "Hub '" + hub + "' cannot be shown on the dashboard", ex);
		}
	}

	private DashboardHubSnapshot take(String hub, @Nullable DashboardHubSnapshot last) {
		return DashboardHubSnapshot.take(this.hubs.get(hub), last, System.nanoTime());
	}

	private static byte[] event(String name, String data) {
		return ("event: " + name + "\ndata: " + data + "\n\n").getBytes(StandardCharsets.UTF_8);
	}

	private void stopPolling() {
		this.snapshots.clear();
		if (this.scheduler != null) {
			this.scheduler.shutdownNow();
			this.scheduler = null;
		}
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public synchronized void stop() {
		this.running = false;
		this.viewers.forEach(Viewer::end);
		this.viewers.clear();
		stopPolling();
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
