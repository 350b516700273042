/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.Arrays;

import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/**
 * Decides whether a failed task or atomic handler rolls its transaction back. By default,
 * Spring commits after a checked exception. A task is retried in that case too, so its
 * changes would be applied once for each attempt.
 */
final class TaskRollbackRules {

	private TaskRollbackRules() {
	}

	/**
	 * Return whether the transaction must roll back, which is the case unless a
	 * {@code noRollbackFor} rule of the method matches the exception.
	 */
	static boolean requiresRollback(MethodInvocation invocation, Throwable error) {
		return !(invocation instanceof ProxyMethodInvocation proxied && proxied.getProxy() instanceof Advised proxy)
				|| Arrays.stream(proxy.getAdvisors())
					.noneMatch((advisor) -> advisor.getAdvice() instanceof TransactionInterceptor interceptor
							&& exempts(attributeOf(interceptor, invocation, proxy), error));
	}

	private static @Nullable TransactionAttribute attributeOf(TransactionInterceptor interceptor,
			MethodInvocation invocation, Advised proxy) {
		TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
		return (source != null) ? source.getTransactionAttribute(invocation.getMethod(), proxy.getTargetClass()) : null;
	}

	private static boolean exempts(@Nullable TransactionAttribute attribute, Throwable error) {
		return attribute instanceof RuleBasedTransactionAttribute rules && rules.getRollbackRules()
			.stream()
			.anyMatch((rule) -> rule instanceof NoRollbackRuleAttribute && rule.getDepth(error) >= 0);
	}

}
