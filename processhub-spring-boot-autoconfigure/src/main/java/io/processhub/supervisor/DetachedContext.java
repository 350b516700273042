/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessReference;
import io.processhub.ProcessRole;
import io.processhub.cluster.PayloadCodec;
import io.processhub.directory.StoredSpec;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessStart;
import io.processhub.process.ProcessTimer;
import io.processhub.process.RequestInfo;
import io.processhub.process.RequestOptions;
import io.processhub.process.When;
import io.processhub.state.JsonStateSerializer;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.HubScheduler;

/**
 * The context of the object of a {@link DetachedInstance}. It describes the process,
 * ignores timers and reminders, and refuses whatever needs a running process.
 *
 * @param hub the hub id
 * @param node this node
 * @param processType the type of the process
 * @param spec the spec of the process
 * @param codec the codec between nodes
 * @param scheduler the source of the time
 */
record DetachedContext(String hub, HubNode node, ProcessType processType, StoredSpec spec, PayloadCodec codec,
		HubScheduler scheduler) implements ProcessContext {

	@Override
	public String id() {
		return this.spec.id();
	}

	@Override
	public String type() {
		return this.processType.currentName();
	}

	@Override
	public @Nullable Object argument() {
		byte[] argument = this.spec.argument();
		return (argument != null)
				? JsonStateSerializer.readArgument(this.processType.states().json(), argument, this.codec::decode)
				: null;
	}

	@Override
	public <T> T argument(Class<T> type) {
		return type.cast(Objects.requireNonNull(argument(), "The process has no argument"));
	}

	@Override
	public @Nullable String tag() {
		return this.spec.tag();
	}

	@Override
	public Map<String, String> metadata() {
		return this.spec.metadata();
	}

	@Override
	public long epoch() {
		return 0;
	}

	@Override
	public ProcessRole role() {
		return ProcessRole.PASSIVE;
	}

	@Override
	public ProcessReference self() {
		throw notRunning("self");
	}

	@Override
	public void stop() {
	}

	@Override
	public ProcessTimer scheduleOnce(Duration delay, Object message) {
		return Instance.NO_TIMER;
	}

	@Override
	public ProcessTimer scheduleAtFixedRate(Duration initialDelay, Duration period, Object message) {
		return Instance.NO_TIMER;
	}

	@Override
	public ProcessTimer scheduleWithFixedDelay(Duration initialDelay, Duration delay, Object message) {
		return Instance.NO_TIMER;
	}

	@Override
	public ProcessStart startCause() {
		return ProcessStart.CREATED;
	}

	@Override
	public Optional<HubNode> previousNode() {
		return Optional.empty();
	}

	@Override
	public boolean isStateRestored() {
		return false;
	}

	@Override
	public void remind(String name, When when, Object message) {
	}

	@Override
	public boolean cancelReminder(String name) {
		return false;
	}

	@Override
	public Map<String, Instant> reminders() {
		return Map.of();
	}

	@Override
	public Optional<String> messageKey() {
		return Optional.empty();
	}

	@Override
	public int attempt() {
		return 1;
	}

	@Override
	public int openRequests() {
		return 0;
	}

	@Override
	public int openRequests(String name) {
		return 0;
	}

	@Override
	public Optional<RequestInfo> currentRequest() {
		return Optional.empty();
	}

	@Override
	public Instant now() {
		return Instant.ofEpochMilli(this.scheduler.sharedTimeMillis());
	}

	@Override
	public <T> Optional<T> lastItem(Class<T> type) {
		return Optional.empty();
	}

	@Override
	public CompletableFuture<Void> callCancelled() {
		return new CompletableFuture<>();
	}

	@Override
	public CompletableFuture<Void> checkpoint() {
		throw notRunning("checkpoint");
	}

	@Override
	public void request(String id, Object message) {
		throw notRunning("request");
	}

	@Override
	public void request(Object task) {
		throw notRunning("request");
	}

	@Override
	public void request(String id, Object message, Duration timeout) {
		throw notRunning("request");
	}

	@Override
	public void request(Object task, Duration timeout) {
		throw notRunning("request");
	}

	@Override
	public void request(String id, Object message, RequestOptions options) {
		throw notRunning("request");
	}

	@Override
	public void request(Object task, RequestOptions options) {
		throw notRunning("request");
	}

	@Override
	public void cancelRequest(String name) {
		throw notRunning("cancelRequest");
	}

	@Override
	public boolean complete(@Nullable Object value) {
		throw notRunning("complete");
	}

	@Override
	public boolean completeExceptionally(Throwable exception) {
		throw notRunning("completeExceptionally");
	}

	private static IllegalStateException notRunning(String method) {
		return new IllegalStateException(("An object that is created for a projection, or to inspect a passivated "
				+ "process, does not run as that process; call %s() in started() or in a handler")
			.formatted(method));
	}

}
