/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import tools.jackson.databind.JsonNode;

/**
 * Stands in for the kubelets of all machines. A pod whose image it has a command for is
 * run; any other gets an address where nothing answers, and is reported as ready.
 */
final class Kubelet implements AutoCloseable {

	private final ScheduledExecutorService watcher = Executors.newSingleThreadScheduledExecutor();

	private final Map<String, List<String>> images = new ConcurrentHashMap<>();

	private final Set<String> known = new HashSet<>();

	private final Map<String, Pod> pods = new LinkedHashMap<>();

	private final Host host;

	private final ApiClient api;

	private final PodNetwork network;

	Kubelet(Host host, ApiClient api, PodNetwork network) {
		this.host = host;
		this.api = api;
		this.network = network;
		this.watcher.scheduleWithFixedDelay(this::watch, 0, 200, TimeUnit.MILLISECONDS);
	}

	/**
	 * Say what pods run from now on.
	 * @param image the name of an image, without a tag
	 * @param command its entry point
	 */
	void provide(String image, List<String> command) {
		this.images.put(image, command);
	}

	private void watch() {
		try {
			this.api.watch(KubernetesCluster.CORE + "/pods", this::changed);
		}
		catch (RuntimeException | AssertionError ex) {
			this.host.write("kubelet.log", "The last watch ended with " + ex);
		}
	}

	private synchronized void changed(JsonNode event) {
		JsonNode json = event.path("object");
		if (this.watcher.isShutdown() || json.at("/spec/nodeName").isMissingNode()) {
			return;
		}
		PodObject object = new PodObject(this.api, json);
		JsonNode grace = json.at("/metadata/deletionGracePeriodSeconds");
		Pod pod = this.pods.get(object.uid());
		if (grace.isMissingNode()) {
			if (this.known.add(object.uid())) {
				start(object);
			}
		}
		else if (pod != null) {
			pod.terminate(Duration.ofSeconds(grace.asInt()));
		}
		else if (grace.asInt() > 0) {
			object.delete();
		}
	}

	private void start(PodObject object) {
		List<String> command = this.images
			.get(object.json().at("/spec/containers/0/image").asString().replaceFirst(":.*", ""));
		if (command == null) {
			object.report(this.network.silentAddresses(), true);
			return;
		}
		PodNetwork.Link link = this.network.connect();
		Pod pod = new Pod(object, link, new Container(this.host, object.json(), link, this.network.primary(), command));
		pod.start();
		this.pods.put(object.uid(), pod);
	}

	/**
	 * Return the pods that run or have run, in the order of their start.
	 */
	synchronized List<Pod> pods() {
		return List.copyOf(this.pods.values());
	}

	/**
	 * Kill the pods that run, and forget all.
	 */
	synchronized void clear() {
		List<Pod> all = pods();
		all.forEach((pod) -> pod.terminate(Duration.ZERO));
		all.forEach(Pod::kill);
		KubernetesCluster.await().until(() -> all.stream().allMatch(Pod::isGone));
		this.pods.clear();
	}

	@Override
	public void close() {
		this.watcher.shutdown();
		clear();
	}

}
