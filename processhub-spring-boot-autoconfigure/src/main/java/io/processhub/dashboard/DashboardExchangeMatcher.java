/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import reactor.core.publisher.Mono;

import org.springframework.context.ApplicationContext;
import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatcher;
import org.springframework.security.web.server.util.matcher.ServerWebExchangeMatchers;
import org.springframework.util.Assert;
import org.springframework.web.server.ServerWebExchange;

/**
 * Spring Security {@link ServerWebExchangeMatcher} for the dashboard of a WebFlux
 * application. It matches {@code processhub.dashboard.path} and everything below it,
 * regardless of {@code spring.webflux.base-path}. It matches nothing if the dashboard is
 * disabled.
 *
 * <pre class="code">
 * exchanges.matchers(new DashboardExchangeMatcher()).hasRole("OPERATOR")
 * </pre>
 *
 * @since 0.1.0
 * @see DashboardRequestMatcher
 */
public final class DashboardExchangeMatcher implements ServerWebExchangeMatcher {

	@Override
	public Mono<MatchResult> matches(ServerWebExchange exchange) {
		ApplicationContext context = exchange.getApplicationContext();
		Assert.state(context != null, "The exchange has no ApplicationContext");
		DashboardPath dashboard = DashboardPath.of(context);
		return (dashboard != null) ? ServerWebExchangeMatchers.pathMatchers(dashboard.value() + "/**").matches(exchange)
				: MatchResult.notMatch();
	}

	@Override
	public String toString() {
		return "ProcessHub dashboard";
	}

}
