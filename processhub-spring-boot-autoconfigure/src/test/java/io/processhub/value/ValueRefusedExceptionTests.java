/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ValueRefusedException}.
 */
class ValueRefusedExceptionTests {

	private final ValueRefusedException refusal = new ValueRefusedException(Thread.class, "it is a thread",
			"Send its name");

	@Test
	void messageHasPathClassReasonAndRemedy() {
		assertThat(this.refusal)
			.hasMessage("The value (java.lang.Thread) is refused because it is a thread. Send its name");
		assertThat(this.refusal.inField("price").inElement(2).inEntry("eu").inField("lines"))
			.hasMessage("'lines[eu][2].price' (java.lang.Thread) is refused because it is a thread. Send its name");
	}

	@Test
	void pathHidesLongAndComplexKeys() {
		assertThat(this.refusal.inEntry("x".repeat(41)).inEntry(List.of(1)).getPath()).isEqualTo("[*][*]");
	}

	@Test
	void isFoundAmongCauses() {
		assertThat(ValueRefusedException.find(new IllegalStateException(this.refusal))).isSameAs(this.refusal);
		assertThat(ValueRefusedException.find(new IllegalStateException())).isNull();
	}

	@Test
	void messageOmitsTheMiddleOfALongPath() {
		this.refusal.inField("owner");
		for (int i = 0; i < 600; i++) {
			this.refusal.inField("next");
		}
		assertThat(this.refusal.inField("chain").getMessage()).startsWith("'chain.next.next")
			.contains(".next … .next", ".next.owner' (java.lang.Thread)")
			.hasSizeLessThan(250);
		assertThat(this.refusal.getPath()).isEqualTo("chain" + ".next".repeat(600) + ".owner");
	}

}
