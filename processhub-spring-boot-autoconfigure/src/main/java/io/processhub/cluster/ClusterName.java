/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Derives the name of a cluster from the configuration, and recognizes the names that the
 * test kit generates.
 */
public final class ClusterName {

	/**
	 * The property with the unique cluster name that a test context has generated.
	 */
	public static final String GENERATED_PROPERTY = "io.processhub.test.cluster-name";

	private static final Pattern GENERATED = Pattern.compile("test-[0-9a-f-]{36}");

	private ClusterName() {
	}

	public static String of(@Nullable String configured) {
		return (configured != null) ? configured.strip() : "processhub";
	}

	/**
	 * Return whether a name has the form of those that test contexts generate.
	 */
	public static boolean isGenerated(String name) {
		return GENERATED.matcher(name).matches();
	}

}
