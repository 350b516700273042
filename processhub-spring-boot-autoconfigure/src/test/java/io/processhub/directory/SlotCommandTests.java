/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.processhub.directory.SlotOperation.Checkpoint;
import io.processhub.directory.SlotOperation.RemoveIncarnation;
import io.processhub.directory.SlotOperation.Replace;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SlotCommand}.
 */
class SlotCommandTests {

	private static final SlotCommand REJOIN = new SlotCommand.Rejoin(9, "m1",
			List.of(SlotFixture.record("a", "n1", 2, 3)), Map.of("b", 4L));

	@Test
	void onlyCommandsThatChangeNothingAreQueries() {
		assertThat(new SlotCommand.ReadAll().isQuery()).isTrue();
		assertThat(new SlotCommand.Change(0, List.of()).isQuery()).isFalse();
		assertThat(REJOIN.isQuery()).isFalse();
	}

	@Test
	void rejoinOfACurrentMemberIsAccepted() {
		assertThat(REJOIN.isFromCurrentMember("m1"::equals)).isTrue();
	}

	@ParameterizedTest
	@MethodSource("commands")
	void commandSurvivesSerialization(SlotCommand command) {
		assertThat(SlotCommand.fromBytes(command.toBytes())).usingRecursiveComparison().isEqualTo(command);
	}

	static Stream<SlotCommand> commands() {
		return Stream.of(REJOIN, new SlotCommand.ReadRemoved("a", List.of(-1L, 2L)), new SlotCommand.Change(9, "m1",
				List.of(new RemoveIncarnation("a", -1), new Checkpoint("a", 2, Checkpoint.HANDOVER, new byte[] { 3 }),
						new Replace(SlotFixture.spec("a", "type"), 4, "n1", 5, new byte[] { 6 }))),
				new SlotCommand.Change(9, "m1", List.of(new RemoveIncarnation("a", -1))));
	}

}
