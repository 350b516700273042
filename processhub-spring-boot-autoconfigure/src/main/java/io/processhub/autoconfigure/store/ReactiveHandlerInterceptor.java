/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.Arrays;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

import io.processhub.annotation.HubProcess;
import io.processhub.context.ManagedProcessHubs;
import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.supervisor.handler.ReactorReply;

/**
 * Runs the reactive value of a {@code @Transactional} handler inside a thread-bound (JDBC
 * or JPA) transaction. Such a transaction commits when the method returns, which would
 * otherwise record the message as handled before its work has begun. As a post-processor,
 * this interceptor adds itself to the transactional proxies of process beans.
 */
final class ReactiveHandlerInterceptor implements BeanPostProcessor, MethodInterceptor {

	private final Advisor advisor = new DefaultPointcutAdvisor(this);

	private final SingletonSupplier<ManagedProcessHubs> hubs;

	ReactiveHandlerInterceptor(ObjectProvider<ManagedProcessHubs> hubs) {
		this.hubs = SingletonSupplier.of(hubs::getIfAvailable);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (ReactiveTypes.REACTOR_PRESENT && bean instanceof Advised proxy && !proxy.isFrozen()
				&& AnnotatedElementUtils.hasAnnotation(AopUtils.getTargetClass(bean), HubProcess.class)
				&& Arrays.stream(proxy.getAdvisors())
					.anyMatch((each) -> each.getAdvice() instanceof TransactionInterceptor)) {
			proxy.addAdvisor(this.advisor);
		}
		return bean;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Object value = invocation.proceed();
		if (value == null || !ReactiveTypes.isReactive(value.getClass())
				|| !isWorkInOwnTransaction(invocation, value)) {
			return value;
		}
		return ReactorReply.awaitAndReplay(value, invocation.getMethod().getReturnType(),
				() -> TransactionAspectSupport.currentTransactionStatus().setRollbackOnly());
	}

	private boolean isWorkInOwnTransaction(MethodInvocation invocation, Object value) {
		Object target = invocation.getThis();
		ManagedProcessHubs current = this.hubs.get();
		if (target == null || current == null || !TransactionSynchronizationManager.isActualTransactionActive()) {
			return false;
		}
		String name = ClassUtils.getQualifiedMethodName(invocation.getMethod(), AopUtils.getTargetClass(target));
		return name.equals(TransactionSynchronizationManager.getCurrentTransactionName())
				&& current.isWorkOfHandler(name, value);
	}

}
