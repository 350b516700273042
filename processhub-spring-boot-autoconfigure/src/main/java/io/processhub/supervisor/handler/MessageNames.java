/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import org.springframework.util.ClassUtils;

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
