/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Rejects process beans in a child context that uses the hubs of its parent context.
 * Those hubs are already running and know only the process types of the parent.
 */
public final class InheritedHubsCheck implements SmartInitializingSingleton {

	private final ConfigurableListableBeanFactory beanFactory;

	/**
	 * Create a check for a child context.
	 * @param beanFactory the bean factory of the child context, which has no hubs of its
	 * own
	 */
	public InheritedHubsCheck(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	@Override
	public void afterSingletonsInstantiated() {
		Set<@Nullable Class<?>> known = new HashSet<>();
		BeanFactory parent = this.beanFactory.getParentBeanFactory();
		while (parent instanceof ConfigurableListableBeanFactory factory) {
			HubBeanRelations.processes(factory)
				.forEach((bean) -> known.add(AutoProxyUtils.determineTargetClass(factory, bean)));
			parent = factory.getParentBeanFactory();
		}
		for (String bean : HubBeanRelations.processes(this.beanFactory)) {
			// Tolerate classes that the parent also has, because the component scan of
			// the child may find them again
			if (!known.contains(AutoProxyUtils.determineTargetClass(this.beanFactory, bean))) {
				throw new HubConfigurationException("",
						("The @HubProcess bean '%s' is in a child context, but the hubs belong to its parent, "
								+ "and know only the processes there.")
							.formatted(bean),
						"Declare the bean in the parent context.");
			}
		}
	}

}
