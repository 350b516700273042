/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.processhub.context.HubConfigurationException;

/**
 * Rejects a version of Spring Boot that is too old. The check is a {@link Condition}
 * because it has to run before Spring parses the imported configuration classes, which
 * refer to types that older versions lack. It does not run if the hubs are disabled.
 */
final class SpringBootVersionCheck implements Condition {

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		String version = SpringBootVersion.getVersion();
		if (version != null && version.matches("[1-3]\\..*")) {
			throw new HubConfigurationException("",
					"ProcessHub requires Spring Boot 4, but the application runs on Spring Boot %s.".formatted(version),
					"Upgrade the application to Spring Boot 4.0 or a later 4.x version.");
		}
		return true;
	}

}
