/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.lang.reflect.Proxy;
import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.ClusterOperations;
import io.processhub.LifecycleOperations;
import io.processhub.MessagingOperations;
import io.processhub.ProcessHubOperations;
import io.processhub.QueryOperations;
import io.processhub.StoreOperations;
import io.processhub.core.ProcessHubs;
import io.processhub.test.slice.SliceApplication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each role of {@link ProcessHubOperations} can be injected alone.
 */
@ProcessHubTest(properties = { "processhub.hubs.default.primary=true", "processhub.hubs.other.primary=false" })
@ContextConfiguration(classes = SliceApplication.class)
class RoleInjectionTests {

	@Autowired
	private ProcessHubs hubs;

	@Test
	void rolesWithoutAQualifierBelongToThePrimaryHub(@Autowired MessagingOperations messaging,
			@Autowired LifecycleOperations lifecycle, @Autowired QueryOperations queries,
			@Autowired StoreOperations store, @Autowired ClusterOperations cluster) {
		assertThat(List.<Object>of(messaging, lifecycle, queries, store, cluster))
			.containsOnly(this.hubs.get("default"));
	}

	@Test
	void qualifierSelectsTheHub(@Qualifier("other") MessagingOperations messaging,
			@Qualifier("other") LifecycleOperations lifecycle, @Qualifier("other") QueryOperations queries,
			@Qualifier("other") StoreOperations store, @Qualifier("other") ClusterOperations cluster) {
		assertThat(List.<Object>of(messaging, lifecycle, queries, store, cluster)).containsOnly(this.hubs.get("other"));
	}

	@Test
	void jdkProxyOfTheTemplateHasAllRoles() {
		Object proxy = new ProxyFactory(this.hubs.primary()).getProxy();
		assertThat(Proxy.isProxyClass(proxy.getClass())).isTrue();
		assertThat(((ClusterOperations) proxy).nodes()).hasSize(1);
		assertThat(((MessagingOperations) proxy).reference("a").hub()).isEqualTo("default");
	}

}
