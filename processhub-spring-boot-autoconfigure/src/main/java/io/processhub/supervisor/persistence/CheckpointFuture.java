/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.processhub.work.AnswerFuture;

/**
 * The result of an explicit checkpoint.
 */
final class CheckpointFuture extends AnswerFuture<@Nullable Void> {

	CheckpointFuture(Executor workers) {
		super(workers);
	}

	void succeed() {
		answer(null);
	}

	void fail(Throwable error) {
		refuse(error);
	}

}
