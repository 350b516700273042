/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.Map;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Keeps a training run for class data sharing or an AOT cache away from the database and
 * the cluster, unless the application names its store. Such a run exits before the hubs
 * start, and usually has no database.
 */
final class TrainingRunPostProcessor implements EnvironmentPostProcessor {

	private static final String STORE_TYPE = "processhub.store.type";

	static boolean isTrainingRun() {
		return DefaultLifecycleProcessor.ON_REFRESH_VALUE
			.equalsIgnoreCase(SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));
	}

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!isTrainingRun() || StringUtils.hasText(environment.getProperty(STORE_TYPE))) {
			return;
		}
		boolean jdbc = ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", application.getClassLoader());
		environment.getPropertySources()
			.addFirst(new MapPropertySource("processHubTrainingRun",
					Map.of(STORE_TYPE, jdbc ? "memory" : "none", "processhub.cluster.discovery", "none")));
	}

}
