/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;

/**
 * Selects the object on which a method of a process is invoked. This object differs from
 * the instance if the instance is a proxy that does not delegate the method to its
 * target.
 */
@FunctionalInterface
public interface ReceiverResolver {

	/**
	 * Invokes every method on the instance itself.
	 */
	ReceiverResolver INSTANCES = (method, invoker) -> invoker;

	/**
	 * Decorate an invoker so that it invokes a method on the right object.
	 * @param method a method of the process class, or of one of its interfaces
	 * @param invoker invokes the method on the object that is passed to it
	 * @return an invoker that takes the instance and invokes the method on its receiver
	 */
	MessageHandler.Invoker decorate(Method method, MessageHandler.Invoker invoker);

}
