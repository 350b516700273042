/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.mapstore;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Import;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.store.ProcessStore;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;

@ProcessHubTest
class StoreConfigurationTests {

	@Test
	void passivatedProcessContinuesFromTheCustomStore(@Autowired ProcessHubOperations hub, @Autowired ManualTime time,
			@Autowired ProcessStore store) {
		hub.call("tally-1", 2).join();
		time.advance(Duration.ofMinutes(2));
		assertThat(store).isInstanceOf(MapProcessStore.class);
		assertThat(store.asleep("default", List.of("tally-1"))).hasSize(1);
		Object total = hub.call("tally-1", 3).join();
		assertThat(total).isEqualTo(5);
	}

	@HubProcess(value = "tally", onDemand = "tally-*", durable = Durability.STORE, idle = "1m")
	static class Tally {

		@ProcessState
		int total;

		@OnMessage
		int add(Integer amount) {
			this.total += amount;
			return this.total;
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@Import({ StoreConfiguration.class, Tally.class })
	static class Application {

	}

}
