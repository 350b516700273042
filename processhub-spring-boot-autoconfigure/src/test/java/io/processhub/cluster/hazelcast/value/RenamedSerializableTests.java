/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.testing.CompiledClasses;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RenamedDescriptors}. Neither release has the classes of the other.
 */
class RenamedSerializableTests {

	private static final String SOURCE = """
			package com.example.shop;
			import java.io.*;
			import java.util.*;
			import io.processhub.annotation.FormerNames;

			/*Size*/ enum Size { LARGE }
			/*Line*/ record Line(/*article*/ String article, String note, Size size) implements Serializable {
				public String toString() { return article + note + size; }
			}
			/*Base*/ class Base implements Serializable {
				private static final long serialVersionUID = 1;
				/*amount*/ long amount = 5;
				int count = 6;
			}
			/*Order*/ class Order extends Base {
				private static final long serialVersionUID = 2;
				Order self = this;
				Line[] lines = { new Line("tea", "!", Size.LARGE) };
				Object extra;
				Retired retired = new Retired();
				transient int custom = 7;
				Order(Object extra) { this.extra = extra; }
				private void writeObject(ObjectOutputStream out) throws IOException {
					out.defaultWriteObject();
					out.writeInt(custom);
				}
				private void readObject(ObjectInputStream in) throws Exception {
					in.defaultReadObject();
					custom = in.readInt();
				}
				public String toString() { return "" + amount + count + custom + (self == this) + lines[0] + extra; }
			}
			class Retired implements Serializable { }
			/*Refusal*/ class Refusal extends RuntimeException {
				private static final long serialVersionUID = 3;
				/*article*/ String article = "milk";
				public String toString() { return article; }
			}
			class Samples implements java.util.function.Supplier<Object> {
				public Object get() {
					return List.of(new Order(1), new Order(Optional.of(2)), EnumSet.of(Size.LARGE), new Refusal());
				}
			}
			""";

	/**
	 * The new names of the fields also change their order in the stream.
	 */
	private static final Map<String, String> NEW_NAMES = Map.of("Size", "Volume", "Line", "Item", "Base", "Parent",
			"Order", "Purchase", "Refusal", "Denial", "article", "product", "amount", "total");

	@Test
	void releasesReadEachOthersClassesAndFields(@TempDir Path directory) {
		String renamed = SOURCE.replaceAll(".*Retired.*", "");
		for (Map.Entry<String, String> name : NEW_NAMES.entrySet()) {
			renamed = renamed.replace(name.getKey(), name.getValue())
				.replace("/*" + name.getValue() + "*/", "@FormerNames(\"" + name.getKey() + "\")");
		}
		List<ClassLoader> releases = List.of(CompiledClasses.of(directory, SOURCE),
				CompiledClasses.of(directory, renamed));
		for (ClassLoader sender : releases) {
			Supplier<?> samples = BeanUtils
				.instantiateClass(ClassUtils.resolveClassName("com.example.shop.Samples", sender), Supplier.class);
			byte[] bytes = codec(sender).encode(samples.get());
			assertThat(releases).allSatisfy((receiver) -> assertThat(codec(receiver).decode(bytes))
				.hasToString("[567truetea!LARGE1, 567truetea!LARGEOptional[2], [LARGE], milk]"));
		}
	}

	private static PayloadCodec codec(ClassLoader release) {
		return HazelcastClusterCodec.create("hub", List.of("com.example.shop"), release);
	}

}
