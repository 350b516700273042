/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;

import io.processhub.annotation.HubProcess;
import io.processhub.context.HubTaskScanner;
import io.processhub.context.ManagedProcessHubs;
import io.processhub.store.jdbc.CommitVerifier;
import io.processhub.supervisor.TaskConnections;
import io.processhub.supervisor.TransactionListener;

/**
 * Connects the hubs to the application's transactions. Adds listeners to each transaction
 * manager, and advice to the transactional proxies of process beans and task beans.
 */
final class TransactionPostProcessor implements SmartInstantiationAwareBeanPostProcessor, SmartInitializingSingleton {

	private static final boolean JDBC_PRESENT = ClassUtils.isPresent(
			"org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata",
			TransactionPostProcessor.class.getClassLoader());

	private final TransactionalMethodInterceptor methods = new TransactionalMethodInterceptor(this::listeners);

	private final Map<Object, TaskConnections> sharesByPool = Collections.synchronizedMap(new IdentityHashMap<>());

	private final ListableBeanFactory beanFactory;

	private volatile @Nullable ManagedProcessHubs hubs;

	TransactionPostProcessor(ListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	/**
	 * Add the listeners before a manager is proxied, because a class-based proxy does not
	 * delegate final methods to its target.
	 */
	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (bean instanceof ConfigurableTransactionManager manager) {
			addListeners(manager);
		}
		return bean;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		for (Object each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(each)) {
			Class<?> type = AopProxyUtils.ultimateTargetClass(proxy);
			if (AnnotatedElementUtils.hasAnnotation(type, HubProcess.class)
					|| !HubTaskScanner.taskMethods(type).isEmpty()) {
				this.methods.addTo(proxy);
			}
		}
		return bean;
	}

	/**
	 * Advise a bean in a circular reference, whose proxy no other callback receives.
	 */
	@Override
	public Object getEarlyBeanReference(Object bean, String beanName) {
		return postProcessAfterInitialization(bean, beanName);
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.hubs = this.beanFactory.getBeanProvider(ManagedProcessHubs.class).getIfAvailable();
		this.beanFactory.getBeansOfType(TransactionInterceptor.class, false, false)
			.values()
			.forEach(this::addListenersToManagerOf);
	}

	/**
	 * Add the listeners to the manager of a {@code TransactionManagementConfigurer},
	 * which does not have to be a bean.
	 */
	private void addListenersToManagerOf(TransactionInterceptor interceptor) {
		if (interceptor.getTransactionManager() instanceof ConfigurableTransactionManager manager
				&& !AopUtils.isAopProxy(manager)) {
			addListeners(manager);
		}
	}

	private void addListeners(ConfigurableTransactionManager manager) {
		Collection<TransactionExecutionListener> existing = manager.getTransactionExecutionListeners();
		if (!existing.contains(CommitVerifier.FIRST)) {
			manager.setTransactionExecutionListeners(
					new Listeners(existing, List.of(createForwarder(manager), new CommitVerifier(manager))));
		}
	}

	private TransactionEventForwarder createForwarder(ConfigurableTransactionManager manager) {
		if (!JDBC_PRESENT) {
			return new TransactionEventForwarder(this::listeners, this.methods, () -> 0);
		}
		IntSupplier poolSize = ManagerDataSources.poolSize(manager, this.beanFactory);
		return new TransactionEventForwarder(this::listeners, this.methods, poolSize, () -> this.sharesByPool
			.computeIfAbsent(ManagerDataSources.poolIdentity(manager), (pool) -> new TaskConnections(poolSize)));
	}

	private List<TransactionListener> listeners() {
		ManagedProcessHubs current = this.hubs;
		return (current != null) ? current.transactionListeners() : List.of();
	}

	/**
	 * The listeners of a manager. Those of the hubs stay last when the application adds
	 * one.
	 */
	private static final class Listeners extends CopyOnWriteArrayList<TransactionExecutionListener> {

		private final transient TransactionExecutionListener boundary;

		Listeners(Collection<TransactionExecutionListener> existing, List<TransactionExecutionListener> last) {
			super(List.of(CommitVerifier.FIRST));
			super.addAll(existing);
			super.addAll(last);
			this.boundary = last.get(0);
		}

		@Override
		public boolean add(TransactionExecutionListener listener) {
			return addAll(List.of(listener));
		}

		@Override
		public boolean addAll(Collection<? extends TransactionExecutionListener> listeners) {
			return addAll(contains(this.boundary) ? indexOf(this.boundary) : size(), listeners);
		}

	}

}
