/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;

/**
 * The path at which an application context serves the dashboard.
 *
 * @param value the path within the application, without a trailing slash
 */
public record DashboardPath(String value) {

	/**
	 * Return the path of the given context, or {@code null} if it serves no dashboard.
	 * Parent contexts are not searched, because a separate management server does not
	 * serve the dashboard of its parent.
	 */
	static @Nullable DashboardPath of(ListableBeanFactory context) {
		return context.getBeansOfType(DashboardPath.class).values().stream().findFirst().orElse(null);
	}

}
