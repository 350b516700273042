/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.RestartPolicy;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.directory.StoredSpec;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.Replica;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.handler.OnMessageHandlers;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.supervisor.persistence.StateTransaction;
import io.processhub.supervisor.persistence.StateWriter;
import io.processhub.test.ManualTime;
import io.processhub.testing.QueueingExecutor;
import io.processhub.time.Backoff;
import io.processhub.time.HubScheduler;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * A supervisor on a manual clock, whose workers and loops run when they are told to.
 */
final class SupervisorFixture {

	final ManualTime scheduler = new ManualTime();

	final QueueingExecutor workers = new QueueingExecutor();

	final TestCodec codec;

	final List<String> news = new CopyOnWriteArrayList<>();

	final List<Envelope> displaced = new CopyOnWriteArrayList<>();

	final List<Thread> loops = new CopyOnWriteArrayList<>();

	final List<Object> destroyed = new ArrayList<>();

	final ProcessSupervisor supervisor;

	RestartPolicy restart = RestartPolicy.PERMANENT;

	ErrorPolicy onError = ErrorPolicy.REPLY;

	long shutdownMillis = 1000;

	@Nullable Object argument;

	boolean throwingListener;

	/**
	 * The states that are being saved, for processes whose answers wait for that.
	 */
	final List<Save> saves = new ArrayList<>();

	/**
	 * The requests to confirm an ownership.
	 */
	final List<CompletableFuture<Void>> confirmations = new ArrayList<>();

	/**
	 * Whether a confirmation waits until the test completes it.
	 */
	boolean confirmsManually;

	/**
	 * Thrown once, when a state is to be saved.
	 */
	@Nullable Error saveFailure;

	/**
	 * What handlers have open on the store.
	 */
	@Nullable StateTransaction transaction;

	/**
	 * Run once, when the supervisor asks for the time.
	 */
	@Nullable Runnable onClockRead;

	SupervisorFixture() {
		this(new TestCodec());
	}

	/**
	 * Create a fixture that can read the states of another one.
	 */
	SupervisorFixture(TestCodec codec) {
		this(codec, new SupervisorSettings(3, Duration.ofSeconds(10),
				new Backoff(Duration.ofMillis(10), 2, Duration.ofMillis(25), 0), Duration.ofSeconds(60), 5, 4));
	}

	SupervisorFixture(SupervisorSettings settings) {
		this(new TestCodec(), settings);
	}

	private SupervisorFixture(TestCodec codec, SupervisorSettings settings) {
		this(codec, settings, MemoryBudget.ofHeap());
	}

	SupervisorFixture(MemoryBudget memory) {
		this(new TestCodec(), SupervisorSettings.defaults(), memory);
	}

	private SupervisorFixture(TestCodec codec, SupervisorSettings settings, MemoryBudget memory) {
		this.codec = codec;
		this.supervisor = new ProcessSupervisor("hub", new HubNode("n", "node"), settings, this.codec,
				new FailingScheduler(), this.workers, (task) -> {
					Thread thread = new Thread(task);
					thread.setDaemon(true);
					this.loops.add(thread);
					return thread;
				}, new Random(1), (id) -> new TestReference(id), new SupervisorListener() {

					@Override
					public void restarted(String id, long epoch, int restarts) {
						SupervisorFixture.this.news.add("restarted %s %d %d".formatted(id, epoch, restarts));
						if (SupervisorFixture.this.throwingListener) {
							throw new IllegalStateException("Told to throw");
						}
					}

					@Override
					public void ended(String id, long epoch) {
						SupervisorFixture.this.news.add("ended %s %d".formatted(id, epoch));
					}

					@Override
					public void failed(String id, long epoch, int restarts) {
						SupervisorFixture.this.news.add("failed %s %d %d".formatted(id, epoch, restarts));
					}

					@Override
					public void stateLost(String id, long epoch, Duration pause) {
						SupervisorFixture.this.news.add("state lost %s %d".formatted(id, epoch));
					}

					@Override
					public StateWriter stateWriter(ProcessType type) {
						return new RecordingWriter();
					}

					@Override
					public void displaced(String id, List<Envelope> messages) {
						SupervisorFixture.this.displaced.addAll(messages);
					}

					@Override
					public void unmergedStateRetained(String id) {
						SupervisorFixture.this.news.add("left state " + id);
					}

					@Override
					public void stalled() {
						SupervisorFixture.this.news.add("stalled");
					}

				}, HubObservations.NONE, Propagation.NONE, memory);
	}

