/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.Optional;
import java.util.function.IntSupplier;

import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the data source and the connection pool of a transaction manager.
 */
final class ManagerDataSources {

	private static final Log logger = LogFactory.getLog(ManagerDataSources.class);

	private static final boolean JPA_PRESENT = ClassUtils.isPresent("org.springframework.orm.jpa.JpaTransactionManager",
			ManagerDataSources.class.getClassLoader());

	private ManagerDataSources() {
	}

	static @Nullable DataSource find(TransactionManager manager) {
		if (manager instanceof DataSourceTransactionManager jdbc) {
			return jdbc.getDataSource();
		}
		return (JPA_PRESENT && manager instanceof JpaTransactionManager jpa) ? jpa.getDataSource() : null;
	}

	/**
	 * Return an object that is identical for all managers of one pool: the data source
	 * without Spring's proxies, or the manager itself if it has no data source.
	 */
	static Object poolIdentity(TransactionManager manager) {
		Object identity = manager;
		Object next = find(manager);
		while (next != null) {
			identity = next;
			next = (next instanceof DelegatingDataSource proxy) ? proxy.getTargetDataSource()
					: AopProxyUtils.getSingletonTarget(next);
		}
		return identity;
	}

	/**
	 * Return a supplier of the current maximum size of the pool, which is 0 if the pool
	 * is unknown or unbounded.
	 */
	static IntSupplier poolSize(TransactionManager manager, BeanFactory beanFactory) {
		SingletonSupplier<Optional<DataSourcePoolMetadata>> pool = SingletonSupplier
			.of(() -> Optional.ofNullable(find(manager)).map((dataSource) -> findPool(dataSource, beanFactory)));
		return () -> Math.max(0, pool.obtain().map(DataSourcePoolMetadata::getMax).orElse(0));
	}

	private static @Nullable DataSourcePoolMetadata findPool(DataSource dataSource, BeanFactory beanFactory) {
		try {
			// The size of one target says nothing about the other targets of a router
			return (DataSourceUnwrapper.unwrap(dataSource, AbstractRoutingDataSource.class) != null) ? null
					: new CompositeDataSourcePoolMetadataProvider(
							beanFactory.getBeanProvider(DataSourcePoolMetadataProvider.class).stream().toList())
						.getDataSourcePoolMetadata(dataSource);
		}
		catch (RuntimeException ex) {
			logger.debug("The connection pool of a transaction manager is unknown", ex);
			return null;
		}
	}

}
