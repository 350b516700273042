/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.util.HashSet;
import java.util.Set;

import com.hazelcast.config.CompactSerializationConfig;
import com.hazelcast.config.CompactSerializationConfigAccessor;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.internal.nio.ClassLoaderUtil;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The types for which the application has configured serializers on its Hazelcast
 * instance.
 *
 * @param names the class names, and the type names that Compact serialization uses for
 * these classes
 */
record ConfiguredTypes(Set<String> names) {

	@SuppressWarnings("rawtypes")
	static ConfiguredTypes of(SerializationConfig config, @Nullable ClassLoader classLoader) {
		Set<String> names = new HashSet<>();
		for (SerializerConfig serializer : config.getSerializerConfigs()) {
			Class<?> type = serializer.getTypeClass();
			names.add((type != null) ? type.getName() : serializer.getTypeClassName());
		}
		CompactSerializationConfig compact = config.getCompactSerializationConfig();
		CompactSerializationConfigAccessor.getRegistrations(compact).forEach((typeName, registration) -> {
			if (registration.element3 != null) {
				names.add(registration.element1.getName());
				names.add(registration.element2);
			}
		});
		for (String name : CompactSerializationConfigAccessor.getSerializerClassNames(compact)) {
			CompactSerializer<?> serializer = make(name, classLoader);
			names.add(serializer.getCompactClass().getName());
			names.add(serializer.getTypeName());
		}
		return new ConfiguredTypes(Set.copyOf(names));
	}

	private static CompactSerializer<?> make(String name, @Nullable ClassLoader classLoader) {
		try {
			return ClassLoaderUtil.newInstance(classLoader, name);
		}
		catch (Exception ex) {
			throw new IllegalStateException("Cannot make the Compact serializer " + name, ex);
		}
	}

	boolean contains(String name) {
		return this.names.contains(name);
	}

}
