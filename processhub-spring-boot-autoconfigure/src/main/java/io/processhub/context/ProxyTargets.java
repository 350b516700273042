/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.util.ClassUtils;

import io.processhub.process.ProcessLifecycle;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.supervisor.handler.ReceiverResolver;

/**
 * Invokes the methods of a process bean that may be a CGLIB proxy. Such a proxy cannot
 * override final methods, nor package-private methods declared in another package. Those
 * methods would run on the proxy itself, whose fields are not initialized, so this class
 * invokes them on the target instead.
 */
final class ProxyTargets implements ReceiverResolver, MethodInterceptor {

	private final Class<?> userClass;

	/**
	 * The callback interfaces that the process class implements, such as
	 * {@link ProcessLifecycle}.
	 */
	private final Class<?>[] callbacks;

	/**
	 * The callback methods that a CGLIB proxy cannot override.
	 */
	private final Set<Method> nonOverridable;

	ProxyTargets(Class<?> userClass) {
		this.userClass = userClass;
		this.callbacks = ClassUtils.getAllInterfacesForClassAsSet(userClass)
			.stream()
			.filter((type) -> type.getPackageName().equals(ProcessLifecycle.class.getPackageName()))
			.toArray(Class<?>[]::new);
		this.nonOverridable = Arrays.stream(this.callbacks)
			.flatMap((type) -> Arrays.stream(type.getMethods()))
			.filter((method) -> !isOverridable(method, userClass))
			.collect(Collectors.toUnmodifiableSet());
	}

	/**
	 * Return the object that the hub uses as the process instance. This is normally the
	 * bean itself. If the bean is a CGLIB proxy that cannot override some callback
	 * methods, it is wrapped in a JDK proxy that invokes those methods on the target.
	 * @param bean the bean, which may be a proxy
	 */
	Object instance(Object bean) {
		if (this.nonOverridable.isEmpty() || !AopUtils.isCglibProxy(bean)) {
			return bean;
		}
		ProxyFactory factory = new ProxyFactory(this.callbacks);
		factory.setTarget(bean);
		factory.addAdvice(this);
		return factory.getProxy(this.userClass.getClassLoader());
	}

	/**
	 * Register the runtime hints that this class needs in a native image.
	 */
	void register(RuntimeHints hints) {
		for (Class<?> type = this.userClass; type != null; type = type.getSuperclass()) {
			hints.reflection().registerType(type);
		}
		if (!this.nonOverridable.isEmpty()) {
			hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(this.callbacks));
			this.nonOverridable.forEach((method) -> hints.reflection().registerMethod(method, ExecutableMode.INVOKE));
		}
	}

	@Override
	public @Nullable Object invoke(MethodInvocation callback) throws Throwable {
		Object bean = callback.getThis();
		return (bean != null && this.nonOverridable.contains(callback.getMethod()))
				? AopUtils.invokeJoinpointUsingReflection(target(bean), callback.getMethod(), callback.getArguments())
				: callback.proceed();
	}

	@Override
	public MessageHandler.Invoker decorate(Method method, MessageHandler.Invoker invoker) {
		if (!isOverridable(method, this.userClass)) {
			return (instance, message, context) -> invoker.invoke(unwrapCglibProxy(bean(instance)), message, context);
		}
		return this.nonOverridable.isEmpty() ? invoker
				: (instance, message, context) -> invoker.invoke(bean(instance), message, context);
	}

	private Object bean(Object instance) {
		Object bean = (!this.nonOverridable.isEmpty() && AopUtils.isJdkDynamicProxy(instance))
				? AopProxyUtils.getSingletonTarget(instance) : null;
		return AopUtils.isCglibProxy(bean) ? bean : instance;
	}

	/**
	 * Return the object on which to invoke a method: the bean itself, or its target if
	 * the bean is a proxy that would not delegate the call.
	 */
	static Object receiver(Object bean, Method method) {
		return isOverridable(method, ClassUtils.getUserClass(bean)) ? bean : unwrapCglibProxy(bean);
	}

	private static Object unwrapCglibProxy(Object bean) {
		return AopUtils.isCglibProxy(bean) ? target(bean) : bean;
	}

	/**
	 * Return the ultimate target behind any number of proxies, or the object itself if it
	 * is not a proxy.
	 */
	static Object target(Object instance) {
		Object target = AopProxyUtils.getSingletonTarget(instance);
		return (target != null) ? target(target) : instance;
	}

	private static boolean isOverridable(Method method, Class<?> userClass) {
		Method called = method.getDeclaringClass().isInterface() ? implementation(method, userClass) : method;
		int modifiers = called.getModifiers();
		if (Modifier.isFinal(modifiers) || Modifier.isPrivate(modifiers)) {
			return false;
		}
		Class<?> owner = called.getDeclaringClass();
		return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers)
				|| (owner.getPackageName().equals(userClass.getPackageName())
						&& owner.getClassLoader() == userClass.getClassLoader());
	}

	/**
	 * Return the method that a call through the given interface method is dispatched to.
	 * For a generic interface this is the compiler-generated bridge method, which is
	 * never final.
	 */
	private static Method implementation(Method method, Class<?> userClass) {
		for (Class<?> type = userClass; type != null; type = type.getSuperclass()) {
			for (Method declared : type.getDeclaredMethods()) {
				if (declared.getName().equals(method.getName()) && declared.getReturnType() == method.getReturnType()
						&& Arrays.equals(declared.getParameterTypes(), method.getParameterTypes())) {
					return declared;
				}
			}
		}
		return method;
	}

}
