/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.control;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessFailure;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessStartException;
import io.processhub.ProcessUnavailableException;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.SupervisedInstance;
import io.processhub.SupervisedInstance.Status;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.WireFields;
import io.processhub.engine.lifecycle.ProcessCommands;
import io.processhub.engine.move.SpecReplacer;
import io.processhub.engine.placement.ProcessLookup;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.time.Backoff;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Restarts a process on request, with its state and its queued messages. The node that
 * runs the process replaces the instance, and the request is retried while the process is
 * moving or failing over.
 */
public record ProcessRestarter(HubContext context, ProcessLookup lookup, Synchronizer synchronizer, Requests requests,
		NodeReadiness readiness, ProcessPresence presence, ProcessCommands commands, SpecReplacer replacer,
		LocalInstances instances) {

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(100));

	/**
	 * The time that a restart may take in addition to the shutdown timeout of the
	 * process.
	 */
	private static final Duration TIMEOUT = StartOptions.defaults().timeout();

	public CompletionStage<Void> restart(String id) {
		long requestedAt = this.context.now();
		return this.readiness.whenViewCurrent(TIMEOUT).thenCompose((current) -> attempt(id, requestedAt));
	}

	private CompletionStage<Void> attempt(String id, long requestedAt) {
		long deadline = this.context.now() + TIMEOUT.toNanos();
		return TimeLimit.withDirectoryDeadline(this.context, this.synchronizer.learn(List.of(id)), deadline)
			.thenCompose((learned) -> {
				ProcessRecord record = this.lookup.registry().get(id);
				return (record != null) ? attempt(record, requestedAt) : checkPassivated(id);
			});
	}

	private CompletionStage<Void> checkPassivated(String id) {
		return this.presence.isPresent(id).thenAccept((present) -> {
			if (!present) {
				throw new ProcessNotFoundException(this.context.hubId(), id,
						"There is no process '%s' in hub '%s'".formatted(id, this.context.hubId()));
			}
		});
	}

	private CompletionStage<Void> attempt(ProcessRecord record, long requestedAt) {
		long deadline = requestedAt + TIMEOUT.plusMillis(record.spec().shutdownTimeout()).toNanos();
		return switch (this.lookup.state(this.lookup.nodes().cluster(), record)) {
			case FAILED ->
				this.commands.startMissing(List.of(record.spec()), deadline).thenAccept(StartResult::orThrow);
			case WAITING -> throw refusal(record.id(),
					"It is WAITING for a node that may run it or that has its state, and starts when that node returns");
			case RUNNING -> askOwner(record, deadline).thenCompose((outcome) -> switch (outcome.kind()) {
				case RESTARTED -> CompletableFuture.completedStage(null);
				case BUSY -> retry(record.id(), requestedAt, deadline);
				case STATE_AT_RISK ->
					throw refusal(record.id(), "It would lose its state: %s. To restart it without its state, reset it"
						.formatted(outcome.reason()));
				case START_FAILED -> throw new ProcessStartException(this.context.hubId(), record.id(),
						"The new instance of process '%s' in hub '%s' failed, and its restart policy applies: %s"
							.formatted(record.id(), this.context.hubId(), outcome.reason()));
			});
		};
	}

	private CompletionStage<Void> retry(String id, long requestedAt, long deadline) {
		if (this.context.now() + BACKOFF.maxDelay().toNanos() - deadline > 0) {
			throw refusal(id, "It was busy (starting, moving or being taken over) until the timeout of %d ms. Try again"
				.formatted(Duration.ofNanos(deadline - requestedAt).toMillis()));
		}
		return this.context.retry(BACKOFF, () -> attempt(id, requestedAt));
	}

	private ProcessUnavailableException refusal(String id, String reason) {
		return new ProcessUnavailableException(this.context.hubId(), id,
				"Process '%s' of hub '%s' was not restarted. %s".formatted(id, this.context.hubId(), reason));
	}

	private CompletionStage<Outcome> askOwner(ProcessRecord record, long deadline) {
		if (record.node().equals(this.context.node().id())) {
			return restartHere(record.id());
		}
		String member = this.lookup.nodes().cluster().member(record.node());
		Duration left = TimeLimit.remaining(this.context, deadline);
		if (member == null || !left.isPositive()) {
			return CompletableFuture.completedStage(Outcome.BUSY);
		}
		return this.requests.ask(member, MessageKind.RESTART, 64, left, (writer) -> writer.writeString(record.id()))
			.thenApply(Outcome::readFrom);
	}

	/**
	 * Handle the request of another node to restart a process of this node.
	 * @return a callback that writes the outcome to the reply
	 */
	public CompletionStage<Consumer<WireWriter>> requested(WireReader request) {
		return restartHere(WireFields.readProcess(request)).thenApply((outcome) -> outcome::writeTo);
	}

	private CompletionStage<Outcome> restartHere(String id) {
		SupervisedInstance before = this.instances.find(id);
		ProcessFailure earlier = (before != null) ? before.lastFailure() : null;
		Map<String, String> refusals = new ConcurrentHashMap<>();
		return this.replacer.restart(id, refusals).thenApply((restarted) -> {
			String refusal = refusals.get(id);
			if (refusal != null) {
				return new Outcome(Kind.STATE_AT_RISK, refusal);
			}
			return restarted ? outcomeOfStart(this.instances.find(id), earlier) : Outcome.BUSY;
		});
	}

	private static Outcome outcomeOfStart(@Nullable SupervisedInstance instance, @Nullable ProcessFailure earlier) {
		ProcessFailure failure = (instance != null && instance.status() != Status.RUNNING) ? instance.lastFailure()
				: null;
		// Compare by identity, because a repeated failure can equal the earlier one
		return (failure != null && failure != earlier)
				? new Outcome(Kind.START_FAILED, failure.exception() + ": " + failure.message())
				: new Outcome(Kind.RESTARTED, "");
	}

	private enum Kind {

		RESTARTED, BUSY, STATE_AT_RISK, START_FAILED

	}

	/**
	 * The outcome of an attempt on the node of the process.
	 *
	 * @param kind the kind of outcome
	 * @param reason the cause of a refusal or of a failed start, otherwise empty
	 */
	private record Outcome(Kind kind, String reason) {

		static final Outcome BUSY = new Outcome(Kind.BUSY, "");

		void writeTo(WireWriter writer) {
			writer.writeByte(this.kind.ordinal()).writeString(this.reason);
		}

		static Outcome readFrom(WireReader reader) {
			return new Outcome(reader.readEnum(Kind.values()), reader.readString());
		}

	}

}
