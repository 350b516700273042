/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The live threads with a matching name that were started after this object was created.
 * Test classes share a JVM, so older threads belong to other tests.
 */
public final class NewThreads {

	private final Set<Thread> before = Thread.getAllStackTraces().keySet();

	private final Predicate<String> names;

	public NewThreads(Predicate<String> names) {
		this.names = names;
	}

	/**
	 * Wait up to ten seconds until exactly the given number of threads is alive. A
	 * failure shows the name and the stack trace of each thread.
	 */
	public void awaitCount(int count) {
		awaitCount(count, Duration.ofSeconds(10));
	}

	public void awaitCount(int count, Duration timeout) {
		Awaitility.await().atMost(timeout).untilAsserted(() -> assertThat(alive()).hasSize(count));
	}

	/**
	 * Return the name and the stack trace of each thread.
	 */
	public List<String> alive() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> !this.before.contains(thread) && this.names.test(thread.getName()))
			.map(NewThreads::describe)
			.toList();
	}

	private static String describe(Thread thread) {
		return Arrays.stream(thread.getStackTrace())
			.map((frame) -> "\n\tat " + frame)
			.collect(Collectors.joining("", thread.getName(), ""));
	}

}