	ProcessType type(ProcessType.InstanceFactory factory, MessageHandlers handlers) {
		return new ProcessType("type", this.restart, null, null, new ProcessType.InstanceFactory() {

			@Override
			public Object create() throws Exception {
				return factory.create();
			}

			@Override
			public void destroy(Object instance) {
				SupervisorFixture.this.destroyed.add(instance);
				factory.destroy(instance);
			}

		}, handlers).withErrorPolicy(this.onError).withCallerRuns();
	}

	/**
	 * Return the activation of a process whose class has {@code @OnMessage} methods.
	 */
	Activation activation(String id, long epoch, Class<?> userClass, Supplier<?> instances) {
		return activation(id, epoch, userClass, instances, null);
	}

	Activation activation(String id, long epoch, Class<?> userClass, Supplier<?> instances,
			byte @Nullable [] handover) {
		ProcessType type = type(instances::get, OnMessageHandlers.of(userClass, (method) -> method, "hub", "type"));
		byte[] encoded = (this.argument != null) ? this.codec.encode(this.argument) : null;
		return new Activation(
				new StoredSpec(id, "type", encoded, this.restart, this.shutdownMillis, "tag", Map.of("k", "v")), type,
				epoch, 0, handover, Replica.FIRST, 0);
	}

	/**
	 * Start a process and expect it to be up.
	 */
	<T> void start(String id, Class<T> userClass, Supplier<T> instances) {
		Map<String, Throwable> failures = run(
				this.supervisor.start(List.of(activation(id, 1, userClass, instances)), false));
		if (!failures.isEmpty()) {
			throw new IllegalStateException(failures.toString());
		}
	}

	TestEnvelope call(String id, Object message) {
		return deliver(id, TestEnvelope.call(message));
	}

	TestEnvelope send(String id, Object message) {
		return deliver(id, TestEnvelope.send(message));
	}

	private TestEnvelope deliver(String id, TestEnvelope envelope) {
		DeliveryResult result = this.supervisor.deliver(id, 0, envelope, false);
		if (result != DeliveryResult.ACCEPTED) {
			throw new IllegalStateException("Delivery is " + result);
		}
		return envelope;
	}

	/**
	 * Call a process and return the answer.
	 */
	@Nullable Object ask(String id, Object message) {
		TestEnvelope envelope = call(id, message);
		run();
		return now(envelope.answer);
	}

	void run() {
		this.workers.runAll();
	}

	<T> T run(CompletionStage<T> stage) {
		run();
		return now(stage.toCompletableFuture());
	}

	static <T> T now(CompletableFuture<T> future) {
		if (!future.isDone()) {
			throw new IllegalStateException("Not completed");
		}
		return future.join();
	}

	void advance(Duration duration) {
		run();
		this.scheduler.advance(duration, this::run);
	}

	/**
	 * A state that is being saved.
	 */
	record Save(String id, Supplier<@Nullable Assignment> assignment, byte @Nullable [] state,
			CompletableFuture<Void> done) {

	}

	/**
	 * The manual clock, which fails when it is told to.
	 */
	private final class FailingScheduler implements HubScheduler {

		@Override
		public long nanoTime() {
			Runnable action = SupervisorFixture.this.onClockRead;
			if (action != null) {
				SupervisorFixture.this.onClockRead = null;
				action.run();
			}
			return SupervisorFixture.this.scheduler.nanoTime();
		}

		@Override
		public long currentTimeMillis() {
			return SupervisorFixture.this.scheduler.currentTimeMillis();
		}

		@Override
		public @Nullable Instant next(String cron, ZoneId zone, Instant after) {
			return SupervisorFixture.this.scheduler.next(cron, zone, after);
		}

		@Override
		public Cancellable schedule(Duration delay, Runnable task) {
			return SupervisorFixture.this.scheduler.schedule(delay, task);
		}

	}

	/**
	 * Records the writes, which the test completes.
	 */
	private final class RecordingWriter implements StateWriter {

		@Override
		public CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, Snapshot state) {
			Error error = SupervisorFixture.this.saveFailure;
			if (error != null) {
				SupervisorFixture.this.saveFailure = null;
				throw error;
			}
			Save save = new Save(id, assignment, SnapshotFormat.write(state), new CompletableFuture<>());
			SupervisorFixture.this.saves.add(save);
			return save.done();
		}

		@Override
		public CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
			CompletableFuture<Void> confirmed = SupervisorFixture.this.confirmsManually ? new CompletableFuture<>()
					: CompletableFuture.completedFuture(null);
			SupervisorFixture.this.confirmations.add(confirmed);
			return confirmed;
		}

		@Override
		public @Nullable StateTransaction transaction() {
			return SupervisorFixture.this.transaction;
		}

	}

}
