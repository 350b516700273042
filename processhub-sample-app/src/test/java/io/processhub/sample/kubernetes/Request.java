/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import tools.jackson.databind.JsonNode;

/**
 * A request of a pod, as the audit log of the API server has it.
 *
 * @param pod the name of the pod
 * @param right the verb and the resource, such as {@code list pods}
 * @param status the HTTP status of the answer
 */
public record Request(String pod, String right, int status) {

	static Request of(JsonNode event) {
		JsonNode extra = event.at("/user/extra");
		return new Request(extra.path("authentication.kubernetes.io/pod-name").path(0).asString(""),
				event.path("verb").asString() + " " + event.at("/objectRef/resource").asString(""),
				event.at("/responseStatus/code").asInt(0));
	}

}
