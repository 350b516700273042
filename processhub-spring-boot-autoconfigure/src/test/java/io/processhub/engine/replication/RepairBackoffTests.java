/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RepairBackoff}.
 */
class RepairBackoffTests {

	private static final String ID = "cart-1";

	private static final long DELAY = RepairBackoff.INITIAL_DELAY.toNanos();

	private final AtomicLong now = new AtomicLong(1000);

	private final RegisterTable table = new RegisterTable(0, (type) -> true);

	private final RepairBackoff backoff = new RepairBackoff(this.table, this.now::get);

	@Test
	void deletedRegisterDefersNoRepair() {
		this.backoff.repairStarted(ID);
		assertThat(this.backoff.defers(ID)).isFalse();
	}

	@Test
	void eachAcquisitionDefersTheRepairUntilItsHoldersArePublished() {
		for (long term = 1; term <= 2; term++) {
			promise(term);
			assertThat(this.backoff.defers(ID)).isTrue();
			this.table.learn(ID, new HolderSet(term, "cart", List.of("a"), List.of(1L), 1));
			assertThat(this.backoff.defers(ID)).isFalse();
			this.now.addAndGet(DELAY);
		}
	}

	@Test
	void acquisitionsThatNeverCompleteDeferTheRepairOnlyForTheDelay() {
		promise(1);
		assertThat(this.backoff.defers(ID)).isTrue();
		this.now.addAndGet(DELAY - 1);
		promise(2);
		this.backoff.retain(List.of(ID));
		assertThat(this.backoff.defers(ID)).isTrue();
		this.now.incrementAndGet();
		assertThat(this.backoff.defers(ID)).isFalse();
	}

	@Test
	void failedRepairDoesNotDeferItsRetry() {
		promise(1);
		this.backoff.repairStarted(ID);
		assertThat(this.backoff.defers(ID)).isFalse();
	}

	@Test
	void delayThatExpiresDoublesUpToALimit() {
		long term = 0;
		for (int factor : List.of(1, 2, 4, 8, 8)) {
			promise(++term);
			this.backoff.defers(ID);
			this.now.addAndGet(factor * DELAY - 1);
			assertThat(this.backoff.defers(ID)).isTrue();
			this.now.incrementAndGet();
			assertThat(this.backoff.defers(ID)).isFalse();
			promise(++term);
			this.backoff.repairStarted(ID);
		}
	}

	@Test
	void viewChangeRestoresTheInitialDelay() {
		exhaustDelay();
		promise(2);
		this.backoff.repairStarted(ID);
		promise(3);
		assertThat(this.backoff.defers(ID)).isTrue();
		this.now.addAndGet(DELAY);
		this.backoff.viewChanged();
		assertThat(this.backoff.defers(ID)).isFalse();
	}

	@Test
	void registerThatNeedsARepairAgainStartsANewDelay() {
		exhaustDelay();
		this.backoff.retain(List.of());
		assertThat(this.backoff.defers(ID)).isTrue();
	}

	private void exhaustDelay() {
		promise(1);
		this.backoff.defers(ID);
		this.now.addAndGet(DELAY);
	}

	private void promise(long term) {
		this.table.execute(RegisterCommand.prepare(ID, term));
	}

}
