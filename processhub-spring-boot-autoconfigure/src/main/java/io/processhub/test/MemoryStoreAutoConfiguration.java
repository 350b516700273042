/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.processhub.store.ProcessStore;

/**
 * Auto-configuration for {@code processhub.store.type=memory}. Unlike the rest of this
 * package, this configuration also applies outside tests, and needs no test library.
 */
@AutoConfiguration(beforeName = "io.processhub.autoconfigure.ProcessHubAutoConfiguration",
		afterName = "io.processhub.test.ProcessHubTestAutoConfiguration")
@ConditionalOnBooleanProperty(name = "processhub.enabled", matchIfMissing = true)
@Conditional(MemoryStoreAutoConfiguration.OnMemoryStoreCondition.class)
@ConditionalOnMissingBean(ProcessStore.class)
final class MemoryStoreAutoConfiguration {

	@Bean
	InMemoryProcessStore processHubStore() {
		return new InMemoryProcessStore();
	}

	/**
	 * Ignores surrounding blanks, as the binding of the property does.
	 */
	static final class OnMemoryStoreCondition implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return context.getEnvironment().getProperty("processhub.store.type", "").strip().equalsIgnoreCase("memory");
		}

	}

}
