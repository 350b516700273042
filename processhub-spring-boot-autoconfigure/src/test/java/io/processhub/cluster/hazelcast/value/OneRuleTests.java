/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What Jackson can write and read back may go between nodes, too.
 */
class OneRuleTests {

	private static final PayloadCodec CODEC = HazelcastClusterCodec.create("hub", List.of(OneRuleTests.class.getName()),
			null);

	static Stream<Object> values() {
		ObjectNode tree = (ObjectNode) JsonMapper.shared().readTree("{\"a\":[1,2.5,null,\"b\"]}");
		return Stream.of(OptionalInt.of(1), OptionalLong.empty(), OptionalDouble.of(0.1), tree, tree.path("missing"),
				new Webhook(tree), new Event(tree), new Count(OptionalInt.of(2)), new Entity());
	}

	@ParameterizedTest
	@MethodSource("values")
	void valueComesBack(Object value) {
		assertThat(CODEC.decode(CODEC.encode(value))).isEqualTo(value);
	}

	record Webhook(JsonNode payload) {
	}

	record Event(ObjectNode payload) {
	}

	record Count(OptionalInt value) {
	}

	static final class Entity implements Serializable {

		private Optional<UUID> owner = Optional.of(UUID.randomUUID());

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Entity that && this.owner.equals(that.owner);
		}

		@Override
		public int hashCode() {
			return this.owner.hashCode();
		}

	}

}
