/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

import io.processhub.process.HandoverAware;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.supervisor.handler.MessageTypes;
import io.processhub.supervisor.handler.OnMessageHandlers;

/**
 * Introspects and validates the class of a process bean, whose instances may be proxies.
 *
 * @param beanName the name of the bean
 * @param userClass the user-defined class that declares the handler methods
 * @param exposedClass the runtime class of the instances, which is the proxy class if
 * they are proxied
 */
record HandlerMethods(String beanName, Class<?> userClass, Class<?> exposedClass) {

	static HandlerMethods of(ConfigurableListableBeanFactory beanFactory, String beanName) {
		Class<?> targetClass = AutoProxyUtils.determineTargetClass(beanFactory, beanName);
		if (targetClass == null) {
			throw new HubConfigurationException("",
					"The class of the @HubProcess bean '%s' is not known.".formatted(beanName),
					"Declare the class as the return type of its @Bean method.");
		}
		return new HandlerMethods(beanName, ClassUtils.getUserClass(targetClass),
				exposedClass(beanFactory, beanName, targetClass));
	}

	private static Class<?> exposedClass(ConfigurableListableBeanFactory beanFactory, String beanName,
			Class<?> targetClass) {
		if (beanFactory instanceof AbstractBeanFactory postProcessed) {
			for (BeanPostProcessor postProcessor : postProcessed.getBeanPostProcessors()) {
				if (postProcessor instanceof SmartInstantiationAwareBeanPostProcessor smart) {
					Class<?> exposed = smart.determineBeanType(targetClass, beanName);
					if (exposed != targetClass) {
						return exposed;
					}
				}
			}
		}
		return targetClass;
	}

	MessageHandlers handlers(ProxyTargets targets, Function<String, Duration> durations, String hub, String type) {
		try {
			return OnMessageHandlers.of(this.userClass, this::invocable, targets, durations, hub, type);
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			throw new HubConfigurationException(hub,
					"The message handlers of the @HubProcess bean '%s' are not valid: %s".formatted(this.beanName,
							ex.getMessage()),
					"Correct the annotated methods of %s.".formatted(this.userClass.getName()), ex);
		}
	}

	/**
	 * Reject a process class that listens for application events. Spring would deliver
	 * each event to a new prototype instance instead of to a running process.
	 */
	void rejectListeners(String hub) {
		String listener = ApplicationListener.class.isAssignableFrom(this.userClass) ? "is an ApplicationListener"
				: MethodIntrospector.selectMethods(this.userClass, HandlerMethods::isListener)
					.stream()
					.map((method) -> "has the @EventListener method '%s'".formatted(method.getName()))
					.sorted()
					.findFirst()
					.orElse(null);
		if (listener != null) {
			throw new HubConfigurationException(hub,
					"The @HubProcess bean '%s' %s, but Spring makes a new instance for each event, so no process gets it."
						.formatted(this.beanName, listener),
					"Listen in a singleton bean, and send the process a message, which reaches it on any node.");
		}
	}

	/**
	 * Return the type of the process state, or {@code Object} if the process is stateless
	 * or the type cannot be resolved.
	 */
	Type stateType(@Nullable StateFields fields) {
		return (fields != null) ? fields.type() : MessageTypes
			.resolveVariables(ResolvableType.forClass(this.userClass).as(HandoverAware.class).getGeneric(0));
	}

	private static boolean isListener(Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, EventListener.class);
	}

	Method invocable(Method method) {
		if (Proxy.isProxyClass(this.exposedClass)) {
			// The method of a generic interface has other parameter types than its
			// implementation
			for (Class<?> type : this.exposedClass.getInterfaces()) {
				for (Method declared : type.getMethods()) {
					if (!Modifier.isStatic(declared.getModifiers())
							&& AopUtils.getMostSpecificMethod(declared, this.userClass).equals(method)) {
						return declared;
					}
				}
			}
		}
		return AopUtils.selectInvocableMethod(method, this.exposedClass);
	}

}
