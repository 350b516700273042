/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.yaml;

import java.nio.charset.CharacterCodingException;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Reports which YAML configuration file is not encoded in UTF-8.
 */
class YamlEncodingFailureAnalyzer extends AbstractFailureAnalyzer<CharacterCodingException> {

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, CharacterCodingException cause) {
		if (!YamlSyntaxFailureAnalyzer.isFromConfigurationLoader(rootFailure)) {
			return null;
		}
		String file = Arrays.stream(rootFailure.getSuppressed())
			.filter(YamlFileNotInUtf8Exception.class::isInstance)
			.map(Throwable::getMessage)
			.findFirst()
			.orElse("A YAML file of the configuration, such as application.yml, is not in UTF-8.");
		return new FailureAnalysis(file, "Save it as UTF-8 in your editor.", cause);
	}

	/**
	 * Passes the name of the file to the analyzer. {@link YamlEncodingListener} adds this
	 * exception as a suppressed exception to the startup failure, which does not name the
	 * file itself.
	 */
	static final class YamlFileNotInUtf8Exception extends RuntimeException {

		private static final long serialVersionUID = 1L;

		YamlFileNotInUtf8Exception(String message) {
			super(message, null, false, false);
		}

	}

}
