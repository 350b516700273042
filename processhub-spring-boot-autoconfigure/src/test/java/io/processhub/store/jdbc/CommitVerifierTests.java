/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import org.junit.jupiter.api.Test;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.testing.MissingDependency;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CommitVerifier}, which listens to every transaction manager of the
 * application.
 */
class CommitVerifierTests {

	@Test
	void transactionCommitsWithoutSpringJdbc() throws Exception {
		MissingDependency.runWithout("spring-jdbc", OtherManager.class);
	}

	@SuppressWarnings("serial")
	static class OtherManager extends AbstractPlatformTransactionManager implements Runnable {

		private boolean committed;

		@Override
		public void run() {
			addListener(CommitVerifier.FIRST);
			addListener(new CommitVerifier(this));
			new TransactionTemplate(this).executeWithoutResult((status) -> {
			});
			assertThat(this.committed).isTrue();
		}

		@Override
		protected Object doGetTransaction() {
			return new Object();
		}

		@Override
		protected void doBegin(Object transaction, TransactionDefinition definition) {
		}

		@Override
		protected void doCommit(DefaultTransactionStatus status) {
			this.committed = true;
		}

		@Override
		protected void doRollback(DefaultTransactionStatus status) {
		}

	}

}
