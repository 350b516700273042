/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import io.processhub.cluster.PayloadCodec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.memory.SizeLimitException;
import io.processhub.store.jackson.JacksonStoreCodec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that both codecs refuse a value that is too large without copying all of it.
 */
class SizeLimitTests {

	private static final int MEGABYTES = 200;

	private static final List<String> LINES = Collections.nCopies(MEGABYTES, "x".repeat(1 << 20));

	private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

	@Test
	void storedValue() {
		assertThatRefusalIsCheap(() -> new JacksonStoreCodec().write(new Text(LINES), Text.class));
		assertThatRefusalIsCheap(() -> new JacksonStoreCodec(new JsonMapper()).write(new Text(LINES), Text.class));
	}

	@Test
	void valueBetweenNodes() {
		PayloadCodec codec = HazelcastClusterCodec.create("test", List.of("io.processhub."), null);
		byte[] bytes = new byte[MEGABYTES << 20];
		for (Object value : List.of(bytes, new Blob(bytes), new SerializableBlob(bytes), new Text(LINES))) {
			assertThatRefusalIsCheap(() -> codec.encode(value));
		}
	}

	private static void assertThatRefusalIsCheap(Runnable writing) {
		long before = THREADS.getCurrentThreadAllocatedBytes();
		assertThatThrownBy(writing::run).matches(SizeLimitException::isCauseOf);
		assertThat((THREADS.getCurrentThreadAllocatedBytes() - before) >> 20).isLessThan(MEGABYTES / 2);
	}

	record Text(List<String> lines) {

	}

	record Blob(byte[] bytes) {

	}

	static final class SerializableBlob implements Serializable {

		private static final long serialVersionUID = 1L;

		final byte[] bytes;

		SerializableBlob(byte[] bytes) {
			this.bytes = bytes;
		}

	}

}
