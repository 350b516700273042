/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link H2Files}.
 */
class H2FilesTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:h2:~/shop", "jdbc:h2:file:./shop;AUTO_SERVER=TRUE", "jdbc:h2:C:/data/shop",
			"jdbc:h2:./memory", "jdbc:h2:retry:/data/shop", "jdbc:p6spy:h2:file:/data/shop" })
	void urlOfAFileIsRecognized(String url) {
		assertThat(H2Files.isFile(url)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:h2:mem:shop", "jdbc:h2:tcp://db/~/shop", "jdbc:h2:ssl://db/shop",
			"jdbc:h2:async:/data/shop", "jdbc:h2:file:async:/data/shop", "jdbc:h2:memFS:shop",
			"jdbc:postgresql://h2:5432/shop" })
	void otherUrlIsNotAFile(String url) {
		assertThat(H2Files.isFile(url)).isFalse();
	}

	@Test
	void configuredUrlIsReadWithoutAConnection() {
		JdbcDataSource plain = new JdbcDataSource();
		plain.setURL(url());
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(url());
			assertThat(isAnyIn(pool)).isTrue();
			assertThat(isAnyIn(new LazyConnectionDataSourceProxy(pool))).isTrue();
			assertThat(isAnyIn(plain)).isTrue();
		}
		assertThat(this.directory).isEmptyDirectory();
	}

	@Test
	void dataSourceThatHidesItsUrlIsAskedForAConnection() {
		assertThat(isAnyIn(new OpaqueDataSource(url()))).isTrue();
		assertThat(isAnyIn(new OpaqueDataSource("jdbc:h2:mem:"))).isFalse();
	}

	@Test
	void fileIsFoundBesideADataSourceThatFails() {
		assertThat(isAnyIn(new OpaqueDataSource("jdbc:missing:"), new DriverManagerDataSource(url()))).isTrue();
	}

	private String url() {
		return "jdbc:h2:" + this.directory.resolve("shop");
	}

	private static boolean isAnyIn(DataSource... dataSources) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		for (DataSource dataSource : dataSources) {
			RootBeanDefinition definition = new RootBeanDefinition(DataSource.class, () -> dataSource);
			// Spring Boot recommends this for a second data source
			definition.setDefaultCandidate(false);
			beans.registerBeanDefinition("dataSource" + beans.getBeanDefinitionCount(), definition);
		}
		return H2Files.isAnyIn(beans);
	}

	private static final class OpaqueDataSource extends AbstractDataSource {

		private final DataSource target;

		private OpaqueDataSource(String url) {
			this.target = new DriverManagerDataSource(url);
		}

		@Override
		public Connection getConnection() throws SQLException {
			return this.target.getConnection();
		}

		@Override
		public Connection getConnection(String username, String password) throws SQLException {
			return this.target.getConnection(username, password);
		}

	}

}
