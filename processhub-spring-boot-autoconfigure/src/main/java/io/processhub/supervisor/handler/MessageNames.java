/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import org.springframework.util.ClassUtils;

/**
 * Names the types of messages for people.
 *
 * @since 0.1.0
 */
public final class MessageNames {

	private MessageNames() {
	}

	/**
	 * Return the name of the type of a message.
	 * @param message the message
	 * @return the name of its class, or of the method that it calls, without the package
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
	 * A message that is not named after its class.
	 */
	public interface Named {

		String messageName();

	}

}
