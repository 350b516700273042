/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.util.Objects;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.web.context.support.WebApplicationContextUtils;

/**
 * Spring Security {@link RequestMatcher} for the dashboard of a servlet application. It
 * matches {@code processhub.dashboard.path} and everything below it, regardless of the
 * context path and of {@code spring.mvc.servlet.path}. It matches nothing if the
 * dashboard is disabled.
 *
 * <pre class="code">
 * requests.requestMatchers(new DashboardRequestMatcher()).hasRole("OPERATOR")
 * </pre>
 *
 * @since 0.1.0
 * @see DashboardExchangeMatcher
 */
public final class DashboardRequestMatcher implements RequestMatcher {

	@Override
	public boolean matches(HttpServletRequest request) {
		DashboardPath dashboard = DashboardPath
			.of(WebApplicationContextUtils.getRequiredWebApplicationContext(request.getServletContext()));
		// Use the decoded and normalized path from which the container selects the
		// servlet
		String path = request.getServletPath() + Objects.requireNonNullElse(request.getPathInfo(), "");
		return dashboard != null && (path + "/").startsWith(dashboard.value() + "/");
	}

	@Override
	public String toString() {
		return "ProcessHub dashboard";
	}

}
