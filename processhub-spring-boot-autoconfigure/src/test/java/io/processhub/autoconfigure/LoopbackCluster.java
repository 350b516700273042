/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import io.processhub.testing.FreePorts;

/**
 * Applications that are one cluster, on loopback.
 */
public final class LoopbackCluster {

	private final String name = "test-" + UUID.randomUUID();

	private final int size;

	private final int port;

	public LoopbackCluster() {
		this(2);
	}

	public LoopbackCluster(int size) {
		this.size = size;
		this.port = FreePorts.firstOf(size);
	}

	/**
	 * Start one of the applications.
	 */
	public ConfigurableApplicationContext start(int index, List<String> properties, Class<?>... beans) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of(properties(index)).and(properties.toArray(String[]::new)).applyTo(context);
		context.register(ProcessHubAutoConfiguration.class);
		context.register(beans);
		context.refresh();
		return context;
	}

	/**
	 * Return what runs one of the applications.
	 */
	public ApplicationContextRunner application(int index) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
			.withPropertyValues(properties(index));
	}

	public String[] properties(int index) {
		String members = IntStream.range(this.port, this.port + this.size)
			.mapToObj((each) -> "127.0.0.1:" + each)
			.collect(Collectors.joining(","));
		return new String[] { "processhub.cluster.name=" + this.name, "processhub.cluster.port=" + (this.port + index),
				"processhub.cluster.port-auto-increment=false", "processhub.cluster.members=" + members };
	}

}
