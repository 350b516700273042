/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.endpoint;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

import io.processhub.actuate.endpoint.HubCatalog;
import io.processhub.actuate.endpoint.ProcessHubEndpoint;
import io.processhub.actuate.endpoint.ProcessHubEndpointWebExtension;
import io.processhub.actuate.endpoint.RequestChecks;
import io.processhub.autoconfigure.ConfiguredHubCatalog;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.ProcessHubProperties;
import io.processhub.core.ProcessHubs;

/**
 * Auto-configuration for the {@link ProcessHubEndpoint}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = ProcessHubAutoConfiguration.class)
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@ConditionalOnBean(ProcessHubs.class)
@ConditionalOnAvailableEndpoint(ProcessHubEndpoint.class)
@EnableConfigurationProperties(ProcessHubProperties.class)
public final class ProcessHubEndpointAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	HubCatalog processHubCatalog(ProcessHubProperties properties, ConfigurableListableBeanFactory beanFactory) {
		return new ConfiguredHubCatalog(properties, beanFactory);
	}

	@Bean
	@ConditionalOnMissingBean
	ProcessHubEndpoint processHubEndpoint(ProcessHubs hubs, HubCatalog catalog) {
		return new ProcessHubEndpoint(hubs, catalog);
	}

	@Bean
	@ConditionalOnMissingBean
	RequestChecks processHubRequestChecks() {
		return new RequestChecks();
	}

	@Bean
	@ConditionalOnBean(ProcessHubEndpoint.class)
	@ConditionalOnMissingBean
	@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
	ProcessHubEndpointWebExtension processHubEndpointWebExtension(ProcessHubEndpoint endpoint, ProcessHubs hubs,
			HubCatalog catalog, ObjectProvider<SanitizingFunction> sanitizingFunctions,
			ProcessHubProperties properties) {
		return new ProcessHubEndpointWebExtension(endpoint, hubs, catalog,
				new Sanitizer(sanitizingFunctions.orderedStream().toList()), properties.showStates());
	}

	@Bean
	@ConditionalOnWebApplication
	@ConditionalOnAvailableEndpoint(endpoint = ProcessHubEndpoint.class, exposure = EndpointExposure.WEB)
	UnsecuredEndpointWarning processHubUnsecuredEndpointWarning(ApplicationContext context) {
		return new UnsecuredEndpointWarning(context);
	}

}
