/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

import java.util.List;

import com.hazelcast.config.Config;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.value.InstancePayloadCodec;

/**
 * Creates the codec that a Hazelcast member would use, without starting a member.
 */
public final class HazelcastClusterCodec {

	private HazelcastClusterCodec() {
	}

	/**
	 * Return the codec that a hub would use on a member.
	 * @param allowed the class name prefixes that are allowed for Java deserialization,
	 * in addition to the built-in allow list
	 * @param classLoader the class loader for the deserialized values, or {@code null}
	 * for the context class loader
	 */
	public static PayloadCodec create(String hubId, List<String> allowed, @Nullable ClassLoader classLoader) {
		Assert.hasText(hubId, "'hubId' must not be empty");
		Assert.notNull(allowed, "'allowed' must not be null");
		Config config = new Config();
		HazelcastClusterConfig.serialization(config, allowed);
		config.setClassLoader(classLoader);
		return new InstancePayloadCodec(hubId, config);
	}

}
