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

import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

import io.processhub.core.ProcessHubs;
import io.processhub.logging.RateLimitedLog;

/**
 * Pushes hub changes as server-sent events to all dashboard pages that are connected to
 * this node. The polling thread exists only while a page is connected. The feed stops
 * before the web server's graceful shutdown waits for open requests.
 * <p>
 * This class is thread-safe. It uses a single lock, which is never acquired from a web
 * server callback.
 *
 * @since 0.1.0
 */
public final class DashboardFeed implements SmartLifecycle {

	private static final RateLimitedLog logger = new RateLimitedLog(LogFactory.getLog(DashboardFeed.class),
			System::nanoTime);

	private static final int MAX_VIEWERS = 50;

	private static final long INTERVAL_NANOS = 500_000_000;

	/**
	 * The delay before the next update, as a multiple of the time that the last update
	 * took. This limits the cost of polling large hubs. The delay is capped at
	 * {@link #MAX_INTERVAL_NANOS}.
	 */
	private static final int REST = 10;

	private static final long MAX_INTERVAL_NANOS = 2_000_000_000;

	/**
	 * The heartbeat interval. Without heartbeats, a page would consider the node lost.
	 */
	private static final long BEAT_NANOS = 5_000_000_000L;

	private final ProcessHubs hubs;

	private final List<Viewer> viewers = new ArrayList<>();

	private final Map<String, HubPicture> pictures = new HashMap<>();

	private @Nullable ScheduledExecutorService scheduler;

	private long lastBeat;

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
		this.viewers.removeIf(Viewer::isGone);
		if (!this.running || this.viewers.size() >= MAX_VIEWERS) {
			return false;
		}
		HubPicture picture = this.pictures.computeIfAbsent(viewer.hub(), (hub) -> take(hub, null));
		viewer.send(event("hub", DashboardJson.write(picture, null)));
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
	synchronized HubPicture picture(String hub) {
		HubPicture shown = this.pictures.get(hub);
		return (shown != null) ? shown : take(hub, null);
	}

	private synchronized void update() {
		this.viewers.removeIf(Viewer::isGone);
		if (this.scheduler == null) {
			return;
		}
		if (this.viewers.isEmpty()) {
			rest();
			return;
		}
		long start = System.nanoTime();
		Set<String> watched = this.viewers.stream().map(Viewer::hub).collect(Collectors.toSet());
		this.pictures.keySet().retainAll(watched);
		watched.forEach(this::show);
		if (start - this.lastBeat > BEAT_NANOS) {
			this.lastBeat = start;
			this.viewers.forEach((viewer) -> viewer.send(event("beat", "")));
		}
		long rest = REST * (System.nanoTime() - start);
		long delay = Math.max(INTERVAL_NANOS, Math.min(MAX_INTERVAL_NANOS, rest));
		this.scheduler.schedule(this::update, delay, TimeUnit.NANOSECONDS);
	}

	private void show(String hub) {
		try {
			HubPicture last = this.pictures.get(hub);
			HubPicture picture = take(hub, last);
			this.pictures.put(hub, picture);
			if (last == null || picture.differsFrom(last)) {
				byte[] message = event("hub", DashboardJson.write(picture, last));
				this.viewers.stream()
					.filter((viewer) -> viewer.hub().equals(hub))
					.forEach((viewer) -> viewer.send(message));
			}
		}
		catch (RuntimeException ex) {
			logger.warn(() -> "Hub '" + hub + "' cannot be shown on the dashboard", ex);
		}
	}

	private HubPicture take(String hub, @Nullable HubPicture last) {
		return HubPicture.take(this.hubs.get(hub), last, System.nanoTime());
	}

	private static byte[] event(String name, String data) {
		return ("event: " + name + "\ndata: " + data + "\n\n").getBytes(StandardCharsets.UTF_8);
	}

	private void rest() {
		this.pictures.clear();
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
		rest();
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
