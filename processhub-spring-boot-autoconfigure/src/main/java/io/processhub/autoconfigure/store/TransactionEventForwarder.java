/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.context.ManagedProcessHubs;
import io.processhub.store.ProcessStore;
import io.processhub.supervisor.TransactionListener;

/**
 * Notifies the hubs when a read-write transaction begins, commits or rolls back, so that
 * the state of a stored process can be saved in that transaction. As a post-processor,
 * this listener registers itself with each transaction manager, including those that are
 * created late.
 */
final class TransactionEventForwarder
		implements BeanPostProcessor, SmartInitializingSingleton, TransactionExecutionListener {

	private final ObjectProvider<ProcessStore> store;

	private final ObjectProvider<ManagedProcessHubs> hubs;

	private final ReturnValueInterceptor returnValues = new ReturnValueInterceptor(this::publish);

	private volatile @Nullable ManagedProcessHubs resolvedHubs;

	TransactionEventForwarder(ObjectProvider<ProcessStore> store, ObjectProvider<ManagedProcessHubs> hubs) {
		this.store = store;
		this.hubs = hubs;
	}

	/**
	 * Register this listener with a transaction manager. This must happen before the
	 * manager is proxied, because a class-based proxy does not delegate final methods to
	 * its target.
	 */
	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		// Skip managers that already have this listener, because Spring Boot adds it to
		// the managers that it auto-configures
		if (bean instanceof ConfigurableTransactionManager manager
				&& !manager.getTransactionExecutionListeners().contains(this)) {
			// Copy the listeners, because the existing collection may be unmodifiable
			List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
			listeners.add(this);
			manager.setTransactionExecutionListeners(listeners);
		}
		return bean;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof Advised proxy && isStoredProcess(AopUtils.getTargetClass(bean))) {
			this.returnValues.addTo(proxy);
		}
		return bean;
	}

	private static boolean isStoredProcess(Class<?> type) {
		HubProcess process = AnnotatedElementUtils.findMergedAnnotation(type, HubProcess.class);
		return process != null && process.durable() == Durability.STORE;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.resolvedHubs = (this.store.getIfAvailable() != null) ? this.hubs.getIfAvailable() : null;
	}

	@Override
	public void beforeBegin(TransactionExecution transaction) {
		publish(transaction, TransactionListener::beforeBegin);
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
		if (beginFailure == null) {
			publish(transaction, TransactionListener::afterBegin);
		}
	}

	/**
	 * Notify the hubs that the transaction is about to commit. The {@code beforeCommit}
	 * callback of any {@code TransactionSynchronization} may still change the process
	 * state or send messages, so the hubs must be notified after all of them. That is why
	 * this class is a {@code TransactionExecutionListener} and not another
	 * synchronization.
	 */
	@Override
	public void beforeCommit(TransactionExecution transaction) {
		try {
			publish(transaction, TransactionListener::beforeCommit);
		}
		catch (TransactionException ex) {
			// Wrap the exception, because the transaction manager would treat a
			// TransactionException as a failed commit and would not roll back
			throw new IllegalStateException("The state cannot be written in the transaction: " + ex.getMessage(), ex);
		}
		catch (Throwable ex) {
			// The hubs run application code here. After an undeclared checked exception,
			// the transaction manager would neither commit nor roll back
			ReflectionUtils.rethrowRuntimeException(ex);
		}
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable rollbackFailure) {
		publish(transaction, TransactionListener::afterRollback);
	}

	private void publish(TransactionExecution transaction, BiConsumer<TransactionListener, String> event) {
		if (!transaction.isReadOnly() && !transaction.isNested()) {
			publish((listener) -> event.accept(listener, transaction.getTransactionName()));
		}
	}

	private void publish(Consumer<TransactionListener> event) {
		ManagedProcessHubs current = this.resolvedHubs;
		if (current != null) {
			current.onTransaction(event);
		}
	}

}
