/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.ownmember;

import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MemberConfiguration}.
 */
class MemberConfigurationTests {

	@Test
	void hubsRunOnTheMemberOfTheApplication() {
		int port = FreePorts.next();
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
			.withUserConfiguration(MemberConfiguration.class, Echo.class)
			.withPropertyValues("grid.port=" + port, "grid.members=127.0.0.1:" + port)
			.run((context) -> {
				assertThat(context.getBean(HazelcastInstance.class).getConfig().getClusterName())
					.isEqualTo("shop-grid");
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				assertThat(hub.call(ProcessSpec.of("echo", "echo"), "hello", String.class).join()).isEqualTo("hello");
			});
	}

	@HubProcess("echo")
	static class Echo {

		@OnMessage
		String echo(String text) {
			return text;
		}

	}

}
