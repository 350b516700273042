/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageHandlerException;
import io.processhub.MessageSerializationException;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.rows.RemovalListener;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.journal.Journal;
import io.processhub.observation.MethodFigures;
import io.processhub.process.RequestOptions;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.state.JournalSettings;
import io.processhub.supervisor.CommitFaults;
import io.processhub.supervisor.Envelope;
import io.processhub.supervisor.ReplyEntry;
import io.processhub.supervisor.ResultSlot;
import io.processhub.supervisor.StoredSender;
import io.processhub.supervisor.StreamCall;
import io.processhub.supervisor.StreamSource;
import io.processhub.supervisor.SupervisorListener;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.persistence.StateWriter;

/**
 * Forwards the events of the supervisor, the registry and the cluster to the components
 * of the hub that handle them.
 */
final class HubListener implements SupervisorListener, Registry.Listener, Nodes.Listener, RemovalListener {

	private final HubParts hub;

	private final @Nullable Consumer<MessageSerializationException> verifier;

	HubListener(HubParts hub, @Nullable Consumer<MessageSerializationException> verifier) {
		this.hub = hub;
		this.verifier = verifier;
	}

	@Override
	public boolean verifiesSerialization() {
		return this.verifier != null;
	}

	@Override
	public void serializationFailed(MessageSerializationException failure) {
		if (this.verifier != null) {
			this.verifier.accept(failure);
		}
	}

	/**
	 * Notify the components of a cluster change. The order matters: the router must retry
	 * the messages that were sent to departed members before any process is taken over.
	 */
	@Override
	public void changed(Cluster before, Cluster after) {
		this.hub.events.clusterChanged(after);
		this.hub.recovery.clusterChanged(after);
		this.hub.mergeBarrier.clusterChanged(before, after);
		this.hub.quorum.clusterChanged(before, after);
		if (this.hub.memberList != null) {
			this.hub.memberList.clusterChanged(before, after);
		}
		this.hub.replicated.clusterChanged(before, after);
		this.hub.router.membersChanged(this.hub.ports.membership().members());
		if (this.hub.durable != null) {
			this.hub.durable.clusterChanged(before, after);
		}
		this.hub.reconciler.clusterChanged(before, after);
		this.hub.nodeCommands.clusterChanged(before, after);
		this.hub.loads.clusterChanged(before, after);
		this.hub.sharedCopies.clusterChanged(before, after);
		this.hub.orphanedRows.clusterChanged(before, after);
		this.hub.separateClusters.clusterChanged(before, after);
		Set<String> left = before.membersLeft(after);
		if (!left.isEmpty()) {
			this.hub.outlets.membersLeft(left);
			this.hub.inlets.membersLeft(left);
		}
	}

	@Override
	public void changing(@Nullable ProcessRecord before, RegistryChange change) {
		this.hub.router.registryChanging(before, change.record());
	}

	@Override
	public void changed(@Nullable ProcessRecord before, RegistryChange change) {
		this.hub.router.registryChanged(change.id());
		this.hub.instances.registryChanged(change,
				before != null && this.hub.replicated.isReplicated(before.spec().type()));
		this.hub.events.registryChanged(before, change);
		this.hub.history.registryChanged(before, change.record());
		this.hub.localInstances.registryChanged(before, change.record());
		this.hub.sharedCopies.registryChanged(before, change);
		this.hub.replicated.registryChanged(change);
		this.hub.superseded.registryChanged(before, change.record());
		if (this.hub.durable != null) {
			this.hub.durable.tasks().registryChanged(before, change.record());
		}
	}

	@Override
	public void instanceStarted(String id) {
		this.hub.router.instanceStarted(id);
		if (this.hub.durable != null) {
			this.hub.durable.reader().instanceStarted(id);
		}
	}

	@Override
	public void crashed(String id, Throwable cause) {
		this.hub.localInstances.crashed(id, cause);
	}

	@Override
	public void restarted(String id, long epoch, int restarts) {
		this.hub.reports.restarted(id, epoch, restarts);
		this.hub.events.restarted(id, epoch, restarts);
	}

	@Override
	public void ended(String id, long epoch) {
		this.hub.reports.ended(id, epoch);
	}

	@Override
	public void failed(String id, long epoch, int restarts) {
		this.hub.reports.failed(id, epoch, restarts);
	}

	@Override
	public boolean hasOtherInstance(String id, long epoch) {
		return this.hub.reports.hasOtherInstance(id, epoch);
	}

	@Override
	public void stateLost(String id, long epoch, Duration backoff) {
		this.hub.checkpointRestarter.restart(id, epoch, backoff);
	}

	@Override
	public void stateSalvaged(String id, long epoch, byte[] state) {
		this.hub.reports.salvaged(id, epoch, state);
	}

	@Override
	public StateWriter stateWriter(ProcessType type) {
		return Objects.requireNonNull(this.hub.stateWriters.get(type.name()));
	}

	@Override
	public Object stream(StreamCall call, StreamSource source) {
		return this.hub.outlets.open(call, source);
	}

	@Override
	public void request(StoredSender requester, @Nullable String recipient, Object message, @Nullable Duration timeout,
			@Nullable RequestOptions options) {
		this.hub.messages().requests().request(requester, recipient, message, timeout, options);
	}

	@Override
	public void cancelRequest(StoredSender requester, String name) {
		this.hub.messages().requests().cancel(requester, name);
	}

	@Override
	public boolean complete(ResultSlot slot, @Nullable Object value, @Nullable Throwable error) {
		return this.hub.messages().processResults().complete(slot, value, error);
	}

	@Override
	public void resultRestored(String id) {
		if (this.hub.durable != null) {
			this.hub.durable.processResults().announcer().announce(List.of(id));
		}
	}

	@Override
	public CompletionStage<?> beforeRemoval(Collection<String> ids) {
		return (this.hub.durable != null) ? this.hub.durable.processResults().announcer().whenAnnounced(ids)
				: CompletableFuture.completedStage(null);
	}

	@Override
	public void afterRemoval(Collection<String> ids) {
		if (this.hub.durable != null && !ids.isEmpty()) {
			this.hub.durable.processResults().onRemoved(ids);
		}
	}

	@Override
	public CommitFaults faults() {
		HubEngineStore store = this.hub.ports.store();
		return (store != null) ? store.faults() : CommitFaults.NONE;
	}

	@Override
	public ReplyEntry replyEntry(String id, String key, Object message, HandlerMethod method) {
		try {
			return this.hub.messages().callReplies().entry(id, key, message, method);
		}
		catch (IllegalStateException ex) {
			throw new MessageHandlerException(this.hub.context.hubId(), id,
					"Process '%s' cannot be called with an idempotency key. %s".formatted(id, ex.getMessage()));
		}
	}

	@Override
	public void displaced(String id, List<Envelope> messages) {
		inBackground(() -> this.hub.router.reroute(messages));
	}

	@Override
	public void unmergedStateRetained(String id) {
		inBackground(() -> this.hub.merger.review(id));
	}

	@Override
	public void stalled() {
		inBackground(() -> this.hub.recovery.stalled());
	}

	private void inBackground(Runnable task) {
		this.hub.context.background().execute(task);
	}

	@Override
	public void methodFound(MethodFigures method) {
		this.hub.ports.monitor().method(method);
	}

	@Override
	public @Nullable Journal journal(String id, JournalSettings settings) {
		return (this.hub.durable != null) ? this.hub.durable.workflows().journals().of(id, settings) : null;
	}

}
