/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.writer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.rows.StateTranscoder;
import io.processhub.engine.view.Nodes;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.supervisor.persistence.StateTransaction;
import io.processhub.supervisor.persistence.StateWriter;

/**
 * Decorates the writer of a process type that this node keeps in the store. Other nodes
 * may not use the store for that type, for example during a rolling deployment that
 * changes {@code durable}. While there are such nodes, each snapshot is also written to
 * the directory, because one of them may run the next instance.
 */
public final class MixedClusterStateWriter implements StateWriter {

	private final StateWriter delegate;

	private final ProcessType type;

	private final Nodes nodes;

	private final FailoverStateWriter outages;

	private final DirectoryStateWriter directory;

	private final StateTranscoder transcoder;

	public MixedClusterStateWriter(StateWriter delegate, ProcessType type, Nodes nodes, FailoverStateWriter outages,
			DirectoryStateWriter directory, StateTranscoder transcoder) {
		this.delegate = delegate;
		this.type = type;
		this.nodes = nodes;
		this.outages = outages;
		this.directory = directory;
		this.transcoder = transcoder;
	}

	@Override
	public CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, Snapshot snapshot) {
		CompletionStage<Void> written = this.delegate.write(id, assignment, snapshot);
		if (!isMixed()) {
			return written;
		}
		byte[] copy = this.transcoder.share(this.type, SnapshotFormat.write(snapshot));
		// Do not overwrite a state that was saved in the directory while the store was
		// unavailable, because the nodes that use the store recover from it
		return written.thenCompose((done) -> this.outages.isCopied(id) ? CompletableFuture.completedStage(null)
				: this.directory.save(id, assignment, copy));
	}

	/**
	 * Confirm that an instance still owns its process. If some nodes do not keep the type
	 * in the store, check the directory as well as the database row, because those nodes
	 * take over a process without changing its row.
	 */
	@Override
	public CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
		CompletionStage<Void> confirmed = this.delegate.confirm(id, assignment);
		return isMixed() ? confirmed.thenCompose((done) -> this.directory.confirm(id, assignment)) : confirmed;
	}

	@Override
	public @Nullable StateTransaction transaction() {
		return this.delegate.transaction();
	}

	@Override
	public boolean isInTransaction() {
		return this.delegate.isInTransaction();
	}

	@Override
	public boolean isTransactionSufficient() {
		return !isMixed();
	}

	private boolean isMixed() {
		return this.nodes.cluster().isPartlyStored(this.type) && this.directory.isAvailable();
	}

}
