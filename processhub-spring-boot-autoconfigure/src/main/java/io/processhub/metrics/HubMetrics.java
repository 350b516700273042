/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.hook.StartCause;
import io.processhub.observation.HubFigures;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubMonitorFactory;
import io.processhub.observation.MethodFigures;
import io.processhub.observation.ProcessMonitor;

/**
 * Records hub metrics with Micrometer. The meters of a hub, most of which are listed in
 * {@link HubMeter}, are registered while the hub is running on this node.
 *
 * @since 0.1.0
 */
public final class HubMetrics implements HubMonitorFactory {

	private final Supplier<MeterRegistry> registry;

	/**
	 * Create a new {@code HubMetrics}.
	 * @param registry the supplier of the registry, which is not called until a hub
	 * starts
	 */
	public HubMetrics(Supplier<MeterRegistry> registry) {
		this.registry = registry;
	}

	@Override
	public HubMonitor create(String hubId) {
		return new MeteredHub(hubId);
	}

	/**
	 * Monitor that registers the meters when the hub starts and removes them when it
	 * stops.
	 */
	private final class MeteredHub implements HubMonitor {

		private final String id;

		private final Map<String, ProcessCounts> types = new ConcurrentHashMap<>();

		private volatile @Nullable HubMeters meters;

		private MeteredHub(String id) {
			this.id = id;
		}

		private HubMonitor meters() {
			HubMeters current = this.meters;
			return (current != null) ? current : HubMonitor.NONE;
		}

		@Override
		public ProcessMonitor processes(String type) {
			return this.types.computeIfAbsent(type, (name) -> new ProcessCounts());
		}

		@Override
		public synchronized void running(HubFigures figures) {
			gone();
			this.meters = new HubMeters(HubMetrics.this.registry.get(), this.id, this.types, figures);
		}

		@Override
		public synchronized void gone() {
			HubMeters current = this.meters;
			this.meters = null;
			if (current != null) {
				current.remove();
			}
		}

		@Override
		public void started(StartCause cause, int started, int withState, int failed) {
			meters().started(cause, started, withState, failed);
		}

		@Override
		public void moved(int moved, int aborted, Duration duration) {
			meters().moved(moved, aborted, duration);
		}

		@Override
		public void takenOver(int count, Duration duration) {
			meters().takenOver(count, duration);
		}

		@Override
		public void called(boolean remote, @Nullable ProcessHubException failure, Duration duration) {
			meters().called(remote, failure, duration);
		}

		@Override
		public void saved(Duration duration) {
			meters().saved(duration);
		}

		@Override
		public void notSaved(int states, Duration duration) {
			meters().notSaved(states, duration);
		}

		@Override
		public synchronized void method(MethodFigures figures) {
			meters().method(figures);
		}

		@Override
		public void fenced() {
			meters().fenced();
		}

		@Override
		public void rowBehind() {
			meters().rowBehind();
		}

		@Override
		public void mailboxFull() {
			meters().mailboxFull();
		}

		@Override
		public void itemsDropped(long items) {
			meters().itemsDropped(items);
		}

		@Override
		public void durableMessageHandled() {
			meters().durableMessageHandled();
		}

		@Override
		public void durableMessageFailed(boolean last) {
			meters().durableMessageFailed(last);
		}

		@Override
		public void synchronizing(long bytes) {
			meters().synchronizing(bytes);
		}

	}

}
