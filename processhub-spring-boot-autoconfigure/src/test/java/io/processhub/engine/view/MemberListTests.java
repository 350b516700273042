/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import org.springframework.core.io.ClassPathResource;

import io.processhub.HubNode;
import io.processhub.wire.WireException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the stored format of {@link MemberList}.
 */
class MemberListTests {

	private static final HubNode FIRST = new HubNode("3f9c0a17d2b84e65", "shop-7d9f8-x2k4q");

	private static final HubNode SECOND = new HubNode("b04e71c8a95d3f20", "10.0.0.7:5701 \u00e4");

	@Test
	void storedListOpensAndIsWrittenUnchanged() throws IOException {
		String text = new ClassPathResource("member-list.txt", getClass()).getContentAsString(StandardCharsets.UTF_8)
			.strip();
		MemberList list = MemberList.parse(9, text);
		assertThat(list).isEqualTo(new MemberList(9, 2, Map.of(FIRST, 4L, SECOND, 9L), List.of(FIRST)));
		assertThat(list.toText()).isEqualToNormalizingNewlines(text);
	}

	@Test
	void additionsOfALaterReleaseAreSkipped() {
		assertThat(MemberList.parse(1, "witness w\nmember a b 1 west").members())
			.isEqualTo(Map.of(new HubNode("a", "b"), 1L));
	}

	@Test
	void invalidLineIsRefusedWithTheRemedy() {
		assertThatExceptionOfType(WireException.class).isThrownBy(() -> MemberList.parse(1, "member a"))
			.withMessageContaining("'member a'. Delete its row");
	}

}
