/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.routing;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RedeliveryFilter}.
 */
class RedeliveryFilterTests {

	private final RedeliveryFilter filter = new RedeliveryFilter();

	@Test
	void callsOfDifferentMembersAreDistinct() {
		assertThat(this.filter.accept("m1", 1, "local")).isTrue();
		assertThat(this.filter.accept("m2", 1, "local")).isTrue();
		assertThat(this.filter.accept("m1", 1, "local")).isFalse();
	}

	@Test
	void callIsAcceptedAgainAfterThisNodeHasRejoined() {
		this.filter.accept("m1", 1, "local");
		assertThat(this.filter.accept("m1", 1, "rejoined")).isTrue();
		assertThat(this.filter.accept("m1", 1, "rejoined")).isFalse();
	}

	@Test
	void oldestCallIsForgottenWhenTheCapacityIsExceeded() {
		for (int call = 0; call <= RedeliveryFilter.CAPACITY; call++) {
			this.filter.accept("m1", call, "local");
		}
		assertThat(this.filter.accept("m1", 1, "local")).isFalse();
		assertThat(this.filter.accept("m1", 0, "local")).isTrue();
	}

}
