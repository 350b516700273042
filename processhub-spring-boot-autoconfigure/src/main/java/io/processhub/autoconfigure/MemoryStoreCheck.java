/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.List;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.cluster.ClusterName;
import io.processhub.cluster.ClusterSettings.Discovery;

/**
 * Refuses the in-memory store where the configuration suggests a real cluster. Each node
 * would have a store of its own, and would lose it at a restart.
 */
final class MemoryStoreCheck {

	private static final Log logger = LogFactory.getLog(MemoryStoreCheck.class);

	private static final String TYPE = "processhub.store.type";

	private static final String DISCOVERY = "processhub.cluster.discovery";

	private static final String MEMBERS = "processhub.cluster.members";

	private MemoryStoreCheck() {
	}

	static void check(ProcessHubProperties properties, ListableBeanFactory beanFactory) {
		if (properties.store().type() != StoreProperties.Type.MEMORY || TrainingRunPostProcessor.isTrainingRun()) {
			return;
		}
		if (ClusterDiscovery.isLeftToApplication(properties.cluster(), beanFactory)) {
			throw refusal("the hubs would use the application's Hazelcast instance, which other nodes may join",
					"'processhub.cluster.own-instance' to true");
		}
		Environment environment = beanFactory.getBean(Environment.class);
		// A test context has a cluster of its own, whatever production is configured to
		// use
		if (!environment.containsProperty(ClusterName.GENERATED_PROPERTY)) {
			String evidence = findEvidenceOfCluster(environment);
			if (evidence != null) {
				throw refusal(evidence, "'%s' to 'none'".formatted(DISCOVERY));
			}
			logger.warn(
					("The property '%s' is 'memory', so this node joins no cluster, and loses all processes, messages and "
							+ "tasks when it stops. Use 'jdbc' in production")
						.formatted(TYPE));
		}
	}

	/**
	 * Read the environment, because the bound properties already describe a standalone
	 * node.
	 */
	private static @Nullable String findEvidenceOfCluster(Environment environment) {
		Binder binder = Binder.get(environment);
		Discovery discovery = binder.bind(DISCOVERY, Discovery.class).orElse(Discovery.TCP_IP);
		if (discovery != Discovery.TCP_IP) {
			return (discovery != Discovery.NONE) ? "'%s' asks for a cluster".formatted(DISCOVERY) : null;
		}
		if (!binder.bind(MEMBERS, Bindable.listOf(String.class)).orElseGet(List::of).isEmpty()) {
			return "'%s' asks for a cluster".formatted(MEMBERS);
		}
		CloudPlatform platform = CloudPlatform.getActive(environment);
		return (platform != null && platform != CloudPlatform.NONE)
				? "the application runs on a cloud platform (%s)".formatted(platform) : null;
	}

	private static InvalidHubPropertyException refusal(String evidence, String setting) {
		return new InvalidHubPropertyException(TYPE,
				"The property '%s' is 'memory', a store that nodes cannot share, but %s.".formatted(TYPE, evidence),
				"Set '%s' to 'jdbc'. For a single node that may lose its data, set %s instead.".formatted(TYPE,
						setting),
				null);
	}

}
