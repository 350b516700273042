/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.security.Principal;
import java.util.Objects;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.diagnostics.OperatorAction;

/**
 * A dashboard request, independent of the web stack.
 *
 * @param method the HTTP method
 * @param mapping the path to which the dashboard is mapped
 * @param path the rest of the path, which is empty or begins with a slash
 * @param parameters returns a query parameter, or {@code null} if it is missing
 * @param fromPage whether the request has the CSRF protection header, which only the
 * dashboard page can send
 * @param user the authenticated user, if any
 */
record DashboardRequest(String method, String mapping, String path, Function<String, @Nullable String> parameters,
		boolean fromPage, @Nullable Principal user) {

	/**
	 * Return a query parameter, or an empty string if it is missing.
	 */
	String parameter(String name) {
		return Objects.requireNonNullElse(this.parameters.apply(name), "");
	}

	String hub() {
		return parameter("hub");
	}

	DashboardRequest withUser(Principal user) {
		return new DashboardRequest(this.method, this.mapping, this.path, this.parameters, this.fromPage, user);
	}

	String operator() {
		return OperatorAction.operator("dashboard", this.user);
	}

	boolean isRead() {
		return this.method.equals("GET") || this.method.equals("HEAD");
	}

}
