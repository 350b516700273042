/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourcePoolMetadataProvidersConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.annotation.HubTask;
import io.processhub.context.ManagedHub;
import io.processhub.context.ManagedProcessHubs;
import io.processhub.store.ProcessStore;
import io.processhub.supervisor.TaskConnections;
import io.processhub.supervisor.TransactionListener;
import io.processhub.supervisor.TransactionOrigin;
import io.processhub.test.InMemoryProcessStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for the connections that the tasks of two transaction managers may use.
 */
class TaskConnectionSharesTests {

	private final HikariDataSource pool = createPool();

	private final List<TaskConnections> shares = new ArrayList<>();

	@AfterEach
	void close() {
		this.pool.close();
	}

	@Test
	void managersOnOnePoolHaveOneShare() {
		assertAvailableToSecondManager(this.pool, 3);
	}

	@Test
	void managerOnADelegatingDataSourceHasTheShareOfItsTarget() {
		assertAvailableToSecondManager(new LazyConnectionDataSourceProxy(this.pool), 3);
	}

	@Test
	void managerOnAnAopProxyHasTheShareOfItsTarget() {
		assertAvailableToSecondManager((DataSource) new ProxyFactory(this.pool).getProxy(), 3);
	}

	@Test
	void managersOnTwoPoolsHaveSeparateShares() {
		try (HikariDataSource other = createPool()) {
			assertAvailableToSecondManager(other, 8);
		}
	}

	/**
	 * Check how many connections are available while tasks of the first manager use five.
	 */
	private void assertAvailableToSecondManager(DataSource second, int expected) {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class))
			.withUserConfiguration(Transactions.class, DataSourcePoolMetadataProvidersConfiguration.class)
			.withBean(ProcessStore.class, InMemoryProcessStore::new)
			.withBean(ManagedProcessHubs.class, () -> new ManagedProcessHubs(Map.of("default", createHub()), "default"))
			.withBean("first", JdbcTransactionManager.class, () -> new JdbcTransactionManager(this.pool))
			.withBean("second", JdbcTransactionManager.class, () -> new JdbcTransactionManager(second))
			.withBean(Tasks.class)
			.run((context) -> {
				context.getBean(Tasks.class).first("a");
				context.getBean(Tasks.class).second(1);
				for (int i = 0; i < 5; i++) {
					this.shares.get(0).request(mock(), null);
				}
				assertThat(this.shares.get(1).availableTo(mock(), null)).isEqualTo(expected);
			});
	}

	private ManagedHub createHub() {
		ManagedHub hub = mock();
		given(hub.start()).willReturn(CompletableFuture.completedFuture(null));
		given(hub.takeProcesses()).willReturn(CompletableFuture.completedFuture(null));
		given(hub.stepAside()).willReturn(CompletableFuture.completedFuture(null));
		given(hub.stop()).willReturn(CompletableFuture.completedFuture(null));
		given(hub.transactions()).willReturn(new TransactionListener() {

			@Override
			public void beforeConnect(TransactionOrigin origin, TaskConnections share) {
				TaskConnectionSharesTests.this.shares.add(share);
			}

		});
		return hub;
	}

	private static HikariDataSource createPool() {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl("jdbc:h2:mem:shares");
		pool.setMaximumPoolSize(10);
		return pool;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement
	static class Transactions {

	}

	static class Tasks {

		@HubTask
		@Transactional("first")
		void first(String task) {
		}

		@HubTask
		@Transactional("second")
		void second(Integer task) {
		}

	}

}
