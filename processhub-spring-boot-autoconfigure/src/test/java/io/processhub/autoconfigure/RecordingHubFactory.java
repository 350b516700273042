/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEngineFactory;
import io.processhub.engine.HubEngineSettings;
import io.processhub.engine.HubEngineStrategies;
import io.processhub.hook.HookDispatcher;
import io.processhub.hook.HookOperations;
import io.processhub.supervisor.definition.ProcessType;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Makes hubs that run nothing, and keeps what it was given.
 */
public final class RecordingHubFactory implements HubEngineFactory {

	public final Map<String, FakeHub> hubs = new LinkedHashMap<>();

	final List<String> events = new ArrayList<>();

	@Override
	public HubEngine create(HubEngineSettings settings, HubEngineStrategies strategies,
			Map<String, ProcessType> types) {
		String id = settings.hubId();
		HookDispatcher hooks = mock(HookDispatcher.class);
		HubEngine engine = mock(HubEngine.class);
		given(engine.hubId()).willReturn(id);
		given(engine.hooks()).willReturn(hooks);
		given(engine.start(anyBoolean())).willAnswer((call) -> record("start " + id));
		given(engine.stepAside(any())).willReturn(CompletableFuture.completedStage(null));
		given(engine.stop(any())).willAnswer((call) -> record("stop " + id));
		this.hubs.put(id, new FakeHub(settings, strategies, types, hooks));
		return engine;
	}

	private CompletionStage<Void> record(String event) {
		this.events.add(event);
		return CompletableFuture.completedStage(null);
	}

	public record FakeHub(HubEngineSettings settings, HubEngineStrategies strategies, Map<String, ProcessType> types,
			HookOperations hooks) {

	}

}
