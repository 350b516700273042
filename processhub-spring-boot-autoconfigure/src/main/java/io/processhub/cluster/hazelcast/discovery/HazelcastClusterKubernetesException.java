/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;

/**
 * Thrown when the members of the cluster cannot be looked up through the Kubernetes API.
 */
public class HazelcastClusterKubernetesException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	private final Reason reason;

	private final String namespace;

	private final String serviceAccount;

	/**
	 * Create a new {@code HazelcastClusterKubernetesException}.
	 * @param reason the reason for the failed lookup
	 * @param message the detail message
	 * @param namespace the namespace that was queried
	 * @param serviceAccount the service account of this pod, as {@code namespace:name}
	 * @param cause the cause, or {@code null} if there is none
	 */
	public HazelcastClusterKubernetesException(Reason reason, String message, String namespace, String serviceAccount,
			@Nullable Throwable cause) {
		super("", null, message, cause);
		this.reason = reason;
		this.namespace = namespace;
		this.serviceAccount = serviceAccount;
	}

	/**
	 * Return the reason for the failed lookup.
	 */
	public Reason getReason() {
		return this.reason;
	}

	/**
	 * Return the namespace that was queried, or an empty string if it is not known.
	 */
	public String getNamespace() {
		return this.namespace;
	}

	/**
	 * Return the service account of this pod, as {@code namespace:name}.
	 */
	public String getServiceAccount() {
		return this.serviceAccount;
	}

	/**
	 * The reasons for a failed lookup.
	 */
	public enum Reason {

		/**
		 * The pod has no service account token, or the application does not run in a pod.
		 */
		NO_TOKEN,

		/**
		 * The service account is not permitted to read the required resources.
		 */
		FORBIDDEN,

		/**
		 * The configured service does not exist.
		 */
		NO_SERVICE,

		/**
		 * The API is unreachable or has returned an error.
		 */
		UNREACHABLE

	}

}
