/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import io.micrometer.observation.ObservationRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

import io.processhub.observation.HandlerObservationConvention;
import io.processhub.observation.HandoverObservationConvention;
import io.processhub.observation.HubObservations;
import io.processhub.observation.HubObservations.Conventions;
import io.processhub.observation.MessageObservationConvention;
import io.processhub.observation.OperationObservationConvention;

/**
 * Auto-configuration for Micrometer observations of hubs. By default it applies only if
 * the application has a tracer: an observation per message costs more than a local call,
 * and is of no use to an application that only collects metrics.
 *
 * @since 0.1.0
 */
@AutoConfiguration(afterName = {
		"org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration",
		"org.springframework.boot.micrometer.tracing.brave.autoconfigure.BraveAutoConfiguration",
		"org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration" },
		// Run before Spring Boot registers its no-op tracer, which would otherwise count
		// as a tracer and enable the observations
		beforeName = "org.springframework.boot.micrometer.tracing.autoconfigure.NoopTracerAutoConfiguration")
@ConditionalOnBooleanProperty(name = "processhub.enabled", matchIfMissing = true)
@ConditionalOnBean(ObservationRegistry.class)
@Conditional(ProcessHubObservationAutoConfiguration.OnObservationsEnabledCondition.class)
public final class ProcessHubObservationAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	HubObservations processHubObservations(ObservationRegistry registry,
			ObjectProvider<MessageObservationConvention> message, ObjectProvider<HandlerObservationConvention> handler,
			ObjectProvider<OperationObservationConvention> operation,
			ObjectProvider<HandoverObservationConvention> handover) {
		return new HubObservations(registry,
				new Conventions(message.getIfAvailable(() -> MessageObservationConvention.DEFAULT),
						handler.getIfAvailable(() -> HandlerObservationConvention.DEFAULT),
						operation.getIfAvailable(() -> OperationObservationConvention.DEFAULT),
						handover.getIfAvailable(() -> HandoverObservationConvention.DEFAULT)));
	}

	/**
	 * Matches if observations are enabled explicitly, or if there is a tracer and they
	 * are not disabled.
	 */
	static class OnObservationsEnabledCondition extends AnyNestedCondition {

		OnObservationsEnabledCondition() {
			super(ConfigurationPhase.REGISTER_BEAN);
		}

		@ConditionalOnBooleanProperty("processhub.observations.enabled")
		static class SwitchedOn {

		}

		@ConditionalOnBean(type = "io.micrometer.tracing.Tracer")
		@ConditionalOnBooleanProperty(name = "processhub.observations.enabled", matchIfMissing = true)
		static class Traced {

		}

	}

}
