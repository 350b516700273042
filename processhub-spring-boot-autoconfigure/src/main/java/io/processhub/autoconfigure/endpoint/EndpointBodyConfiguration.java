/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.endpoint;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.server.WebFilter;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdvice;

import io.processhub.actuate.endpoint.JsonBodyAdvice;
import io.processhub.actuate.endpoint.JsonBodyFilter;
import io.processhub.actuate.endpoint.ProcessHubEndpoint;

/**
 * Configuration that lets request bodies for the {@link ProcessHubEndpoint} contain
 * nested JSON. It is a management context configuration so that it also applies on a
 * separate management port.
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnAvailableEndpoint(ProcessHubEndpoint.class)
@ConditionalOnBooleanProperty(name = "processhub.enabled", matchIfMissing = true)
class EndpointBodyConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.SERVLET)
	@ConditionalOnClass(RequestBodyAdvice.class)
	@ConditionalOnBean(PathMappedEndpoints.class)
	static class ServletConfiguration {

		@Bean
		JsonBodyAdvice processHubJsonBodyAdvice(PathMappedEndpoints endpoints) {
			return new JsonBodyAdvice(endpoints);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = Type.REACTIVE)
	@ConditionalOnClass(WebFilter.class)
	@ConditionalOnBean(PathMappedEndpoints.class)
	static class ReactiveConfiguration {

		@Bean
		JsonBodyFilter processHubJsonBodyFilter(PathMappedEndpoints endpoints) {
			return new JsonBodyFilter(endpoints);
		}

	}

}
