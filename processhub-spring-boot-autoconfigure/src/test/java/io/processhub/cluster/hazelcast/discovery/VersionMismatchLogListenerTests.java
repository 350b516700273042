/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.util.logging.Level;
import java.util.logging.LogRecord;

import com.hazelcast.cluster.Member;
import com.hazelcast.logging.LogEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link VersionMismatchLogListener}, with what Hazelcast logs.
 */
@ExtendWith(OutputCaptureExtension.class)
class VersionMismatchLogListenerTests {

	private final VersionMismatchLogListener versions = new VersionMismatchLogListener("orders");

	@Test
	void otherClusterIsWarnedOfOnce(CapturedOutput output) {
		log("Join check from [10.0.0.7]:5701 failed validation due to incompatible version,remote cluster version is 5.5, "
				+ "this cluster is 5.7");
		log("Join check from [10.0.0.7]:5701 failed validation due to incompatible version,remote cluster version is 5.5, "
				+ "this cluster is 5.7");
		assertThat(output)
			.containsOnlyOnce("two clusters 'orders': the one at [10.0.0.7]:5701 has Hazelcast 5.5 and this one 5.7, ");
	}

	@Test
	void restIsLeftToHazelcast(CapturedOutput output) {
		log("Ignoring join check from [10.0.0.7]:5701, because this node is not master...");
		log(null);
		// Others may log, too
		assertThat(output).doesNotContain("VersionMismatchLogListener", "10.0.0.7");
	}

	private void log(String message) {
		this.versions.log(new LogEvent(new LogRecord(Level.INFO, message), mock(Member.class)));
	}

}
