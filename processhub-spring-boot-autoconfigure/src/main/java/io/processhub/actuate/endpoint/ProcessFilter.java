/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessInfo;
import io.processhub.ProcessState;

/**
 * Criteria for selecting processes. A {@code null} criterion matches every process.
 *
 * @param prefix the prefix of the process id
 * @param tag the tag
 * @param type the process type
 * @param node the name or id of a node that hosts an instance
 * @param state the state of the active instance
 */
record ProcessFilter(@Nullable String prefix, @Nullable String tag, @Nullable String type, @Nullable String node,
		@Nullable ProcessState state) implements Predicate<ProcessInfo> {

	@Override
	public boolean test(ProcessInfo process) {
		return (this.prefix == null || process.id().startsWith(this.prefix))
				&& (this.tag == null || this.tag.equals(process.tag()))
				&& (this.type == null || this.type.equals(process.type()))
				&& (this.state == null || this.state == process.instance().state())
				&& (this.node == null || isOn(process, this.node));
	}

	private static boolean isOn(ProcessInfo process, String wanted) {
		return process.instances().stream().map((instance) -> instance.node()).anyMatch((node) -> is(node, wanted));
	}

	private static boolean is(HubNode node, String wanted) {
		return node.name().equals(wanted) || node.id().equals(wanted);
	}

}
