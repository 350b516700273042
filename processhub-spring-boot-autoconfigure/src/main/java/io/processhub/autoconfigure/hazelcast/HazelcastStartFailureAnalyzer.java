/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.env.Environment;

/**
 * Points the user to the log when a Hazelcast member could not join the cluster, because
 * Hazelcast logs the reason but does not include it in the exception. This analyzer
 * mainly applies to a Hazelcast instance that the application or Spring Boot creates. For
 * the auto-configured member, {@link ClusterStartFailures} reports a version mismatch in
 * more detail.
 */
class HazelcastStartFailureAnalyzer extends AbstractFailureAnalyzer<IllegalStateException> {

	private static final String INSTANCE = "com.hazelcast.instance.impl.HazelcastInstanceImpl";

	private final Environment environment;

	HazelcastStartFailureAnalyzer(Environment environment) {
		this.environment = environment;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, IllegalStateException cause) {
		StackTraceElement[] trace = cause.getStackTrace();
		if (trace.length == 0 || !trace[0].getClassName().equals(INSTANCE) || !trace[0].getMethodName().equals("<init>")
				|| !this.environment.getProperty("processhub.enabled", Boolean.class, true)) {
			return null;
		}
		return new FailureAnalysis(
				"Hazelcast could not join the cluster, and has shut down. If a member has refused this one, the "
						+ "reason is in the log above, in the lines with 'Node could not join cluster' and 'Reason "
						+ "of failure'.",
				"""
						If the versions are not compatible, do one of these:

						%s

						If it is a configuration mismatch, another application may use the same cluster name. If there is \
						no reason in the log, something listens on a port of the cluster and does not answer: a member \
						that hangs, or another program."""
					.formatted(ClusterStartFailures.remedies("the version of the cluster")),
				cause);
	}

}
