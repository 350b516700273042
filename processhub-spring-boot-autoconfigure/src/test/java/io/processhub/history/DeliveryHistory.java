/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.history.Violation.Kind;

/**
 * Requests that schedule a delivery, such as a reminder or a durable message, and the
 * check that each scheduled delivery happens exactly once. Thread-safe.
 */
final class DeliveryHistory {

	private final Map<Long, Operation> requests = new LinkedHashMap<>();

	synchronized void request(long number, Operation operation) {
		this.requests.put(number, operation);
	}

	/**
	 * Check the history.
	 * @param scheduled the numbers that the processes have recorded when they scheduled a
	 * delivery
	 * @param delivered the numbers that they have recorded on delivery, not read later
	 * than the scheduled ones
	 * @return the violations
	 */
	synchronized List<Violation> check(List<Long> scheduled, List<Long> delivered) {
		Map<Long, Integer> schedulings = count(scheduled);
		Map<Long, Integer> deliveries = count(delivered);
		List<Violation> violations = new ArrayList<>();
		Stream.concat(scheduled.stream(), delivered.stream())
			.filter((number) -> !this.requests.containsKey(number))
			.distinct()
			.forEach((number) -> violations.add(new Violation(Kind.UNEXPECTED, number + " was never requested")));
		this.requests.forEach((number, operation) -> {
			int timesScheduled = schedulings.getOrDefault(number, 0);
			int timesDelivered = deliveries.getOrDefault(number, 0);
			Kind kind = violation(operation, timesScheduled, timesDelivered);
			if (kind != null) {
				violations.add(new Violation(kind, "%s was scheduled %d and delivered %d times".formatted(operation,
						timesScheduled, timesDelivered)));
			}
		});
		return violations;
	}

	private static @Nullable Kind violation(Operation operation, int scheduled, int delivered) {
		if (scheduled > 1 || delivered > 1) {
			return Kind.DUPLICATED;
		}
		if (scheduled == 0 && (operation.isDurable() || delivered > 0)) {
			return Kind.LOST;
		}
		return (delivered < scheduled) ? Kind.OVERDUE : null;
	}

	private static Map<Long, Integer> count(List<Long> numbers) {
		return numbers.stream().collect(Collectors.toMap(Function.identity(), (number) -> 1, Integer::sum));
	}

}
