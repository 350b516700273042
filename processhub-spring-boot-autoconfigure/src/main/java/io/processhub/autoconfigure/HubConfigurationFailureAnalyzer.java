/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

import io.processhub.autoconfigure.bind.EnvironmentVariableHubCheck;
import io.processhub.context.HubConfigurationException;

/**
 * Reports the description and action of a {@link HubConfigurationException} as a failure
 * analysis. A hub that environment variables have added is mentioned too, because it
 * causes errors whose own description does not point to the variable.
 */
@Order(0)
class HubConfigurationFailureAnalyzer extends AbstractFailureAnalyzer<HubConfigurationException> {

	private final @Nullable Environment environment;

	HubConfigurationFailureAnalyzer(@Nullable Environment environment) {
		this.environment = environment;
	}

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, HubConfigurationException cause) {
		List<String> description = new ArrayList<>(List.of(cause.getDescription()));
		if (this.environment != null) {
			description.addAll(EnvironmentVariableHubCheck.describeAdditionalHubs(this.environment));
		}
		return new FailureAnalysis(String.join("\n\n", description), cause.getAction(), cause);
	}

}
