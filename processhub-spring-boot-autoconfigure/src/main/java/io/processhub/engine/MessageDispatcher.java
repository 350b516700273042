/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Lane;
import io.processhub.cluster.Messaging.MessageReceiver;
import io.processhub.engine.lifecycle.PartialReply;
import io.processhub.engine.lifecycle.ReturnedProcesses;
import io.processhub.engine.lifecycle.StartOutcome;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.tasks.TaskDispatcher;
import io.processhub.engine.view.Announcement;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Dispatches each message from another node to its handler. Invalid messages are logged
 * and dropped, and a message is fully parsed and validated before any of it takes effect.
 * If a message still causes an incorrect registry change, the periodic comparison of the
 * registry with the directory corrects it.
 */
final class MessageDispatcher implements MessageReceiver {

	private static final Log logger = EscapingLog.of(MessageDispatcher.class);

	/**
	 * How many start requests are remembered in order to detect duplicates.
	 */
	private static final int MAX_STARTED = 2000;

	private final HubParts hub;

	private final RateLimitedLog warnings;

	private final Set<String> started = Collections.newSetFromMap(new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
			return size() > MAX_STARTED;
		}

	});

	MessageDispatcher(HubParts hub) {
		this.hub = hub;
		this.warnings = new RateLimitedLog(logger, hub.ports.scheduler()::nanoTime);
	}

	@Override
	public void receive(String member, Lane lane, byte[] message, @Nullable Runnable replying) {
		try {
			Frame frame = Frame.read(message);
			if (lane == Lane.CONTROL) {
				this.hub.nodes.heard(member);
				String local = this.hub.ports.membership().local();
				if (!frame.kind().waitsForRecovery()
						|| !this.hub.recovery.defer(() -> executeDeferred(member, local, frame))) {
					control(member, frame);
				}
			}
			else {
				deliver(member, frame, replying);
			}
		}
		catch (WireException ex) {
			drop(member, ex);
		}
		catch (RuntimeException | Error ex) {
			this.warnings.warn(() -> "Message from %s to hub '%s' could not be handled: %s".formatted(address(member),
					this.hub.context.hubId(), ErrorText.of(ex)), ex);
		}
	}

	/**
	 * Execute a request that was deferred while this node was recovering from a JVM pause
	 * or a network partition. The request is dropped if, in the meantime, its sender has
	 * left or this node has rejoined as a new member. In both cases, the sender considers
	 * this node lost and no longer expects it to execute the request.
	 */
	private void executeDeferred(String member, String local, Frame frame) {
		if (!this.hub.remoteSender.isDisconnectedFrom(member, local)) {
			try {
				control(member, frame);
			}
			catch (WireException ex) {
				drop(member, ex);
			}
		}
	}

	/**
	 * Apply the registry changes that the given member has broadcast.
	 */
	void changes(String member, byte[] changes) {
		try {
			Frame frame = Frame.read(changes);
			if (frame.kind() != MessageKind.CHANGES) {
				throw new WireException("Message " + frame.kind() + " must not be broadcast");
			}
			this.hub.synchronizer.changed(frame.body());
		}
		catch (WireException ex) {
			drop(member, ex);
		}
		catch (RuntimeException | Error ex) {
			this.warnings.warn(() -> "Update from %s to hub '%s' could not be handled: %s".formatted(address(member),
					this.hub.context.hubId(), ErrorText.of(ex)), ex);
		}
	}

	private void drop(String member, WireException ex) {
		this.warnings.warn(() -> "Hub '%s' dropped a message from %s that it does not understand: %s"
			.formatted(this.hub.context.hubId(), address(member), ex.getMessage()));
	}

	private String address(String member) {
		return this.hub.ports.membership().address(member);
	}

	private void deliver(String member, Frame frame, @Nullable Runnable replying) {
		switch (frame.kind()) {
			case DELIVER -> this.hub.router.delivered(member, frame, replying);
			case CANCEL -> this.hub.router.cancelled(frame);
			case ITEMS, DEMAND, UNSUBSCRIBE -> this.hub.dispatchStreamFrame(member, frame);
			case FLUSH -> this.hub.router.flush(member, frame);
			default -> this.hub.router.handleReplyFrame(member, frame);
		}
	}

	private void control(String member, Frame frame) {
		switch (frame.kind()) {
			case ANNOUNCE -> {
				this.hub.nodes.learn(member, Announcement.readFrom(frame.body()));
				if (!this.hub.nodes.isWithdrawn()) {
					Announcement self = this.hub.nodes.self();
					reply(member, frame, CompletableFuture.completedStage(self::writeTo));
				}
			}
			case ROLL_CALL -> {
				if (this.hub.memberList != null) {
					this.hub.requests.reply(member, frame.correlation(),
							this.hub.memberList.rollCallReceived(frame.body()));
				}
			}
			case START -> {
				if (isFirst(member, frame)) {
					reply(member, frame, this.hub.starter.requested(frame.body())
						.thenApply((outcomes) -> (writer) -> StartOutcome.writeAll(outcomes, writer)));
				}
			}
			case STOP ->
				reply(member, frame, this.hub.stopper.requested(frame.body()).thenApply(MessageDispatcher::emptyBody));
			case RUN ->
				reply(member, frame, this.hub.incoming.requested(member, frame.body(), partialReplies(member, frame))
					.thenApply(MessageDispatcher::returnedBody));
			case REBALANCE -> reply(member, frame, this.hub.nodeCommands.rebalanceRequested());
			case PREPARE -> reply(member, frame, this.hub.incoming.prepare(frame.body(), partialReplies(member, frame))
				.thenApply(MessageDispatcher::stringsBody));
			case HANDOVER ->
				reply(member, frame, this.hub.incoming.take(member, frame.body(), partialReplies(member, frame))
					.thenApply(MessageDispatcher::returnedBody));
			case STATE_PART -> {
				String refusal = this.hub.stateParts.receive(frame.body());
				this.hub.requests.reply(member, frame.correlation(), (writer) -> writer.writeString(refusal));
			}
			case ADOPT -> this.hub.orphanAssigner.adopt(frame.body());
			case CHANGES -> this.hub.synchronizer.changed(frame.body());
			case DIGESTS -> this.hub.synchronizer.compare(frame.body());
			case REPAIR -> reply(member, frame, this.hub.registryCatchUp.requested(frame.body()));
			case RELAY -> this.hub.synchronizer.relay(frame.body());
			case LOAD -> this.hub.loads.onSample(member, frame.body());
			case LOADS -> this.hub.loads.onLeaderLoads(member, frame.body());
			case ANSWER -> this.hub.requests.onReply(member, frame);
			case PARTIAL_ANSWER -> this.hub.requests.onPartialReply(member, frame);
			case ALIVE -> this.hub.nodes.alive(member);
			case SAVED -> reply(member, frame, CompletableFuture
				.completedStage((writer) -> this.hub.savedStates.handleRequest(frame.body(), writer)));
			case REPLACE -> reply(member, frame, this.hub.replacer.requested(frame.body())
				.thenApply((ids) -> (writer) -> writer.writeAll(ids, WireWriter::writeString)));
			case RESTART -> reply(member, frame, this.hub.restarter.requested(frame.body()));
			case MOVE -> reply(member, frame, this.hub.moves.requested(frame.body()));
			case DRAIN -> reply(member, frame, this.hub.nodeCommands.requested(frame.body()));
			case PIN -> {
				this.hub.moves.pinned(frame.body());
				reply(member, frame, CompletableFuture.completedStage(emptyBody(null)));
			}
			case FIND_REMOVED ->
				this.hub.requests.reply(member, frame.correlation(), this.hub.returnedRows.requested(frame.body()));
			case COMMITS_LOST -> this.hub.context.background().execute(this.hub.lossListener::check);
			case NOTICE -> this.hub.onNotice(frame);
			case DELETED -> {
				if (this.hub.durable != null) {
					this.hub.durable.deletions().onDeleted(frame.body().readAll(WireReader::readLong));
				}
				this.hub.requests.reply(member, frame.correlation(), emptyBody(null));
			}
			case RESULTS -> reply(member, frame, resultsAnnounced(frame).thenApply(MessageDispatcher::emptyBody));
			case GRANT, ATTEMPTS_CHANGED, PAUSES_CHANGED -> controlTasks(member, frame);
			case REGISTER_COMMANDS ->
				this.hub.requests.reply(member, frame.correlation(), this.hub.replicated.executeCommands(frame.body()));
			case REGISTER_SYNC ->
				this.hub.requests.reply(member, frame.correlation(), this.hub.replicated.serveHolderSets(frame.body()));
			case PROBE_STORE -> reply(member, frame, this.hub.storeReachability.probe()
				.thenApply((reached) -> (writer) -> writer.writeBoolean(reached)));
			case FIND -> reply(member, frame, this.hub.absence.requested(frame.body())
				.thenApply((ids) -> (writer) -> writer.writeAll(ids, WireWriter::writeString)));
			case REPORT -> this.hub.requests.reply(member, frame.correlation(),
					this.hub.collector.onRequest(frame.body())::writeTo);
			case FAILED_REMINDERS ->
				this.hub.requests.reply(member, frame.correlation(), this.hub.failedReminders.requested(frame.body()));
			case REMOVE_ROWS -> reply(member, frame, this.hub.stored.removalForwarder().requested(frame.body()));
			case UNLIST_ROWS -> reply(member, frame, this.hub.stored.unlistingForwarder().requested(frame.body()));
			case STORE_METADATA -> reply(member, frame, this.hub.stored.metadataForwarder().requested(frame.body()));
			case AWAIT_RECOVERY -> this.hub.requests.reply(member, frame.correlation(), emptyBody(null));
			case WAITS -> this.hub.waitProbes.arrived(frame.body());
			default -> throw new WireException("Message " + frame.kind() + " came on the wrong lane");
		}
	}

	private CompletionStage<?> resultsAnnounced(Frame frame) {
		return (this.hub.durable != null)
				? this.hub.durable.processResults()
					.announcer()
					.onAnnouncement(frame.body().readAll(WireReader::readString))
				: CompletableFuture.completedStage(null);
	}

	private void controlTasks(String member, Frame frame) {
		TaskDispatcher tasks = (this.hub.durable != null) ? this.hub.durable.tasks() : null;
		if (frame.kind() == MessageKind.GRANT) {
			this.hub.requests.reply(member, frame.correlation(), TaskDispatcher.onGrant(tasks, member, frame.body()));
		}
		else if (frame.kind() == MessageKind.PAUSES_CHANGED) {
			if (tasks != null) {
				tasks.pauses().invalidate();
			}
			this.hub.requests.reply(member, frame.correlation(), emptyBody(null));
		}
		else if (tasks != null) {
			tasks.onAttemptsChanged(member, frame.body().readString());
		}
	}

	/**
	 * Record a start request and return whether it is not a duplicate. Executing a
	 * request twice could resurrect processes that were stopped in between.
	 */
	private boolean isFirst(String member, Frame frame) {
		synchronized (this.started) {
			return this.started.add(member + "/" + frame.correlation());
		}
	}

	private static Consumer<WireWriter> emptyBody(@Nullable Object result) {
		return (writer) -> {
		};
	}

	private static Consumer<WireWriter> returnedBody(ReturnedProcesses back) {
		return back::writeTo;
	}

	private static Consumer<WireWriter> stringsBody(Map<String, String> texts) {
		return (writer) -> writer.writeStrings(texts);
	}

	private Consumer<PartialReply> partialReplies(String member, Frame frame) {
		return (partial) -> this.hub.requests.replyPartially(member, frame.correlation(), partial::writeTo);
	}

	private void reply(String member, Frame frame, CompletionStage<Consumer<WireWriter>> body) {
		body.whenComplete((writer, failure) -> {
			if (failure == null) {
				this.hub.requests.reply(member, frame.correlation(), writer);
			}
			else {
				this.warnings.warn(() -> "Request %s from %s to hub '%s' failed: %s".formatted(frame.kind(),
						address(member), this.hub.context.hubId(), ErrorText.of(FailureCode.unwrap(failure))));
			}
		});
	}

}
