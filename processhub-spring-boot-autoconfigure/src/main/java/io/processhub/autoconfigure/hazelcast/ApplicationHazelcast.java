/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import java.util.Arrays;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Determines whether an application uses Hazelcast for its own purposes.
 */
public final class ApplicationHazelcast {

	/**
	 * The bean name of the member that is auto-configured for the hubs. The names of
	 * other beans that expose this member start with the same text.
	 */
	public static final String HUB_MEMBER = "processHubHazelcastInstance";

	private ApplicationHazelcast() {
	}

	/**
	 * Return whether the application defines a Hazelcast instance or configuration. An
	 * instance that Spring Boot creates from a configuration file counts, too.
	 */
	public static boolean isDefined(ListableBeanFactory beanFactory) {
		return hasBean(beanFactory, "com.hazelcast.core.HazelcastInstance")
				|| hasBean(beanFactory, "com.hazelcast.config.Config");
	}

	private static boolean hasBean(ListableBeanFactory beanFactory, String className) {
		Class<?> type = ClassUtils.resolveClassName(className, ApplicationHazelcast.class.getClassLoader());
		return Arrays.stream(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beanFactory, type, true, false))
			.anyMatch((name) -> !name.startsWith(HUB_MEMBER));
	}

}
