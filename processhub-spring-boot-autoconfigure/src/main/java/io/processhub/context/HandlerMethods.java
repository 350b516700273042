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

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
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

import io.processhub.annotation.Durability;
import io.processhub.process.ConflictAware;
import io.processhub.process.HandoverAware;
import io.processhub.process.HubRunnable;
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

	private static final Log logger = LogFactory.getLog(HandlerMethods.class);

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
	 * Return the effective durability of the process type, which differs from the
	 * declared one in two cases:
	 * <ul>
	 * <li>A stateless process has nothing to persist, so it gets {@code NONE}. Declaring
	 * {@code CLUSTER} or {@code STORE} for it is an error.</li>
	 * <li>For a {@link ConflictAware} process, {@code AUTO} becomes {@code NONE}. If one
	 * side of a network partition restored the process from a checkpoint, the later merge
	 * would apply the changes in that checkpoint twice.</li>
	 * </ul>
	 */
	Durability durability(String hub, Durability wanted, @Nullable StateFields fields) {
		if (fields != null || HandoverAware.class.isAssignableFrom(this.userClass)) {
			wanted = (wanted == Durability.AUTO) ? Durability.PERIODIC : wanted;
			if (wanted == Durability.PERIODIC && ConflictAware.class.isAssignableFrom(this.userClass)) {
				logger.warn("The @HubProcess bean '" + this.beanName + "' implements ConflictAware, so its state has "
						+ "no backup with durable = AUTO, and is lost if its node is killed. Set 'durable' to NONE to "
						+ "accept that, or to CLUSTER if mergeState() tolerates changes that both instances contain");
				return Durability.NONE;
			}
			return wanted;
		}
		if (wanted == Durability.CLUSTER || wanted == Durability.STORE) {
			throw new HubConfigurationException(hub,
					"The @HubProcess bean '%s' is durable = %s, but has no state that could be saved."
						.formatted(this.beanName, wanted),
					"Put @ProcessState on the fields of %s that are its state, or remove 'durable'."
						.formatted(this.userClass.getName()));
		}
		return Durability.NONE;
	}

	/**
	 * Check that a process type with an idle timeout can be passivated. A stateful
	 * process cannot be passivated unless it is stored, because it would lose its state.
	 * A background process ({@code HubRunnable}) cannot either, because its work would be
	 * interrupted.
	 */
	void checkPassivation(String hub, Durability durability, @Nullable StateFields fields) {
		if (HubRunnable.class.isAssignableFrom(this.userClass)) {
			throw new HubConfigurationException(hub,
					"The @HubProcess bean '%s' sets 'idle', but is a HubRunnable, which is never idle.".formatted(
							this.beanName),
					"Remove 'idle', or let timers and reminders do the work of the loop.");
		}
		boolean stateful = fields != null || HandoverAware.class.isAssignableFrom(this.userClass);
		if (stateful && durability != Durability.STORE) {
			throw new HubConfigurationException(hub,
					"The @HubProcess bean '%s' sets 'idle', but would lose its state when it is passivated."
						.formatted(this.beanName),
					"Set 'durable' to Durability.STORE, or remove 'idle'.");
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
