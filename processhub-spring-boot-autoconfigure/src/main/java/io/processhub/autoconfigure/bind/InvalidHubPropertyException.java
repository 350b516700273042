/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.bind;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationProperty;

import io.processhub.context.HubConfigurationException;

/**
 * Thrown at startup when the value of a property is not valid.
 */
public class InvalidHubPropertyException extends HubConfigurationException {

	private static final long serialVersionUID = 1L;

	private final String property;

	/**
	 * Create an exception for an invalid value.
	 * @param property the name of the property
	 * @param value the invalid value, as it was read
	 * @param action advice to the user that describes the valid values
	 */
	public InvalidHubPropertyException(String property, @Nullable Object value, String action) {
		this(property, "The value '%s' of the property '%s' is not valid.".formatted(value, property), action, null);
	}

	/**
	 * Create an exception with a custom description.
	 * @param property the name of the property
	 * @param description a description of the problem
	 * @param action advice to the user on how to fix the problem
	 * @param cause the cause, or {@code null} if there is none
	 */
	public InvalidHubPropertyException(String property, String description, String action, @Nullable Throwable cause) {
		super("", description, action, cause);
		this.property = property;
	}

	/**
	 * Create an exception that shows the value of a property and where it was set.
	 */
	static InvalidHubPropertyException of(ConfigurationProperty property, String action) {
		return new InvalidHubPropertyException(property.getName().toString(),
				"The value '%s' of the property '%s' is not valid.%s".formatted(property.getValue(), property.getName(),
						PropertyChecks.origin(property)),
				action, null);
	}

	/**
	 * Return the name of the invalid property.
	 * @return the property name
	 */
	public String getProperty() {
		return this.property;
	}

}
