/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

import io.processhub.annotation.HubProcess;
import io.processhub.directory.Labels;
import io.processhub.time.DurationParser;

/**
 * Reads the attributes of the {@link HubProcess} annotation of one bean, resolving their
 * placeholders.
 *
 * @param beanFactory the bean factory that resolves placeholders
 * @param beanName the name of the bean
 * @param hub the id of the hub to which the bean belongs
 * @param annotation the annotation
 */
record ProcessAttributes(ConfigurableListableBeanFactory beanFactory, String beanName, String hub,
		HubProcess annotation) {

	/**
	 * Resolve the placeholders in the value of an attribute.
	 * @return the value, or {@code null} if it is blank
	 */
	@Nullable String resolve(String value) {
		return resolve(this.beanFactory, value);
	}

	static @Nullable String resolve(ConfigurableListableBeanFactory beanFactory, String value) {
		String resolved = beanFactory.resolveEmbeddedValue(value);
		return StringUtils.hasText(resolved) ? resolved : null;
	}

	@Nullable Duration duration(String attribute, String value) {
		String text = resolve(value);
		if (text == null) {
			return null;
		}
		try {
			Duration duration = DurationParser.parse(text);
			Assert.isTrue(!duration.isNegative(), () -> "'%s' is negative. Use 0 or a longer duration".formatted(text));
			return duration;
		}
		catch (IllegalArgumentException ex) {
			throw new HubConfigurationException(this.hub,
					"The %s '%s' of the @HubProcess bean '%s' is not a valid duration.".formatted(attribute, text,
							this.beanName),
					ex.getMessage() + ".", ex);
		}
	}

	int maxConcurrency() {
		String text = resolve(this.annotation.maxConcurrency());
		if (text != null && !text.strip().matches("0*[1-9]\\d{0,8}")) {
			throw new HubConfigurationException(this.hub,
					"The maxConcurrency '%s' of the @HubProcess bean '%s' is not valid.".formatted(text, this.beanName),
					"Use a whole number of 1 or more, or remove the attribute for no limit.");
		}
		return (text != null) ? Integer.parseInt(text.strip()) : 0;
	}

	List<String> labels() {
		List<String> labels = Arrays.stream(this.annotation.labels())
			.map((label) -> resolve(label))
			.filter(Objects::nonNull)
			.toList();
		for (String label : labels) {
			if (!Labels.isValid(label)) {
				throw new HubConfigurationException(this.hub,
						"The label '%s' of the @HubProcess bean '%s' is not valid.".formatted(label, this.beanName),
						Labels.SYNTAX_HINT + ".");
			}
		}
		return labels;
	}

	/**
	 * Create the exception for a problem of the bean.
	 * @param problem the rest of a sentence whose subject is the bean
	 */
	HubConfigurationException invalid(String problem, String action) {
		return new HubConfigurationException(this.hub, "The @HubProcess bean '%s' %s".formatted(this.beanName, problem),
				action);
	}

}
