/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.yaml;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Reports the position of a syntax error in a YAML configuration file. Errors in other
 * YAML that the application reads are not analyzed.
 */
class YamlSyntaxFailureAnalyzer extends AbstractFailureAnalyzer<MarkedYAMLException> {

	private static final String LOADER = "org.springframework.boot.env.OriginTrackedYamlLoader";

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, MarkedYAMLException cause) {
		Mark mark = cause.getProblemMark();
		if (mark == null || !isFromConfigurationLoader(cause)) {
			return null;
		}
		return new FailureAnalysis(
				"A YAML file, such as application.yml, cannot be parsed at line %d, column %d: %s.%n%n%s"
					.formatted(mark.getLine() + 1, mark.getColumn() + 1, cause.getProblem(), mark.get_snippet()),
				"Check the indentation there, and look for a missing space after a colon or an unclosed quote.", cause);
	}

	static boolean isFromConfigurationLoader(Throwable failure) {
		return Arrays.stream(failure.getStackTrace()).anyMatch((frame) -> frame.getClassName().equals(LOADER));
	}

}
