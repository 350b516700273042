/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

/**
 * Looks up the address and secret that are needed to connect to another member. Members
 * exchange these details through the cluster library, so that only members know them.
 */
public interface Contacts {

	/**
	 * Return the name of the local member.
	 */
	String local();

	/**
	 * Return whether the cluster currently has a member with the given name.
	 */
	boolean isMember(String member);

	/**
	 * Request the connection details of a member.
	 * @return a stage that completes with the details, or with {@code null} if the member
	 * does not accept direct connections
	 */
	CompletionStage<@Nullable Contact> lookUp(String member);

	/**
	 * The details that are needed to connect to a member.
	 *
	 * @param host the host
	 * @param port the port
	 * @param secret the secret that authenticates a connection, which only members know
	 */
	record Contact(String host, int port, byte[] secret) {

	}

}
