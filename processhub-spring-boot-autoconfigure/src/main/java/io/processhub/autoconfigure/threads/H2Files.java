/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.util.ClassUtils;

/**
 * Detects a {@link DataSource} that opens an H2 file in this JVM. The process store need
 * not use that data source, because handlers and tasks can use any.
 */
public final class H2Files {

	private static final Log logger = LogFactory.getLog(H2Files.class);

	/**
	 * Matches the H2 URLs except those of a server, of a database in memory, and of the
	 * {@code async} file system, whose channel an interrupt does not close.
	 */
	private static final Pattern FILE_URL = Pattern
		.compile("jdbc:(?:\\w+:)*?h2:(?!(?:file:)?(?:tcp|ssl|mem|memFS|memLZF|nioMemFS|nioMemLZF|async):).*");

	private H2Files() {
	}

	/**
	 * Return whether any data source of an application is an H2 file.
	 */
	public static boolean isAnyIn(BeanFactory beanFactory) {
		return ClassUtils.isPresent("org.h2.Driver", null) && beanFactory.getBeanProvider(DataSource.class)
			.stream(ObjectProvider.UNFILTERED)
			.map(H2Files::urlOf)
			.filter(Objects::nonNull)
			.anyMatch(H2Files::isFile);
	}

	static boolean isFile(String url) {
		return FILE_URL.matcher(url).matches();
	}

	/**
	 * Return the URL of a data source. The configured one is preferred, so that the
	 * startup does not wait for a database that the hubs do not need.
	 */
	private static @Nullable String urlOf(DataSource dataSource) {
		try {
			BeanWrapper properties = PropertyAccessorFactory.forBeanPropertyAccess(dataSource);
			Object configured = Stream.of("jdbcUrl", "url", "targetDataSource", "dataSource")
				.filter(properties::isReadableProperty)
				.flatMap((name) -> Stream.ofNullable(properties.getPropertyValue(name)))
				.findFirst()
				.orElse(null);
			return switch (configured) {
				case String url -> url;
				case DataSource target when target != dataSource -> urlOf(target);
				case null, default -> urlOfConnection(dataSource);
			};
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("The URL of a " + dataSource.getClass().getName() + " is unknown", ex);
			return null;
		}
	}

	private static @Nullable String urlOfConnection(DataSource dataSource) throws SQLException {
		try (Connection connection = dataSource.getConnection()) {
			return connection.getMetaData().getURL();
		}
	}

}
