/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.LinkedHashMap;

import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.core.convert.converter.Converter;

/**
 * Placeholder for the argument of a configured process. It accepts any content, so that
 * the binder does not report unknown properties while the argument class is not yet
 * known. {@link io.processhub.autoconfigure.bind.StaticArguments} later binds the real
 * argument from the property source.
 *
 * @since 0.1.0
 */
public final class RawArgument extends LinkedHashMap<String, Object> {

	private static final long serialVersionUID = 1L;

	/**
	 * Converter that lets an argument be a scalar value. The value is discarded here and
	 * bound later.
	 */
	@ConfigurationPropertiesBinding
	static final class ScalarConverter implements Converter<Object, RawArgument> {

		@Override
		public RawArgument convert(Object value) {
			return new RawArgument();
		}

	}

}
