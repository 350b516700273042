/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A bridge, with a network namespace for each pod. The addresses of the API and of DNS
 * are on the loopback interface of the test. No address is given out twice.
 */
final class PodNetwork implements AutoCloseable {

	private final Host host;

	private final List<Family> families;

	private final AtomicInteger pods = new AtomicInteger(1);

	private final AtomicInteger silentPods = new AtomicInteger();

	/**
	 * Set up a network.
	 * @param families the kinds of addresses that pods have, the primary one first
	 */
	PodNetwork(Host host, List<Family> families) {
		this.host = host;
		this.families = families;
		// A bridge would change its hardware address as pods come and go
		host.run("ip link add name pods address 02:00:00:00:00:01 up type bridge");
		families.forEach((family) -> host.run(address(family.range(family.gateway()), "pods")));
		host.run(address(primary().api(), "lo") + "; " + address(primary().dns(), "lo"));
	}

	private static String address(String address, String device) {
		return "ip address replace %s dev %s%s".formatted(address, device, address.contains(":") ? " nodad" : "");
	}

	Family primary() {
		return this.families.get(0);
	}

	/**
	 * Return the addresses of a pod that runs nothing.
	 */
	List<String> silentAddresses() {
		int number = this.silentPods.incrementAndGet();
		return this.families.stream().map((family) -> family.silentPod(number)).toList();
	}

	/**
	 * Add the network of a pod.
	 */
	Link connect() {
		int number = this.pods.incrementAndGet();
		Link link = new Link(this.host, "pod" + number,
				this.families.stream().map((family) -> family.pod(number)).toList());
		this.host.run("""
				ip netns add %1$s
				ip link add name %1$s master pods up type veth peer name eth0 netns %1$s
				%2$s sh -ec 'ip link set lo up; ip link set eth0 up'""".formatted(link.name(), link.enter()));
		this.families.forEach((family) -> this.host.run("%1$s %2$s; %1$s ip route add default via %3$s"
			.formatted(link.enter(), address(family.range(family.pod(number)), "eth0"), family.gateway())));
		return link;
	}

	@Override
	public void close() {
		this.host.run("ip link delete pods");
	}

	/**
	 * The network of a pod.
	 *
	 * @param host where it is
	 * @param name the name of the namespace, and of the port of the bridge
	 * @param addresses the addresses, the primary one first
	 */
	record Link(Host host, String name, List<String> addresses) {

		/**
		 * Return what runs the command that follows it in this network.
		 */
		String enter() {
			return "nsenter --net=/run/netns/" + this.name;
		}

		void plug(boolean in) {
			this.host.run("ip link set %s %s".formatted(this.name, in ? "master pods" : "nomaster"));
		}

		void remove() {
			this.host.run("ip link delete %1$s; ip netns delete %1$s".formatted(this.name));
		}

	}

}
