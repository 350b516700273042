/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import javax.sql.DataSource;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.BeanUtils;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.ResourceHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.supervisor.TransactionListener;

/**
 * Passes the return value of a {@code @Transactional} handler to the hubs before the
 * transaction commits, so that the reply can be stored in that transaction instead of in
 * a second one.
 * <p>
 * A retried call receives the stored reply, which must therefore equal the reply to the
 * original call. So the value is not passed to the hubs if it could still change:
 * <ul>
 * <li>Another advice surrounds the transaction advice and may replace the value.</li>
 * <li>The value is mutable and the transaction has a persistence context, whose flush
 * assigns ids and versions to entities.</li>
 * </ul>
 */
final class ReturnValueInterceptor implements MethodInterceptor {

	private static final ClassValue<Boolean> IMMUTABLE = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return isImmutable(type, new HashSet<>());
		}

	};

	private final Consumer<Consumer<TransactionListener>> publisher;

	/**
	 * The advisor that {@link #addTo} created last. It is reused for further proxies
	 * whose transaction advice has the same pointcut.
	 */
	private volatile @Nullable PointcutAdvisor advisor;

	ReturnValueInterceptor(Consumer<Consumer<TransactionListener>> publisher) {
		this.publisher = publisher;
	}

	/**
	 * Add this interceptor to a proxy, immediately after the transaction advice in the
	 * chain, so that it runs inside the transaction.
	 */
	void addTo(Advised proxy) {
		Advisor[] advisors = proxy.getAdvisors();
		int index = indexOfOutermostTransaction(advisors);
		if (index >= 0 && !proxy.isFrozen() && advisors[index] instanceof PointcutAdvisor transaction) {
			PointcutAdvisor shared = this.advisor;
			if (shared == null || shared.getPointcut() != transaction.getPointcut()) {
				shared = new DefaultPointcutAdvisor(transaction.getPointcut(), this);
				this.advisor = shared;
			}
			proxy.addAdvisor(index + 1, shared);
		}
	}

	/**
	 * Return the index of the transaction advice in the chain, or -1 if there is none or
	 * if it is not the outermost advice. An advice that surrounds it could replace the
	 * return value.
	 */
	private static int indexOfOutermostTransaction(Advisor[] advisors) {
		int index = (advisors.length > 0 && advisors[0].getAdvice() instanceof ExposeInvocationInterceptor) ? 1 : 0;
		return (index < advisors.length && advisors[index].getAdvice() instanceof TransactionInterceptor) ? index : -1;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Object value = invocation.proceed();
		if (invocation instanceof ProxyMethodInvocation call && call.getProxy() instanceof Advised proxy
				&& isDirectlyWithinTransaction(proxy.getAdvisors())) {
			String name = newTransactionName();
			if (name != null && (value == null || IMMUTABLE.get(value.getClass()) || !hasPersistenceContext())) {
				this.publisher.accept((listener) -> listener.afterReturn(name, proxy, value));
			}
		}
		return value;
	}

	/**
	 * Return whether the transaction advice is still outermost and immediately followed
	 * by this interceptor. Post-processors that ran after {@link #addTo} may have added
	 * other advice.
	 */
	private boolean isDirectlyWithinTransaction(Advisor[] advisors) {
		int index = indexOfOutermostTransaction(advisors);
		return index >= 0 && advisors[index + 1].getAdvice() == this;
	}

	/**
	 * Return the name of the read-write transaction that the current method has begun, if
	 * any.
	 */
	private static @Nullable String newTransactionName() {
		try {
			TransactionStatus status = TransactionAspectSupport.currentTransactionStatus();
			return (status.isNewTransaction() && !status.isReadOnly()) ? status.getTransactionName() : null;
		}
		catch (NoTransactionException ex) {
			return null;
		}
	}

	/**
	 * Return whether the transaction may have a persistence context. Any transactional
	 * resource other than a JDBC connection is assumed to be one.
	 */
	private static boolean hasPersistenceContext() {
		for (Map.Entry<Object, Object> resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
			if (resource.getValue() instanceof ResourceHolder && !(resource.getKey() instanceof DataSource)) {
				return true;
			}
		}
		return false;
	}

	private static boolean isImmutable(Class<?> type, Set<Class<?>> visited) {
		if (!type.isRecord()) {
			return BeanUtils.isSimpleValueType(type);
		}
		if (visited.add(type)) {
			for (RecordComponent component : type.getRecordComponents()) {
				if (!isImmutable(component.getType(), visited)) {
					return false;
				}
			}
		}
		return true;
	}

}
