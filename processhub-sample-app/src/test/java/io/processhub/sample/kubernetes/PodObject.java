/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

/**
 * A pod in the API, and what a kubelet does with it there.
 *
 * @param api the API
 * @param json the pod as it was when it was scheduled
 */
record PodObject(ApiClient api, JsonNode json) {

	String name() {
		return this.json.at("/metadata/name").asString();
	}

	String uid() {
		return this.json.at("/metadata/uid").asString();
	}

	/**
	 * Say that the pod runs.
	 * @return whether the API has taken note
	 */
	boolean report(List<String> addresses, boolean ready) {
		Map<String, Object> status = Map.of("phase", "Running", "podIP", addresses.get(0), "podIPs",
				addresses.stream().map((address) -> Map.of("ip", address)).toList(), "conditions",
				List.of(Map.of("type", "Ready", "status", ready ? "True" : "False")));
		return tell("PATCH", "/status", Map.of("metadata", Map.of("uid", uid()), "status", status));
	}

	/**
	 * Say that the pod has ended, unless it has been deleted by force.
	 */
	void delete() {
		tell("DELETE", "", Map.of("gracePeriodSeconds", 0, "preconditions", Map.of("uid", uid())));
	}

	private boolean tell(String method, String part, Object body) {
		try {
			this.api.send(method, KubernetesCluster.CORE + "/pods/" + name() + part, body);
			return true;
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

	String requestToken() {
		String account = this.json.at("/spec/serviceAccountName").asString();
		Map<String, String> pod = Map.of("apiVersion", "v1", "kind", "Pod", "name", name(), "uid", uid());
		return this.api
			.send("POST", KubernetesCluster.CORE + "/serviceaccounts/" + account + "/token",
					Map.of("spec", Map.of("boundObjectRef", pod)))
			.at("/status/token")
			.asString();
	}

}
