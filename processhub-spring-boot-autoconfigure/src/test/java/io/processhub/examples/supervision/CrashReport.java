/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.supervision;

import java.util.List;
import java.util.Objects;

import org.springframework.stereotype.Component;

import io.processhub.HubProcessSupervisor;
import io.processhub.ProcessFailure;
import io.processhub.SupervisedInstance;

@Component
class CrashReport {

	private final HubProcessSupervisor supervisor;

	CrashReport(HubProcessSupervisor supervisor) {
		this.supervisor = supervisor;
	}

	List<String> lines() {
		return this.supervisor.crashedInstances().stream().map(this::describe).toList();
	}

	private String describe(SupervisedInstance instance) {
		ProcessFailure failure = Objects.requireNonNull(instance.lastFailure());
		return "%s is %s, restarts: %d, last failure: %s".formatted(instance.id(), instance.status(),
				instance.restarts(), failure.message());
	}

}
