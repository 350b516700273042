/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.aot;

import javax.sql.DataSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;

/**
 * An application with the JDBC store, which prints the sizes of the tables of the
 * cluster.
 */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, ProcessStoreAutoConfiguration.class,
		ProcessHubAutoConfiguration.class })
final class StoreApplication {

	public static void main(String[] args) {
		try (ConfigurableApplicationContext context = SpringApplication.run(StoreApplication.class,
				"--spring.main.web-application-type=none")) {
			context.getBean(StoreApplication.class).printSizes(new JdbcTemplate(context.getBean(DataSource.class)));
		}
	}

	private void printSizes(JdbcTemplate jdbc) {
		jdbc.queryForList(
				"SELECT TABLE_NAME FROM INFORMATION_SCHEMA.COLUMNS WHERE COLUMN_NAME = 'CLUSTER_NAME' ORDER BY 1",
				String.class)
			.forEach((table) -> System.out
				.println("Seen: " + jdbc.queryForObject("SELECT COUNT(*) FROM " + table, Long.class) + " in " + table));
	}

}
