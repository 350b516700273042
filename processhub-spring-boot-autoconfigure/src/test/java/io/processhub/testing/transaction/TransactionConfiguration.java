/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing.transaction;

import java.util.UUID;

import javax.sql.DataSource;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/**
 * The data source, the transaction manager and the {@link Ledger} of an application with
 * the {@link TestDatabase#properties() properties of a test database}.
 */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
		JdbcTemplateAutoConfiguration.class, TransactionAutoConfiguration.class })
public class TransactionConfiguration {

	static final String JPA = "test.jpa";

	@Bean
	@ConditionalOnBooleanProperty(name = JPA, havingValue = false, matchIfMissing = true)
	Ledger jdbcLedger(JdbcTemplate jdbc) {
		return (account, entry) -> jdbc.update("INSERT INTO LEDGER (ID, ACCOUNT, ENTRY) VALUES (?, ?, ?)",
				UUID.randomUUID().toString(), account, entry);
	}

	@Bean
	@ConditionalOnBooleanProperty(JPA)
	Ledger jpaLedger(EntityManagerFactory factory) {
		EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
		return (account, entry) -> entities.persist(new LedgerEntry(account, entry));
	}

	@Bean
	@ConditionalOnBooleanProperty(JPA)
	LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource, Environment environment) {
		HibernateJpaVendorAdapter hibernate = new HibernateJpaVendorAdapter();
		hibernate.setPrepareConnection(environment.getProperty("test.hold-connection", Boolean.class, true));
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(dataSource);
		factory.setJpaVendorAdapter(hibernate);
		factory.setManagedTypes(PersistenceManagedTypes.of(LedgerEntry.class.getName()));
		return factory;
	}

	@Bean
	@ConditionalOnBooleanProperty(JPA)
	JpaTransactionManager jpaTransactionManager(EntityManagerFactory factory) {
		return new JpaTransactionManager(factory);
	}

}
