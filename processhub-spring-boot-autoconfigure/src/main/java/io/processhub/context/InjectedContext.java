/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

import io.processhub.process.ProcessContext;

/**
 * Makes the {@link ProcessContext} of the instance being created injectable into the
 * constructor of the process class, and into the prototype beans that it depends on.
 */
final class InjectedContext {

	private static final ThreadLocal<@Nullable ProcessContext> CURRENT = new ThreadLocal<>();

	private InjectedContext() {
	}

	/**
	 * Register {@link ProcessContext} as a resolvable dependency.
	 */
	static void register(ConfigurableListableBeanFactory beanFactory) {
		beanFactory.registerResolvableDependency(ProcessContext.class,
				(ObjectFactory<ProcessContext>) InjectedContext::current);
	}

	private static ProcessContext current() {
		ProcessContext context = CURRENT.get();
		if (context == null) {
			throw new MissingContextException();
		}
		return context;
	}

	/**
	 * Call the factory while the given context is bound to the current thread.
	 * @param context the context of the new instance, or {@code null} if the instance is
	 * created in advance, before its process starts on this node
	 */
	static Object callWith(@Nullable ProcessContext context, Callable<Object> factory) throws Exception {
		ProcessContext before = CURRENT.get();
		CURRENT.set(context);
		try {
			return factory.call();
		}
		finally {
			if (before != null) {
				CURRENT.set(before);
			}
			else {
				CURRENT.remove();
			}
		}
	}

	/**
	 * Thrown when a {@link ProcessContext} is requested while none is bound to the
	 * thread.
	 */
	static final class MissingContextException extends HubConfigurationException {

		private static final long serialVersionUID = 1L;

		MissingContextException() {
			super("", "A ProcessContext was requested, but no process is being created.",
					"Inject it into the constructor of a @HubProcess class, or of a prototype bean that is created for it, and "
							+ "do not obtain it from an ObjectProvider later: each process has its own. If a bean injects a "
							+ "process class or its interface, let that bean call the process through hub.client(type, id) instead. "
							+ "A process must not implement an interface whose beans Spring collects, such as HealthIndicator.");
		}

	}

}
