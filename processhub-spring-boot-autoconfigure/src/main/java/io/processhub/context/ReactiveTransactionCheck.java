/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.config.TransactionManagementConfigUtils;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.StringUtils;

import io.processhub.annotation.OnMessage;
import io.processhub.supervisor.handler.OnMessageHandlers;
import io.processhub.supervisor.handler.OutcomeHandlers;
import io.processhub.supervisor.handler.ReactiveTypes;

/**
 * Reports {@code @Transactional} handlers that suspend or return a reactive type, if the
 * transaction does not cover what its declaration suggests. Requires {@code spring-tx}.
 */
final class ReactiveTransactionCheck {

	private static final Log logger = LogFactory.getLog(ReactiveTransactionCheck.class);

	private static final Set<Integer> WITHOUT_TRANSACTION = Set.of(TransactionDefinition.PROPAGATION_SUPPORTS,
			TransactionDefinition.PROPAGATION_NOT_SUPPORTED, TransactionDefinition.PROPAGATION_NEVER);

	private static final String REMEDY = "Make the handler an ordinary method that blocks, which its worker thread "
			+ "allows, or move the transaction to a service that the handler calls.";

	private ReactiveTransactionCheck() {
	}

	/**
	 * Check the handlers of a process bean.
	 * @param stored whether the state of the process is in the process store
	 */
	static void check(ConfigurableListableBeanFactory beanFactory, HandlerMethods bean, String hub, boolean stored) {
		List<Method> methods = new ArrayList<>(OnMessageHandlers.handlerMethods(bean.userClass()));
		methods.addAll(OutcomeHandlers.methods(bean.userClass()));
		check(beanFactory, bean, methods, "@HubProcess", hub, stored);
	}

	static void check(ConfigurableListableBeanFactory beanFactory, HandlerMethods bean, List<Method> methods,
			String kind, String hub, boolean stored) {
		TransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);
		for (Method method : methods) {
			TransactionAttribute attribute = isReactive(method)
					? attributes.getTransactionAttribute(method, bean.userClass()) : null;
			if (attribute == null || WITHOUT_TRANSACTION.contains(attribute.getPropagationBehavior())) {
				continue;
			}
			List<String> managers = findManagers(beanFactory, attribute);
			long reactive = managers.stream()
				.filter((name) -> beanFactory.isTypeMatch(name, ReactiveTransactionManager.class))
				.count();
			String handler = "The @Transactional handler '%s' of the %s bean '%s'".formatted(method.getName(), kind,
					bean.beanName());
			if (reactive == 0 && !managers.isEmpty()) {
				reportBlockingManager(beanFactory, method, handler, hub);
			}
			else if (reactive > 0 && stored && !attribute.isReadOnly()) {
				logger.warn(handler + " uses a reactive transaction, which includes neither the state of the process "
						+ "nor its durable messages. Use a JDBC or JPA transaction around a handler that blocks, or "
						+ "move the reactive transaction to a service that the handler calls.");
			}
		}
	}

	private static boolean isReactive(Method method) {
		return ReactiveTypes.isDeferred(method) || (ReactiveTypes.isReactive(method.getReturnType())
				&& AnnotatedElementUtils.hasAnnotation(method, OnMessage.class));
	}

	private static void reportBlockingManager(BeanFactory beanFactory, Method method, String handler, String hub) {
		if (KotlinDetector.isSuspendingFunction(method)) {
			throw new HubConfigurationException(hub, handler + " is a suspending function, but its transaction manager "
					+ "is not reactive, so the transaction would commit before the function runs.", REMEDY);
		}
		// With a proxy, the hub subscribes within the transaction. Weaving leaves no
		// place for that interceptor
		if (beanFactory.containsBean(TransactionManagementConfigUtils.TRANSACTION_ASPECT_BEAN_NAME)) {
			logger
				.warn(("%s returns a %s, but its transaction is woven by AspectJ and is not reactive. The transaction "
						+ "commits before the subscription, so a later failure neither rolls it back nor causes a "
						+ "redelivery. %s")
					.formatted(handler, method.getReturnType().getSimpleName(), REMEDY));
		}
	}

	/**
	 * Return the names of the transaction managers that a transaction may use.
	 */
	private static List<String> findManagers(ConfigurableListableBeanFactory beanFactory,
			TransactionAttribute attribute) {
		String qualifier = attribute.getQualifier();
		if (StringUtils.hasText(qualifier) && beanFactory.containsBean(qualifier)) {
			return List.of(qualifier);
		}
		List<String> all = List.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beanFactory,
				TransactionManager.class, true, false));
		List<String> primary = all.stream()
			.filter((name) -> beanFactory.containsBeanDefinition(name)
					&& beanFactory.getMergedBeanDefinition(name).isPrimary())
			.toList();
		return (primary.isEmpty() || StringUtils.hasText(qualifier)) ? all : primary;
	}

}
