/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.HubNotRunningException;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.logging.ErrorText;
import io.processhub.state.Projection;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.ListedProcess;
import io.processhub.store.StoredProcess;
import io.processhub.supervisor.DetachedInstance;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Rebuilds the projection of a type from the stored state, in one transaction for each
 * process and without activating any. The row of a process is locked while its projection
 * is updated, so that the update cannot overwrite that of a later state.
 */
public final class Reprojection {

	private static final int PAGE = 200;

	private final Set<CompletableFuture<?>> unfinished = ConcurrentHashMap.newKeySet();

	private final CompletableFuture<Void> scanned = new CompletableFuture<>();

	private long projected;

	private long failed;

	private @Nullable ProcessUnavailableException firstFailure;

	private final HubContext context;

	private final NodeReadiness readiness;

	private final ProjectedRows rows;

	private final PayloadCodec codec;

	public Reprojection(HubContext context, NodeReadiness readiness, ProjectedRows rows, PayloadCodec codec) {
		this.context = context;
		this.readiness = readiness;
		this.rows = rows;
		this.codec = codec;
	}

	/**
	 * Run this reprojection. Called once.
	 * @return the number of updated processes; fails at the end if any update has failed
	 */
	public CompletionStage<Long> run(String typeName) {
		ProcessType type = this.context.types().get(typeName);
		Projection projection = (type != null) ? type.states().projection() : null;
		if (type == null || projection == null) {
			throw new IllegalArgumentException("Hub '%s' has no process type '%s' with a StateProjection"
				.formatted(this.context.hubId(), typeName));
		}
		scan(type, projection, "");
		return this.scanned
			.thenCompose((done) -> CompletableFuture.allOf(this.unfinished.toArray(CompletableFuture[]::new)))
			.thenApply((done) -> result(type));
	}

	private void scan(ProcessType type, Projection projection, String after) {
		ProjectionQueue queue = this.rows.queueOf(type);
		queue.whenStarted().thenRunAsync(() -> {
			checkRunning();
			List<StoredProcess> page = this.rows.store()
				.list(this.context.hubId(), "", after, PAGE)
				.stream()
				.map(ListedProcess::process)
				.toList();
			page.stream().filter((process) -> this.rows.hasType(process, type)).forEach((process) -> {
				CompletableFuture<?> update = queue.submit(process.id(), () -> project(projection, process))
					.handle((updated, failure) -> count(process.id(), Boolean.TRUE.equals(updated), failure));
				this.unfinished.add(update);
				update.thenRun(() -> this.unfinished.remove(update));
			});
			if (page.isEmpty()) {
				this.scanned.complete(null);
			}
			else {
				scan(type, projection, page.getLast().id());
			}
		}, this.rows.executor()).whenComplete((done, failure) -> {
			if (failure != null) {
				this.scanned.completeExceptionally(failure);
			}
		});
	}

	private synchronized long result(ProcessType type) {
		String hub = this.context.hubId();
		if (this.firstFailure != null) {
			checkRunning();
			throw new ProcessUnavailableException(hub, null,
					"The projection of type '%s' was updated for %d processes and failed for %d. %s"
						.formatted(type.name(), this.projected, this.failed, this.firstFailure.getMessage()),
					this.firstFailure.getCause());
		}
		return this.projected;
	}

	private void checkRunning() {
		String hub = this.context.hubId();
		if (!this.readiness.isRunning()) {
			throw new HubNotRunningException(hub, null,
					"Hub '%s' has stopped on this node before the projection was rebuilt".formatted(hub));
		}
	}

	/**
	 * Return a factory of objects that have the state of a stored process.
	 */
	public DetachedInstance detach(StoredProcess process) {
		StoredSpec spec = this.rows.specOf(process);
		ProcessType type = this.context.types().get(spec.type());
		Assert.state(type != null,
				() -> "This node lacks the type '%s' of process '%s'".formatted(spec.type(), spec.id()));
		return new DetachedInstance(this.context.hubId(), this.context.node(), type, spec, this.codec,
				this.context.scheduler());
	}

	private boolean project(Projection projection, StoredProcess process) {
		checkRunning();
		String hub = this.context.hubId();
		AtomicBoolean updated = new AtomicBoolean();
		projection.inTransaction(() -> detach(process)
			.ifChanged(SnapshotFormat.fromColumns(this.rows.store().lockState(hub, process.id())), (target) -> {
				projection.rows().update(process.id(), target);
				updated.set(true);
			}));
		return updated.get();
	}

	private synchronized long count(String id, boolean updated, @Nullable Throwable failure) {
		if (failure != null && this.failed++ == 0) {
			Throwable cause = FailureCode.unwrap(failure);
			this.firstFailure = new ProcessUnavailableException(this.context.hubId(), id,
					"The first was '%s': %s".formatted(id, ErrorText.withRoot(cause)), cause);
		}
		return updated ? ++this.projected : this.projected;
	}

}
