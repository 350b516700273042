/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.HexFormat;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.processhub.state.CallDeduplicationTable.RecordedReply;
import io.processhub.store.StoredState;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallDeduplicationTable}.
 */
class CallDeduplicationTableTests {

	private static final long CALLER = 1L << 50;

	private static final long OTHER_CALLER = 1L << 51;

	private final CallDeduplicationTable calls = new CallDeduplicationTable();

	@Test
	void settledCallsTakeLittleRoom() {
		add(OTHER_CALLER);
		for (int i = 0; i < 60; i++) {
			this.calls.dropRepliesBelow(CALLER + i, CALLER + i);
			add(CALLER + i);
		}
		byte @Nullable [] bytes = this.calls.toBytes();
		assertThat(bytes).hasSizeBetween(2000, 2200);
		CallDeduplicationTable read = read(bytes).deduplicationTable();
		assertThat(read.find(CALLER + 59, false)).isNotNull().extracting(RecordedReply::value).isNotNull();
		assertThat(read.find(OTHER_CALLER, false)).isNotNull().extracting(RecordedReply::value).isNotNull();
		assertThat(read.find(CALLER + 58, false)).isNotNull().extracting(RecordedReply::value).isNull();
		assertThat(read.find(CALLER + 60, false)).isNull();
	}

	@Test
	void callsOfTheFirstFormatAreRead() {
		byte[] stored = HexFormat.of().parseHex("01808080808080800201020a0b000000");
		assertThat(read(stored).deduplicationTable().find(CALLER, false)).isNotNull()
			.extracting(RecordedReply::value)
			.isEqualTo(new byte[] { 10, 11 });
	}

	@Test
	void newestMergesAreKeptWhenCallsAreEvicted() {
		LongStream.rangeClosed(1, 17).forEach((i) -> this.calls.addMerge(-i));
		LongStream.rangeClosed(1, 200).forEach((i) -> add(CALLER * i));
		CallDeduplicationTable read = read(this.calls.toBytes()).deduplicationTable();
		assertThat(LongStream.rangeClosed(-17, -2)).noneMatch(read::addMerge);
		assertThat(read.addMerge(-1)).isTrue();
	}

	@Test
	void mergeIsWrittenAmongTheEvictedIds() {
		byte[] bytes = HexFormat.of().parseHex("0001ffffffffffffffffff0100");
		this.calls.addMerge(-1);
		assertThat(this.calls.toBytes()).isEqualTo(bytes);
		assertThat(read(bytes).deduplicationTable().addMerge(-1)).isFalse();
	}

	private void add(long id) {
		this.calls.add(id, RecordedReply.of(new byte[1000]), 0);
	}

	@Test
	void repeatedCallThatMayBeForgottenIsNotHandledAgain() {
		CallDeduplicationTable calls = new CallDeduplicationTable();
		IntStream.rangeClosed(1, CallDeduplicationTable.CAPACITY + 1)
			.forEach((id) -> calls.add(id, CallDeduplicationTable.RecordedReply.of(new byte[1]), 0));
		assertThat(calls.find(1, true)).isEqualTo(CallDeduplicationTable.RecordedReply.EVICTED);
		assertThat(calls.find(1, false)).isNull();
		assertThat(calls.find(2, true)).isNotNull();
		assertThat(calls.find(1000, true)).isNull();
		assertThat(calls.find((1L << 40) + 1, true)).isNull();
	}

	@Test
	void evictedCallIsRecognizedUntilCallsOfSixtyFourOtherNodesAreEvicted() {
		add(CALLER);
		LongStream.rangeClosed(1, 63).forEach((node) -> add(OTHER_CALLER + (node << 40)));
		LongStream.rangeClosed(1, 200).forEach((call) -> add(OTHER_CALLER + (1L << 40) + call));
		assertThat(read(this.calls.toBytes()).deduplicationTable().find(CALLER, true)).isEqualTo(RecordedReply.EVICTED);
		LongStream.rangeClosed(0, CallDeduplicationTable.CAPACITY)
			.forEach((call) -> add(OTHER_CALLER + (64L << 40) + call));
		assertThat(this.calls.find(CALLER, true)).isNull();
	}

	private static Snapshot read(byte @Nullable [] book) {
		return SnapshotFormat.fromColumns(new StoredState(1, null, book));
	}

}
