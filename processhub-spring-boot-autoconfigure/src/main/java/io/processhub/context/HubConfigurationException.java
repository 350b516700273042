/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.Collection;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;

/**
 * Thrown at startup when the beans or properties that configure the hubs are invalid.
 * Carries a description of the problem and a suggested action for the failure analysis.
 */
public class HubConfigurationException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	private final String description;

	private final String action;

	/**
	 * Create a new {@code HubConfigurationException} without a cause.
	 * @param hub the hub id, or an empty string if the problem is not specific to one hub
	 * @param description a description of the problem
	 * @param action advice to the user on how to fix the problem
	 */
	public HubConfigurationException(String hub, String description, String action) {
		this(hub, description, action, null);
	}

	/**
	 * Create a new {@code HubConfigurationException}.
	 * @param hub the hub id, or an empty string if the problem is not specific to one hub
	 * @param description a description of the problem
	 * @param action advice to the user on how to fix the problem
	 * @param cause the cause, or {@code null} if there is none
	 */
	public HubConfigurationException(String hub, String description, String action, @Nullable Throwable cause) {
		super(hub, null, description + " " + action, cause);
		this.description = description;
		this.action = action;
	}

	/**
	 * Return the exception for an annotation that refers to a hub that is not configured.
	 * @param hub the unknown hub id
	 * @param what a description of the annotated bean or method
	 * @param known the ids of the configured hubs
	 */
	static HubConfigurationException unknownHub(String hub, String what, Collection<String> known) {
		return new HubConfigurationException(hub,
				"The %s is for hub '%s', but this application has only %s.".formatted(what, hub, known),
				"Correct the hub of the annotation, or configure the hub with processhub.hubs.%s.".formatted(hub));
	}

	/**
	 * Return the description of the problem.
	 * @return the description
	 */
	public String getDescription() {
		return this.description;
	}

	/**
	 * Return the advice on how to fix the problem.
	 * @return the suggested action
	 */
	public String getAction() {
		return this.action;
	}

}
