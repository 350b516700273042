/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

import io.processhub.client.ProcessProxy;

/**
 * Prevents Spring from inferring a destroy method for a client that is declared as a
 * bean. A {@code close} or {@code shutdown} method of a client is a message to its
 * process, which must not be sent just because one node shuts down. An explicitly
 * declared destroy method still runs.
 */
public final class ClientBeanPostProcessor implements MergedBeanDefinitionPostProcessor {

	private static final Set<String> INFERABLE = Set.of("close", "shutdown");

	/**
	 * The definitions of the beans that are JDK proxies. Only the instance shows whether
	 * a proxy is a client.
	 */
	private final Map<String, RootBeanDefinition> proxies = new ConcurrentHashMap<>();

	@Override
	public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> beanType, String beanName) {
		if (Proxy.isProxyClass(beanType)) {
			this.proxies.put(beanName, definition);
		}
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		RootBeanDefinition definition = this.proxies.get(beanName);
		if (definition != null && ProcessProxy.of(bean) != null && isInferred(definition.getDestroyMethodName())) {
			definition.setDestroyMethodName("");
		}
		return bean;
	}

	private static boolean isInferred(@Nullable String destroyMethod) {
		// AOT processing replaces the inference with the name of the method
		return destroyMethod == null || destroyMethod.equals(AbstractBeanDefinition.INFER_METHOD)
				|| (AotDetector.useGeneratedArtifacts() && INFERABLE.contains(destroyMethod));
	}

}
