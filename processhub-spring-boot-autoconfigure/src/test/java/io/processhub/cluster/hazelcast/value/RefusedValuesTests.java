/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.ManagedList;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;

import io.processhub.MessageSerializationException;
import io.processhub.ProcessReference;
import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.cluster.hazelcast.value.SampleValues.Basket;
import io.processhub.cluster.hazelcast.value.SampleValues.Box;
import io.processhub.cluster.hazelcast.value.SampleValues.Order;
import io.processhub.cluster.hazelcast.value.SampleValues.Tags;
import io.processhub.value.ValueRefusedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests that values which cannot be preserved are refused when they are written.
 */
class RefusedValuesTests {

	private final PayloadCodec codec = HazelcastClusterCodec.create("hub", SampleValues.ALLOWED, null);

	static Stream<Arguments> refusals() {
		Set<String> byLength = new TreeSet<>((first, second) -> first.length() - second.length());
		Object view = Collections.synchronizedMap(new TreeMap<>(String::compareToIgnoreCase)).values();
		Node parent = new Node();
		parent.children.add(new Node());
		parent.children.get(0).parent = parent;
		ManagedList<String> named = new ManagedList<>();
		named.setElementTypeName("a");
		Object projection = new SpelAwareProxyProjectionFactory().createProjection(Summary.class, Map.of("name", "a"));
		return Stream.of(Arguments.of(new Box(Map.of("k", List.of(1, new Thread()))), "content[k][1]", "transient"),
				Arguments.of(new Tags(byLength), "tags.comparator", "enum constant"),
				Arguments.of(new Tags(Collections.synchronizedSet(byLength)), "tags.comparator", "enum constant"),
				Arguments.of(new SortedTags(new TreeMap<>(Comparator.comparing(String::length)).navigableKeySet()),
						"tags.comparator", "enum constant"),
				Arguments.of(new Box(new LinkedBlockingQueue<>(List.of("a", view))), "content[1].comparator",
						"enum constant"),
				Arguments.of(parent, "children[0].parent", "return a record"),
				Arguments.of(new PageImpl<>(List.of(projection)), "content[0]", "return a record"),
				Arguments.of(new Box(new Basket("a", List.of("b", new Box(new Thread())))), "content[1].content",
						"transient"),
				Arguments.of(new Box(new AtomicReference<>(InetAddress.getLoopbackAddress())), "content",
						"allowed-packages"),
				Arguments.of(new Box(named), "content.elementTypeName", "allowed-packages"),
				Arguments.of(new Box(new Worker()), "content", "transient"),
				Arguments.of(new Box(new FileNotFoundException()), "content", "allowed-packages"));
	}

	@ParameterizedTest(name = "{index} {1}")
	@MethodSource("refusals")
	void refusalHasPathAndRemedy(Object value, String path, String remedy) {
		assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(() -> this.codec.encode(value))
			.withMessageContaining("'" + path + "'")
			.satisfies((ex) -> assertThat(ValueRefusedException.find(ex).getRemedy()).contains(remedy));
	}

	@Test
	void streamMayOnlyCreateExceptionsThatAreDeclared() {
		PayloadCodec declaring = this.codec.withExceptions(List.of(IOException.class));
		byte[] bytes = declaring.encode(new FileNotFoundException("a"));
		assertThat(declaring.decode(bytes)).isInstanceOf(FileNotFoundException.class);
		for (PayloadCodec other : List.of(this.codec, this.codec.withExceptions(List.of(Exception.class)))) {
			assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(() -> other.decode(bytes))
				.withMessageContaining("java.io.FileNotFoundException is not allowed");
		}
	}

	@Test
	void streamWithEmbeddedValuesMayOnlyCreateAllowedClasses() {
		byte[] bytes = this.codec.encode(new Basket("a", List.of(new Box(1))));
		PayloadCodec strict = HazelcastClusterCodec.create("hub", List.of(), null);
		assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(() -> strict.decode(bytes))
			.withMessageContaining("Basket is not allowed");
	}

	@Test
	void serializableClassIsOnlyCreatedFromItsFieldsIfItIsAllowed() {
		byte[] bytes = this.codec.encode(new Envelope());
		assertThat(ValueKind.of(bytes[0])).isEqualTo(ValueKind.RECORD);
		assertThat(this.codec.decode(bytes)).isInstanceOf(Envelope.class);
		PayloadCodec strict = HazelcastClusterCodec.create("hub", List.of(), null);
		assertThatExceptionOfType(MessageSerializationException.class).isThrownBy(() -> strict.decode(bytes))
			.withMessageContaining("Envelope is Serializable, and not among the classes that may be deserialized");
	}

	@Test
	void declaredTypeThatCannotWorkIsRefused() {
		assertThatExceptionOfType(ValueRefusedException.class)
			.isThrownBy(() -> this.codec.check(new ParameterizedTypeReference<List<Upload<InputStream>>>() {
			}.getType()))
			.satisfies((ex) -> assertThat(ex.getPath()).isEqualTo("[*].parts[*]"));
		assertThatExceptionOfType(ValueRefusedException.class).isThrownBy(() -> this.codec.check(Worker.class));
	}

	@ParameterizedTest
	@ValueSource(classes = { Order.class, Box.class, Node.class, Upload.class, Page.class, Summary.class, int.class,
			void.class, Void.class, byte[].class, Number.class, java.nio.file.Path.class, java.sql.Timestamp.class,
			java.time.ZoneId.class, ProcessReference.class, tools.jackson.databind.JsonNode.class })
	void declaredTypeThatMayWorkPasses(Class<?> type) {
		assertThatNoException().isThrownBy(() -> this.codec.check(type));
	}

	interface Summary {

		String getName();

	}

	record SortedTags(SortedSet<String> tags) {

	}

	static class Envelope implements Serializable {

		private static final long serialVersionUID = 1L;

		final Object content = new Box(1);

	}

	record Upload<T>(Map<String, T> parts) {

	}

	static class Node {

		final List<Node> children = new ArrayList<>();

		@Nullable Node parent;

	}

	static class Worker extends Thread {

	}

}
