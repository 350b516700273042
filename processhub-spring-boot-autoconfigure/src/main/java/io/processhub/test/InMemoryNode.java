/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import org.jspecify.annotations.Nullable;

import org.springframework.test.util.AopTestUtils;
import org.springframework.util.Assert;

import io.processhub.HubNode;
import io.processhub.ProcessInfo;
import io.processhub.cluster.local.InMemoryMember;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.engine.HubEngine;

/**
 * A node of a hub under test, which consists of a cluster member and the engine that runs
 * on it.
 */
record InMemoryNode(InMemoryMember member, HubEngine engine) {

	String name() {
		return this.member.address(this.member.local());
	}

	ProcessHubTemplate template() {
		return new ProcessHubTemplate(this.engine);
	}

	boolean is(HubNode node) {
		return this.engine.isAlive() && this.engine.localNode().equals(node);
	}

	/**
	 * Return the instance of a process, unwrapping any AOP proxies.
	 */
	<T> T process(String id, Class<T> type) {
		return unwrap(id, this.engine.instance(id), type);
	}

	<T> T unwrap(String id, @Nullable Object instance, Class<T> type) {
		if (instance == null) {
			throw new IllegalStateException(missing(id));
		}
		Object target = AopTestUtils.getUltimateTargetObject(instance);
		Assert.isInstanceOf(type, target, () -> "Process '%s' of hub '%s'".formatted(id, this.engine.hubId()));
		return type.cast(target);
	}

	private String missing(String id) {
		ProcessInfo process = this.engine.lookup(id);
		if (process == null) {
			return "There is no process '%s' in hub '%s'. Its processes are %s.".formatted(id, this.engine.hubId(),
					this.engine.processes().stream().map(ProcessInfo::id).toList());
		}
		return "Process '%s' of hub '%s' is not up on node '%s': it is %s on node '%s', and may be between a crash and the "
			.formatted(id, this.engine.hubId(), name(), process.instance().state(), process.node().name()) + "restart.";
	}

}
