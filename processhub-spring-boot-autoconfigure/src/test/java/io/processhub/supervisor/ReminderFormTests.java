/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.StoredState;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that reminders can be read which earlier versions have stored.
 */
class ReminderFormTests {

	private static final byte[] STORED = HexFormat.of()
		.parseHex("010701020102000000000207696e766f696365b8e8cda6aa3400010b30203020392031202a202a010d4575726f70652f42"
				+ "65726c696ee0d40301106a6176612e6c616e672e537472696e67062273656e6422057265747279a0f0cda6aa34b0ea01"
				+ "0000ffffffffffffffffff01010e6a6176612e6c616e672e4c6f6e670135");

	/**
	 * With what became of a reminder whose handler has thrown an exception.
	 */
	private static final byte[] SECOND = HexFormat.of()
		.parseHex("0000000107696e766f696365b8e8cda6aa34000000ffffffffffffffffff0101106a6176612e6c616e672e537472696e"
				+ "67062273656e642201e0d40380dacaa6aa3403");

	@Test
	void firstFormOpens() {
		Reminders reminders = read(STORED).reminders();
		assertThat(reminders.byName()).containsOnlyKeys("invoice", "retry");
		Reminder invoice = reminders.get("invoice");
		assertThat(invoice).isNotNull()
			.returns(1_798_061_651_000L, Reminder::due)
			.returns("0 0 9 1 * *", Reminder::cron)
			.returns("Europe/Berlin", Reminder::zone)
			.returns(60_000L, Reminder::maxLateness)
			.returns("java.lang.String", Reminder::messageClass)
			.returns("\"send\"", (reminder) -> new String(reminder.message(), StandardCharsets.UTF_8));
		assertThat(reminders.get("retry")).isNotNull()
			.returns(30_000L, Reminder::period)
			.returns(null, Reminder::cron)
			.returns(-1L, Reminder::maxLateness);
		assertThat(read(STORED).deduplicationTable().find(7, false)).isNotNull();
	}

	@Test
	void secondFormOpens() {
		Reminder invoice = read(SECOND).reminders().get("invoice");
		assertThat(invoice).isNotNull()
			.returns(1_798_061_651_000L, Reminder::due)
			.returns(1_798_061_600_000L, Reminder::planned)
			.returns(60_000L, Reminder::delay)
			.returns(3, Reminder::failures);
	}

	@Test
	void bookWithoutRemindersOpens() {
		assertThat(read(HexFormat.of().parseHex("01070102010200000000")).reminders().isEmpty()).isTrue();
		assertThat(read(null).reminders().isEmpty()).isTrue();
	}

	private static Snapshot read(byte @Nullable [] book) {
		return SnapshotFormat.fromColumns(new StoredState(1, null, book));
	}

}
