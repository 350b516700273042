/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.directory.SlotOperation.MarkRemoved;
import io.processhub.directory.SlotOperation.Remove;
import io.processhub.wire.WireException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a {@link Slot} recognizes the processes that were removed, and no others.
 */
class SlotTombstonesTests {

	private final SlotFixture slot = new SlotFixture();

	@Test
	void stopDoesNotAffectAnIdOfTheSameBatchWithTheSameHashCode() {
		assertThat("Aa").hasSameHashCodeAs("BB");
		this.slot.start("Aa", "n1", 7);
		this.slot.start("BB", "n1", 7);
		SlotFixture other = this.slot.copy();
		other.apply(new Remove("Aa", 0));
		this.slot.merge(other.copy());
		assertThat(this.slot.ids()).containsExactly("BB");
		assertThat(this.slot.isRemoved("BB", 7)).isFalse();
		this.slot.apply(new Remove("BB", 0));
		assertThat(List.of("Aa", "BB")).allMatch((id) -> this.slot.copy().isRemoved(id, 7));
	}

	@Test
	void slotWithFewerChecksumsThanTombstonesIsRejected() {
		// An empty slot with the digest of one tombstone, no checkpoints and no checksums
		byte[] bytes = HexFormat.of().parseHex("0000000191d098ade8bcc9808f010000");
		assertThatExceptionOfType(WireException.class).isThrownBy(() -> new SlotFixture(bytes))
			.withMessageContaining("checksums");
	}

	@ParameterizedTest
	@CsvSource({ "1, 0", "0, 1", "400, 112", "112, 400", "511, 1" })
	void mergeOfFullSlotsKeepsTheRemovalsDuringThePartition(int here, int there) {
		remove(this.slot, "before", SlotTombstones.CAPACITY);
		SlotFixture other = this.slot.copy();
		remove(this.slot, "here", here);
		remove(other, "there", there);
		this.slot.merge(other);
		assertThat(removed("here")).hasSize(here);
		assertThat(removed("there")).hasSize(there);
		assertThat(removed("before")).isEqualTo(incarnationsFrom(here + there));
	}

	@Test
	void mergeOfFullSlotsWithoutCommonHistoryKeepsTheNewestHalfOfEach() {
		SlotFixture other = new SlotFixture();
		remove(this.slot, "here", SlotTombstones.CAPACITY);
		remove(other, "there", SlotTombstones.CAPACITY);
		this.slot.merge(other);
		assertThat(removed("here")).isEqualTo(incarnationsFrom(SlotTombstones.CAPACITY / 2))
			.isEqualTo(removed("there"));
	}

	@Test
	void restartOfAFailedProcessDoesNotCountAsItsRemoval() {
		this.slot.start("a", "n1", 1);
		this.slot.fail("a");
		SlotFixture other = this.slot.copy();
		other.start("a", "n2", 2);
		this.slot.merge(other);
		assertThat(this.slot.get("a").incarnation()).isEqualTo(2);
		assertThat(this.slot.isRemoved("a", 1)).isFalse();
	}

	private List<Long> removed(String id) {
		return incarnationsFrom(0).stream().filter((incarnation) -> this.slot.isRemoved(id, incarnation)).toList();
	}

	private static List<Long> incarnationsFrom(int first) {
		return LongStream.range(first, SlotTombstones.CAPACITY).boxed().toList();
	}

	private static void remove(SlotFixture slot, String id, int incarnations) {
		LongStream.range(0, incarnations).forEach((incarnation) -> slot.apply(new MarkRemoved(id, incarnation)));
	}

}
