/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AdvisedSupport;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ReflectiveMethodInvocation;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;

import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.supervisor.handler.ReactorReply;

/**
 * An invocation that passes only the Spring Security advice of a process bean, and ends
 * in a stored reply instead of the method. Other advice is skipped, because its effects
 * must not be repeated.
 */
final class SecurityInvocation extends ReflectiveMethodInvocation {

	private static final String SECURITY_PACKAGES = "org.springframework.security.";

	private final Supplier<@Nullable Object> reply;

	private SecurityInvocation(Object instance, Object target, Method method, @Nullable Object[] arguments,
			List<Object> chain, Supplier<@Nullable Object> reply) {
		super(instance, target, method, arguments, target.getClass(), chain);
		this.reply = reply;
	}

	static @Nullable Object authorize(Object instance, Method method, @Nullable Object[] arguments,
			Supplier<@Nullable Object> reply) throws Throwable {
		AdvisedSupport security = new AdvisedSupport();
		for (Object each = instance; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(each)) {
			Arrays.stream(proxy.getAdvisors())
				.filter((advisor) -> isSecurity(advisor.getClass()) || isSecurity(advisor.getAdvice().getClass()))
				.forEach(security::addAdvisor);
		}
		if (security.getAdvisorCount() == 0) {
			return reply.get();
		}
		// AspectJ pointcuts look up the current invocation
		security.addAdvisor(0, ExposeInvocationInterceptor.ADVISOR);
		Object target = ProxyTargets.target(instance);
		return new SecurityInvocation(instance, target, method, arguments,
				security.getInterceptorsAndDynamicInterceptionAdvice(method, target.getClass()), reply)
			.proceed();
	}

	/**
	 * Return whether a type or a supertype belongs to Spring Security. The interceptors
	 * of its configuration styles have no interface in common.
	 */
	private static boolean isSecurity(@Nullable Class<?> type) {
		return type != null && (type.getName().startsWith(SECURITY_PACKAGES) || isSecurity(type.getSuperclass())
				|| Arrays.stream(type.getInterfaces()).anyMatch(SecurityInvocation::isSecurity));
	}

	/**
	 * Return the reply in the form in which advice receives the result of the method.
	 */
	@Override
	protected @Nullable Object invokeJoinpoint() {
		if (ReactiveTypes.isDeferred(getMethod())) {
			return ReactorReply.asResultOf(getMethod(), this.reply);
		}
		Object value = this.reply.get();
		return CompletionStage.class.isAssignableFrom(getMethod().getReturnType())
				? CompletableFuture.completedFuture(value) : value;
	}

}
