/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.processhub.work.ReplyFuture;

/**
 * The future that {@code ProcessContext.checkpoint()} returns.
 */
final class CheckpointFuture extends ReplyFuture<@Nullable Void> {

	/**
	 * The thread whose open transaction includes the checkpoint.
	 */
	private volatile @Nullable Thread committer;

	CheckpointFuture(Executor workers) {
		super(workers);
	}

	/**
	 * Record that the checkpoint is part of the calling thread's transaction. This future
	 * then completes only when the transaction ends, so it fails instead of deadlocking
	 * if that thread waits for it.
	 */
	void joinTransaction() {
		this.committer = Thread.currentThread();
	}

	@Override
	public void onWaitBegin() {
		if (this.committer == Thread.currentThread()) {
			fail(new IllegalStateException("A checkpoint in a transaction completes only with the commit, so the "
					+ "transaction cannot wait for it: ignore the result of 'checkpoint' there"));
		}
	}

	void succeed() {
		deliverReply(null);
	}

	void fail(Throwable error) {
		deliverFailure(error);
	}

}
