/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.time.Instant;
import java.util.Collections;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.HubEvent;
import io.processhub.HubNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EventDescriptor}.
 */
class EventDescriptorTests {

	@Test
	void nodesOfOneNameAreToldApart() {
		HubEvent event = new HubEvent(Instant.EPOCH, HubEvent.Kind.TAKEN_OVER, new HubNode("a1", "web"),
				new HubNode("b2", "web"), List.of("p"), 0);
		assertThat(EventDescriptor.ofProcess(event).reason())
			.isEqualTo("Taken over by web(a1), because web(b2) was lost");
	}

	@ParameterizedTest
	@CsvSource({ "1, 1, with its state", "3, 3, with their states", "3, 2, with the states of 2 of them" })
	void lostStatesAreTold(int processes, int withoutState, String text) {
		HubEvent event = new HubEvent(Instant.EPOCH, HubEvent.Kind.TAKEN_OVER, new HubNode("a1", "b"),
				new HubNode("b2", "a"), Collections.nCopies(processes, "p"), withoutState);
		assertThat(EventDescriptor.ofHub(event).reason()).isEqualTo("Taken over by b, because a was lost " + text);
	}

}
