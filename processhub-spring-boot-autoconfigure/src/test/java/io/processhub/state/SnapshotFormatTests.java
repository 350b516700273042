/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.processhub.store.StateSave;
import io.processhub.store.StoredState;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SnapshotFormat}. The hexadecimal bytes were written by the release
 * {@code 96ec812d}.
 */
class SnapshotFormatTests {

	private static final byte[] JSON = "{\"a\":1}".getBytes(StandardCharsets.UTF_8);

	private static final EncodedState FIRST = new EncodedState(EncodedState.Encoding.JSON, 1, JSON);

	private static final EncodedState THIRD = new EncodedState(EncodedState.Encoding.JSON, 3, JSON);

	private static final Reminders REMINDERS = Reminders.NONE.with("r",
			new Reminder(5, 0, null, null, -1, null, new byte[] { 1 }, -1, 5, 0, Map.of()));

	private static final Snapshot COMPLETE = Snapshot.of(THIRD, calls(), REMINDERS);

	@Test
	void emptySnapshotHasNoBytes() {
		assertThat(SnapshotFormat.write(Snapshot.EMPTY)).isNull();
		assertThat(SnapshotFormat.read(null)).isEqualTo(Snapshot.EMPTY);
	}

	@Test
	void stateOfTheFirstVersionIsItsValue() {
		assertFormat(Snapshot.of(FIRST, Reminders.NONE), HexFormat.of().formatHex(JSON));
	}

	@Test
	void stateOfALaterVersion() {
		assertFormat(Snapshot.of(THIRD, Reminders.NONE), "b203077b2261223a317d");
	}

	@Test
	void stateWithCalls() {
		assertFormat(Snapshot.of(FIRST, calls(), Reminders.NONE), "b10a0107010201020000000001077b2261223a317d");
	}

	@Test
	void remindersWithoutState() {
		assertFormat(Snapshot.of(null, REMINDERS),
				"b12400000001017205000000ffffffffffffffffff0100010101ffffffffffffffffff01050000");
	}

	@Test
	void stateWithCallsAndReminders() {
		assertFormat(COMPLETE, "b12b0107010201020000000001017205000000ffffffffffffffffff0100010101ffffffffffffff"
				+ "ffff010500010ab203077b2261223a317d");
	}

	@Test
	void workFollowsAllSectionsOfTheReminders() {
		assertFormat(Snapshot.EMPTY.withWork(WorkStatus.NONE), "b1070000000000000000");
		assertFormat(Snapshot.EMPTY.withWork(WorkStatus.PRESENT), "b1070000000000000100");
		Snapshot read = SnapshotFormat.read(SnapshotFormat.write(COMPLETE.withWork(WorkStatus.PRESENT)));
		assertThat(read).usingRecursiveComparison().isEqualTo(COMPLETE.withWork(WorkStatus.PRESENT));
	}

	@Test
	void jsonOfANodeThatDoesNotStoreTheTypeIsMarked() {
		Snapshot snapshot = Snapshot.of(new EncodedState(EncodedState.Encoding.UNSTORED_JSON, 1, JSON), Reminders.NONE);
		byte[] bytes = SnapshotFormat.write(snapshot);
		assertThat(bytes).asString(StandardCharsets.UTF_8).isEqualTo(" {\"a\":1}");
		assertThat(SnapshotFormat.read(bytes).state()).isEqualTo(FIRST)
			.extracting(EncodedState::encoding)
			.isEqualTo(EncodedState.Encoding.UNSTORED_JSON);
	}

	@Test
	void snapshotThatTheStoreHas() {
		Snapshot snapshot = Snapshot.of(FIRST, Reminders.NONE);
		byte[] bytes = SnapshotFormat.writeAsStored(snapshot);
		assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("b102000001077b2261223a317d01");
		assertThat(SnapshotFormat.isStored(bytes)).isTrue();
		assertThat(SnapshotFormat.read(bytes)).isEqualTo(snapshot);
		assertThat(SnapshotFormat.isStored(SnapshotFormat.write(COMPLETE))).isFalse();
	}

	@Test
	void outageCopy() {
		byte[] bytes = SnapshotFormat.writeOutageCopy(COMPLETE, 4, 9, 7);
		assertThat(HexFormat.of().formatHex(bytes))
			.isEqualTo("b304090139b12b0107010201020000000001017205000000ffffffffffff"
					+ "ffffff0100010101ffffffffffffffffff010500010ab203077b2261223a317d07");
		assertThat(SnapshotFormat.readOutageCopy("p", bytes)).usingRecursiveComparison()
			.isEqualTo(new StateSave("p", 4, 9, SnapshotFormat.toColumns(COMPLETE), 7));
		assertThat(SnapshotFormat.readOutageCopy("p", SnapshotFormat.write(COMPLETE))).isNull();
	}

	@Test
	void valueThatBeginsWithAControlCharacterIsBinary() {
		assertThat(SnapshotFormat.encodingOf(new byte[] { 1, '{' })).isEqualTo(EncodedState.Encoding.BINARY);
		assertThat(SnapshotFormat.encodingOf(JSON)).isEqualTo(EncodedState.Encoding.JSON);
	}

	private static void assertFormat(Snapshot snapshot, String hex) {
		byte[] bytes = HexFormat.of().parseHex(hex);
		StoredState columns = SnapshotFormat.toColumns(snapshot);
		assertThat(SnapshotFormat.write(snapshot)).isEqualTo(bytes);
		assertThat(SnapshotFormat.write(columns)).isEqualTo(bytes);
		assertThat(SnapshotFormat.read(bytes)).usingRecursiveComparison().isEqualTo(snapshot);
		assertThat(SnapshotFormat.fromColumns(columns)).usingRecursiveComparison().isEqualTo(snapshot);
	}

	private static CallDeduplicationTable calls() {
		CallDeduplicationTable calls = new CallDeduplicationTable();
		calls.add(7, CallDeduplicationTable.RecordedReply.of(new byte[] { 1, 2 }), 0);
		return calls;
	}

}
