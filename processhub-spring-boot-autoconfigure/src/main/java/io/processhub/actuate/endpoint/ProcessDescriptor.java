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

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessInstance;
import io.processhub.RestartPolicy;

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
 * @param history the recent moves and restarts of the process, newest first
 * @since 0.1.0
 */
public record ProcessDescriptor(String id, String type, @Nullable String tag, RestartPolicy restart,
		Duration shutdownTimeout, Map<String, @Nullable Object> metadata, List<ProcessInstance> instances,
		List<EventDescriptor> history) implements OperationResponseBody {

	static ProcessDescriptor of(ProcessHubOperations hub, ProcessInfo process, Sanitizer sanitizer) {
		Map<String, @Nullable Object> metadata = new LinkedHashMap<>();
		process.metadata()
			.forEach(
					(key, value) -> metadata.put(key, sanitizer.sanitize(new SanitizableData(null, key, value), true)));
		return new ProcessDescriptor(process.id(), process.type(), process.tag(), process.restart(),
				process.shutdownTimeout(), metadata, process.instances(),
				hub.history(process.id()).stream().map(EventDescriptor::ofProcess).toList());
	}

}
