/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.node;

import com.hazelcast.core.HazelcastInstance;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

import io.processhub.ProcessHubOperations;
import io.processhub.benchmark.cluster.Driver;
import io.processhub.benchmark.cluster.HubWatch;
import io.processhub.benchmark.trace.MemberTrace;
import io.processhub.benchmark.trace.TracedPorts;

/**
 * A node: an application with the auto-configuration and nothing else.
 */
@SpringBootApplication
public class BenchmarkApplication {

	public static void main(String[] args) {
		Driver.endWithIt();
		new SpringApplicationBuilder(BenchmarkApplication.class).web(WebApplicationType.NONE)
			.properties("processhub.store.type=none", "processhub.cluster.discovery=tcp-ip")
			.run(args);
	}

	@Bean
	static TracedPorts tracedPorts() {
		return new TracedPorts();
	}

	@Bean
	MemberTrace memberTrace(HazelcastInstance instance) {
		return new MemberTrace(instance);
	}

	@Bean
	HubWatch hubWatch(ProcessHubOperations hub) {
		return new HubWatch(hub, Counter::live);
	}

}
