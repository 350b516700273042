/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import javax.sql.DataSource;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the type of the store is {@code jdbc}, or if no type is set and there is a
 * {@link DataSource}.
 */
final class OnJdbcStoreCondition extends SpringBootCondition implements ConfigurationCondition {

	private static final String TYPE = "processhub.store.type";

	@Override
	public ConfigurationPhase getConfigurationPhase() {
		return ConfigurationPhase.REGISTER_BEAN;
	}

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConditionMessage.Builder message = ConditionMessage.forCondition("JDBC process store");
		String type = context.getEnvironment().getProperty(TYPE, "").strip();
		if (!type.isEmpty()) {
			return new ConditionOutcome(type.equalsIgnoreCase("jdbc"),
					message.because("%s is '%s'".formatted(TYPE, type)));
		}
		ListableBeanFactory beanFactory = context.getBeanFactory();
		return (beanFactory != null && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beanFactory,
				DataSource.class, true, false).length > 0)
						? ConditionOutcome.match(message.foundExactly("a DataSource"))
						: ConditionOutcome.noMatch(message.didNotFind("a DataSource").atAll());
	}

}
