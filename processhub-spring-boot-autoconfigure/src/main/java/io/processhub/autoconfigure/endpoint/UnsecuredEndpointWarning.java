/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.endpoint;

import java.util.Set;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Logs a warning if the write operations of the endpoint are exposed over HTTP without
 * Spring Security, and only because of a setting for all endpoints, such as
 * {@code management.endpoints.access.default=unrestricted}.
 */
final class UnsecuredEndpointWarning implements SmartInitializingSingleton {

	private static final Log logger = LogFactory.getLog(UnsecuredEndpointWarning.class);

	private static final String ACCESS = "management.endpoint.processhub.access";

	private static final String REACTIVE_FILTER = "org.springframework.security.web.server.WebFilterChainProxy";

	private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

	private final ApplicationContext context;

	UnsecuredEndpointWarning(ApplicationContext context) {
		this.context = context;
	}

	@Override
	public void afterSingletonsInstantiated() {
		Environment environment = this.context.getEnvironment();
		// An application that sets the access of this very endpoint has made its choice
		if (!environment.containsProperty(ACCESS) && isWritable(environment) && isReachable(environment)
				&& !hasSecurityFilter()) {
			logger
				.warn(("The actuator endpoint 'processhub' is exposed over HTTP without Spring Security, so anyone who "
						+ "can reach it can stop processes and delete their state. Set '%s: read-only', or secure the "
						+ "endpoint. If it is protected in another way, set that property to 'unrestricted'")
					.formatted(ACCESS));
		}
	}

	private static boolean isWritable(Environment environment) {
		return new PropertiesEndpointAccessResolver(environment).accessFor(EndpointId.of("processhub"),
				Access.READ_ONLY) == Access.UNRESTRICTED;
	}

	private static boolean isReachable(Environment environment) {
		return switch (ManagementPortType.get(environment)) {
			case DISABLED -> false;
			// A proxy usually forwards to the application's port, even on the loopback
			// address
			case SAME -> true;
			case DIFFERENT -> !LOOPBACK.contains(environment.getProperty("management.server.address", ""));
		};
	}

	private boolean hasSecurityFilter() {
		if (!(this.context instanceof ReactiveWebApplicationContext)) {
			return this.context.containsBean("springSecurityFilterChain");
		}
		ClassLoader classLoader = this.context.getClassLoader();
		return ClassUtils.isPresent(REACTIVE_FILTER, classLoader)
				&& BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.context,
						ClassUtils.resolveClassName(REACTIVE_FILTER, classLoader), false, false).length > 0;
	}

}
