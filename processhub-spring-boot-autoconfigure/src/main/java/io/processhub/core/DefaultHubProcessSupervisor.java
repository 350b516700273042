/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.core;

import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import org.springframework.util.Assert;

import io.processhub.HubProcessSupervisor;
import io.processhub.SupervisedInstance;
import io.processhub.engine.HubEngine;
import io.processhub.supervisor.definition.ProcessType;

/**
 * The {@link HubProcessSupervisor} of an engine, which remains valid when the hub is
 * restarted.
 */
final class DefaultHubProcessSupervisor implements HubProcessSupervisor {

	private final HubEngine engine;

	DefaultHubProcessSupervisor(HubEngine engine) {
		this.engine = engine;
	}

	@Override
	public String hubId() {
		return this.engine.hubId();
	}

	@Override
	public Set<String> types() {
		return Collections
			.unmodifiableSet(new TreeSet<>(this.engine.types().stream().map(ProcessType::currentName).toList()));
	}

	@Override
	public Collection<SupervisedInstance> instances() {
		return this.engine.localInstances();
	}

	@Override
	public Optional<SupervisedInstance> instance(String id) {
		Assert.notNull(id, "'id' must not be null");
		return Optional.ofNullable(this.engine.localInstance(id));
	}

	@Override
	public Collection<SupervisedInstance> crashedInstances() {
		return this.engine.crashedInstances();
	}

	@Override
	public int size() {
		return this.engine.localSize();
	}

	@Override
	public CompletableFuture<Void> restart(String id) {
		Assert.notNull(id, "'id' must not be null");
		return this.engine.restart(id);
	}

}
