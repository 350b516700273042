/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnThreading;
import org.springframework.boot.thread.Threading;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.processhub.autoconfigure.bind.PropertyChecks;
import io.processhub.autoconfigure.threads.H2FileInterruptPolicy;
import io.processhub.autoconfigure.threads.H2Files;
import io.processhub.autoconfigure.threads.HubExecutors;
import io.processhub.autoconfigure.threads.SystemHubScheduler;
import io.processhub.time.HubScheduler;
import io.processhub.work.InterruptPolicy;

/**
 * Configuration for the executors and the scheduler of the hubs.
 */
@Configuration(proxyBeanMethods = false)
class HubThreadConfiguration {

	@Bean
	@ConditionalOnThreading(Threading.PLATFORM)
	@ConditionalOnMissingBean(HubExecutors.class)
	HubExecutors processHubExecutors(ProcessHubProperties properties, HubScheduler scheduler,
			InterruptPolicy interrupts) {
		Integer workerThreads = properties.executor().workerThreads();
		PropertyChecks.atLeast("processhub.executor.worker-threads", workerThreads, 1);
		return HubExecutors.platformThreads((workerThreads != null) ? workerThreads : defaultThreads(), scheduler,
				interrupts);
	}

	@Bean
	@ConditionalOnThreading(Threading.VIRTUAL)
	@ConditionalOnMissingBean(HubExecutors.class)
	HubExecutors processHubVirtualThreadExecutors(HubScheduler scheduler, InterruptPolicy interrupts) {
		return HubExecutors.virtualThreads(defaultThreads(), scheduler, interrupts);
	}

	@Bean
	@ConditionalOnMissingBean(InterruptPolicy.class)
	H2FileInterruptPolicy processHubInterruptPolicy(BeanFactory beanFactory) {
		return new H2FileInterruptPolicy(() -> H2Files.isAnyIn(beanFactory));
	}

	@Bean
	@ConditionalOnMissingBean(HubScheduler.class)
	SystemHubScheduler processHubScheduler() {
		return new SystemHubScheduler();
	}

	private static int defaultThreads() {
		return Math.max(16, 4 * Runtime.getRuntime().availableProcessors());
	}

}
