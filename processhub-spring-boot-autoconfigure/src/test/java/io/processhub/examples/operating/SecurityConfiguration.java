/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.operating;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.util.matcher.RequestHeaderRequestMatcher;

import io.processhub.dashboard.DashboardRequestMatcher;

@Configuration(proxyBeanMethods = false)
@EnableWebSecurity
class SecurityConfiguration {

	@Bean
	SecurityFilterChain securityFilterChain(HttpSecurity http) {
		http.authorizeHttpRequests((requests) -> {
			requests.requestMatchers("/actuator/health/**", "/livez", "/readyz").permitAll();
			requests.requestMatchers("/actuator/**").hasRole("OPERATOR");
			requests.requestMatchers(new DashboardRequestMatcher()).hasRole("OPERATOR");
			requests.anyRequest().authenticated();
		});
		http.csrf((csrf) -> csrf.ignoringRequestMatchers(new RequestHeaderRequestMatcher("X-ProcessHub")));
		http.httpBasic(Customizer.withDefaults());
		return http.build();
	}

}
