/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.util.concurrent.SubmissionPublisher;

/**
 * Has the flow control of the API server refuse the requests of service accounts.
 */
final class BusyApi {

	/**
	 * Lets service accounts have one request at a time, which is the least.
	 */
	static final String LIMIT = """
			apiVersion: flowcontrol.apiserver.k8s.io/v1
			kind: PriorityLevelConfiguration
			metadata: {name: scarce}
			spec:
			  type: Limited
			  limited: {nominalConcurrencyShares: 0, borrowingLimitPercent: 0, limitResponse: {type: Reject}}
			---
			apiVersion: flowcontrol.apiserver.k8s.io/v1
			kind: FlowSchema
			metadata: {name: scarce}
			spec:
			  matchingPrecedence: 100
			  priorityLevelConfiguration: {name: scarce}
			  rules:
			    - subjects: [{kind: Group, group: {name: "system:serviceaccounts"}}]
			      resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"], clusterScope: true}]
			""";

	private BusyApi() {
	}

	/**
	 * Do something during a request whose body does not end.
	 * @param account asks as a service account
	 */
	static void occupy(ApiClient account, Runnable action) {
		try (SubmissionPublisher<ByteBuffer> body = new SubmissionPublisher<>()) {
			KubernetesCluster.await().until(() -> {
				account.send("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews",
						BodyPublishers.fromPublisher(body));
				return account.status(KubernetesCluster.CORE + "/pods") == 429;
			});
			action.run();
		}
	}

}
