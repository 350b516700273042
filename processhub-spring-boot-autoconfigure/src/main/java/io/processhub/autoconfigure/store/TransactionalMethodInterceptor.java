/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionInterceptor;

import io.processhub.supervisor.TransactionListener;
import io.processhub.supervisor.TransactionOrigin;
import io.processhub.supervisor.handler.PublisherReply;
import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.supervisor.handler.ReactorReply;

/**
 * Passes the result of a {@code @Transactional} handler or task to the hubs while its
 * thread-bound (JDBC or JPA) transaction is open, so that the reply is part of the
 * commit. A reactive result is awaited first, because the commit would otherwise record
 * the message as handled before its work has begun.
 * <p>
 * The outer advice directly precedes Spring's transaction advice, and identifies the
 * method that begins a transaction. The inner advice directly follows the transaction
 * advice, and so sees the same result as Spring, after all aspects within the
 * transaction.
 */
final class TransactionalMethodInterceptor {

	private static final Class<?> MINIMAL_STAGE = CompletableFuture.completedStage("").getClass();

	private final ThreadLocal<@Nullable TransactionalInvocation> current = new ThreadLocal<>();

	private final MethodInterceptor around = this::invokeAroundTransaction;

	private final MethodInterceptor within = this::invokeWithinTransaction;

	private final Supplier<List<TransactionListener>> hubs;

	TransactionalMethodInterceptor(Supplier<List<TransactionListener>> hubs) {
		this.hubs = hubs;
	}

	void addTo(Advised proxy) {
		if (proxy.isFrozen() || proxy.indexOf(this.around) >= 0) {
			return;
		}
		Advisor[] advisors = proxy.getAdvisors();
		for (int i = advisors.length - 1; i >= 0; i--) {
			if (advisors[i] instanceof PointcutAdvisor advisor
					&& advisor.getAdvice() instanceof TransactionInterceptor) {
				proxy.addAdvisor(i + 1, new DefaultPointcutAdvisor(advisor.getPointcut(), this.within));
				proxy.addAdvisor(i, new DefaultPointcutAdvisor(advisor.getPointcut(), this.around));
			}
		}
	}

	/**
	 * Return the innermost invocation on the calling thread, if any.
	 */
	@Nullable TransactionalInvocation current() {
		return this.current.get();
	}

	private @Nullable Object invokeAroundTransaction(MethodInvocation invocation) throws Throwable {
		TransactionalInvocation origin = new TransactionalInvocation(invocation, current());
		this.current.set(origin);
		try {
			return invocation.proceed();
		}
		finally {
			this.current.set(origin.end());
		}
	}

	private @Nullable Object invokeWithinTransaction(MethodInvocation invocation) throws Throwable {
		TransactionalInvocation origin = current();
		TransactionStatus transaction = (origin != null) ? origin.proceed(invocation) : null;
		if (origin == null || transaction == null) {
			return toInspectable(invocation.proceed());
		}
		List<TransactionListener> listeners = this.hubs.get();
		listeners.forEach((listener) -> listener.beforeMethod(origin));
		Object value = new ResultPublisher(invocation, origin, transaction, listeners).proceed();
		if (!transaction.isReadOnly() && invocation instanceof ProxyMethodInvocation call
				&& call.getProxy() instanceof Advised proxy && isOutermost(proxy)
				&& !ReturnValues.mayChangeAtCommit(value)) {
			listeners.forEach((listener) -> listener.afterReturn(origin, proxy, value));
		}
		return value;
	}

	/**
	 * Replace a {@linkplain CompletableFuture#minimalCompletionStage() minimal stage}
	 * with a full future. Spring calls {@code isDone()} on a returned future, which a
	 * minimal stage rejects with an exception. The transaction would then stay open on
	 * the thread.
	 */
	private static @Nullable Object toInspectable(@Nullable Object value) {
		return (value instanceof CompletionStage<?> stage && MINIMAL_STAGE.isInstance(stage))
				? stage.toCompletableFuture() : value;
	}

	/**
	 * Return whether no other advice can replace the return value. Later post-processors
	 * may have added such advice.
	 */
	private boolean isOutermost(Advised proxy) {
		Advisor[] advisors = proxy.getAdvisors();
		int last = advisors.length - 1;
		while (advisors[last].getAdvice() != this.within) {
			last--;
		}
		return last == ((advisors[0].getAdvice() instanceof ExposeInvocationInterceptor) ? 3 : 2);
	}

	private record ResultPublisher(MethodInvocation invocation, TransactionOrigin origin, TransactionStatus transaction,
			List<TransactionListener> listeners) {

		@Nullable Object proceed() throws Throwable {
			Object value;
			try {
				value = toInspectable(this.invocation.proceed());
			}
			catch (Throwable ex) {
				onFailure(ex);
				throw ex;
			}
			if (value != null && ReactiveTypes.isReactive(value.getClass())) {
				return isWorkOfHandler(value)
						? ReactorReply.awaitAndReplay(value, this.invocation.getMethod().getReturnType(),
								(result) -> publish(result, null), this.transaction::setRollbackOnly)
						: value;
			}
			if (value instanceof Flow.Publisher<?> publisher && isWorkOfHandler(value)) {
				return await(publisher);
			}
			if (!(value instanceof CompletionStage<?> stage)) {
				publish(value, null);
			}
			else if (stage instanceof CompletableFuture<?>) {
				publishIfDone(stage.toCompletableFuture());
			}
			return value;
		}

		private boolean isWorkOfHandler(Object value) {
			return this.listeners.stream().anyMatch((listener) -> listener.isWorkOfHandler(this.origin, value));
		}

		/**
		 * Wait for a publisher, which is not returned because the hub would subscribe
		 * again.
		 * @return a publisher that replays a checked exception, which the proxy would
		 * wrap, or {@code null} if the publisher has completed
		 */
		private @Nullable Object await(Flow.Publisher<?> publisher) throws Exception {
			try {
				PublisherReply.await(publisher);
			}
			catch (Exception ex) {
				this.transaction.setRollbackOnly();
				if (ex instanceof RuntimeException
						|| this.invocation.getMethod().getReturnType() != Flow.Publisher.class) {
					throw ex;
				}
				SubmissionPublisher<Object> failed = new SubmissionPublisher<>(Runnable::run, 1);
				failed.closeExceptionally(ex);
				return failed;
			}
			publish(null, null);
			return null;
		}

		private void publishIfDone(CompletableFuture<?> future) {
			if (future.isCompletedExceptionally()) {
				Throwable error = future.handle((result, failure) -> failure).join();
				onFailure(
						(error instanceof CompletionException && error.getCause() != null) ? error.getCause() : error);
			}
			else if (future.isDone()) {
				publish(future.join(), null);
			}
		}

		private void onFailure(Throwable error) {
			if (this.listeners.stream()
				.anyMatch((listener) -> listener.isCurrentTask(this.origin) || listener.isAtomicHandler(this.origin))
					&& TaskRollbackRules.requiresRollback(this.invocation, error)) {
				this.transaction.setRollbackOnly();
			}
			// The transaction of a handler may commit despite the exception, by default
			// if it is a checked one
			publish(null, error);
		}

		private void publish(@Nullable Object value, @Nullable Throwable error) {
			if (this.transaction.isReadOnly()) {
				return;
			}
			try {
				this.listeners.forEach((listener) -> listener.afterMethod(this.origin, value, error));
			}
			catch (RuntimeException ex) {
				// Roll back even if the rollback rules of the method exempt this
				// exception
				this.transaction.setRollbackOnly();
				throw ex;
			}
		}

	}

}
