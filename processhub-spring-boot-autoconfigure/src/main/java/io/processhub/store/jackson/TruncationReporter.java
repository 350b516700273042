/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.exc.InvalidFormatException;

import org.springframework.core.NestedExceptionUtils;

import io.processhub.logging.EscapingLog;
import io.processhub.store.NamedValues;

/**
 * Logs a warning if a stored decimal is read as an integer, once for each type and path.
 * Jackson cuts off the fraction, so the next save loses it.
 */
final class TruncationReporter {

	private static final Log logger = EscapingLog.of(JacksonStoreCodec.class);

	private static final int MAX_REPORTED = 100;

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	/**
	 * Return the refused conversion that has caused a failure, if any.
	 */
	static @Nullable InvalidFormatException findConversion(RuntimeException failure) {
		return (NestedExceptionUtils.getMostSpecificCause(failure) instanceof InvalidFormatException conversion)
				? conversion : null;
	}

	void report(Type type, InvalidFormatException conversion) {
		// Leave out indexes and map keys, which are data
		String path = conversion.getPath()
			.stream()
			.map((step) -> (step.getPropertyName() == null || step.from() instanceof Map) ? "[*]"
					: "." + step.getPropertyName())
			.collect(Collectors.joining("", ((type instanceof NamedValues named) ? named.owner() : type).getTypeName(),
					""));
		if (this.reported.size() < MAX_REPORTED && this.reported.add(path)) {
			logger
				.warn(("%s is an integer, but was stored as a decimal. Any fraction is cut off, and is lost if the object is "
						+ "saved again. Restore the decimal type, or raise stateVersion and convert the state in a StateUpgrade bean")
					.formatted(path));
		}
	}

}
