/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.ProcessError.Reason;
import io.processhub.StartResult.Status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link StartResult}.
 */
class StartResultTests {

	@ParameterizedTest
	@CsvSource({ "ALREADY_STARTED, ProcessAlreadyStartedException", "NOT_FOUND, ProcessNotFoundException",
			"UNKNOWN_TYPE, UnknownProcessTypeException", "START_FAILED, ProcessStartException",
			"UNAVAILABLE, ProcessUnavailableException", "TIMEOUT, ProcessUnavailableException",
			"PARTITIONED, HubPartitionedException", "NODE_ABSENT, ProcessUnavailableException" })
	void accessorsThrowTheErrorIfNothingWasStarted(Reason reason, String exception) {
		StartResult result = failed(reason);
		for (Runnable accessor : List.<Runnable>of(result::first, result::node, result::reference, result::orThrow)) {
			assertThatExceptionOfType(ProcessHubException.class).isThrownBy(accessor::run).satisfies((failure) -> {
				assertThat(failure.getClass().getSimpleName()).isEqualTo(exception);
				assertThat(failure).hasMessageContaining("What to do");
				assertThat(failure.getHub()).isEqualTo("orders");
				assertThat(failure.getProcessId()).isEqualTo("p0");
			});
		}
	}

	@Test
	void errorsAreOneException() {
		assertThat(failed(Reason.NOT_FOUND, Reason.TIMEOUT, Reason.TIMEOUT).failure()).get()
			.isInstanceOf(ProcessNotFoundException.class)
			.hasToString("io.processhub.ProcessNotFoundException: What to do (and 2 more failed)");
	}

	@Test
	void resultWithoutErrorsIsItself() {
		StartResult started = new StartResult("orders", Status.STARTED, Map.of(), List.of(), false, Set.of());
		assertThat(started.orThrow()).isSameAs(started);
		assertThat(started.failure()).isEmpty();
		assertThatExceptionOfType(NoSuchElementException.class).isThrownBy(started::first);
	}

	private static StartResult failed(Reason... reasons) {
		return new StartResult("orders", Status.FAILED, Map.of(),
				Arrays.stream(reasons).map((reason) -> new ProcessError("p0", null, reason, "What to do")).toList(),
				false, Set.of());
	}

}
