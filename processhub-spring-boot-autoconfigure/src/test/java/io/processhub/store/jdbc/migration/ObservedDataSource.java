/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Reports each statement and each commit after it has been executed.
 */
final class ObservedDataSource extends DelegatingDataSource {

	static final String COMMIT = "commit";

	private final Observer observer;

	ObservedDataSource(DataSource target, Observer observer) {
		super(target);
		this.observer = observer;
	}

	@Override
	public Connection getConnection() throws SQLException {
		Connection connection = super.getConnection();
		return proxy(Connection.class, (proxy, method, arguments) -> {
			Object result = invoke(connection, method, arguments);
			if (method.getName().equals(COMMIT)) {
				this.observer.executed(COMMIT, connection);
			}
			return (result instanceof Statement statement)
					? observe(statement, method.getReturnType(), sqlOf(arguments, ""), connection) : result;
		});
	}

	private Object observe(Statement statement, Class<?> type, String prepared, Connection connection) {
		return proxy(type, (proxy, method, arguments) -> {
			Object result = invoke(statement, method, arguments);
			if (method.getName().startsWith("execute")) {
				this.observer.executed(sqlOf(arguments, prepared), connection);
			}
			return result;
		});
	}

	private static String sqlOf(Object @Nullable [] arguments, String otherwise) {
		return (arguments != null && arguments[0] instanceof String sql) ? sql : otherwise;
	}

	private static Object invoke(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
		try {
			return method.invoke(target, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type
			.cast(Proxy.newProxyInstance(ObservedDataSource.class.getClassLoader(), new Class<?>[] { type }, handler));
	}

	interface Observer {

		void executed(String sql, Connection connection) throws SQLException;

	}

}
