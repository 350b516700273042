/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Determines the name that distinguishes applications which share a machine or a
 * database. All instances of an application have the same name.
 *
 * @since 0.1.0
 */
public final class ApplicationName {

	private ApplicationName() {
	}

	/**
	 * Return the name of the application.
	 * @param beanFactory the bean factory in which to look for the application class
	 * @param environment the application's environment
	 * @return the value of {@code spring.application.name} or, if that is not set, the
	 * name of the class annotated with {@code @SpringBootApplication} or
	 * {@code @EnableAutoConfiguration}; {@code null} if there is neither
	 */
	public static @Nullable String of(ListableBeanFactory beanFactory, Environment environment) {
		String name = environment.getProperty("spring.application.name");
		if (StringUtils.hasText(name)) {
			return name.strip();
		}
		// Take the first match, which is the main application class because that class is
		// registered before the classes that it imports
		return Stream.of(SpringBootConfiguration.class, EnableAutoConfiguration.class)
			.flatMap((annotation) -> Arrays.stream(beanFactory.getBeanNamesForAnnotation(annotation)))
			.map((bean) -> beanFactory.getType(bean, false))
			.filter(Objects::nonNull)
			.findFirst()
			.map((type) -> ClassUtils.getUserClass(type).getName())
			.orElse(null);
	}

}
