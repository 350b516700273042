/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.mapstore;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.processhub.store.ProcessStore;

@Configuration(proxyBeanMethods = false)
class StoreConfiguration {

	@Bean
	ProcessStore mapProcessStore() {
		return new MapProcessStore();
	}

}
