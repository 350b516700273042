/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.processhub.directory.StoredSpec;
import io.processhub.engine.support.HubContext;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Passes the starts for reminders and durable messages through the {@link WakeGate} of
 * their type, so that the backlog of one type delays no other.
 */
final class WakeGates {

	private final Map<String, WakeGate> byType = new HashMap<>();

	private final DemandCheck demand;

	WakeGates(HubContext context, ProcessSupervisor supervisor, StartErrors errors, DemandCheck demand) {
		this.demand = demand;
		context.types().forEach((name, type) -> {
			if (type.isStored()) {
				this.byType.put(name, new WakeGate(context, supervisor.woken(), supervisor.memory().budget(), errors));
			}
		});
	}

	/**
	 * Start the processes of a request, at once if a caller is waiting for them.
	 * @param start starts a portion of the request
	 * @return the outcomes by process id
	 */
	CompletionStage<Map<String, StartOutcome>> pace(ProcessStartRequest request,
			Function<ProcessStartRequest, CompletionStage<Map<String, StartOutcome>>> start) {
		if (!request.isWake()) {
			return start.apply(request);
		}
		Function<List<StoredSpec>, CompletionStage<Map<String, StartOutcome>>> startPortion = (specs) -> start
			.apply(request.withSpecs(specs))
			.whenComplete((outcomes, failure) -> deliverEarly(request, specs));
		Map<String, List<StoredSpec>> specsByType = request.specs()
			.stream()
			.collect(Collectors.groupingBy(StoredSpec::type, LinkedHashMap::new, Collectors.toList()));
		return StartOutcome.merge(specsByType.entrySet().stream().map((ofType) -> {
			WakeGate gate = this.byType.get(ofType.getKey());
			return (gate != null) ? gate.admit(ofType.getValue(), startPortion) : startPortion.apply(ofType.getValue());
		}).toList());
	}

	/**
	 * Deliver the messages of a portion, because the requesting node sends its
	 * notification only after the last portion.
	 */
	private void deliverEarly(ProcessStartRequest request, List<StoredSpec> portion) {
		if (request.forMessages() && portion.size() < request.size()) {
			this.demand.deliver().accept(portion.stream().map(StoredSpec::id).toList());
		}
	}

	/**
	 * Record that a process has started for a reminder or a durable message.
	 */
	void onStarted(StoredSpec spec) {
		WakeGate gate = this.byType.get(spec.type());
		if (gate != null) {
			gate.onStarted(spec.id());
		}
	}

}
