/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonCreator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import io.processhub.store.jackson.JacksonStoreCodec;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link JsonStateSerializer} with a codec that is not exact.
 */
class JsonStateSerializerTests {

	@Test
	void lostPartIsNamed() {
		assertThatIllegalStateException()
			.isThrownBy(() -> check(new Room(List.of("a"), Map.of("door", new Door("red")))))
			.withMessageContaining("'doors.door.colour' is not the same");
	}

	@Test
	void lostElementIsFound() {
		assertThatIllegalStateException().isThrownBy(() -> check(new Players(List.of("ann", "bob", "cleo"))))
			.withMessageContaining("'names'");
	}

	@Test
	void defaultsAndTheOrderOfSetsDoNotCount() {
		Set<String> many = IntStream.range(0, 1000).mapToObj((number) -> "p" + number * 31).collect(Collectors.toSet());
		Set<String> few = new HashSet<>(many);
		few.removeIf((name) -> name.length() > 3);
		assertThatCode(() -> {
			check(new Room(null, null));
			check(new Room(few, Map.of()));
		}).doesNotThrowAnyException();
	}

	private static void check(Object state) {
		JsonStateSerializer form = new JsonStateSerializer(new JacksonStoreCodec(JsonMapper.shared()), state.getClass(),
				Object.class);
		form.check(form.writeState(state), true);
	}

	record Room(@Nullable Collection<String> tags, @Nullable Map<String, Door> doors) {

		Room {
			tags = (tags != null) ? new ArrayList<>(tags) : List.of();
		}

	}

	record Door(@Nullable String colour) {

		@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
		static Door unpainted(Map<String, String> parts) {
			return new Door(null);
		}

	}

	record Players(List<String> names) {

		Players {
			names = names.subList(1, names.size());
		}

	}

}
