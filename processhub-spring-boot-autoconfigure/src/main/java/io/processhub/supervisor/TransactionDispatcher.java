/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.springframework.util.Assert;

import io.processhub.supervisor.persistence.StoreCommits;

/**
 * Passes the events of a transaction to the {@code STORE} process whose code the calling
 * thread is running, if any.
 */
final class TransactionDispatcher implements TransactionListener {

	private final Supervision supervision;

	TransactionDispatcher(Supervision supervision) {
		this.supervision = supervision;
	}

	@Override
	public void beforeBegin(String name) {
		dispatch((turn, commits) -> {
			if (turn.isAroundHandler(name)) {
				Instance instance = turn.cell().requiredInstance();
				Assert.state(instance.incompleteReversal() == null,
						() -> this.supervision.text(instance.id(),
								"a rollback cannot restore a HandoverAware state in place, so the handler cannot be "
										+ "retried; retry the call, or use @ProcessState fields"));
				commits.beforeHandlerTransaction(instance);
			}
			else if (!turn.isOnCallersThread()) {
				commits.beforeTransaction();
			}
		});
	}

	@Override
	public void afterBegin(String name) {
		dispatchAroundHandler(name, StoreCommits::joinHandlerTransaction);
	}

	@Override
	public void beforeCommit(String name) {
		dispatchAroundHandler(name, StoreCommits::writeInHandlerTransaction);
	}

	@Override
	public void afterRollback(String name) {
		dispatchAroundHandler(name, StoreCommits::afterHandlerRollback);
	}

	private void dispatchAroundHandler(String name, Consumer<StoreCommits> event) {
		dispatch((turn, commits) -> {
			if (turn.isAroundHandler(name)) {
				event.accept(commits);
			}
		});
	}

	private void dispatch(BiConsumer<Turn, StoreCommits> event) {
		Turn turn = this.supervision.waits.present();
		StoreCommits commits = (turn != null) ? turn.cell().persistence().storeCommits() : null;
		if (turn != null && commits != null) {
			event.accept(turn, commits);
		}
	}

}
