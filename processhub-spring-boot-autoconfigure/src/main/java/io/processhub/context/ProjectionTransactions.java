/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.SingletonSupplier;

import io.processhub.state.Projection;

/**
 * Runs projections in new transactions of the application's primary transaction manager.
 * The test kit defines a bean of this type for applications that have no manager.
 * Requires {@code spring-tx}.
 */
public final class ProjectionTransactions {

	private final TransactionTemplate template;

	public ProjectionTransactions(PlatformTransactionManager manager) {
		this.template = new TransactionTemplate(manager);
		this.template.setName(Projection.TRANSACTION_NAME);
		this.template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
	}

	/**
	 * Return a runner of transactions, or {@code null} if there is no unique manager.
	 */
	static @Nullable Consumer<Runnable> find(ListableBeanFactory beanFactory) {
		ObjectProvider<PlatformTransactionManager> managers = beanFactory
			.getBeanProvider(PlatformTransactionManager.class);
		int count = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beanFactory, PlatformTransactionManager.class,
				true, false).length;
		if (count == 0) {
			ProjectionTransactions fallback = beanFactory.getBeanProvider(ProjectionTransactions.class)
				.getIfAvailable();
			return (fallback != null) ? fallback::run : null;
		}
		// Resolve a single manager lazily, because a JPA entity listener may depend on a
		// hub
		SingletonSupplier<ProjectionTransactions> transactions = SingletonSupplier
			.of(() -> new ProjectionTransactions(managers.getObject()));
		return (count == 1 || managers.getIfUnique() != null) ? (task) -> transactions.obtain().run(task) : null;
	}

	private void run(Runnable task) {
		this.template.executeWithoutResult((status) -> task.run());
	}

}
