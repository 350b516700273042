/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TaskConnections}.
 */
class TaskConnectionsTests {

	@ParameterizedTest
	@CsvSource({ "1, 1, 0", "2, 1, 0", "3, 1, 1", "5, 3, 1", "10, 8, 1" })
	void tasksLeaveAConnectionToTheApplication(int poolSize, int forFirst, int forSecond) {
		TaskConnections share = new TaskConnections(() -> poolSize);
		assertThat(new BusyTask(share).permits).hasSize(forFirst);
		assertThat(new BusyTask(share).permits).hasSize(forSecond);
		assertThat(new BusyTask(share).permits).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "3, 1, 0", "4, 1, 1", "5, 2, 1", "10, 7, 1" })
	void busyKeyLeavesAConnectionOfTheShareToOtherKeys(int poolSize, int forKey, int forOtherKeys) {
		TaskConnections share = new TaskConnections(() -> poolSize);
		BusyTask task = new BusyTask(share, "busy");
		assertThat(task.permits).hasSize(forKey);
		assertThat(share.availableTo(task, "other")).isEqualTo(forOtherKeys);
		task.permits.remove(0).release();
		assertThat(task.permits).hasSize(forKey);
	}

	@Test
	void waitingTasksTakeTurns() {
		TaskConnections share = new TaskConnections(() -> 2);
		BusyTask first = new BusyTask(share);
		BusyTask second = new BusyTask(share);
		first.permits.remove(0).release();
		first.permits.remove(0).release();
		assertThat(first.permits).isEmpty();
		second.permits.remove(0).release();
		assertThat(first.permits).hasSize(1);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void poolThatIsTooSmallForTwoMethodsIsReportedOnce(CapturedOutput output) {
		TaskConnections share = new TaskConnections(() -> 2);
		new BusyTask(share);
		assertThat(output.getAll()).doesNotContain("maximum-pool-size");
		new BusyTask(share).onAvailable();
		assertThat(output.getAll()).containsOnlyOnce("maximum-pool-size");
	}

	@Test
	void permitThatWasNeverGrantedFreesNoConnection() {
		TaskConnections share = new TaskConnections(() -> 2);
		BusyTask task = new BusyTask(share);
		share.request(task, null).release();
		assertThat(task.permits).hasSize(1);
	}

	private static final class BusyTask implements TaskConnections.Borrower {

		private final List<TaskConnections.Permit> permits = new ArrayList<>();

		private final TaskConnections share;

		private final @Nullable String key;

		BusyTask(TaskConnections share) {
			this(share, null);
		}

		BusyTask(TaskConnections share, @Nullable String key) {
			this.share = share;
			this.key = key;
			onAvailable();
		}

		@Override
		public void onAvailable() {
			while (this.share.availableTo(this, this.key) > 0) {
				this.permits.add(this.share.request(this, this.key));
			}
		}

	}

}
