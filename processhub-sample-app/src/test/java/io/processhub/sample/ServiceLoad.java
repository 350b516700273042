/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.processhub.sample.kubernetes.KubernetesCluster;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Load on the pods that are ready behind the service {@code orders}: web requests, and
 * calls that the pods make themselves, of which each has an equal share. As with
 * kube-proxy or a load balancer, a change of the service takes a while to have an effect.
 */
final class ServiceLoad implements AutoCloseable {

	static final String WEB_PREFIX = "web";

	static final int WEB_DEVICES = 30;

	private static final int WEB_RATE = 20;

	private static final Duration LAG = Duration.ofSeconds(2);

	private final ScheduledExecutorService proxy = Executors.newSingleThreadScheduledExecutor();

	private final Map<PodNode, InnerLoad.Tally> tallies = new HashMap<>();

	private final Queue<String> failures = new ConcurrentLinkedQueue<>();

	private final long begin = System.nanoTime();

	private final KubernetesCluster cluster;

	private final Orders orders;

	private final int rate;

	private final SteadyLoad web;

	private List<PodNode> inUse = List.of();

	private boolean stopped;

	/**
	 * Begin to call.
	 * @param rate the calls per second that all pods make together
	 */
	ServiceLoad(KubernetesCluster cluster, Orders orders, int rate) {
		this.cluster = cluster;
		this.orders = orders;
		this.rate = rate;
		this.web = new SteadyLoad(WEB_PREFIX, WEB_DEVICES, WEB_RATE, ready());
		use(ready());
		this.proxy.scheduleWithFixedDelay(noting(() -> {
			List<PodNode> ready = ready();
			this.proxy.schedule(noting(() -> use(ready)), LAG.toMillis(), TimeUnit.MILLISECONDS);
		}), 0, 250, TimeUnit.MILLISECONDS);
	}

	private Runnable noting(Runnable step) {
		return () -> {
			try {
				step.run();
			}
			catch (RuntimeException | AssertionError ex) {
				this.failures.add(ex.toString());
			}
		};
	}

	private List<PodNode> ready() {
		Set<String> addresses = this.cluster.endpoints("orders")
			.stream()
			.filter((endpoint) -> endpoint.at("/conditions/ready").asBoolean())
			.map((endpoint) -> endpoint.at("/addresses/0").asString())
			.collect(Collectors.toSet());
		return this.orders.nodes().stream().filter((node) -> addresses.contains(node.address().getHost())).toList();
	}

	private synchronized void use(List<PodNode> nodes) {
		if (this.stopped || nodes.equals(this.inUse)) {
			return;
		}
		nodes.forEach((node) -> setRate(node, (this.rate + nodes.size() - 1) / nodes.size()));
		List<PodNode> left = this.inUse.stream().filter((node) -> !nodes.contains(node)).toList();
		this.inUse = nodes;
		left.forEach((node) -> setRate(node, 0));
		if (nodes.isEmpty()) {
			this.web.stop();
		}
		else {
			this.web.use(nodes);
		}
		left.forEach((node) -> SampleCluster.await(Duration.ofSeconds(30))
			.pollDelay(Duration.ZERO)
			.until(() -> setRate(node, 0).underWay() == 0));
	}

	private InnerLoad.Tally setRate(PodNode node, int rate) {
		InnerLoad.Tally tally = node.post("/inner-load?rate=" + rate).as(InnerLoad.Tally.class);
		this.tallies.put(node, tally);
		return tally;
	}

	synchronized boolean usesAllPods() {
		return this.inUse.equals(this.orders.nodes());
	}

	/**
	 * End, print the figures, and check that no call has failed and each was counted
	 * once.
	 * @param what what to call it in the results
	 */
	synchronized void assertNoneFailed(String what) {
		double seconds = (System.nanoTime() - this.begin) / 1e9;
		use(List.of());
		this.stopped = true;
		long acknowledged = this.tallies.values().stream().mapToLong(InnerLoad.Tally::acknowledged).sum();
		SampleCluster.print(
				"%s: %.0f s under %.0f calls/s in the pods, the slowest %d ms; %d web requests, the slowest %d ms",
				what, seconds, acknowledged / seconds,
				this.tallies.values().stream().mapToLong(InnerLoad.Tally::slowestMillis).max().orElseThrow(),
				this.web.acknowledged(), this.web.millis(1));
		assertThat(this.web.failures()).isEmpty();
		assertThat(this.failures).isEmpty();
		assertThat(this.tallies).hasSameSizeAs(this.cluster.allPods())
			.allSatisfy((node, tally) -> assertThat(tally.failures()).as(node.name()).isEmpty());
		PodNode node = this.orders.nodes().get(0);
		this.web.assertEachCallCounted(node);
		assertThat(SampleCluster.ids(InnerLoad.PREFIX, InnerLoad.DEVICES)
			.stream()
			.mapToLong((id) -> node.get("/api/devices/" + id + "/state").as(DeviceState.class).counter())
			.sum()).isPositive().isEqualTo(acknowledged);
	}

	@Override
	public void close() {
		this.proxy.shutdownNow();
		this.web.close();
	}

}
