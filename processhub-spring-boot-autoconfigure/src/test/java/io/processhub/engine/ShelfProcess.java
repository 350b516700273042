/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

import org.springframework.util.Assert;

import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.StopReason;
import io.processhub.annotation.OnMessage;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.OnMessageHandlers;

/**
 * The {@link Shelf} of a {@link TestCluster}, with the real codec.
 */
class ShelfProcess implements Shelf, HandoverAware<List<Object>>, ProcessLifecycle {

	private static final Runnable UNSERIALIZABLE = () -> {
	};

	private final ArrayList<Object> items = new ArrayList<>();

	private final Sinks.Many<List<Object>> changes = Sinks.many().multicast().directBestEffort();

	private final Member member;

	private @Nullable ProcessContext context;

	int exports;

	ShelfProcess(Member member) {
		this.member = member;
	}

	/**
	 * Let the processes be shelves on the members that join from now on.
	 */
	static void runIn(TestCluster cluster) {
		cluster.codec = HazelcastClusterCodec.create("test", List.of("io.processhub."), null);
		cluster.instances = (member) -> () -> new ShelfProcess(member);
		cluster.typeChange = (type) -> new ProcessType(type.name(), RestartPolicy.PERMANENT, null, null, type.factory(),
				OnMessageHandlers.of(ShelfProcess.class, UnaryOperator.identity(), "test", type.name()))
			.withPersistence(type.states());
	}

	@Override
	public void started(ProcessContext context) {
		this.context = context;
	}

	@Override
	public void stopping(StopReason reason) {
		if (reason == StopReason.PARTITIONED) {
			this.items.clear();
		}
	}

	@Override
	public CompletableFuture<List<Object>> add(Object item) {
		this.items.add(item);
		this.changes.tryEmitNext(this.items);
		return CompletableFuture.completedFuture(this.items);
	}

	@Override
	public CompletableFuture<Void> put(Object item) {
		add(item);
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<Void> addAndFail(Object item) {
		add(item);
		throw new FullException(this.items);
	}

	@Override
	public CompletableFuture<Void> callAndAdd(String other, Object item) {
		this.member.hub.client(Shelf.class, ProcessSpec.of(other, TestCluster.TYPE)).add(this.items);
		add(item);
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<Void> spoil(boolean spoilt) {
		this.items.remove(UNSERIALIZABLE);
		if (spoilt) {
			this.items.add(UNSERIALIZABLE);
		}
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<Void> fill() {
		Objects.requireNonNull(this.context).scheduleAtFixedRate(Duration.ofSeconds(1), Duration.ofSeconds(1), "tick");
		return CompletableFuture.completedFuture(null);
	}

	@OnMessage
	void handle(String message) {
		Assert.state(message.equals("tick"), "Told to crash");
		add(message);
	}

	@Override
	public CompletableFuture<Integer> size() {
		return CompletableFuture.completedFuture(this.items.size());
	}

	@Override
	public Flux<List<Object>> changes() {
		return this.changes.asFlux().doOnCancel(() -> this.items.add("cancelled"));
	}

	@Override
	public List<Object> handoverState() {
		this.exports++;
		return this.items;
	}

	@Override
	public void restoreState(List<Object> state) {
		this.items.addAll(state);
	}

}
