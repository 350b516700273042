/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import org.springframework.util.ClassUtils;

import io.processhub.value.StoredNames;

/**
 * Provides human-readable names for message types.
 */
public final class MessageNames {

	private MessageNames() {
	}

	/**
	 * Return the short name of the class of a message, or of the method that it invokes.
	 */
	public static String of(Object message) {
		if (message instanceof MethodInvocation call) {
			return of(call.interfaceName(), call.method());
		}
		return (message instanceof Named named) ? named.messageName() : ClassUtils.getShortName(message.getClass());
	}

	/**
	 * Return the name of a durable message in the store, which a renaming does not
	 * change.
	 */
	public static String stored(Object message) {
		return StoredNames.isRenamed(message.getClass()) ? ClassUtils.getShortName(StoredNames.of(message.getClass()))
				: of(message);
	}

	public static String of(String interfaceName, String method) {
		return ClassUtils.getShortName(interfaceName) + "." + method;
	}

	/**
	 * A message that provides its own name, to be used instead of its class name.
	 */
	public interface Named {

		String messageName();

	}

}
