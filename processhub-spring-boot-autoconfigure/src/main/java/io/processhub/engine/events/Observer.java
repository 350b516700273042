/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.events;

import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.support.HubContext;
import io.processhub.observation.HandoverContext;
import io.processhub.observation.HubActivity;
import io.processhub.observation.HubObservation;
import io.processhub.observation.HubObservations;
import io.processhub.observation.MessageContext;
import io.processhub.observation.ObservationOutcome;
import io.processhub.observation.OperationContext;
import io.processhub.registry.Registry;
import io.processhub.supervisor.definition.TypeNames;
import io.processhub.supervisor.handler.MessageNames;

/**
 * Creates the Micrometer observations of messages, migrations and other operations. While
 * observations are disabled, no observation contexts are allocated.
 */
public final class Observer {

	private static final String UNKNOWN = "unknown";

	private final HubContext context;

	private final Registry registry;

	private final HubObservations observations;

	public Observer(HubContext context, Registry registry, HubObservations observations) {
		this.context = context;
		this.registry = registry;
		this.observations = observations;
	}

	public HubObservation message(HubActivity activity, String id, Object message) {
		if (!this.observations.isActive()) {
			return HubObservation.NONE;
		}
		ProcessRecord record = this.registry.get(id);
		String type = (record != null) ? TypeNames.currentOf(record.spec().type(), this.context.types()) : UNKNOWN;
		return this.observations
			.message(new MessageContext(this.context.hubId(), activity, type, id, MessageNames.of(message)));
	}

	public HubObservation operation(HubActivity activity, Supplier<? extends Collection<String>> ids,
			@Nullable HubNode target) {
		return this.observations.isActive() ? this.observations.operation(new OperationContext(this.context.hubId(),
				activity, ids.get(), (target != null) ? target.name() : null)) : HubObservation.NONE;
	}

	/**
	 * End the observation of an operation on several processes.
	 */
	public static void end(HubObservation observation, int size, @Nullable Map<String, ?> failures,
			@Nullable Throwable failure) {
		if (failures == null) {
			observation.end(failure);
		}
		else {
			observation.end(ObservationOutcome.of(size - failures.size(), failures.size()), null);
		}
	}

	public HubObservation handover(Collection<ProcessRecord> records, Map<String, String> trace) {
		return this.observations.isActive() ? this.observations.handover(
				new HandoverContext(this.context.hubId(), records.stream().map(ProcessRecord::process).toList(), trace))
				: HubObservation.NONE;
	}

}
