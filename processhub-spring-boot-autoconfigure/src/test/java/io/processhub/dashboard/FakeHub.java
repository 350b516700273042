/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.HubEvent;
import io.processhub.HubNode;
import io.processhub.ProcessInfo;
import io.processhub.ProcessInstance;
import io.processhub.ProcessRole;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.RestartPolicy;
import io.processhub.StateProblems;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.core.ProcessHubs;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * A hub whose registry a test fills.
 */
final class FakeHub {

	static final HubNode ONE = new HubNode("1", "node-1");

	static final HubNode TWO = new HubNode("2", "node-2");

	final List<HubNode> nodes = new CopyOnWriteArrayList<>(List.of(ONE, TWO));

	final Map<String, ProcessInfo> processes = new ConcurrentHashMap<>();

	final List<HubEvent> history = new CopyOnWriteArrayList<>();

	final ProcessHubTemplate operations = mock(ProcessHubTemplate.class);

	final ProcessHubs hubs = mock(ProcessHubs.class);

	FakeHub() {
		given(this.hubs.ids()).willReturn(Set.of("orders"));
		given(this.hubs.get("orders")).willReturn(this.operations);
		given(this.hubs.primary()).willReturn(this.operations);
		given(this.operations.hubId()).willReturn("orders");
		given(this.operations.isAlive()).willReturn(true);
		given(this.operations.localNode()).willReturn(ONE);
		given(this.operations.stateProblems()).willReturn(StateProblems.NONE);
		given(this.operations.nodes()).willReturn(this.nodes);
		given(this.operations.takesProcesses(any())).willReturn(true);
		willAnswer((invocation) -> {
			this.processes.values().forEach(invocation.<Consumer<ProcessInfo>>getArgument(0));
			return null;
		}).given(this.operations).forEach(any());
		given(this.operations.history()).willReturn(this.history);
		given(this.operations.history(anyString())).willReturn(this.history);
		given(this.operations.stateInfo(anyString())).willReturn(CompletableFuture.completedFuture(Optional.empty()));
		given(this.operations.lookup(anyString()))
			.willAnswer((invocation) -> Optional.ofNullable(this.processes.get(invocation.<String>getArgument(0))));
	}

	void run(HubNode node, String... ids) {
		for (String id : ids) {
			put(id, new ProcessInstance(node, ProcessRole.ACTIVE, 7, ProcessState.RUNNING, 0));
		}
	}

	void put(String id, ProcessInstance... instances) {
		this.processes.put(id, new FakeProcess(id, Map.of(), List.of(instances), ProcessSpec.of(id, "device")));
	}

	/**
	 * A process of the hub.
	 */
	record FakeProcess(String id, Map<String, String> metadata, List<ProcessInstance> instances,
			ProcessSpec spec) implements ProcessInfo {

		@Override
		public String type() {
			return this.spec.type();
		}

		@Override
		public @Nullable String tag() {
			return this.spec.tag();
		}

		@Override
		public RestartPolicy restart() {
			return (this.spec.restart() != null) ? this.spec.restart() : RestartPolicy.PERMANENT;
		}

		@Override
		public Duration shutdownTimeout() {
			return (this.spec.shutdownTimeout() != null) ? this.spec.shutdownTimeout() : Duration.ofSeconds(60);
		}

	}

}
