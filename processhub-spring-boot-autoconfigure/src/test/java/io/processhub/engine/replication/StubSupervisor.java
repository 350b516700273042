/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import org.mockito.Mockito;
import org.mockito.invocation.InvocationOnMock;

import io.processhub.StopReason;
import io.processhub.supervisor.ProcessStates;
import io.processhub.supervisor.ProcessSupervisor;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

/**
 * The supervisor of a {@link RegisterNode}, which has at most one instance.
 */
final class StubSupervisor {

	final ProcessSupervisor mock = mock(ProcessSupervisor.class, withSettings().stubOnly().defaultAnswer(this::answer));

	final List<String> requestedSnapshots = new ArrayList<>();

	private final ProcessStates states = mock(ProcessStates.class,
			withSettings().stubOnly().defaultAnswer(this::answer));

	final List<StopReason> stops = new ArrayList<>();

	ListInstance instance;

	boolean suspended;

	void close() {
		Stream.of(this.mock, this.states).forEach(Mockito.framework()::clearInlineMock);
	}

	private Object answer(InvocationOnMock call) {
		return switch (call.getMethod().getName()) {
			case "contains" -> this.instance != null;
			case "assignment" -> (this.instance != null) ? this.instance.assignment() : null;
			case "isSuspended" -> this.suspended;
			case "states" -> this.states;
			case "requestSnapshots" -> {
				this.requestedSnapshots.addAll(call.getArgument(0));
				yield null;
			}
			case "stopWithoutEntry" -> stop(call.<Boolean>getArgument(2) ? StopReason.FENCED : StopReason.STOPPED);
			case "stop" -> stop(call.getArgument(1));
			default -> throw new AssertionError("Unexpected call of " + call.getMethod());
		};
	}

	private CompletionStage<Void> stop(StopReason reason) {
		this.instance = null;
		this.stops.add(reason);
		return CompletableFuture.completedStage(null);
	}

}
