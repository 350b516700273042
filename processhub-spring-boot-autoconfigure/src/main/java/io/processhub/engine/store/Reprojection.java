/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.store;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNotRunningException;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.logging.ErrorText;
import io.processhub.state.EncodedState;
import io.processhub.state.Projection;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.ListedProcess;
import io.processhub.store.StoredProcess;
import io.processhub.supervisor.DetachedInstance;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Rebuilds the projection of a type from the stored state, one process at a time and
 * without activating any. The row of a process is locked while its projection is updated,
 * so that the update cannot overwrite that of a later state.
 */
public final class Reprojection {

	private static final int PAGE = 200;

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
		return CompletableFuture.supplyAsync(() -> run(type, projection), this.rows.executor());
	}

	private long run(ProcessType type, Projection projection) {
		String hub = this.context.hubId();
		List<ListedProcess> page = this.rows.store().list(hub, "", "", PAGE);
		while (!page.isEmpty()) {
			page.stream()
				.map(ListedProcess::process)
				.filter((process) -> this.rows.hasType(process, type))
				.forEach((process) -> project(type, projection, process));
			page = this.rows.store().list(hub, "", page.get(page.size() - 1).process().id(), PAGE);
		}
		if (this.firstFailure != null) {
			throw new ProcessUnavailableException(hub, null,
					"The projection of type '%s' was updated for %d processes and failed for %d. %s"
						.formatted(type.name(), this.projected, this.failed, this.firstFailure.getMessage()),
					this.firstFailure.getCause());
		}
		return this.projected;
	}

	private void project(ProcessType type, Projection projection, StoredProcess process) {
		String hub = this.context.hubId();
		if (!this.readiness.isRunning()) {
			throw new HubNotRunningException(hub, null,
					"Hub '%s' has stopped on this node before the projection was rebuilt".formatted(hub));
		}
		AtomicBoolean updated = new AtomicBoolean();
		try {
			projection.inTransaction(() -> {
				EncodedState state = SnapshotFormat.fromColumns(this.rows.store().lockState(hub, process.id())).state();
				if (state != null) {
					new DetachedInstance(hub, this.context.node(), type, this.rows.specOf(process), this.codec)
						.ifChanged(state, (target) -> {
							projection.rows().update(process.id(), target);
							updated.set(true);
						});
				}
			});
			this.projected += updated.get() ? 1 : 0;
		}
		catch (RuntimeException ex) {
			if (this.failed++ == 0) {
				this.firstFailure = new ProcessUnavailableException(hub, process.id(),
						"The first was '%s': %s".formatted(process.id(), ErrorText.withRoot(ex)), ex);
			}
		}
	}

}
