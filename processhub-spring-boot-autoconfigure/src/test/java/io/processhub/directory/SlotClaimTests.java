/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.directory.SlotOperation.Abandon;
import io.processhub.directory.SlotOperation.Claim;
import io.processhub.directory.SlotOperation.Remove;
import io.processhub.directory.SlotReply.Outcome;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the claim of a request that has already created a process in a {@link Slot}.
 */
class SlotClaimTests {

	private static final long TOKEN = 1;

	private final SlotFixture slot = new SlotFixture();

	@BeforeEach
	void start() {
		assertThat(claim(TOKEN).done()).isTrue();
	}

	@Test
	void claimOfARemovedProcessIsRefusedAndChangesNothing() {
		this.slot.apply(new Remove("a", 0));
		byte[] before = this.slot.toBytes();
		assertThat(claim(TOKEN).done()).isFalse();
		assertThat(this.slot.toBytes()).isEqualTo(before);
	}

	@Test
	void refusalReportsTheProcessOfALaterRequest() {
		this.slot.apply(new Remove("a", 0));
		assertThat(claim(2).done()).isTrue();
		assertThat(claim(TOKEN).present()).extracting(ProcessRecord::incarnation).isEqualTo(2L);
	}

	@Test
	void claimOfARemovedProcessDoesNotReplaceAFailedSuccessor() {
		this.slot.apply(new Remove("a", 0));
		claim(2);
		this.slot.fail("a");
		assertThat(claim(TOKEN).done()).isFalse();
		assertThat(this.slot.get("a").incarnation()).isEqualTo(2);
	}

	@Test
	void claimOfAnAbandonedProcessSucceeds() {
		this.slot.apply(new Abandon("a", this.slot.get("a").epoch()));
		assertThat(claim(TOKEN).done()).isTrue();
	}

	private Outcome claim(long token) {
		SlotCommand command = new SlotCommand.Change(0, "",
				List.of(new Claim(SlotFixture.spec("a", "type"), "n1", token)));
		return this.slot.execute(SlotCommand.fromBytes(command.toBytes())).outcomes().getFirst();
	}

}
