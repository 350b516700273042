/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.autoconfigure.HubProperties;
import io.processhub.autoconfigure.ProcessHubProperties;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;

/**
 * Checks at startup that the hub ids and the node name fit into their columns of the
 * process table. Every row contains a hub id and a node name, so a name that does not fit
 * would prevent all processes of that hub or node from being stored.
 */
final class NameLengthCheck {

	private static final int HUB_ID_LENGTH = 100;

	private static final int NODE_NAME_LENGTH = 255;

	private NameLengthCheck() {
	}

	/**
	 * Check the node name and the ids of the hubs that have stored process types.
	 * @throws InvalidHubPropertyException if a name does not fit into its column
	 */
	static void check(ProcessHubProperties properties, ListableBeanFactory beanFactory, Environment environment) {
		Set<String> hubs = storedHubs(properties, beanFactory, environment);
		hubs.forEach((hub) -> checkLength("processhub.hubs", hub, "HUB_ID", HUB_ID_LENGTH));
		String node = properties.nodeName();
		if (node != null && !hubs.isEmpty()) {
			checkLength("processhub.node-name", node, "NODE_NAME", NODE_NAME_LENGTH);
		}
	}

	private static void checkLength(String property, String name, String column, int length) {
		if (name.codePointCount(0, name.length()) > length) {
			throw new InvalidHubPropertyException(property, name,
					"Use %d characters at most, which is the length of the column %s of the process table."
						.formatted(length, column));
		}
	}

	/**
	 * Return the ids of the hubs that have at least one process type that may be stored.
	 */
	private static Set<String> storedHubs(ProcessHubProperties properties, ListableBeanFactory beanFactory,
			Environment environment) {
		Map<String, HubProperties> hubs = properties.hubs();
		String primary = hubs.entrySet()
			.stream()
			.filter((hub) -> hubs.size() == 1 || hub.getValue().primary())
			.map(Map.Entry::getKey)
			.findFirst()
			.orElse("default");
		return Stream.of(beanFactory.getBeanDefinitionNames())
			.map((name) -> beanFactory.findAnnotationOnBean(name, HubProcess.class, false))
			.filter((type) -> type != null && (type.durable() == Durability.STORE || type.durable() == Durability.AUTO))
			.map((type) -> environment.resolvePlaceholders(type.hub()).strip())
			.map((hub) -> hub.isEmpty() ? primary : hub)
			.collect(Collectors.toSet());
	}

}
