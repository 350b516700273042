/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.NestedExceptionUtils;

import io.processhub.context.InjectedContext.MissingContextException;
import io.processhub.process.ProcessContext;
import io.processhub.supervisor.definition.ProcessType.InstanceFactory;
import io.processhub.supervisor.handler.DeclaredValue;

/**
 * {@link InstanceFactory} that creates each process instance as a prototype bean, and
 * runs the bean's destruction callbacks when the instance is destroyed.
 */
final class PrototypeInstanceFactory implements InstanceFactory {

	private final ConfigurableBeanFactory beanFactory;

	private final String beanName;

	private final ProxyTargets targets;

	private final List<DeclaredValue> declaredValues;

	private final boolean mayReferToState;

	private final boolean mayActOnStart;

	/**
	 * Whether an earlier attempt has shown that the bean needs a {@link ProcessContext}
	 * injected. If so, {@link #prepare()} cannot create an instance before its process
	 * starts.
	 */
	private volatile boolean requiresContext;

	PrototypeInstanceFactory(ConfigurableBeanFactory beanFactory, String beanName, ProxyTargets targets,
			List<DeclaredValue> declaredValues, boolean mayReferToState, boolean mayActOnStart) {
		this.mayReferToState = mayReferToState;
		this.mayActOnStart = mayActOnStart;
		this.beanFactory = beanFactory;
		this.beanName = beanName;
		this.targets = targets;
		this.declaredValues = declaredValues;
	}

	@Override
	public List<DeclaredValue> declaredValues() {
		return this.declaredValues;
	}

	@Override
	public boolean mayReferToState() {
		return this.mayReferToState;
	}

	@Override
	public boolean mayActOnStart() {
		return this.mayActOnStart;
	}

	@Override
	public Object create() {
		return this.targets.instance(UnmanagedInstanceWarning.createManaged(this.beanFactory, this.beanName));
	}

	@Override
	public Object create(ProcessContext context) throws Exception {
		return InjectedContext.callWith(context, this::create);
	}

	@Override
	public @Nullable Object prepare() throws Exception {
		if (this.requiresContext) {
			return null;
		}
		try {
			return InjectedContext.callWith(null, this::create);
		}
		catch (RuntimeException ex) {
			this.requiresContext = NestedExceptionUtils.getMostSpecificCause(ex) instanceof MissingContextException;
			if (!this.requiresContext) {
				throw ex;
			}
			return null;
		}
	}

	@Override
	public void destroy(Object instance) {
		// Destroy the target rather than the proxy. A private destroy method would run on
		// the proxy itself, whose fields are not initialized.
		this.beanFactory.destroyBean(this.beanName, ProxyTargets.target(instance));
	}

	@Override
	public Object unwrap(Object instance) {
		return ProxyTargets.target(instance);
	}

	@Override
	public @Nullable Object authorize(Object instance, Method method, @Nullable Object[] arguments,
			Supplier<@Nullable Object> reply) throws Throwable {
		return SecurityInvocation.authorize(instance, method, arguments, reply);
	}

}
