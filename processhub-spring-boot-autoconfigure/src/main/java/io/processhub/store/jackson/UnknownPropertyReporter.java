/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;

import io.processhub.logging.EscapingLog;

/**
 * Logs a warning if a stored object has a property that its class lacks, once for each
 * class and property. Jackson skips such a property, so the next save loses its value.
 */
final class UnknownPropertyReporter extends DeserializationProblemHandler {

	private static final Log logger = EscapingLog.of(JacksonStoreCodec.class);

	/**
	 * The package of the hub's own documents, which later releases may extend.
	 */
	private static final String ENGINE_PACKAGE = "io.processhub.engine.";

	private static final int MAX_PROPERTIES_PER_CLASS = 20;

	private final Map<Class<?>, Set<String>> reported = new ConcurrentHashMap<>();

	@Override
	public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
			ValueDeserializer<?> deserializer, Object beanOrClass, String name) {
		Class<?> type = (beanOrClass instanceof Class<?> declared) ? declared : beanOrClass.getClass();
		if (StoredDocument.isMetadata(name) || type.getName().startsWith(ENGINE_PACKAGE)) {
			return false;
		}
		Set<String> names = this.reported.computeIfAbsent(type, (key) -> ConcurrentHashMap.newKeySet());
		if (names.size() < MAX_PROPERTIES_PER_CLASS && names.add(name) && !isWriteOnly(type, name, context)) {
			logger
				.warn(("A stored %1$s has the property '%2$s', which the class lacks. The value is ignored, and is lost if "
						+ "the object is saved again. If the field was renamed, annotate it with @FormerNames(\"%2$s\"). If a newer "
						+ "release has added it to a state, raise stateVersion in that release. If it was removed on purpose, "
						+ "annotate the class with @JsonIgnoreProperties(\"%2$s\")")
					.formatted(type.getName(), name));
		}
		return false;
	}

	/**
	 * Return whether the class writes a property without reading it, as it does for a
	 * computed value.
	 */
	private static boolean isWriteOnly(Class<?> type, String name, DeserializationContext context) {
		return context.introspectBeanDescription(context.constructType(type))
			.findProperties()
			.stream()
			.anyMatch((property) -> property.getName().equals(name));
	}

}
