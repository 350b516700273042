/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.processhub.sample.kubernetes.Pod;

/**
 * The sample application in a pod.
 */
final class PodNode extends SampleClient {

	private final Pod pod;

	PodNode(Pod pod) {
		super(pod.name(), () -> pod.uri(8080));
		this.pod = pod;
	}

	Pod pod() {
		return this.pod;
	}

	/**
	 * Return whether this node sees no other, even if it is cut off.
	 * @return whether it is alone
	 */
	boolean isAlone() {
		return askInside("8080/api/whereami").path("nodes").size() == 1;
	}

	/**
	 * Return the zones of all nodes, as the endpoint tells them inside the pod.
	 * @return the zones
	 */
	List<String> zones() {
		return askInside("8081/actuator/processhub/default/nodes").findValuesAsString("zone");
	}

	private JsonNode askInside(String portAndPath) {
		return JsonMapper.shared().readTree(this.pod.exec("curl -sSf 127.0.0.1:" + portAndPath));
	}

}
