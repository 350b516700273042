/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Controls when Spring starts, stops and destroys the hubs relative to other beans. Hubs
 * start before the beans that use them and stop after those beans, and the beans that
 * processes depend on stay available as long as processes run.
 * <p>
 * When the context closes, processes move to other nodes before any bean is stopped. The
 * hubs keep running without local processes, so that beans that stop later can still make
 * calls. On the last node of the cluster, processes keep running until all beans that use
 * the hubs have been destroyed.
 */
public final class HubBeanOrder
		implements SmartInitializingSingleton, ApplicationListener<ContextClosedEvent>, Ordered {

	/**
	 * A lifecycle phase just below that of web servers. The hubs normally stop before the
	 * lifecycle beans that processes depend on. Beans in this phase or a higher one are
	 * exempt, because they may stop while the web server is still handling requests. If
	 * the hubs stopped before them, the requests that call processes would fail.
	 */
	private static final int WEB_SERVER_PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

	private static final String DESTRUCTION_CALLBACK_NAME = "processHubsDestruction";

	private final DefaultListableBeanFactory beanFactory;

	private final ApplicationContext context;

	private final ManagedProcessHubs hubs;

	private final HubBeanRelations relations;

	public HubBeanOrder(DefaultListableBeanFactory beanFactory, ApplicationContext context, ManagedProcessHubs hubs) {
		this.beanFactory = beanFactory;
		this.context = context;
		this.hubs = hubs;
		this.relations = new HubBeanRelations(beanFactory);
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE + 100;
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Order only the beans that start automatically. Spring starts every Lifecycle
		// bean that is registered as a dependency of the hubs, even one that is meant to
		// be started manually.
		orderLifecycles((bean) -> bean instanceof SmartLifecycle smart && smart.isAutoStartup());
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.context) {
			orderLifecycles(Lifecycle::isRunning);
			// Register the callback last, so that it runs before any bean is destroyed.
			// Spring destroys beans in reverse order of registration.
			this.beanFactory.registerDisposableBean(DESTRUCTION_CALLBACK_NAME, this::destroyHubs);
			this.hubs.beginShutdown();
		}
	}

	/**
	 * Register bean dependencies that override the order of the lifecycle phases. The
	 * resulting start order is: the lifecycle beans that processes depend on, the hubs,
	 * and the lifecycle beans that use the hubs. They stop in reverse order.
	 * @param concerned selects which of the beans that processes depend on are included
	 * in this order
	 */
	private void orderLifecycles(Predicate<Lifecycle> concerned) {
		String name = this.relations.hubs();
		Set<String> users = this.relations.users();
		List<Lifecycle> needed = new ArrayList<>();
		this.relations.dependencies().forEach((bean) -> {
			if (!users.contains(bean) && this.beanFactory.getSingleton(bean) instanceof Lifecycle lifecycle
					&& !(lifecycle instanceof Executor) && phase(lifecycle) < WEB_SERVER_PHASE
					&& concerned.test(lifecycle)) {
				this.beanFactory.registerDependentBean(bean, name);
				needed.add(lifecycle);
			}
		});
		users.forEach((bean) -> {
			if (this.beanFactory.getSingleton(bean) instanceof Lifecycle) {
				this.beanFactory.registerDependentBean(name, bean);
			}
		});
		this.hubs.stopBefore(() -> needed.stream().anyMatch(Lifecycle::isRunning));
	}

	private static int phase(Lifecycle lifecycle) {
		return (lifecycle instanceof Phased phased) ? phased.getPhase() : 0;
	}

	/**
	 * Destroy the beans that use the hubs, and then the hubs. The executors of those
	 * beans are also destroyed before the hubs, because they may wait for tasks that use
	 * the hubs. All other beans, including those that processes depend on, are left for
	 * Spring to destroy afterwards.
	 */
	private void destroyHubs() {
		Set<String> needs = this.relations.dependencies();
		Set<String> users = new HashSet<>(this.relations.users());
		users.addAll(this.relations.lazyUsers());
		users.addAll(this.relations.executorsOf(users));
		users.removeAll(needs);
		latestFirst(users).forEach(this.beanFactory::destroySingleton);
		if (this.hubs.hasProcesses()) {
			this.hubs.stop();
		}
		this.beanFactory.destroySingleton(this.relations.hubs());
	}

	private List<String> latestFirst(Collection<String> beans) {
		List<String> singletons = new ArrayList<>(List.of(this.beanFactory.getSingletonNames()));
		Collections.reverse(singletons);
		singletons.retainAll(beans);
		return singletons;
	}

}
