/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.records;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.ProcessState;
import io.processhub.RestartPolicy;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.StoredSpec;
import io.processhub.supervisor.persistence.Assignment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InstanceCheck}.
 */
class InstanceCheckTests {

	private static final String LOCAL = "n1";

	/**
	 * An instance and a record are each given as epoch, token and number of the replica,
	 * a record also with its node and whether it was given up.
	 */
	@ParameterizedTest
	@CsvSource(textBlock = """
			# instance, record,          result
			          ,                 , ABSENT
			          , 5 7 0 n2        , ABSENT
			          , 5 7 0 n1        , MISSING
			          , 5 7 0 n1 failed , ABSENT
			5 7 0     ,                 , STRAY
			5 7 0     , 5 7 0 n2        , STRAY
			5 7 0     , 5 7 0 n1        , CURRENT
			5 7 0     , 5 7 0 n1 failed , STRAY
			5 7 0     , 5 7 1 n1        , RENEWED
			5 7 0     , 6 7 0 n1        , RENEWED
			5 7 1     , 6 7 0 n1        , RENEWED
			5 7 0     , 6 8 0 n1        , REPLACED
			5 7 0     , 6 7 0 n1 failed , STRAY
			6 8 0     , 5 7 0 n1        , AHEAD
			6 8 0     , 5 7 0 n1 failed , AHEAD
			6 8 1     , 5 7 0 n1        , STRAY
			6 8 0     , 5 7 0 n2        , STRAY
			""")
	void instanceIsComparedWithItsRecord(@Nullable String instance, @Nullable String record, InstanceCheck expected) {
		assertThat(InstanceCheck.of(assignment(instance), record(record), LOCAL)).isEqualTo(expected);
	}

	private static @Nullable Assignment assignment(@Nullable String text) {
		if (text == null) {
			return null;
		}
		String[] parts = text.split(" ");
		return new Assignment(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Integer.parseInt(parts[2]));
	}

	private static @Nullable ProcessRecord record(@Nullable String text) {
		if (text == null) {
			return null;
		}
		String[] parts = text.split(" ");
		StoredSpec spec = new StoredSpec(ReplicaId.of("p", Integer.parseInt(parts[2])), "counter", null,
				RestartPolicy.PERMANENT, 1000, null, Map.of());
		return new ProcessRecord(spec, parts[3], 1, Long.parseLong(parts[0]), Long.parseLong(parts[0]),
				(parts.length > 4) ? ProcessState.FAILED : ProcessState.RUNNING, 0, Long.parseLong(parts[1]), null);
	}

}
