/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.kubernetes;

import java.net.URI;

/**
 * A kind of addresses, with the ranges that a cluster has of it.
 */
public enum Family {

	IPV4("10.96.0.", "10.244.0.", "10.245.0.", 24),

	IPV6("fd00:96::", "fd00:244::", "fd00:245::", 112);

	private final String services;

	private final String pods;

	private final String silentPods;

	private final int bits;

	Family(String services, String pods, String silentPods, int bits) {
		this.services = services;
		this.pods = pods;
		this.silentPods = silentPods;
		this.bits = bits;
	}

	String serviceRange() {
		return range(this.services + 0);
	}

	String api() {
		return this.services + 1;
	}

	String dns() {
		return this.services + 10;
	}

	public String gateway() {
		return pod(1);
	}

	String pod(int number) {
		return this.pods + number;
	}

	/**
	 * Return an address where nothing answers, not even with a refusal.
	 */
	String silentPod(int number) {
		return this.silentPods + number;
	}

	String range(String address) {
		return address + "/" + this.bits;
	}

	static URI uri(String scheme, String address, int port) {
		return URI.create("%s://%s:%d".formatted(scheme, address.contains(":") ? "[" + address + "]" : address, port));
	}

}
