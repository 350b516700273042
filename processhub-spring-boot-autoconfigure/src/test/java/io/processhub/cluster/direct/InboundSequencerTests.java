/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.cluster.Lane;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link InboundSequencer}.
 */
class InboundSequencerTests {

	private final List<Long> delivered = new ArrayList<>();

	private final InboundSequencer sequencer = new InboundSequencer((packet) -> this.delivered.add(packet.sequence()));

	@Test
	void messageThatTheSenderHasDiscardedDoesNotBlockLaterOnes() {
		this.sequencer.begin(1);
		accept(2);
		this.sequencer.resume(3);
		accept(3);
		assertThat(this.delivered).containsExactly(3L);
		assertThat(this.sequencer.received()).isEqualTo(3);
	}

	@Test
	void retransmissionNeitherRepeatsNorDropsMessages() {
		this.sequencer.begin(1);
		accept(1);
		accept(3);
		this.sequencer.resume(1);
		accept(1);
		accept(2);
		accept(3);
		assertThat(this.delivered).containsExactly(1L, 2L, 3L);
	}

	@Test
	void frameOfAnEarlierSessionDoesNotSkipMessages() {
		this.sequencer.resume(1);
		this.sequencer.begin(5000);
		accept(1);
		assertThat(this.delivered).containsExactly(1L);
	}

	private void accept(long sequence) {
		this.sequencer.accept(Packet.message(Lane.MESSAGE, sequence, 0, 0, new byte[0]));
	}

}
