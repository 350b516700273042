/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

import io.processhub.annotation.HubProcess;
import io.processhub.context.HubTaskScanner;
import io.processhub.context.ManagedProcessHubs;
import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.supervisor.handler.ReactorReply;

/**
 * Passes the result of a {@code @Transactional} handler or task to the hubs while its
 * thread-bound (JDBC or JPA) transaction is open, so that the outcome of a request is
 * part of the commit. A reactive result is awaited first, because the commit would
 * otherwise record the message as handled before its work has begun. As a post-processor,
 * this interceptor adds itself to the transactional proxies of process beans and task
 * beans.
 */
final class TransactionalMethodInterceptor implements BeanPostProcessor, SmartInitializingSingleton, MethodInterceptor {

	private final Advisor advisor = new DefaultPointcutAdvisor(this);

	/**
	 * The beans that have an invocation in progress on the current thread.
	 */
	private final ThreadLocal<Set<@Nullable Object>> entered = ThreadLocal
		.withInitial(() -> Collections.newSetFromMap(new IdentityHashMap<>(4)));

	private final ObjectProvider<ManagedProcessHubs> hubs;

	private volatile @Nullable ManagedProcessHubs resolvedHubs;

	TransactionalMethodInterceptor(ObjectProvider<ManagedProcessHubs> hubs) {
		this.hubs = hubs;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.resolvedHubs = this.hubs.getIfAvailable();
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof Advised proxy && !proxy.isFrozen()
				&& Arrays.stream(proxy.getAdvisors())
					.anyMatch((each) -> each.getAdvice() instanceof TransactionInterceptor)
				&& isInvokedByHub(AopUtils.getTargetClass(bean))) {
			proxy.addAdvisor(this.advisor);
		}
		return bean;
	}

	private static boolean isInvokedByHub(Class<?> type) {
		return AnnotatedElementUtils.hasAnnotation(type, HubProcess.class)
				|| !HubTaskScanner.taskMethods(type).isEmpty();
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Set<@Nullable Object> targets = this.entered.get();
		if (!targets.add(invocation.getThis())) {
			// The bean calls itself. The transaction of an overloaded or recursive method
			// has the same name as that of the handler or task, but not its result
			return invocation.proceed();
		}
		try {
			return invokeOutermost(invocation);
		}
		finally {
			targets.remove(invocation.getThis());
		}
	}

	private @Nullable Object invokeOutermost(MethodInvocation invocation) throws Throwable {
		String name = nameOfOwnTransaction(invocation);
		ManagedProcessHubs current = this.resolvedHubs;
		if (name == null || current == null) {
			return invocation.proceed();
		}
		Object value;
		try {
			value = invocation.proceed();
		}
		catch (Throwable ex) {
			onFailure(current, name, invocation, ex);
			throw ex;
		}
		if (value != null && ReactiveTypes.isReactive(value.getClass())) {
			return current.isWorkOfHandler(name, value) ? ReactorReply.awaitAndReplay(value,
					invocation.getMethod().getReturnType(), (result) -> publish(current, name, result, null),
					TransactionalMethodInterceptor::setRollbackOnly) : value;
		}
		if (!(value instanceof CompletionStage<?> stage)) {
			publish(current, name, value, null);
		}
		else if (stage instanceof CompletableFuture<?>) {
			CompletableFuture<?> future = stage.toCompletableFuture();
			if (future.isCompletedExceptionally()) {
				Throwable error = future.handle((result, failure) -> failure).join();
				onFailure(current, name, invocation,
						(error instanceof CompletionException && error.getCause() != null) ? error.getCause() : error);
			}
			else if (future.isDone()) {
				publish(current, name, future.join(), null);
			}
		}
		return value;
	}

	private static void onFailure(ManagedProcessHubs hubs, String name, MethodInvocation invocation, Throwable error) {
		if (hubs.isCurrentTask(name) && TaskRollbackRules.requiresRollback(invocation, error)) {
			setRollbackOnly();
		}
		// The transaction of a handler may commit despite the exception, by default if it
		// is a checked one
		publish(hubs, name, null, error);
	}

	private static @Nullable String nameOfOwnTransaction(MethodInvocation invocation) {
		Object target = invocation.getThis();
		if (target == null || !TransactionSynchronizationManager.isActualTransactionActive()) {
			return null;
		}
		Class<?> type = AopUtils.getTargetClass(target);
		String name = ClassUtils.getQualifiedMethodName(invocation.getMethod(), type);
		return (name.equals(TransactionSynchronizationManager.getCurrentTransactionName())
				&& !isOtherMethodOfTaskBean(invocation.getMethod(), type)) ? name : null;
	}

	/**
	 * Return whether a method belongs to a bean with tasks, but is not a task. A final
	 * task method bypasses the proxy, so an overload that it calls is the outermost
	 * invocation.
	 */
	private static boolean isOtherMethodOfTaskBean(Method method, Class<?> type) {
		List<Method> tasks = HubTaskScanner.taskMethods(type);
		return !tasks.isEmpty() && !tasks.contains(AopUtils.getMostSpecificMethod(method, type));
	}

	private static void publish(ManagedProcessHubs hubs, String name, @Nullable Object value,
			@Nullable Throwable error) {
		if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			return;
		}
		try {
			hubs.onTransaction((listener) -> listener.afterMethod(name, value, error));
		}
		catch (RuntimeException ex) {
			// Roll back even if the rollback rules of the method exempt this exception
			setRollbackOnly();
			throw ex;
		}
	}

	private static void setRollbackOnly() {
		TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
	}

}
