/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;

import io.processhub.ProcessInfo;
import io.processhub.ProcessInstance;
import io.processhub.RestartPolicy;
import io.processhub.SupervisedInstance;
import io.processhub.core.ProcessHubTemplate;

/**
 * Description of a process, including its placement and history. The argument is omitted
 * because it may contain secrets.
 *
 * @param id the process id
 * @param type the process type
 * @param tag the tag, or {@code null} if the process has none
 * @param restart the restart policy
 * @param shutdownTimeout how long the process may take to stop
 * @param metadata the metadata, after the application's sanitizing functions have been
 * applied
 * @param instances the instances, the active one first
 * @param local the instance on the node that serves the request, or {@code null} if that
 * node has none
 * @param history the recent moves and restarts of the process, newest first
 * @since 0.1.0
 */
public record ProcessDescriptor(String id, String type, @Nullable String tag, RestartPolicy restart,
		Duration shutdownTimeout, Map<String, @Nullable Object> metadata, List<ProcessInstance> instances,
		@Nullable SupervisedInstance local, List<EventDescriptor> history) implements OperationResponseBody {

	static ProcessDescriptor of(ProcessHubTemplate hub, ProcessInfo process, Sanitizer sanitizer) {
		Map<String, @Nullable Object> metadata = new LinkedHashMap<>();
		process.metadata()
			.forEach(
					(key, value) -> metadata.put(key, sanitizer.sanitize(new SanitizableData(null, key, value), true)));
		return new ProcessDescriptor(process.id(), process.type(), process.tag(), process.restart(),
				process.shutdownTimeout(), metadata, process.instances(),
				hub.supervisor().instance(process.id()).orElse(null),
				hub.history(process.id()).stream().map(EventDescriptor::ofProcess).toList());
	}

}
