/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The message handlers of a process type. Thread-safe.
 */
@FunctionalInterface
public interface MessageHandlers {

	/**
	 * Find the handler for a message. The same handler is returned for the same kind of
	 * message, because a handler tracks its execution time.
	 * @param processId the id of the receiving process, for error messages
	 * @throws io.processhub.MessageHandlerException if no handler matches, or several
	 * match equally well
	 */
	MessageHandler find(String processId, Object message);

	/**
	 * Resolve the class of a stored message.
	 * @param name the class name at the time when the message was stored
	 * @throws IllegalArgumentException if there is no handler for such messages
	 */
	default Class<?> messageClass(String name) {
		throw new IllegalArgumentException("There is no handler for a " + name);
	}

	/**
	 * Return the interface with the given name through which the process can be called,
	 * or {@code null} if the process does not implement it.
	 */
	default @Nullable Class<?> implemented(String name) {
		return null;
	}

	/**
	 * Return whether the process class implements an interface and overrides one of its
	 * default methods.
	 * @param interfaceType the interface through which the method is called
	 */
	default boolean overrides(Class<?> interfaceType, Method method) {
		return false;
	}

	/**
	 * Return the message to pass to a handler, which is usually the given one. A client
	 * may also call a one-argument method of an interface that the process does not
	 * implement. If a handler accepts that argument, the argument is returned as the
	 * message.
	 */
	default Object unwrap(Object message) {
		return message;
	}

	/**
	 * Return the values that the handlers declare as their parameters and results.
	 */
	default List<DeclaredValue> declaredValues() {
		return List.of();
	}

	/**
	 * Return the {@code @OnReply} methods.
	 */
	default OutcomeHandlers replies() {
		return OutcomeHandlers.NONE;
	}

	/**
	 * Return the {@code @OnFailure} methods.
	 */
	default OutcomeHandlers failures() {
		return OutcomeHandlers.NONE;
	}

	/**
	 * Return a view of these handlers in which none ever counts as quick, so that they
	 * always run on a worker rather than on the thread of a caller.
	 */
	default MessageHandlers onWorkers() {
		MessageHandlers handlers = this;
		return new MessageHandlers() {

			@Override
			public MessageHandler find(String processId, Object message) {
				return handlers.find(processId, message).copy();
			}

			@Override
			public Class<?> messageClass(String name) {
				return handlers.messageClass(name);
			}

			@Override
			public @Nullable Class<?> implemented(String name) {
				return handlers.implemented(name);
			}

			@Override
			public boolean overrides(Class<?> interfaceType, Method method) {
				return handlers.overrides(interfaceType, method);
			}

			@Override
			public Object unwrap(Object message) {
				return handlers.unwrap(message);
			}

			@Override
			public List<DeclaredValue> declaredValues() {
				return handlers.declaredValues();
			}

			@Override
			public OutcomeHandlers replies() {
				return handlers.replies();
			}

			@Override
			public OutcomeHandlers failures() {
				return handlers.failures();
			}

		};
	}

	/**
	 * Return handlers that pass every message to the same invoker.
	 */
	static MessageHandlers forAll(MessageHandler.Invoker invoker) {
		MessageHandler handler = new MessageHandler(invoker);
		return (processId, message) -> handler;
	}

}
