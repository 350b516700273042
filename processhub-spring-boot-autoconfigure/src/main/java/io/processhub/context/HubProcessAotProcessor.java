/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.aot.BeanRegistrationAotContribution;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RegisteredBean;
import org.springframework.util.ClassUtils;

import io.processhub.annotation.HubProcess;

/**
 * Registers the runtime hints that a native image needs for reflection on
 * {@link HubProcess} beans and on their messages.
 */
final class HubProcessAotProcessor implements BeanRegistrationAotProcessor {

	@Override
	public @Nullable BeanRegistrationAotContribution processAheadOfTime(RegisteredBean bean) {
		ConfigurableListableBeanFactory beanFactory = bean.getBeanFactory();
		String name = bean.getBeanName();
		HubProcess process = bean.isInnerBean() ? null
				: beanFactory.findAnnotationOnBean(name, HubProcess.class, false);
		if (process == null) {
			Class<?> userClass = ClassUtils.getUserClass(bean.getBeanClass());
			List<Method> tasks = HubTaskScanner.taskMethods(userClass);
			return tasks.isEmpty() ? null : (context, code) -> tasks
				.forEach((task) -> new HubProcessHints(context.getRuntimeHints()).register(task, userClass));
		}
		Class<?> type = AutoProxyUtils.determineTargetClass(beanFactory, name);
		return (type == null) ? null : (context, code) -> new HubProcessHints(context.getRuntimeHints())
			.register(ClassUtils.getUserClass(type), process.argumentType());
	}

}
